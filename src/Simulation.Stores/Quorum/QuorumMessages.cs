using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>A peer's request that a replica with <see cref="QuorumRules.DropsExpired"/> may ignore.</summary>
internal closed record ExpiringRequest
{
    /// <summary>The true time at which the request times out, so that a wrong clock drops nothing.</summary>
    internal SimTime ExpiresAt { get; init; } = SimTime.MaxValue;
}

/// <summary>Requests that a replica store a version.</summary>
/// <param name="Id">The request ID, or 0 if no reply is expected.</param>
/// <param name="HintFor">The index of the owner that the receiver is a fallback for, or -1 if the receiver is
/// an owner.</param>
internal sealed record Put(long Id, StoredVersion Stored, int HintFor)
    : ExpiringRequest,
        ISized,
        ICarriesOperations,
        IRequestMessage
{
    /// <summary>Whether a blocking read repair sends the version, as opposed to the write's coordinator.</summary>
    internal bool IsRepair { get; init; }

    /// <summary>Whether a weak read can miss the write, so that it matters when the receiver applies it.</summary>
    internal bool CanBeMissed { get; init; }

    /// <summary>The Paxos proposal that this write commits, or null.</summary>
    internal PaxosProposal? Commit { get; init; }

    /// <summary>The further shards of a counter that a blocking read repair sends.</summary>
    internal KeyVersion[] OtherShards { get; init; } = [];

    /// <inheritdoc/>
    public long PayloadBytes => Stored.SizeBytes + Payload.Sum(OtherShards, shard => shard.SizeBytes);

    void ICarriesOperations.Count(OperationCounter counter) => counter.SetReplicaWrite();
}

/// <summary>Carries a write to another region once. Each replica there replies to the coordinator.</summary>
/// <param name="Coordinator">The coordinator's index.</param>
/// <param name="ForwardTo">The indexes of the replicas to which the receiver forwards the write.</param>
internal sealed record RelayedPut(Put Put, int Coordinator, int[] ForwardTo)
    : ISized,
        ICarriesOperations,
        IRequestMessage
{
    /// <inheritdoc/>
    public long PayloadBytes => Put.PayloadBytes + (Payload.Number * ForwardTo.Length);

    void ICarriesOperations.Count(OperationCounter counter) => counter.SetReplicaWrite();
}

/// <summary>Acknowledges that a <see cref="Put"/> has been synced.</summary>
internal sealed record PutDone(long Id);

/// <summary>Carries an increment to the replica that applies it to its own shard of the counter.</summary>
internal sealed record CounterWrite(long Id, KvRequest Request)
    : ExpiringRequest,
        ISized,
        ICarriesOperations,
        IRequestMessage
{
    /// <inheritdoc/>
    public long PayloadBytes => Request.PayloadBytes;

    void ICarriesOperations.Count(OperationCounter counter) => counter.SetReplicaWrite();
}

/// <summary>The reply to a <see cref="CounterWrite"/>.</summary>
internal sealed record CounterWritten(long Id, KvReply Reply);

/// <summary>Requests a replica's versions of a key.</summary>
internal sealed record Get(long Id, string Key)
    : ExpiringRequest,
        ISized,
        ICallMessage,
        ICarriesOperations,
        IRequestMessage
{
    /// <summary>Whether a digest of the versions is enough.</summary>
    internal bool WantsDigest { get; init; }

    /// <summary>The coordinator's time, from which it measures the round trip.</summary>
    internal SimTime SentAt { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes => Key.Length;

    void ICarriesOperations.Count(OperationCounter counter) => counter.SetReplicaRead();
}

/// <summary>The reply to a <see cref="Get"/>.</summary>
internal sealed record GetDone(long Id, KeyVersion[] Versions) : ISized, ICallMessage
{
    internal required Get Request { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes =>
        Request.WantsDigest ? Payload.Mark : Payload.Sum(Versions, version => version.SizeBytes);
}

/// <summary>Delivers hints to the owner that missed the writes.</summary>
internal sealed record HandOff(Hint[] Hints) : ExpiringRequest, ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Hints, hint => Payload.Mark + hint.Stored.SizeBytes);
}

/// <summary>Acknowledges that hints have been synced.</summary>
internal sealed record HandedOff(long[] Ids) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Number * Ids.Length;
}

/// <summary>An operator's request that a replica compare its data with its peers.</summary>
internal sealed record RepairRequest
{
    /// <summary>Counts the replicas that start the repair.</summary>
    internal FaultEffect.Tally? Started { get; init; }
}

/// <summary>A node of a Merkle tree.</summary>
internal readonly record struct TreeNode(int Index, ulong Hash);

/// <summary>Nodes of one level of the sender's tree, for the receiver to compare with its own.</summary>
internal sealed record CompareTrees(int Level, TreeNode[] Nodes) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Mark * Nodes.Length;
}

/// <summary>The sender's versions in the leaves that differ.</summary>
/// <param name="Leaves">The leaf indexes.</param>
/// <param name="Versions">The versions in those leaves.</param>
/// <param name="IsAnswer">Whether the receiver has already sent its own versions.</param>
internal sealed record LeafContents(int[] Leaves, StoredVersion[] Versions, bool IsAnswer) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes =>
        (Payload.Number * Leaves.Length) + Payload.Sum(Versions, version => version.SizeBytes);
}
