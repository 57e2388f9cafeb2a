using Simulation.Components;
using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>
/// Commits on primary-backup shards without preparing, in the order in which the transaction first used them. The
/// first failure rolls back the remaining shards, so only a transaction with one participant is atomic.
/// </summary>
/// <remarks>Source: Vitess, go/vt/vtgate/tx_conn.go, commitNormal.</remarks>
internal sealed class BestEffortCommit(
    IProcessContext context,
    DatabaseOptions options,
    SessionTable sessions,
    ShardLeaders leaders,
    Rollback rollback,
    DatabaseMetrics metrics
)
{
    private readonly IsolationLevel _isolation = options.Level;

    /// <summary>Sends the commit to the next shard, or replies to the client if all have committed.</summary>
    public void Continue(Session session)
    {
        if (ParticipantsOf(session).FirstOrDefault(part => !part.IsCommitted) is { } next)
        {
            sessions.EnterPhase(session, SessionPhase.CommittingInTurn, options.RepeatAfter);
            leaders.SendRequest(
                next,
                new ShardRequest.CommitAlone(session.Id, next.StepCount, [.. session.Results])
            );
            return;
        }

        metrics.Commits.Add();
        context.Send(session.ReplyTo!, session.CreateReply(TransactionStatus.Done, null));
        sessions.Close(session, null);
    }

    /// <summary>Handles a reply from a shard.</summary>
    public void OnReply(Session session, ParticipantState part, ProcessRef source, ShardReply reply)
    {
        if (part.PendingRequest is null || !ReferenceEquals(part.Leader, source))
        {
            return;
        }

        switch (reply)
        {
            case ShardReply.Decided { IsCommit: true } decided
                when decided.Attempt == session.Id || ParticipantsOf(session).Count() == 1:
                session.Results.Clear();
                session.Results.AddRange(decided.Results);
                part.PendingRequest = null;
                part.IsCommitted = true;
                Continue(session);
                break;
            case ShardReply.Decided { IsCommit: false }:
                Fail(session, AbortReason.Presumed, mayHaveCommitted: false);
                break;
            case ShardReply.Aborted { AnswersCommit: true, Reason: var reason }:
                Fail(session, reason, mayHaveCommitted: reason == AbortReason.InDoubt);
                break;
            case ShardReply.Decided or ShardReply.NotLeading:
                // Another attempt has committed an unknown part, or this one may be in a former primary's log.
                Fail(session, AbortReason.InDoubt, mayHaveCommitted: true);
                break;
        }
    }

    /// <summary>Ends a transaction whose commit has failed on the current shard.</summary>
    public void Fail(Session session, string reason, bool mayHaveCommitted)
    {
        bool isPartial = session.Participants.Any(part => part is { IsCommitted: true, HasWrites: true });
        if (isPartial)
        {
            context.Announce(TransactionEvents.CommitInterrupted, session.Id.ToString());
        }

        if (isPartial || mayHaveCommitted)
        {
            rollback.EndAsUnknown(session, reason);
        }
        else
        {
            rollback.Abort(session, reason);
        }
    }

    private IEnumerable<ParticipantState> ParticipantsOf(Session session) =>
        session.Participants.Where(part => session.MustParticipate(part, _isolation));
}
