using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <content>Attempts, redirects and retries.</content>
internal abstract partial class LoadClient<TOpen>
{
    /// <summary>Sends an attempt to a replica and starts its timeout.</summary>
    protected static void SendAttempt(TOpen open, ProcessRef replica) =>
        TargetOf(open).SendAttempt(open, replica);

    private void StartAttempt(TOpen open, ProcessRef replica)
    {
        workload.AttemptCount++;
        open.Sessions?.OnAttempt(open, replica);
        open.TargetIncarnation = open.UnansweredCount == 0 ? replica.Incarnation : open.TargetIncarnation;
        SimDuration attemptTimeout = RetryPlanOf(open)?.TimeoutAfter(open.RetryCount)
            ?? open.TimeRemaining(Monotonic);
        Transmit(open, replica, open.StartAttempt(replica, Monotonic, attemptTimeout));
    }

    /// <summary>Starts an operation's transaction again, because the outcome of its commit is unknown.</summary>
    protected virtual void RunAgain(TOpen open) { }

    /// <summary>Returns an operation's retry policy, or null for no retries.</summary>
    protected virtual RetryPlan? RetryPlanOf(TOpen open) => workload.Retry;

    /// <summary>Sends the request of an attempt that has started.</summary>
    protected virtual void Transmit(TOpen open, ProcessRef replica, SimDuration timeout)
    {
        object message = MessageFor(open, replica, timeout, open.TryId);
        if (Plan.Transport == Transport.Tcp)
        {
            Calls.SendRequest(replica, message, timeout);
        }
        else
        {
            Send(replica, message);
        }

        for (int index = 0; CanDuplicate && index < workload.Duplicators.Count; index++)
        {
            if (workload.Duplicators[index].Draw(number))
            {
                // A copy is another request to a store that does not recognize retries.
                int tryId = open.HasClosedTries ? open.TryId : World.Network.NextTryId();
                workload.Duplicators[index].Send(Address, replica, MessageFor(open, replica, timeout, tryId));
                open.AddDuplicates(1);
            }
        }

        open.Timer.Set(timeout);
    }

    private static object MessageFor(TOpen open, ProcessRef replica, SimDuration timeout, int tryId)
    {
        Target target = TargetOf(open);
        object message = open.RequestFor(target.SendsDeadlines ? timeout : null, tryId);
        return target.Route.Wrap(
            message is KvRequest request
                ? target.Selector.OnSending(replica, target.Selector.Renew(request))
                : message
        );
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
    protected static void FollowRedirect(
        TOpen open,
        ProcessRef source,
        ProcessRef? target,
        RedirectHint? hint = null,
        string reason = "no primary is known"
    )
    {
        if (hint?.Cause != RedirectCause.Unreachable)
        {
            open.Sessions?.OnRedirected();
        }

        TargetOf(open).FollowRedirect(open, source, target, hint, reason);
    }

    /// <summary>Retries after an attempt has timed out, or goes on waiting for it if it is still open.</summary>
    private bool TryContinue(TOpen open)
    {
        if (Retry(open))
        {
            return true;
        }

        open.Timer.Set(open.TimeRemaining(Monotonic));
        return RetryPlanOf(open) is not { ClosesAttempts: true };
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
        bool runsAgain =
            !workload.KeyRules.RecognizesRetries
            && open is { IsInDoubt: true, Request: TransactionRequest { End: TransactionEnd.Commit } };

        // The results of two runs of a transaction must not mix.
        bool isMidway = open.Request is TransactionRequest { FirstStep: > 0 };
        open.EndTry(
            World.Network.NextTryId(),
            retry.ClosesAttempts || open.HasClosedTries || (runsAgain && isMidway)
        );
        if (runsAgain)
        {
            open.BeginConnection(CallIdAllocator.Of(World).Next());
            RunAgain(open);
        }

        workload.CountRetry();
        open.Timer.Set(open.Pause(Monotonic, pause));
        return true;
    }
}
