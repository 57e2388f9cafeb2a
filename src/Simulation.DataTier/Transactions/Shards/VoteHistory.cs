using Simulation.Components.Transactions;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>A shard's vote on a transaction.</summary>
/// <param name="Id">The attempt.</param>
/// <param name="IsCommit">Whether the vote is to commit.</param>
/// <param name="Timestamp">For a commit vote, the lowest possible commit timestamp.</param>
internal readonly record struct CastVote(TransactionId Id, bool IsCommit, long Timestamp);

/// <summary>
/// A shard's votes on transactions that are no longer prepared. They are retained so that later requests get
/// the same answer.
/// </summary>
internal sealed class VoteHistory
{
    private const int VotesMax = 20_000;

    private readonly Dictionary<TransactionId, CastVote> _byId = [];
    private readonly Queue<CastVote> _insertionOrder = new();

    /// <summary>Returns the vote on an attempt, or null if there is none.</summary>
    public CastVote? Find(TransactionId id) => _byId.TryGetValue(id, out CastVote vote) ? vote : null;

    /// <summary>Stores a vote. The first vote on an attempt is final.</summary>
    public void Add(CastVote vote)
    {
        if (!_byId.TryAdd(vote.Id, vote))
        {
            return;
        }

        _insertionOrder.Enqueue(vote);
        if (_insertionOrder.Count > VotesMax)
        {
            _byId.Remove(_insertionOrder.Dequeue().Id);
        }
    }

    /// <summary>Returns all votes, oldest first.</summary>
    public CastVote[] ToArray() => [.. _insertionOrder];

    /// <summary>Replaces all votes with a snapshot.</summary>
    public void Restore(ReadOnlySpan<CastVote> votes)
    {
        _byId.Clear();
        _insertionOrder.Clear();
        foreach (CastVote vote in votes)
        {
            Add(vote);
        }
    }
}
