using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Networking;

namespace Simulation.Stores.Quorum;

/// <summary>A Paxos ballot, which is also the timestamp of the version that is first proposed with it.</summary>
/// <param name="Nanoseconds">The coordinator's time, raised above every ballot that rejected it.</param>
/// <param name="Node">The index of the coordinator's node.</param>
internal readonly record struct Ballot(long Nanoseconds, int Node)
{
    public static Ballot None => new(long.MinValue, 0);

    public bool IsAfter(Ballot other) => (Nanoseconds, Node).CompareTo((other.Nanoseconds, other.Node)) > 0;
}

/// <summary>A proposed update of a key.</summary>
/// <param name="Version">The new version, or null for a serial read or a failed condition.</param>
internal sealed record PaxosProposal(Ballot Ballot, KeyVersion? Version)
{
    public static PaxosProposal None { get; } = new(Ballot.None, null);

    public long SizeBytes => Payload.Mark + (Version?.SizeBytes ?? 0);

    /// <summary>Returns the proposal with the later ballot.</summary>
    public PaxosProposal OrLater(PaxosProposal other) => other.Ballot.IsAfter(Ballot) ? other : this;
}

/// <summary>An acceptor's state for a key. Its ballots never decrease, and none exceeds the promised one.</summary>
internal sealed record PaxosState(
    string Key,
    Ballot Promised,
    PaxosProposal Accepted,
    PaxosProposal Committed
)
{
    /// <summary>The accepted version if no commit has superseded it, and null otherwise.</summary>
    public KeyVersion? InProgress => Accepted.Ballot.IsAfter(Committed.Ballot) ? Accepted.Version : null;

    public long SizeBytes =>
        Key.Length + (2 * Payload.Mark) + (InProgress?.SizeBytes ?? 0) + Committed.SizeBytes;

    public static PaxosState Initial(string key) =>
        new(key, Ballot.None, PaxosProposal.None, PaxosProposal.None);

    /// <summary>Returns the latest promise, acceptance and commit of two states.</summary>
    public PaxosState Merge(PaxosState other) =>
        new(
            Key,
            other.Promised.IsAfter(Promised) ? other.Promised : Promised,
            Accepted.OrLater(other.Accepted),
            Committed.OrLater(other.Committed)
        );
}

/// <summary>Requests a promise to reject earlier ballots.</summary>
internal sealed record PaxosPrepare(long Id, string Key, Ballot Ballot)
    : ExpiringRequest,
        ISized,
        ICarriesOperations,
        IRequestMessage
{
    /// <inheritdoc/>
    public long PayloadBytes => Key.Length + Payload.Mark;

    void ICarriesOperations.Count(OperationCounter counter) => counter.SetReplicaWrite();
}

/// <summary>Requests that a replica accept a proposal.</summary>
internal sealed record PaxosPropose(long Id, string Key, PaxosProposal Proposal)
    : ExpiringRequest,
        ISized,
        ICarriesOperations,
        IRequestMessage
{
    /// <inheritdoc/>
    public long PayloadBytes => Key.Length + Proposal.SizeBytes;

    void ICarriesOperations.Count(OperationCounter counter) => counter.SetReplicaWrite();
}

/// <summary>An acceptor's reply. The reply to a proposal uses only the state's ballots, so it is smaller.</summary>
internal sealed record PaxosVote(long Id, bool IsGranted, PaxosState State, long PayloadBytes) : ISized;
