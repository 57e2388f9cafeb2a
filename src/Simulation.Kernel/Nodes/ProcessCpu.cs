using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Nodes;

/// <summary>
/// Delays the messages to one incarnation of a process until its server has spent CPU time on them. A sender's
/// messages of the same priority stay in order, because a heartbeat that overtakes a batch causes a resend.
/// </summary>
/// <remarks>The process pays neither <see cref="Node.MessageCost"/> nor a fault's cost per message.</remarks>
internal abstract class ProcessCpu(Process process, ServerCpu server)
{
    private readonly OrderedDictionary<(int Sender, CpuPriority Priority), Queue<Delivery>> _undelivered = [];
    private readonly Stack<Worker> _idleWorkers = new();
    private int _busyWorkers;
    private CpuJob? _backgroundJob;

    public ProcessRef Address => process.Address;

    public ServerCpu Server => server;

    /// <summary>Whether this incarnation is alive and not paused.</summary>
    public bool IsRunning => IsAlive && Address.IsUp;

    private bool IsAlive => ReferenceEquals(Address.Cpu, this);

    /// <summary>Charges a message that the process sends over the network.</summary>
    public abstract void OnSent(ProcessRef target, object message);

    /// <summary>Called with 1 when a job starts to wait for a thread, and with -1 when it stops waiting.</summary>
    public abstract void OnQueueChanged(CpuJob job, int change);

    /// <summary>Takes over the delivery of a message. Returns false if the message need not wait.</summary>
    public bool TryQueue(ProcessRef source, object message)
    {
        if (DemandOf(source, message) is not { } demand)
        {
            return false;
        }

        bool isFree = demand.Time == SimDuration.Zero;
        _undelivered.TryGetValue((source.Index, demand.Priority), out Queue<Delivery>? earlier);
        if (isFree && earlier is not { Count: > 0 })
        {
            return false;
        }

        earlier ??= _undelivered[(source.Index, demand.Priority)] = new();
        var delivery = new Delivery(this, demand, source, message, earlier);
        earlier.Enqueue(delivery);
        if (isFree)
        {
            delivery.OnEnded(isRefused: false);
        }
        else
        {
            Submit(delivery, message);
        }

        return true;
    }

    /// <summary>Runs a part of a job on the node's cores.</summary>
    public void Run(CpuJob job, SimDuration work)
    {
        Worker worker = _idleWorkers.TryPop(out Worker? idle) ? idle : new Worker(this, process);
        worker.Job = job;
        _busyWorkers++;
        Address.Node.BeginWork(worker.Timer, work);
    }

    /// <summary>Drops the waiting messages and frees the threads after a crash.</summary>
    public void OnKilled()
    {
        foreach (Delivery lost in _undelivered.Values.SelectMany(queue => queue))
        {
            lost.Drop();
        }

        server.Release(_busyWorkers);
    }

    /// <summary>Returns what a received message costs, or null if it bypasses the CPU.</summary>
    protected abstract CpuDemand? DemandOf(ProcessRef source, object message);

    /// <summary>Gives the job for a received message to the server.</summary>
    protected abstract void Submit(CpuJob job, object message);

    /// <summary>Handles a message that an admission limit has refused, in place of the process.</summary>
    protected abstract void Refuse(ProcessRef source, object message);

    /// <summary>Spends CPU time that nothing waits for.</summary>
    protected void RunInBackground(SimDuration time)
    {
        if (_backgroundJob is { StartedParts: 0 } waiting)
        {
            waiting.Demand = waiting.Demand with { Time = waiting.Demand.Time + time };
        }
        else if (time > SimDuration.Zero)
        {
            server.Submit(
                _backgroundJob = new CpuJob(this, new CpuDemand(time, CpuPriority.Replication))
                {
                    IsOverhead = true,
                }
            );
        }
    }

    private void Finish(Worker worker)
    {
        Address.Node.EndWork(worker.Timer);
        _busyWorkers--;
        _idleWorkers.Push(worker);
        server.Finish(worker.Job!);
    }

    private sealed class Worker
    {
        public Worker(ProcessCpu cpu, Process process) =>
            Timer = new ProcessTimer(process, "cpu", () => cpu.Finish(this)) { BypassesProcess = true };

        public ProcessTimer Timer { get; }

        public CpuJob? Job { get; set; }
    }

    /// <summary>A message that is delivered once it is paid for and is the first in its sender's queue.</summary>
    private sealed class Delivery(
        ProcessCpu owner,
        CpuDemand demand,
        ProcessRef source,
        object content,
        Queue<Delivery> order
    ) : CpuJob(owner, demand), IEventTarget
    {
        private bool _isReady;
        private bool _isRefused;
        private bool _isReceived;

        public override void OnEnded(bool isRefused)
        {
            (_isReady, _isRefused) = (!isRefused, isRefused);
            if (isRefused || ReferenceEquals(order.Peek(), this))
            {
                Schedule();
            }
        }

        public void Drop()
        {
            if (!_isReceived)
            {
                Owner.Address.DropUnhandled(content, source);
            }
        }

        void IEventTarget.Fire(object? message, object? sender, long tag)
        {
            ProcessRef address = Owner.Address;
            if (!Owner.IsAlive || address.DeferIfPaused(this, null, null, 0))
            {
                return;
            }

            _isReceived = true;
            while (order.TryPeek(out Delivery? first) && first._isReceived)
            {
                order.Dequeue();
                if (order.TryPeek(out Delivery? next) && next._isReady)
                {
                    next.Schedule();
                }
            }

            address.RecordDelivery(content, source);
            if (_isRefused)
            {
                Owner.Refuse(source, content);
            }
            else
            {
                address.Handle(content, source);
            }
        }

        private void Schedule() => Owner.Address.World.Loop.After(SimDuration.Zero, this, null, null, 0);
    }
}
