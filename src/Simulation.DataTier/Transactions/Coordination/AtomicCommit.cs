using Simulation.Components;
using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>
/// The coordinator's side of the commit protocol, which ensures that all of a transaction's shards commit or
/// none do.
/// </summary>
/// <param name="context">The coordinator.</param>
/// <param name="options">The database options, which select the protocol.</param>
/// <param name="sessions">The coordinator's transactions.</param>
/// <param name="leaders">Sends requests to shard leaders.</param>
/// <param name="rollback">Aborts transactions.</param>
/// <param name="metrics">The database metrics.</param>
/// <remarks>
/// Source: Gray, "Notes on Data Base Operating Systems", 1978, two-phase commit; Mohan, Lindsay, Obermarck,
/// "Transaction Management in the R* Distributed Database Management System", TODS 1986, presumed abort; Peng
/// and Dabek, "Large-scale Incremental Processing Using Distributed Transactions and Notifications", OSDI
/// 2010, the primary lock; Corbett et al., "Spanner", OSDI 2012, section 4.2.1, commit wait.
/// </remarks>
internal sealed class AtomicCommit(
    IProcessContext context,
    DatabaseOptions options,
    DatabaseLayout layout,
    SessionTable sessions,
    ShardLeaders leaders,
    Rollback rollback,
    DatabaseMetrics metrics
)
{
    private readonly DecisionJournal _journal = new(context.Disk);
    private readonly TrueTimeClock _clock = new(options.Clock, context.Address);
    private readonly IsolationLevel _isolation = options.Level;

    /// <summary>Commits on primary-backup shards without preparing.</summary>
    public required BestEffortCommit BestEffort { get; init; }

    /// <summary>The shard that stores all decisions, or null if each transaction's first shard does.</summary>
    public int? DecisionShard { get; init; }

    /// <inheritdoc cref="Coordinator.Decisions"/>
    public ShardState? Decisions { get; init; }

    /// <summary>Starts committing a transaction.</summary>
    public void Begin(Session session)
    {
        ParticipantState[] participants =
        [
            .. session.Participants.Where(part => session.MustParticipate(part, _isolation)),
        ];
        foreach (ParticipantState part in session.Participants)
        {
            if (!session.Start.IsReadOnly && !participants.Contains(part))
            {
                rollback.Release(session, part);
            }
        }

        if (participants.Length == 0)
        {
            ReplyCommitted(session);
            sessions.Close(session, null);
            return;
        }

        // A move can leave a retry with one shard, which does not know of an earlier two-phase commit.
        bool isAlone = participants.Length == 1 && Decisions?.DecisionOn(session.Id) is null;
        if (layout.Plan.SpansPrimaries && (isAlone || options.Commit == CommitProtocol.BestEffort))
        {
            BestEffort.Continue(session);
            return;
        }

        session.HomeShard = DecisionShard
            ?? (participants.FirstOrDefault(part => part.HasWrites) ?? participants[0]).Shard;
        if (isAlone)
        {
            sessions.EnterPhase(session, SessionPhase.CommittingAlone, options.RepeatAfter);
            ParticipantState alone = participants[0];
            leaders.SendRequest(
                alone,
                new ShardRequest.CommitAlone(session.Id, alone.StepCount, [.. session.Results])
                {
                    MinTimestamp = options.IsSpanner ? _clock.Latest : 0,
                }
            );
            return;
        }

        sessions.EnterPhase(session, SessionPhase.Preparing, options.RepeatAfter);
        int[] voters = options.UsesPaxosCommit ? [.. participants.Select(part => part.Shard)] : [];
        Value[] results = options.UsesPaxosCommit ? [.. session.Results] : [];
        foreach (ParticipantState part in participants)
        {
            leaders.SendRequest(
                part,
                new ShardRequest.Prepare(session.Id, part.StepCount, session.HomeShard, voters, results)
            );
        }
    }

    /// <summary>Records that a shard has prepared, and decides once all have.</summary>
    /// <param name="session">The transaction.</param>
    /// <param name="part">The participant shard.</param>
    /// <param name="stamp">The lowest commit timestamp that the shard accepts.</param>
    public void OnPrepared(Session session, ParticipantState part, long stamp)
    {
        if (session.Phase != SessionPhase.Preparing || part.PendingRequest is not ShardRequest.Prepare)
        {
            return;
        }

        part.PendingRequest = null;
        part.Timestamp = stamp;
        session.Timestamp = Math.Max(session.Timestamp, stamp);
        if (!session.HasAllReplies)
        {
            return;
        }

        if (options.IsSpanner)
        {
            session.Timestamp = Math.Max(session.Timestamp, _clock.Latest);
        }

        Decide(session);
    }

    /// <summary>
    /// Handles a Paxos Commit vote from a shard that does not currently have the transaction prepared.
    /// </summary>
    public void OnVoted(Session session, ParticipantState part, ShardReply.Voted voted)
    {
        if (voted.Refusal is not { } reason)
        {
            OnPrepared(session, part, voted.Cast.Timestamp);
        }
        else if (session.Phase == SessionPhase.Preparing && part.PendingRequest is ShardRequest.Prepare)
        {
            rollback.Abort(session, reason);
        }
    }

    /// <summary>Handles the final decision from the home shard, which stores it.</summary>
    public void OnDecided(Session session, ParticipantState part, ShardReply.Decided decided)
    {
        if (session.Phase == SessionPhase.Finishing)
        {
            OnFinished(session, part);
            return;
        }

        bool isAwaited =
            session.Phase is SessionPhase.CommittingAlone or SessionPhase.Deciding or SessionPhase.Preparing
            && part.PendingRequest is not null;
        if (!isAwaited)
        {
            return;
        }

        part.PendingRequest = null;
        bool isOwn = decided.IsCommit && decided.Attempt == session.Id;
        if (decided.IsCommit && !isOwn)
        {
            session.Results.Clear();
            session.Results.AddRange(decided.Results);
        }

        if (decided.IsCommit && options.IsSpanner)
        {
            session.Timestamp = decided.Timestamp;
            part.Timestamp = isOwn ? decided.Timestamp : part.Timestamp;
            session.CommitWaitState = (session.Phase, isOwn);
            sessions.EnterPhase(session, SessionPhase.WaitingOut, SimDuration.Zero);
            CommitWait(session);
            return;
        }

        if (isOwn && layout.Plan.SpansPrimaries && session.Phase == SessionPhase.Deciding)
        {
            // Readers do not wait for prepared writes here, so an earlier reply would let the client miss its own.
            session.IsReplyDeferred = true;
        }
        else if (decided.IsCommit)
        {
            ReplyCommitted(session);
        }
        else
        {
            session.AbortReasonText = AbortReason.Presumed;
            metrics.CountAbort(AbortReason.Presumed);
            context.Send(
                session.ReplyTo!,
                session.CreateReply(TransactionStatus.Aborted, AbortReason.Presumed)
            );
        }

        End(session, isOwn);
    }

    /// <summary>Records that a shard has applied the decision.</summary>
    public void OnFinished(Session session, ParticipantState part)
    {
        if (session.Phase != SessionPhase.Finishing || part.PendingRequest is null)
        {
            return;
        }

        part.PendingRequest = null;
        if (session.HasAllReplies)
        {
            SendDeferredReply(session);
            if (options.DecisionLog == DecisionLog.Disk)
            {
                _journal.LogEnd(session.Id);
            }

            sessions.Close(session, session.AbortReasonText);
        }
    }

    /// <summary>Acknowledges a commit whose shards have all either applied it or failed.</summary>
    public void SendDeferredReply(Session session)
    {
        if (session.IsReplyDeferred)
        {
            session.IsReplyDeferred = false;
            ReplyCommitted(session);
        }
    }

    /// <summary>Announces the decisions that a completed disk sync has made durable.</summary>
    public void OnSynced(long ticket)
    {
        Session[] logged =
        [
            .. sessions.OpenSessions.Where(session =>
                session.Phase == SessionPhase.Logging && session.SyncTicket <= ticket
            ),
        ];
        foreach (Session session in logged)
        {
            AnnounceCommit(session);
        }
    }

    /// <summary>
    /// Resolves a one-phase commit that got no reply. The current leader reports the commit if it happened,
    /// and otherwise logs an abort that prevents it.
    /// </summary>
    public void ResolveOnePhaseCommit(Session session, ParticipantState part)
    {
        session.Deadline = context.Monotonic + options.RepeatAfter;
        part.Leader = null;
        leaders.SendRequest(part, new ShardRequest.Decide(session.Id, false, 0, []));
    }

    /// <summary>
    /// Performs commit wait: delays the reply until the commit timestamp has passed on every clock, so that
    /// later transactions get later timestamps. The wait overlaps with the log write.
    /// </summary>
    public void CommitWait(Session session)
    {
        if (!_clock.IsPast(session.Timestamp))
        {
            session.Deadline = context.Monotonic + (_clock.CommitWaitEnd(session.Timestamp) - context.Now);
            return;
        }

        metrics.CommitWait.Record(context.Monotonic - session.PhaseStartedAt);
        (SessionPhase phase, bool isOwn) = session.CommitWaitState;
        sessions.EnterPhase(session, phase, options.RepeatAfter);
        ReplyCommitted(session);
        End(session, isOwn);
    }

    /// <summary>
    /// Resends the unfinished commit decisions after a crash. A transaction that is not in the log is
    /// presumed aborted.
    /// </summary>
    /// <returns>The number of unfinished decisions.</returns>
    public int Recover()
    {
        IReadOnlyList<LoggedDecision> unfinished = _journal.FindUnfinished();
        foreach (LoggedDecision logged in unfinished)
        {
            Session session = logged.ToSession();
            sessions.Add(session);
            Finish(session);
        }

        return unfinished.Count;
    }

    /// <summary>
    /// Answers a prepared shard's inquiry. A transaction that is neither logged nor open is presumed aborted.
    /// </summary>
    public void ReplyToInquiry(ProcessRef shard, TransactionId id)
    {
        Session? open = sessions.Find(id);
        if (_journal.Find(id) is { } logged)
        {
            // A decision is not final until it is synced.
            if (open is null or { Phase: SessionPhase.Finishing })
            {
                context.Send(shard, new ShardRequest.Finish(id, true, logged.Stamp));
            }
        }
        else if (open is null)
        {
            context.Send(shard, new ShardRequest.Finish(id, false, 0));
        }
    }

    private void Decide(Session session)
    {
        if (options.UsesPaxosCommit)
        {
            AnnounceCommit(session);
        }
        else if (options.DecisionLog == DecisionLog.Disk)
        {
            sessions.EnterPhase(session, SessionPhase.Logging, options.Lease);
            session.SyncTicket = _journal.LogCommit(session);
        }
        else
        {
            sessions.EnterPhase(session, SessionPhase.Deciding, options.RepeatAfter);
            SendDecisionToHome(session);
        }
    }

    private void SendDecisionToHome(Session session)
    {
        ParticipantState home = session.GetParticipant(session.HomeShard);
        home.Leader = null;
        leaders.SendRequest(
            home,
            new ShardRequest.Decide(session.Id, true, session.Timestamp, [.. session.Results])
        );
    }

    /// <summary>
    /// Notifies the client and the shards once the commit is durable, either on the coordinator's disk or as
    /// Paxos Commit votes.
    /// </summary>
    private void AnnounceCommit(Session session)
    {
        ReplyCommitted(session);
        Finish(session);
    }

    private void Finish(Session session)
    {
        sessions.EnterPhase(session, SessionPhase.Finishing, options.RepeatAfter);
        SendDecisionToHome(session);
        FinishOthers(session, isCommit: true);
    }

    private void FinishOthers(Session session, bool isCommit)
    {
        foreach (ParticipantState part in session.Participants)
        {
            if ((part.Shard != session.HomeShard || options.IsSpanner) && part.Timestamp is not null)
            {
                part.Leader = null;
                leaders.SendRequest(part, new ShardRequest.Finish(session.Id, isCommit, session.Timestamp));
            }
        }
    }

    private void ReplyCommitted(Session session)
    {
        metrics.Commits.Add();
        if (session.ReplyTo is not null)
        {
            context.Send(session.ReplyTo, session.CreateReply(TransactionStatus.Done, null));
        }
    }

    /// <summary>
    /// Notifies the remaining shards of the decision. Percolator does not wait for them,
    /// because a later transaction resolves any leftover lock.
    /// </summary>
    private void End(Session session, bool isCommit)
    {
        if (session.Phase == SessionPhase.CommittingAlone && !(isCommit && options.IsSpanner))
        {
            // Another attempt has committed. The shard's probe would free these locks too late for a hot key.
            if (!isCommit && session.AbortReasonText is null)
            {
                rollback.RollBackShards(session);
            }

            sessions.Close(session, session.AbortReasonText);
            return;
        }

        if (session.Phase == SessionPhase.Preparing)
        {
            if (!isCommit)
            {
                rollback.RollBackShards(session);
            }

            // The home shard has counted the votes and answers inquiries from the other shards.
            sessions.Close(session, session.AbortReasonText);
            return;
        }

        sessions.EnterPhase(session, SessionPhase.Finishing, options.RepeatAfter);
        FinishOthers(session, isCommit);
        if (session.HasAllReplies || options.Commit == CommitProtocol.Percolator)
        {
            sessions.Close(session, session.AbortReasonText);
        }
    }
}
