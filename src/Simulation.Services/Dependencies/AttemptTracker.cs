using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;

namespace Simulation.Services.Dependencies;

/// <summary>Tracks a caller's open attempts to one component. An operation may have several.</summary>
/// <param name="callContext">The caller's timer functions.</param>
/// <param name="onDue">Receives an attempt whose timer has fired.</param>
/// <param name="callee">A process of the component, or null if the caller records the waits itself.</param>
/// <param name="route">The caller's service discovery, or null if it has none.</param>
internal sealed class AttemptTracker(
    CallContext callContext,
    Action<Attempt> onDue,
    ProcessRef? callee = null,
    Route? route = null
)
{
    private readonly Dictionary<int, List<Attempt>> _byOperation = [];
    private readonly Stack<Attempt> _attemptPool = new();
    private readonly Stack<List<Attempt>> _listPool = new();

    /// <summary>Opens an attempt without sending it.</summary>
    /// <param name="call">The call that the attempt belongs to.</param>
    /// <param name="deadline">The time at which the attempt times out.</param>
    public Attempt Open(Call call, SimTime deadline)
    {
        if (!_attemptPool.TryPop(out Attempt? attempt))
        {
            attempt = CreateAttempt();
        }

        attempt.Begin(call, deadline);
        attempt.Wait = callee is null
            ? default
            : call.Request.Waits.BeginCall(callContext.Address, route?.AwaitedServer ?? callee);
        GetOrCreateList(call.Request.Operation).Add(attempt);
        return attempt;
    }

    /// <summary>Returns whether an operation has an open attempt.</summary>
    public bool IsOpen(int operation) => _byOperation.ContainsKey(operation);

    /// <summary>Returns the attempt that a reply belongs to, or null if that attempt is closed.</summary>
    /// <param name="source">The replica that the attempt must be waiting for, or null for any.</param>
    public Attempt? Find(ProcessRef? source, KvReply reply)
    {
        _byOperation.TryGetValue(reply.Operation, out List<Attempt>? open);
        for (int index = 0; index < open?.Count; index++)
        {
            Attempt one = open[index];
            if (
                (source is null ? one.IsWaiting : one.IsAwaiting(source))
                && (reply.Client ?? one.Request!.Client) == one.Request!.Client
                && (reply.TryId ?? 0) == one.Request.TryId
            )
            {
                return one;
            }
        }

        return null;
    }

    /// <summary>Returns an open attempt for a request, or null if there is none.</summary>
    public Attempt? FindByJob(Job job) =>
        _byOperation
            .GetValueOrDefault(job.Request.Operation)
            ?.Find(attempt => ReferenceEquals(attempt.Call!.Job, job));

    /// <summary>Closes an attempt and returns it to the pool. A late reply is ignored.</summary>
    public void Close(Attempt attempt)
    {
        int operation = attempt.Request!.Operation;
        List<Attempt> open = _byOperation[operation];
        open.Remove(attempt);
        if (open.Count == 0)
        {
            _byOperation.Remove(operation);
            _listPool.Push(open);
        }

        attempt.Wait.End(attempt.IsWaiting ? OpenWait.NoReply : attempt.BlockedReason ?? OpenWait.NoReply);
        attempt.Span?.Close("given up");
        attempt.Span = null;
        attempt.Timer.Cancel();
        attempt.Request = null;
        attempt.Call = null;
        attempt.Completion = null;
        _attemptPool.Push(attempt);
    }

    private Attempt CreateAttempt()
    {
        Attempt attempt = null!;
        return attempt = new(callContext.CreateTimer("call", () => onDue(attempt)));
    }

    private List<Attempt> GetOrCreateList(int operation)
    {
        if (!_byOperation.TryGetValue(operation, out List<Attempt>? open))
        {
            open = _listPool.TryPop(out List<Attempt>? idle) ? idle : [];
            _byOperation.Add(operation, open);
        }

        return open;
    }
}
