using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Kernel.Options;

namespace Simulation.DataTier.Sharding;

/// <summary>How keys are partitioned across shards.</summary>
internal sealed record PartitionOptions
{
    private const int UsualVirtualNodes = 64;

    [Option(
        "The partitioning scheme: hash (consistent hashing), modulo, rendezvous, jump, directory or "
            + "range."
    )]
    [Decision]
    public PartitionRule By { get; init; } = PartitionRule.Hash;

    [Option(
        "The number of virtual nodes per shard on the hash ring, with 'by: hash'.",
        Min = "1",
        Max = "4096"
    )]
    [Decision]
    public int VirtualNodes { get; init; } = UsualVirtualNodes;

    [Option(
        "The number of hash slots. A slot is the unit of data migration. With 1024, Redis Cluster "
            + "moves each as 16 of its 16,384 slots.",
        Min = "1",
        Max = "16384"
    )]
    public int Slots { get; init; } = 1_024;

    [Option(
        "The initial range boundaries, with 'by: range'. Ranges are assigned to shards round-robin. "
            + "If empty, the first shard owns all keys until its range is split."
    )]
    public IReadOnlyList<string> SplitAt { get; init; } = [];

    [Option("The thresholds for splitting and merging ranges automatically. Requires 'by: range'.")]
    public AutomaticRanges? Automatic { get; init; }

    /// <summary>
    /// Whether <see cref="By"/> or the size of its ring selects a scheme. If not, a product or a transactional
    /// database gives its shards equal parts of the keys.
    /// </summary>
    /// <remarks>A matrix that compares schemes has boundaries beside <c>by: hash</c>, and means the ring.</remarks>
    internal bool SelectsScheme =>
        By != PartitionRule.Hash || VirtualNodes != UsualVirtualNodes || SplitAt.Count > 0;

    /// <summary>Whether ranges are split or merged automatically.</summary>
    internal bool IsAutomatic => Automatic is { IsOff: false };
}
