using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Stores.MultiLeader;

/// <summary>Options for a multi-leader store.</summary>
internal sealed record MultiLeaderOptions
{
    [Option(
        "The clock that timestamps writes: hybrid or wall-clock. With wall-clock, clock skew can lose "
            + "updates."
    )]
    [Decision]
    public StampClock Stamp { get; init; } = StampClock.Hybrid;

    [Option(
        "When a replica acknowledges a write: after syncing it to disk (each-write) or immediately "
            + "(background)."
    )]
    [Decision]
    public WriteSync Sync { get; init; } = WriteSync.EachWrite;

    [Option(
        "How often a replica syncs replicated writes to disk. With 'sync: background', this includes its "
            + "own writes.",
        Min = "1ms"
    )]
    public SimDuration SyncInterval { get; init; } = 100.Milliseconds;

    [Option("How often a replica compares its state with one peer, chosen round-robin.", Min = "1ms")]
    [Decision]
    public SimDuration AntiEntropyInterval { get; init; } = 500.Milliseconds;

    [Option(
        "Gives each region one leader, in a Raft group across its zones. A write commits in its own region, "
            + "whose leader then sends it to the others. Models DynamoDB global tables.",
        Default = "every replica is a leader"
    )]
    public RegionalOptions? Regional { get; init; }
}

/// <summary>Options for a multi-leader store that has one Raft group in each region.</summary>
internal sealed record RegionalOptions
{
    [Option("The number of replicas in each region.", Min = "1", Max = "100")]
    public int Replicas { get; init; } = 3;

    [Option(
        "The time before a write may be sent to other regions. It then leaves with the next batch, of which "
            + "one is in flight to each region.",
        Min = "0s",
        Max = "1d"
    )]
    public SimDuration Lag { get; init; }

    [Option(
        "The time without a leader after which a region elects another. A random delay adds up to half of it.",
        Min = "200ms",
        Max = "1h"
    )]
    public SimDuration Lease { get; init; } = 2.Seconds;

    [Option(
        "Whether reads go to the region's leader by default, so that they see all writes of that region. "
            + "Writes of other regions may still be missing."
    )]
    public bool LeaderReads { get; init; }
}

/// <summary>The clock that timestamps writes.</summary>
internal enum StampClock
{
    /// <summary>
    /// A hybrid logical clock, which is never behind a timestamp that the replica has seen.
    /// </summary>
    Hybrid,

    /// <summary>
    /// The node's wall clock. A write on a node with a slow clock can lose to earlier writes.
    /// </summary>
    WallClock,
}

/// <summary>When a write is acknowledged.</summary>
internal enum WriteSync
{
    /// <summary>After the write is synced to disk.</summary>
    EachWrite,

    /// <summary>
    /// Immediately. A crash loses the writes since the last background sync unless a peer has them.
    /// </summary>
    Background,
}
