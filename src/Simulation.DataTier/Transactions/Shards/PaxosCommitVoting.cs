using Simulation.Components.Transactions;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// A shard's side of Paxos Commit. Each shard replicates its vote. If the coordinator stops responding, the
/// home shard's leader collects the votes and decides.
/// </summary>
/// <param name="self">The replica's context.</param>
/// <param name="steps">The in-memory transactions.</param>
/// <remarks>
/// Source: Gray and Lamport, "Consensus on Transaction Commit", ACM TODS 31(1), 2006, section 4: Paxos
/// Commit, here with an instance of Raft for each participant's vote.
/// </remarks>
internal sealed class PaxosCommitVoting(ShardContext self, StepScheduler steps)
{
    private readonly List<(TransactionId Id, ProcessRef Asker)> _requesters = [];
    private readonly Dictionary<TransactionId, SortedDictionary<int, CastVote>> _votesByTransaction = [];

    /// <summary>
    /// Replies with this shard's vote. If none is logged or being logged, the shard votes to abort.
    /// </summary>
    public void Vote(ProcessRef source, TransactionId id)
    {
        if (self.State.VoteOn(id) is { } vote)
        {
            SendVote(source, id, vote);
            return;
        }

        bool isPending = _requesters.Exists(requester => requester.Id == id);
        if (!_requesters.Contains((id, source)))
        {
            _requesters.Add((id, source));
        }

        ActiveTransaction? transaction = steps.Find(id);
        if (!isPending && transaction is not { Phase: TransactionPhase.Logging })
        {
            if (transaction is not null)
            {
                steps.Drop(transaction);
                steps.RetryWaiting();
            }

            self.Propose(new ShardCommand.Refuse(id));
        }
    }

    /// <summary>Sends a newly logged vote to all waiting requesters.</summary>
    public void OnVoted(TransactionId id)
    {
        if (self.State.VoteOn(id) is not { } vote)
        {
            return;
        }

        foreach ((TransactionId requestedId, ProcessRef requester) in _requesters)
        {
            if (requestedId == id)
            {
                SendVote(requester, id, vote);
            }
        }

        _requesters.RemoveAll(requester => requester.Id == id);
    }

    /// <summary>
    /// Requests the missing votes from the other shards. The caller repeats this until all have voted.
    /// </summary>
    public void CollectVotes(TransactionId id)
    {
        if (self.State.FindPrepared(id) is not { } prepared)
        {
            return;
        }

        SortedDictionary<int, CastVote> votes = VotesOn(id);
        foreach (
            int shard in prepared.Voters.Where(shard => shard != self.Shard && !votes.ContainsKey(shard))
        )
        {
            foreach (ProcessRef replica in self.Layout.Shards[shard])
            {
                self.Send(replica, new ShardRequest.Vote(id));
            }
        }
    }

    /// <summary>
    /// Records another shard's vote, and decides on the first abort vote or once all have voted.
    /// </summary>
    public void OnVoteReceived(ShardReply.Voted voted)
    {
        if (
            self.State.FindPrepared(voted.Id) is not { } prepared
            || steps.Find(voted.Id) is not { IsFinishing: false } transaction
        )
        {
            return;
        }

        SortedDictionary<int, CastVote> votes = VotesOn(voted.Id);
        votes[voted.Shard] = voted.Cast;
        bool isRefused = !voted.Cast.IsCommit;
        if (isRefused || prepared.Voters.All(shard => shard == self.Shard || votes.ContainsKey(shard)))
        {
            long stamp = Math.Max(prepared.Timestamp, votes.Values.Max(vote => vote.Timestamp));
            _votesByTransaction.Remove(voted.Id);
            transaction.IsFinishing = true;
            self.Context.Announce(
                TransactionEvents.VotesCounted,
                $"{voted.Id} {(isRefused ? "aborts" : "commits")}"
            );
            self.Propose(
                isRefused
                    ? new ShardCommand.Decide(voted.Id, false, 0, [])
                    : new ShardCommand.Decide(voted.Id, true, stamp, prepared.Results)
            );
        }
    }

    /// <summary>Discards the pending state when the replica loses leadership.</summary>
    public void Clear()
    {
        _requesters.Clear();
        _votesByTransaction.Clear();
    }

    private void SendVote(ProcessRef requester, TransactionId id, CastVote vote) =>
        self.Send(
            requester,
            new ShardReply.Voted(id, self.Shard, self.Clock.LatestTimestamp, vote)
            {
                Refusal = vote.IsCommit ? null : steps.WhyInactive(id),
            }
        );

    private SortedDictionary<int, CastVote> VotesOn(TransactionId id)
    {
        if (!_votesByTransaction.TryGetValue(id, out SortedDictionary<int, CastVote>? votes))
        {
            votes = [];
            _votesByTransaction.Add(id, votes);
        }

        return votes;
    }
}
