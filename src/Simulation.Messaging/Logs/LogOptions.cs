using Simulation.Components.Placement;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Logs;

/// <summary>How a follower finds out which of its records its leader does not have.</summary>
public enum TruncateRule
{
    /// <summary>It compares the epochs of the last leaders.</summary>
    LeaderEpoch,

    /// <summary>Planted: it cuts off all that it does not know to be committed.</summary>
    Watermark,
}

/// <summary>When what was appended goes to disk.</summary>
public enum FlushRule
{
    /// <summary>When the operating system writes it back.</summary>
    Never,

    /// <summary>Before it counts as appended.</summary>
    Always,
}

/// <summary>Defects put in on purpose; only for scenarios that test the checkers.</summary>
public enum PlantedLogBug
{
    /// <summary>None.</summary>
    None,

    /// <summary>A leader takes its own word for who is in sync, so that nobody keeps it from going on alone.</summary>
    UnfencedLeader,

    /// <summary>A new coordinator forgets the transactions whose end was decided.</summary>
    ForgetPrepared,
}

/// <summary>What a partition drops.</summary>
public enum CleanupRule
{
    /// <summary>What is older than the retention.</summary>
    Delete,

    /// <summary>Records whose key has a newer one.</summary>
    Compact,
}

/// <summary>How a partitioned log behaves, all settled.</summary>
internal sealed record LogOptions
{
    public int Partitions { get; init; } = 1;

    public int Replicas { get; init; } = 1;

    /// <summary>The rule that places partitions and controllers.</summary>
    public PlacementOptions Placement { get; init; } = new();

    public int MinInSync { get; init; } = 1;

    public bool IsUnclean { get; init; }

    public SimDuration LagMax { get; init; } = 30.Seconds;

    public SimDuration Heartbeat { get; init; } = 2.Seconds;

    public SimDuration Session { get; init; } = 9.Seconds;

    public FlushRule Flush { get; init; }

    public SimDuration? Retention { get; init; } = (7 * 24 * 60).Minutes;

    public CleanupRule Cleanup { get; init; }

    public Ratio CompactFrom { get; init; } = new(500_000);

    public TruncateRule TruncateBy { get; init; }

    public int Controllers { get; init; } = 3;

    public PlantedLogBug Planted { get; init; }
}
