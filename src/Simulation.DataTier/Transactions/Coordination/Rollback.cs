using Simulation.Components;
using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>Aborts undecided transactions.</summary>
/// <param name="context">The coordinator.</param>
/// <param name="level">The isolation level, which determines the shards that may have prepared.</param>
/// <param name="sessions">The coordinator's transactions.</param>
/// <param name="leaders">Sends requests to shard leaders.</param>
/// <param name="metrics">Counts the aborts.</param>
internal sealed class Rollback(
    IProcessContext context,
    IsolationLevel level,
    SessionTable sessions,
    ShardLeaders leaders,
    DatabaseMetrics metrics
)
{
    /// <summary>Aborts a transaction, and replies to the client if it is waiting.</summary>
    public void Abort(Session session, string reason)
    {
        bool isAwaited = session.Phase != SessionPhase.Idle;
        bool isRequested = reason == AbortReason.Requested;
        AbortSilently(session, reason);
        if (isAwaited || isRequested)
        {
            context.Send(session.ReplyTo!, session.CreateReply(TransactionStatus.Aborted, reason));
        }
    }

    /// <summary>Aborts a transaction whose client no longer waits for a reply.</summary>
    public void AbortSilently(Session session, string reason)
    {
        RollBackShards(session);
        sessions.Close(session, reason);
        metrics.CountAbort(reason);
    }

    /// <summary>Ends a transaction whose outcome cannot be determined, and reports it as unknown.</summary>
    public void EndAsUnknown(Session session, string reason, bool abortsPrepared = false)
    {
        RollBackShards(session, abortsPrepared);
        sessions.Close(session, reason);
        context.Send(session.ReplyTo!, session.CreateReply(TransactionStatus.Unknown, null));
    }

    /// <summary>Replies to a request of a transaction whose session the coordinator does not have.</summary>
    public void ReplyWithoutSession(ProcessRef source, TransactionRequest request)
    {
        // If this is a retried commit, the original coordinator may already have committed it.
        bool mayHaveCommitted = request.End == TransactionEnd.Commit;
        TransactionStatus status = mayHaveCommitted ? TransactionStatus.Unknown : TransactionStatus.Aborted;
        string? reason = mayHaveCommitted ? null : AbortReason.SessionLost;
        context.Send(
            source,
            new TransactionReply(request.Operation, request.FirstStep, status, [], null, reason)
            {
                Run = request.Run,
            }
        );
    }

    /// <summary>Aborts all transactions that are not committing, because the local primary stopped serving.</summary>
    /// <param name="abandonsCommits">Whether to also end the commits in flight, with an unknown outcome.</param>
    public void AbortAll(bool abandonsCommits)
    {
        foreach (Session session in sessions.OpenSessions.ToArray())
        {
            if (session.Phase is SessionPhase.Idle or SessionPhase.Executing or SessionPhase.Preparing)
            {
                Abort(session, AbortReason.LeaderChanged);
            }
            else if (
                abandonsCommits && session.Phase is SessionPhase.CommittingAlone or SessionPhase.Deciding
            )
            {
                EndAsUnknown(session, AbortReason.LeaderChanged);
            }
        }

        sessions.UpdateTimer();
    }

    /// <summary>Rolls back a transaction on all of its shards.</summary>
    /// <param name="session">The transaction.</param>
    /// <param name="abortsPrepared">Whether to abort shards even after the prepare phase, which is unsafe.</param>
    public void RollBackShards(Session session, bool abortsPrepared = false)
    {
        leaders.OnUnanswered(session);
        bool mayBePrepared = abortsPrepared || session.Phase == SessionPhase.Preparing;
        foreach (ParticipantState part in session.Participants)
        {
            if (mayBePrepared && session.MustParticipate(part, level))
            {
                leaders.Send(part, new ShardRequest.Finish(session.Id, false, 0));
            }
            else
            {
                leaders.Send(part, new ShardRequest.Release(session.Id) { IsRollback = true });
            }
        }
    }

    /// <summary>Releases a transaction's locks and writes on a shard that has not prepared it.</summary>
    public void Release(Session session, ParticipantState part) =>
        leaders.Send(part, new ShardRequest.Release(session.Id));
}
