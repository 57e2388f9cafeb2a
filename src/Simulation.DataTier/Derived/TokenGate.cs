using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Derived;

/// <summary>Requests a notification from the relay when a change has reached the sink.</summary>
/// <param name="Operation">The operation number, echoed in the reply.</param>
/// <param name="Position">The log position that the write returned.</param>
internal sealed record ProgressRequest(int Operation, long Position);

/// <summary>Reports that a change has reached the sink.</summary>
/// <param name="Operation">The request's operation number.</param>
/// <param name="Position">The position before which all changes are in the sink.</param>
internal sealed record Progressed(int Operation, long Position);

/// <summary>Provides read-your-writes by delaying a read until the sink has its client's writes.</summary>
/// <remarks>
/// Source: Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994.
/// </remarks>
/// <param name="onTimedOut">Receives the state of a read that has waited in vain.</param>
internal sealed class TokenGate(DerivedLayout layout, CallContext callContext, Action<object> onTimedOut)
{
    private readonly Dictionary<int, WaitingRead> _waitingReads = [];
    private long _knownPosition;

    private TimerPool<WaitingRead> Timers => field ??= new(callContext, "token", OnDue);

    /// <summary>Whether reads are known to use the rebuilt second copy.</summary>
    public bool IsSwapped { get; private set; }

    /// <summary>Switches to the second copy and discards the known position of the first.</summary>
    public void Swap()
    {
        _knownPosition = IsSwapped ? _knownPosition : 0;
        IsSwapped = true;
    }

    /// <summary>Returns whether the sink is already known to have the writes that a read requires.</summary>
    public bool CanProceed(KvRequest read) =>
        read.Token is not LogToken token || token.Index < _knownPosition;

    /// <summary>Delays a read until the sink catches up.</summary>
    /// <param name="state">Returned to the caller when the read can proceed or times out.</param>
    public void Wait(KvRequest read, object state)
    {
        layout.Metrics.TokenWaits.Add();
        SimTime end =
            callContext.Monotonic + read.LimitTimeout(layout.Options.TokenWait, callContext.Monotonic);
        var waiting = new WaitingRead(
            new ProgressRequest(read.Operation, ((LogToken)read.Token!).Index),
            end,
            state
        );
        _waitingReads.Add(read.Operation, waiting);
        RequestProgress(waiting);
    }

    /// <summary>
    /// Records the sink's progress. Returns the state of the read that can now proceed, or null for none.
    /// </summary>
    public object? OnProgress(ProcessRef source, Progressed progressed)
    {
        if (ReferenceEquals(source, layout.Rebuilder))
        {
            Swap();
        }
        else if (IsSwapped)
        {
            return null;
        }

        // An in-place rebuild resets the position, but the data already in the sink remains.
        _knownPosition = Math.Max(_knownPosition, progressed.Position);
        if (!_waitingReads.Remove(progressed.Operation, out WaitingRead? waiting))
        {
            return null;
        }

        Timers.Stop(waiting.Timer!);
        return waiting.State;
    }

    private void OnDue(WaitingRead waiting)
    {
        if (callContext.Monotonic >= waiting.Deadline)
        {
            _waitingReads.Remove(waiting.Request.Operation);
            onTimedOut(waiting.State);
        }
        else
        {
            RequestProgress(waiting);
        }
    }

    /// <summary>
    /// Sends a progress request and schedules a resend, in case the message is lost or the relay restarts.
    /// </summary>
    private void RequestProgress(WaitingRead waiting)
    {
        if (!IsSwapped)
        {
            callContext.Send(layout.Relay!, waiting.Request);
        }

        if (layout.HasSecondCopy)
        {
            callContext.Send(layout.Rebuilder!, waiting.Request);
        }

        SimDuration left = waiting.Deadline - callContext.Monotonic;
        SimDuration pause = layout.Options.TokenWait / 4;
        waiting.Timer = Timers.Start(waiting, pause < left ? pause : left);
    }

    private sealed class WaitingRead(ProgressRequest request, SimTime end, object state)
    {
        public ProgressRequest Request => request;

        public SimTime Deadline => end;

        public object State => state;

        public ProcessTimer? Timer { get; set; }
    }
}
