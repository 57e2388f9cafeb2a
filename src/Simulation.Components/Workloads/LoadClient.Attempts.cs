using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <content>Attempts, redirects and retries.</content>
internal abstract partial class LoadClient<TOpen>
{
    private static readonly SimDuration RejectionDelay = 20.Milliseconds;

    /// <summary>Sends an attempt to a replica and starts its timeout.</summary>
    protected void SendAttempt(TOpen open, ProcessRef replica)
    {
        if (open.Target.Selector.FindRefusal(open) is { } refusal)
        {
            open.Timer.Set(open.Reject(replica, refusal, Monotonic, RejectionDelay));
            return;
        }

        workload.AttemptCount++;
        open.Sessions?.OnAttempt(open, replica);
        open.TargetIncarnation = open.UnansweredCount == 0 ? replica.Incarnation : open.TargetIncarnation;
        SimDuration attemptTimeout = RetryPlanOf(open)?.TimeoutAfter(open.RetryCount)
            ?? open.TimeRemaining(Monotonic);
        Transmit(open, replica, open.StartAttempt(replica, Monotonic, attemptTimeout));
    }

    /// <summary>Returns an operation's retry policy, or null for no retries.</summary>
    protected virtual RetryPlan? RetryPlanOf(TOpen open) => workload.Retry;

    /// <summary>Sends the request of an attempt that has started.</summary>
    protected virtual void Transmit(TOpen open, ProcessRef replica, SimDuration timeout)
    {
        object message = open.MessageFor(open.Target.SendsDeadlines ? timeout : null);
        message = message is KvRequest request ? open.Target.Selector.OnSending(replica, request) : message;
        SendOn(_connections.Take(replica));
        Send(replica, message);
        if (CanDuplicate)
        {
            open.AddDuplicates(workload.Duplicate(World, number, replica, message));
        }

        open.Timer.Set(timeout);
    }

    /// <summary>
    /// Returns the operation that waits for a reply, or null if it has ended or has closed that attempt.
    /// </summary>
    /// <param name="operation">The operation of the reply, or of a request that was refused.</param>
    /// <param name="tryId">The message's attempt; null for the first.</param>
    protected TOpen? FindAwaiting(int operation, int? tryId) =>
        FindOpen(operation) is { } open && (!open.HasClosedTries || open.TryId == tryId) ? open : null;

    /// <summary>Follows a redirect from a replica at which the attempt had no effect.</summary>
    /// <param name="open">The operation.</param>
    /// <param name="source">The replica.</param>
    /// <param name="target">The replica that the redirect names; null for none.</param>
    /// <param name="hint">The cause; null if the operation needs the leader.</param>
    /// <param name="reason">The error to record if no other replica serves the operation.</param>
    protected void FollowRedirect(
        TOpen open,
        ProcessRef source,
        ProcessRef? target,
        RedirectHint? hint = null,
        string reason = "no primary is known"
    )
    {
        open.RecordRefusal(reason);
        if (hint?.Cause != RedirectCause.Unreachable)
        {
            open.Sessions?.OnRedirected();
        }

        target = open.Target.Selector.Redirect(open, source, target, hint);
        switch (open.Redirect(source, target, open.Target.Replicas.Count))
        {
            case CallStep.AskNamed:
                SendAttempt(open, target!);
                break;
            case CallStep.Pause:
                open.Timer.Set(open.BackOff(Monotonic, Plan.RedirectBackOff, !Calls.Hosts.AreAllUp));
                break;
        }
    }

    /// <summary>Moves an operation away from a replica that is shutting down.</summary>
    protected void OnDraining(TOpen open, ProcessRef source)
    {
        open.RecordRefusal(KvReply.Draining);
        if (open.IsAwaiting(source))
        {
            open.Target.Selector.OnDraining(source);
            Pause(open, Plan.RedirectBackOff);
        }
    }

    /// <summary>
    /// Handles a refused connection. This copy of the request had no effect, so another replica can be tried.
    /// </summary>
    protected void OnConnectionRefused(TOpen open, ProcessRef target)
    {
        const string Reason = "refused on the way";
        if (Plan.FailsFast && open.IsAwaiting(target))
        {
            open.Target.Selector.Redirect(open, target, null, RedirectHint.Unreachable);
            RefuseOrRetry(open, Reason);
        }
        else
        {
            if (Plan.WrittenFailFast is null && open.IsAwaiting(target))
            {
                workload.Assumptions.CountResend();
            }

            FollowRedirect(open, target, null, RedirectHint.Unreachable, Reason);
        }
    }

    /// <summary>
    /// Retries after an attempt has timed out. If that is not allowed, gives up unless it is still open.
    /// </summary>
    private void OnAttemptTimeout(TOpen open)
    {
        open.Target.Selector.OnTimeout(open);
        if (Retry(open))
        {
            return;
        }

        if (RetryPlanOf(open) is { ClosesAttempts: true })
        {
            GiveUp(open);
        }
        else
        {
            open.Timer.Set(open.TimeRemaining(Monotonic));
        }
    }

    /// <summary>
    /// Schedules a retry after a backoff. Returns false if the retry policy or budget does not allow one.
    /// </summary>
    private bool Retry(TOpen open)
    {
        if (
            RetryPlanOf(open) is not { } retry
            || open.RetryCount >= retry.Count
            || (_retryBudget is not null && !_retryBudget.TrySpend())
        )
        {
            return false;
        }

        SimDuration pause = retry.PauseAfter(open.RetryCount, _jitterRandom);
        open.RetryCount++;
        open.EndTry(World.Network.NextTryId(), retry.ClosesAttempts);
        workload.CountRetry();
        Pause(open, pause);
        return true;
    }

    private void Pause(TOpen open, SimDuration length) => open.Timer.Set(open.Pause(Monotonic, length));
}
