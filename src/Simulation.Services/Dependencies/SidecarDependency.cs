using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Mesh.Sidecars;
using Simulation.Services.Routing;

namespace Simulation.Services.Dependencies;

/// <summary>
/// A client for a mesh member that is called through the replica's sidecar, which balances and retries.
/// </summary>
/// <param name="sidecar">The replica's sidecar.</param>
/// <param name="callContext">The replica's timer functions.</param>
/// <param name="callTimeout">The call timeout.</param>
/// <param name="numbers">The source of the IDs that identify calls to the sidecar.</param>
/// <param name="onTimedOut">Receives an attempt that ended without a reply, and must free it.</param>
internal sealed class SidecarDependency(
    SidecarSlot sidecar,
    CallContext callContext,
    SimDuration callTimeout,
    CallIdAllocator numbers,
    Action<Attempt> onTimedOut
) : IDependency
{
    private readonly AttemptTracker _tracker = new(callContext, onTimedOut, sidecar.Proxy);
    private readonly Dictionary<int, Attempt> _pendingAttempts = [];

    /// <inheritdoc/>
    public int ReplicaCount => 1;

    /// <inheritdoc/>
    public int FirstAddressable() => -1;

    /// <inheritdoc/>
    public bool IsAddressable(int index) => false;

    /// <inheritdoc/>
    public Attempt Begin(Call call)
    {
        SimDuration timeout = call.Timeout ?? callTimeout;
        Attempt attempt = _tracker.Open(call, callContext.Monotonic + timeout);
        int number = numbers.Next();
        attempt.AttemptId = number;
        if (!sidecar.IsRunning)
        {
            attempt.Refuse("the sidecar is down");
            return attempt;
        }

        KvRequest sent = call.Request;
        if (call.Job.Span is { } span)
        {
            sent = sent with { };
            attempt.Span = span.StartClientSpan(sidecar.Proxy.Name, sent);
        }

        _pendingAttempts.Add(number, attempt);
        attempt.Timer.Set(attempt.StartAttempt(sidecar.Proxy, callContext.Monotonic, timeout));
        sidecar.SendToProxy(new OutboundCall(number, call.Dependency, sent) { Timeout = call.Timeout });
        return attempt;
    }

    /// <summary>
    /// Handles the sidecar's reply. Returns the attempt that it ended, which the caller must free, or null.
    /// </summary>
    public Attempt? Handle(OutboundReply answer)
    {
        Attempt? attempt = _pendingAttempts.GetValueOrDefault(answer.Number);
        attempt?.CloseSpan(answer.Reply);
        return attempt;
    }

    /// <summary>Ends the calls of a crashed sidecar immediately, with an unknown outcome.</summary>
    public void Handle(SidecarReset reset)
    {
        foreach (
            int number in _pendingAttempts.Keys.Where(number => number > reset.NumberMin).OrderDescending()
        )
        {
            _pendingAttempts[number].Timer.Set(SimDuration.Zero);
        }
    }

    /// <inheritdoc/>
    public bool TryHandle(ProcessRef source, IRoutingUpdate directions) => false;

    /// <inheritdoc/>
    public bool TryHandle(ProcessRef source, HealthAnswer answer) => false;

    /// <inheritdoc/>
    public Attempt? HandleReply(ProcessRef source, KvReply reply) => null;

    /// <inheritdoc/>
    public Attempt? AttemptFor(Job job) => _tracker.FindByJob(job);

    /// <inheritdoc/>
    public void Abandon(Attempt attempt)
    {
        if (attempt.IsWaiting)
        {
            sidecar.SendToProxy(new Cancel(attempt.AttemptId!.Value));
        }

        Free(attempt);
    }

    /// <inheritdoc/>
    public void Free(Attempt attempt)
    {
        _pendingAttempts.Remove(attempt.AttemptId!.Value);
        _tracker.Close(attempt);
    }
}
