using Simulation.Components.Placement;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Logs;

/// <summary>How a follower decides where to truncate its log after a leader change.</summary>
internal enum TruncateRule
{
    /// <summary>Compare leader epochs with the leader, as in KIP-101.</summary>
    LeaderEpoch,

    /// <summary>A planted bug: truncate to the follower's own high watermark.</summary>
    Watermark,
}

/// <summary>When appended records are flushed to disk.</summary>
internal enum FlushRule
{
    /// <summary>Only when the operating system writes back its page cache.</summary>
    Never,

    /// <summary>Before a replica acknowledges them.</summary>
    Always,
}

/// <summary>Deliberate bugs for scenarios that test the checkers.</summary>
internal enum PlantedLogBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>
    /// The leader changes the ISR without the controller, so it can continue alone after being replaced.
    /// </summary>
    UnfencedLeader,

    /// <summary>A new transaction coordinator does not complete prepared transactions.</summary>
    ForgetPrepared,

    /// <summary>A restarted broker does not restore the producers' sequence numbers from its log.</summary>
    ForgetSequences,

    /// <summary>A leader recognizes a retry of only the latest batch of a producer, not of the latest five.</summary>
    DedupLastBatch,
}

/// <summary>The cleanup policy of a topic (<c>cleanup.policy</c>).</summary>
internal enum CleanupRule
{
    /// <summary>Delete records older than the retention period.</summary>
    Delete,

    /// <summary>Keep only the latest record of each key.</summary>
    Compact,

    /// <summary>Compact the log, and also delete records older than the retention period.</summary>
    [AlsoWritten("compact,delete", "delete,compact")]
    CompactDelete,
}

/// <summary>The options of a partitioned log, with defaults applied.</summary>
internal sealed record LogOptions
{
    /// <summary>The number of partitions, including those that are added during the run.</summary>
    public int Partitions { get; init; } = 1;

    /// <summary>The number of partitions that do not exist until <see cref="AddPartitionsAt"/>.</summary>
    public int AddedPartitions { get; init; }

    public SimDuration? AddPartitionsAt { get; init; }

    public int InitialPartitions => Partitions - AddedPartitions;

    public int Replicas { get; init; } = 1;

    /// <summary>The rule that places partitions and controllers.</summary>
    public PlacementOptions Placement { get; init; } = new();

    public int MinInSync { get; init; } = 1;

    public int OffsetReplicas { get; init; } = 3;

    public int TransactionReplicas { get; init; } = 3;

    public bool IsUnclean { get; init; }

    public bool HasEligibleLeaders { get; init; }

    public bool HasControlledShutdown { get; init; } = true;

    public SimDuration LagMax { get; init; } = 30.Seconds;

    public SimDuration ReplicaFetchTimeout { get; init; } = 30.Seconds;

    public SimDuration OffsetCommitTimeout { get; init; } = 5.Seconds;

    public SimDuration Heartbeat { get; init; } = 2.Seconds;

    public SimDuration Session { get; init; } = 9.Seconds;

    public FlushRule Flush { get; init; }

    public SimDuration? FlushEvery { get; init; }

    public int? FlushMessages { get; init; }

    public SimDuration? Retention { get; init; } = (7 * 24 * 60).Minutes;

    public SimDuration RetentionCheck { get; init; } = 5.Minutes;

    public CleanupRule Cleanup { get; init; }

    public Ratio CompactFrom { get; init; } = new(500_000);

    public TruncateRule TruncateBy { get; init; }

    public int Controllers { get; init; } = 3;

    public PlantedLogBug Planted { get; init; }
}
