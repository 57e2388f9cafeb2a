namespace Simulation.Stores.Quorum;

/// <summary>The votes on one prepare or propose message.</summary>
/// <param name="acceptors">The replicas to which the message was sent.</param>
/// <param name="rule">The votes that form a quorum.</param>
/// <param name="failsFast">Whether the first rejection decides the poll.</param>
internal sealed class PaxosPoll(int[] acceptors, QuorumRule rule, bool failsFast)
{
    public IReadOnlyList<int> Acceptors => acceptors;

    /// <summary>The first vote of each replica, in the order of arrival.</summary>
    public OrderedDictionary<int, PaxosVote> Votes { get; } = [];

    public bool IsGranted => rule.IsMetBy(Votes.Where(vote => vote.Value.IsGranted).Select(vote => vote.Key));

    /// <summary>Whether no further vote is needed. A poll that ends undecided has timed out.</summary>
    public bool IsDecided =>
        IsGranted
        || Votes.Count == acceptors.Length
        || (failsFast && Votes.Values.Any(vote => !vote.IsGranted));

    /// <summary>The latest ballots among the votes, of which there must be at least one.</summary>
    public PaxosState Latest =>
        Votes.Values.Select(vote => vote.State).Aggregate((all, next) => all.Merge(next));

    /// <summary>Returns whether no replica can have accepted a ballot, not even from a duplicated message.</summary>
    public bool IsRejectedByAll(Ballot ballot) =>
        Votes.Count == acceptors.Length && ballot.IsAfter(Latest.Accepted.Ballot);
}
