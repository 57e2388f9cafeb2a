using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>Decides what a coordinator does when a transaction's deadline passes.</summary>
internal sealed class SessionDeadlines(
    IProcessContext context,
    DatabaseOptions options,
    IdleSessions idle,
    Rollback rollback,
    ShardLeaders leaders,
    AtomicCommit atomicCommit,
    ReplicaReadRouter replicaReads,
    CoordinatorMap? map
)
{
    /// <summary>Whether the only shard is in the coordinator's process.</summary>
    public required bool HasLocalShard { get; init; }

    /// <summary>
    /// Handles a transaction's deadline: a resend, a lease expiry or the end of commit wait.
    /// </summary>
    public void OnDue(Session session)
    {
        switch (session.Phase)
        {
            case SessionPhase.Executing when map?.Review(session) == true:
            case SessionPhase.Idle when idle.TryExtend(session):
                break;
            case SessionPhase.Idle:
                context.Announce(TransactionEvents.LeaseExpired, session.Id.ToString());
                rollback.Abort(session, AbortReason.Lease);
                break;
            case SessionPhase.CommittingAlone when HasLocalShard:
                // The request cannot have been lost, so the commit is waiting for a disk or a standby.
                session.Deadline = SimTime.MaxValue;
                break;
            case not SessionPhase.WaitingOut when leaders.IsInProgress(session):
                session.InProgressAt = context.Monotonic;
                session.Deadline = context.Monotonic + options.RepeatAfter;
                break;
            case SessionPhase.Executing
            or SessionPhase.Preparing when HasTimedOut(session) && !session.IsDecidedByVotes(options):
                rollback.Abort(session, AbortReason.Unreachable);
                break;
            case SessionPhase.CommittingAlone
                when session.ResendCount >= 2 && session.OnePhaseParticipant is { } alone:
                atomicCommit.ResolveOnePhaseCommit(session, alone);
                break;
            case SessionPhase.CommittingInTurn when session.ResendCount >= 2:
                atomicCommit.BestEffort.Fail(session, AbortReason.Unreachable, mayHaveCommitted: true);
                break;
            case SessionPhase.Deciding when options.Planted == Sharding.PlantedDatabaseBug.AbortUndetermined:
                rollback.EndAsUnknown(session, AbortReason.Unreachable, abortsPrepared: true);
                break;
            case SessionPhase.WaitingOut:
                atomicCommit.CommitWait(session);
                break;
            case SessionPhase.Logging or SessionPhase.Ended:
                session.Deadline = SimTime.MaxValue;
                break;
            case SessionPhase.Executing
            or SessionPhase.CommittingAlone
            or SessionPhase.CommittingInTurn
            or SessionPhase.Preparing
            or SessionPhase.Deciding
            or SessionPhase.Finishing:
                session.Deadline = context.Monotonic + options.RepeatAfter;
                session.ResendCount++;
                atomicCommit.SendDeferredReply(session);
                leaders.Resend(session);
                replicaReads.OnTimeout(session);
                break;
        }
    }

    private bool HasTimedOut(Session session) =>
        context.Monotonic > session.InProgressAt + options.StepFailoverWait;
}
