using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Producers;

/// <summary>Records a producer's sends in the history and metrics, from invocation to completion.</summary>
internal sealed class SendHistory
{
    private readonly Workload _workload;
    private readonly World _world;
    private readonly ProcessRef _producer;
    private readonly ClientMeters _meters;
    private readonly Stack<int> _idleProcesses = new();
    private readonly Dictionary<int, OpenWait> _waitsByProcess = [];

    /// <summary>The producer's ID in the history. A restarted producer gets a new one.</summary>
    private readonly int _producerId;

    private long _sentCount;

    /// <summary>Creates the recorder for one producer of a workload.</summary>
    public SendHistory(Workload workload, World world, ProcessRef producer)
    {
        _workload = workload;
        _world = world;
        _producer = producer;
        _producerId = workload.BeginProcess(producer);
        _meters = new ClientMeters(world, producer);
    }

    /// <summary>The number of incomplete sends.</summary>
    public int PendingCount { get; private set; }

    /// <summary>Records the invocation of a send.</summary>
    /// <param name="function">The operation's name in the history.</param>
    /// <param name="destination">The destination partition or queue.</param>
    /// <param name="value">The generated payload: the producer's ID and its message number.</param>
    /// <param name="partition">The partition's number, or null for a queue.</param>
    public SentRecord Begin(string function, string destination, out Value value, int? partition = null)
    {
        var count = Value.Of(_sentCount++);
        value = Value.Of(Value.Of(_producerId), _workload.Written?.Of(KvFunction.Enqueue, count) ?? count);
        SimTime at = _world.Loop.Now;
        int process = _idleProcesses.TryPop(out int idle) ? idle : _workload.BeginProcess(_producer);
        int operation = _workload.Recorder.Invoke(process, function, destination, value, at);
        RequestWaits waits = _workload.Waits?.Begin(_producer) ?? default;
        waits.Timeline?.Function = function;
        _waitsByProcess.Add(process, waits.BeginCall(_producer, _workload.Replicas[0], partition));
        PendingCount++;
        _meters.Begin();
        _meters.Trace(operation, Outcome.Lost, "invoked", value);
        return new SentRecord(operation, process, at);
    }

    /// <summary>Records the completion of a send. The reason is null on success.</summary>
    public void End(in SentRecord sent, Outcome outcome, Value result, string? reason)
    {
        SimTime now = _world.Loop.Now;
        if (outcome == Outcome.Succeeded)
        {
            _meters.RecordSuccess(now - sent.At);
        }

        _workload.Recorder.Complete(sent.Operation, outcome, result, now, reason);
        _meters.Trace(sent.Operation, outcome, reason ?? "ok", result);
        _meters.End(outcome);
        _waitsByProcess.Remove(sent.Process, out OpenWait wait);
        _workload.Waits?.End(wait, outcome, reason);
        PendingCount--;
        _idleProcesses.Push(outcome == Outcome.Lost ? _workload.BeginProcess(_producer) : sent.Process);
    }
}
