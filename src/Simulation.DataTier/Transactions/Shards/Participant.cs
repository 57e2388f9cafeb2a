using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>A shard's side of the one-phase and two-phase commit protocols.</summary>
/// <param name="self">The replica's context.</param>
/// <param name="steps">The in-memory transactions.</param>
/// <param name="votes">Handles Paxos Commit votes.</param>
internal sealed class Participant(ShardContext self, StepScheduler steps, PaxosCommitVoting votes)
{
    private readonly List<(TransactionId Id, ProcessRef Coordinator)> _waiters = [];

    private ShardState State => self.State;

    /// <summary>Handles a one-phase commit of a transaction that involves only this shard.</summary>
    public void CommitAlone(ProcessRef source, ShardRequest.CommitAlone request)
    {
        TransactionId id = request.Id;
        if (State.DecisionOn(id) is { } decision)
        {
            self.SendDecision(source, id, decision);
            return;
        }

        ActiveTransaction? transaction = steps.Find(id);
        if (TryEndAsRetry(source, id, transaction))
        {
            return;
        }

        if (transaction is null || transaction.StepCount != request.StepCount)
        {
            // Log an abort, because another leader may have accepted the same request.
            Decide(source, new ShardRequest.Decide(id, false, 0, []));
            return;
        }

        if (transaction.Phase != TransactionPhase.Open || !steps.Validate(transaction))
        {
            return;
        }

        transaction.Phase = TransactionPhase.Logging;
        transaction.HomeShard = self.Shard;
        self.Clock.Next(self.Context.Now);
        self.Clock.Observe(request.MinTimestamp);
        transaction.Timestamp = self.Clock.LatestTimestamp;
        self.Propose(
            new ShardCommand.CommitAlone(id, transaction.Timestamp, [.. transaction.Writes], request.Results)
            {
                PrepareRecord = self.Options.IsSpanner ? CreatePrepareRecord(transaction) : null,
            }
        );
    }

    /// <summary>Handles a prepare request.</summary>
    public void Prepare(ProcessRef source, ShardRequest.Prepare request)
    {
        TransactionId id = request.Id;
        if (State.DecisionOn(id) is { } decision)
        {
            self.SendDecision(source, id, decision);
            return;
        }

        if (State.FindPrepared(id) is { } prepared)
        {
            SendPrepared(source, id, prepared.Timestamp);
            return;
        }

        ActiveTransaction? transaction = steps.Find(id);
        if (TryEndAsRetry(source, id, transaction))
        {
            return;
        }

        if (transaction is null || transaction.StepCount != request.StepCount)
        {
            if (self.Options.UsesPaxosCommit)
            {
                votes.Vote(source, id);
            }
            else
            {
                self.SendAborted(source, id, steps.WhyInactive(id), answersCommit: true);
            }

            return;
        }

        if (transaction.Phase != TransactionPhase.Open || !steps.Validate(transaction))
        {
            return;
        }

        transaction.Phase = TransactionPhase.Logging;
        transaction.HomeShard = request.HomeShard;
        transaction.Timestamp = self.Clock.Next(self.Context.Now);
        self.Propose(
            new ShardCommand.Prepare(
                CreatePrepareRecord(transaction) with
                {
                    Voters = request.Voters,
                    Results = request.Results,
                }
            )
        );
    }

    /// <summary>
    /// Logs the coordinator's decision on the home shard. The first logged decision is final.
    /// </summary>
    public void Decide(ProcessRef source, ShardRequest.Decide request)
    {
        if (State.DecisionOn(request.Id) is { } decision)
        {
            self.SendDecision(source, request.Id, decision);
            return;
        }

        _waiters.Add((request.Id, source));
        self.Propose(
            new ShardCommand.Decide(request.Id, request.IsCommit, request.Timestamp, request.Results)
            {
                IsInCommitWait = request.IsCommit && self.Options.IsSpanner,
            }
        );
    }

    /// <summary>Applies a commit or abort decision.</summary>
    public void Finish(ProcessRef source, ShardRequest.Finish request)
    {
        TransactionId id = request.Id;
        ActiveTransaction? transaction = steps.Find(id);
        if (transaction is null || transaction.Phase == TransactionPhase.Open)
        {
            steps.Release(id, isRollback: !request.IsCommit);
            self.Send(source, new ShardReply.Finished(id, self.Shard, self.Clock.LatestTimestamp));
            return;
        }

        _waiters.Add((id, source));
        if (transaction.IsFinishing)
        {
            return;
        }

        transaction.IsFinishing = true;
        self.Propose(
            transaction.HomeShard == self.Shard && !transaction.IsDecided
                ? new ShardCommand.Decide(id, request.IsCommit, request.Timestamp, [])
                : new ShardCommand.Finish(id, request.IsCommit, request.Timestamp)
        );
    }

