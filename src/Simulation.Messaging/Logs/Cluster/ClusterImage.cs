using Simulation.Components;
using Simulation.Kernel.Networking;

namespace Simulation.Messaging.Logs.Cluster;

/// <summary>The replicas and leader of a partition.</summary>
/// <param name="Replicas">The brokers with a replica, preferred leader first.</param>
/// <param name="Leader">The leader, or <see cref="NoLeader"/> if there is none.</param>
/// <param name="LeaderEpoch">Increases with every election, even of the same broker.</param>
/// <param name="Version">Increases with every change. A change request must name the current version.</param>
/// <param name="InSync">The in-sync replicas (ISR), which have all committed records.</param>
internal sealed record PartitionState(
    IReadOnlyList<int> Replicas,
    int Leader,
    int LeaderEpoch,
    int Version,
    IReadOnlyList<int> InSync
)
{
    public const int NoLeader = -1;

    public bool HasLeader => Leader != NoLeader;

    /// <summary>The ISR size below which <c>acks=all</c> is rejected and the high watermark stops.</summary>
    public int MinInSync { get; init; } = 1;

    /// <summary>
    /// The eligible leader replicas (ELR). They left the ISR when the high watermark could no longer advance, so they
    /// still have all committed records.
    /// </summary>
    public IReadOnlyList<int> Eligible { get; init; } = [];

    /// <summary>The previous leader, which is elected if the ISR and the ELR are empty.</summary>
    public int LastKnownLeader { get; init; } = NoLeader;

    /// <summary>Whether the partition exists. A partition that is added during the run has no leader before.</summary>
    public bool IsCreated { get; init; } = true;
}

/// <summary>The registration of a broker.</summary>
/// <param name="Incarnation">The registered incarnation.</param>
/// <param name="IsFenced">Whether the broker cannot lead, because its session expired or its metadata is
/// behind.</param>
internal readonly record struct BrokerState(int Incarnation, bool IsFenced)
{
    /// <summary>Whether the broker is fenced at its own request, in a controlled shutdown.</summary>
    public bool IsShuttingDown { get; init; }
}

/// <summary>An immutable version of the cluster metadata.</summary>
internal sealed record ClusterImage(
    long Version,
    PartitionTable Partitions,
    IReadOnlyList<BrokerState> Brokers
) : ISized, IControlMessage
{
    /// <summary>The number of topic partitions that exist in this version.</summary>
    public int TopicPartitions { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes => (Partitions.Count + Brokers.Count) * Payload.Mark;

    /// <summary>
    /// Returns the initial metadata, in which no broker is fenced and the preferred replicas lead.
    /// </summary>
    public static ClusterImage Initial(IReadOnlyList<IReadOnlyList<int>> replicas, int brokers) =>
        new(
            0,
            new PartitionTable(replicas.Select(homes => new PartitionState(homes, homes[0], 0, 0, homes))),
            [.. Enumerable.Repeat(new BrokerState(Incarnation: 1, IsFenced: false), brokers)]
        );
}
