using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.DataTier.Sharding;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// A shard's termination protocol, which resolves transactions whose client or coordinator has stopped
/// responding.
/// </summary>
/// <param name="self">The replica's context.</param>
/// <param name="steps">The in-memory transactions.</param>
/// <param name="votes">Collects Paxos Commit votes.</param>
internal sealed class TerminationProtocol(ShardContext self, StepScheduler steps, PaxosCommitVoting votes)
{
    private readonly List<(TransactionId Id, ProcessRef Shard)> _inquirers = [];

    private DatabaseOptions Options => self.Options;

    /// <summary>
    /// Answers another shard's inquiry. For an unknown transaction, it first logs an abort so that the answer
    /// is final.
    /// </summary>
    public void OnInquiry(ProcessRef source, TransactionId id)
    {
        if (self.State.DecisionOn(id) is { } decision)
        {
            if (self.IsCommitWaitOver(decision))
            {
                self.Send(source, CreateFinishRequest(id, decision));
            }

            return;
        }

        if (!_inquirers.Contains((id, source)))
        {
            _inquirers.Add((id, source));
        }

        ActiveTransaction? transaction = steps.Find(id);
        if (transaction is null)
        {
            PresumeAbort(id);
        }
        else if (transaction.Phase == TransactionPhase.Prepared && IsCoordinatorPresumedDead(transaction))
        {
            Resolve(transaction);
        }
    }

    /// <summary>Sends a newly logged decision to the shards that inquired.</summary>
    public void OnDecided(TransactionId id)
    {
        Decision decision = self.State.DecisionOn(id)!;
        foreach ((TransactionId inquiredId, ProcessRef shard) in _inquirers)
        {
            // During commit wait there is no reply, and the shard inquires again.
            if (inquiredId == id && self.IsCommitWaitOver(decision))
            {
                self.Send(shard, CreateFinishRequest(id, decision));
            }
        }

        _inquirers.RemoveAll(inquirer => inquirer.Id == id);
    }

    /// <summary>Records that an open transaction is waiting for the database and not for its client.</summary>
    public void RenewLease(TransactionId id)
    {
        if (steps.Find(id) is { Phase: TransactionPhase.Open } transaction)
        {
            transaction.LastActivityAt = self.Context.Monotonic;
        }
    }

    /// <summary>Checks all transactions for overdue decisions and idle clients.</summary>
    public void Sweep()
    {
        ActiveTransaction[] active = [.. steps.ActiveTransactions];
        foreach (ActiveTransaction transaction in active)
        {
            if (transaction.Phase == TransactionPhase.Prepared)
            {
                InquireIfOverdue(transaction);
            }
            else if (transaction.Phase == TransactionPhase.Open && !transaction.IsWaiting)
            {
                ProbeIfIdle(transaction);
            }
        }
    }

    /// <summary>Discards the pending inquiries when the replica loses leadership.</summary>
    public void Clear() => _inquirers.Clear();

    private static ShardRequest.Finish CreateFinishRequest(TransactionId id, Decision decision) =>
        new(id, decision.IsCommit && decision.Id == id, decision.Timestamp);

    /// <summary>
    /// Returns whether a transaction has been prepared on its home shard long enough to presume its
    /// coordinator dead. With Percolator, this is the TTL of the primary lock.
    /// </summary>
    private bool IsCoordinatorPresumedDead(ActiveTransaction transaction) =>
        Options.DecisionLog == DecisionLog.Raft
        && self.HasPassed(transaction.LastActivityAt, Options.AskAfter * 3);

    private void PresumeAbort(TransactionId id)
    {
        self.Context.Announce(TransactionEvents.PresumedAborted, id.ToString());
        MechanismLog
            .Record(self.Context.Address, "presumed-abort", Symptoms.Difference)
            ?.Text = "it logged the abort of an undecided transaction without the coordinator";
        self.Propose(new ShardCommand.Decide(id, false, 0, []));
    }

    /// <summary>
    /// Resolves a prepared transaction on its home shard after the coordinator is presumed dead.
    /// </summary>
    private void Resolve(ActiveTransaction transaction)
    {
        if (Options.UsesPaxosCommit)
        {
            votes.CollectVotes(transaction.Id);
            MechanismLog
                .Record(self.Context.Address, "collected-votes", Symptoms.Difference)
                ?.Text = "it collected the logged votes of a transaction, to decide without the coordinator";
        }
        else
        {
            PresumeAbort(transaction.Id);
        }
    }

    /// <summary>
    /// Probes the coordinator of an idle transaction, in case its release message was lost. Aborts the
    /// transaction if no keep-alive arrives.
    /// </summary>
    private void ProbeIfIdle(ActiveTransaction transaction)
    {
        if (self.HasPassed(transaction.LastActivityAt, Options.OrphanTimeout))
        {
            self.Context.Announce(TransactionEvents.LeaseExpired, transaction.Id.ToString());
            steps.Abort(transaction, AbortReason.Lease);
        }
        else if (
            self.HasPassed(transaction.LastActivityAt, Options.RepeatAfter)
            && self.HasPassed(transaction.LastInquiryAt, Options.RepeatAfter)
        )
        {
            transaction.LastInquiryAt = self.Context.Monotonic;
            self.Send(transaction.Coordinator, new ShardRequest.Probe(transaction.Id));
        }
    }

    /// <summary>
    /// Requests or resolves the decision of a transaction that has been prepared for too long.
    /// </summary>
    private void InquireIfOverdue(ActiveTransaction transaction)
    {
        bool isLazy = Options.Commit == CommitProtocol.Percolator && !transaction.HasBlockedOthers;
        if (isLazy || transaction.IsFinishing || !self.HasPassed(transaction.LastInquiryAt, Options.AskAfter))
        {
            return;
        }

        transaction.LastInquiryAt = self.Context.Monotonic;
        if (transaction.HomeShard == self.Shard && self.State.DecisionOn(transaction.Id) is { } decision)
        {
            // The coordinator has not finished the transaction. Finish it here once commit wait is over.
            transaction.IsFinishing = self.IsCommitWaitOver(decision);
            if (transaction.IsFinishing)
            {
                ShardRequest.Finish finish = CreateFinishRequest(transaction.Id, decision);
                self.Propose(new ShardCommand.Finish(finish.Id, finish.IsCommit, finish.Timestamp));
            }

            return;
        }

        self.Context.Announce(TransactionEvents.TransactionInDoubt, transaction.Id.ToString());
        MechanismLog
            .Record(self.Context.Address, "in-doubt", Symptoms.Failures)
            ?.Text =
                $"a prepared transaction got no decision from its coordinator on {transaction.Coordinator.Node.Name} "
                + $"within {Options.AskAfter}"
                + (Options.DecisionLog == DecisionLog.Disk ? ", and only that node's disk can have it" : "");
        if (Options.Planted == PlantedDatabaseBug.UnilateralAbort && transaction.HomeShard != self.Shard)
        {
            transaction.IsFinishing = true;
            self.Propose(new ShardCommand.Finish(transaction.Id, false, 0));
        }
        else if (Options.DecisionLog == DecisionLog.Disk)
        {
            self.Send(transaction.Coordinator, new ShardRequest.Inquire(transaction.Id));
        }
        else if (transaction.HomeShard != self.Shard)
        {
            foreach (ProcessRef replica in self.Layout.Shards[transaction.HomeShard])
            {
                self.Send(replica, new ShardRequest.Inquire(transaction.Id));
            }
        }
        else if (IsCoordinatorPresumedDead(transaction))
        {
            Resolve(transaction);
        }
    }
}