    /// <summary>Handles a one-phase commit record once it is replicated.</summary>
    public void OnCommitted(TransactionId id)
    {
        ActiveTransaction? transaction = HoldForCommitWait(id) ?? End(id);
        if (transaction is null)
        {
            return;
        }

        if (State.DecisionOn(id) is { } decision)
        {
            self.SendDecision(transaction.Coordinator, id, decision);
        }
        else
        {
            string reason = State.VoteOn(id) is { IsCommit: false }
                ? AbortReason.Presumed
                : AbortReason.InDoubt;
            self.SendAborted(transaction.Coordinator, id, reason, answersCommit: true);
        }
    }

    /// <summary>Handles a prepare record once it is replicated.</summary>
    public void OnPrepared(TransactionId id)
    {
        if (steps.Find(id) is not { } transaction)
        {
            return;
        }

        if (State.FindPrepared(id) is null)
        {
            OnCommitted(id);
            return;
        }

        transaction.Phase = TransactionPhase.Prepared;
        transaction.LastActivityAt = self.Context.Monotonic;
        transaction.LastInquiryAt = self.Context.Monotonic;
        SendPrepared(transaction.Coordinator, id, transaction.Timestamp);
    }

    /// <summary>Handles a decision record once it is replicated.</summary>
    public void OnDecided(TransactionId id)
    {
        if (HoldForCommitWait(id) is null && State.FindPrepared(id) is null)
        {
            End(id);
        }

        Decision decision = State.DecisionOn(id)!;
        foreach ((TransactionId waitingId, ProcessRef coordinator) in _waiters)
        {
            if (waitingId == id)
            {
                self.SendDecision(coordinator, id, decision);
            }
        }

        _waiters.RemoveAll(waiter => waiter.Id == id);
    }

    /// <summary>Handles a finish record once it is replicated.</summary>
    public void OnFinished(TransactionId id)
    {
        End(id);
        foreach ((TransactionId waitingId, ProcessRef coordinator) in _waiters)
        {
            if (waitingId == id)
            {
                self.Send(coordinator, new ShardReply.Finished(id, self.Shard, self.Clock.LatestTimestamp));
            }
        }

        _waiters.RemoveAll(waiter => waiter.Id == id);
    }

    /// <summary>Discards the pending requests when the replica loses leadership.</summary>
    public void Clear() => _waiters.Clear();

    /// <summary>Ends a transaction if a former owner of this shard's keys has committed its operation.</summary>
    private bool TryEndAsRetry(ProcessRef source, TransactionId id, ActiveTransaction? transaction)
    {
        // Without atomic commit, the former owner's commit is only one part of its attempt.
        bool isAtomic = self.Options.Commit != CommitProtocol.BestEffort;
        if (
            transaction is { Phase: not TransactionPhase.Open }
            || State.FindMovedCommit(id) is not { } commit
            || (!isAtomic && commit.Id == id)
        )
        {
            return false;
        }

        steps.Release(id, isRollback: true);
        if (isAtomic)
        {
            self.SendDecision(source, id, commit);
        }
        else
        {
            self.SendAborted(source, id, AbortReason.InDoubt, answersCommit: true);
        }

        return true;
    }

    private static PreparedTransaction CreatePrepareRecord(ActiveTransaction transaction) =>
        new(
            transaction.Start,
            transaction.HomeShard,
            transaction.Timestamp,
            [.. transaction.Writes],
            [.. transaction.SharedKeys],
            [.. transaction.LockedRanges]
        );

    private void SendPrepared(ProcessRef coordinator, TransactionId id, long stamp) =>
        self.Send(coordinator, new ShardReply.Prepared(id, self.Shard, self.Clock.LatestTimestamp, stamp));

    /// <summary>
    /// Keeps a committed transaction's locks during commit wait. Returns null if no wait is needed.
    /// </summary>
    private ActiveTransaction? HoldForCommitWait(TransactionId id)
    {
        bool isHeldBack =
            self.Options.IsSpanner
            && State.FindPrepared(id) is not null
            && State.DecisionOn(id) is { IsCommit: true } decision
            && decision.Id == id;
        if (!isHeldBack || steps.Find(id) is not { } transaction)
        {
            return null;
        }

        if (transaction.Phase == TransactionPhase.Prepared)
        {
            self.Metrics.InDoubtTime.Record(self.ElapsedSince(transaction.LastActivityAt));
        }

        transaction.Phase = TransactionPhase.Prepared;
        transaction.IsDecided = true;
        transaction.LastInquiryAt = self.Context.Monotonic;
        return transaction;
    }

    /// <summary>Ends a transaction on this shard and releases its locks.</summary>
    private ActiveTransaction? End(TransactionId id)
    {
        if (steps.Find(id) is not { } transaction)
        {
            return null;
        }

        if (transaction.IsInDoubt)
        {
            self.Metrics.InDoubtTime.Record(self.ElapsedSince(transaction.LastActivityAt));
        }

        steps.Drop(transaction, mayHaveCommitted: true);
        return transaction;
    }
}
