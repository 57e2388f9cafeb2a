using Simulation.Components.Products;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Products;

/// <summary>How each sharded product moves keys.</summary>
internal static class StoreMoves
{
    /// <summary>The refusal of a product that has a single replica group.</summary>
    public static FaultShortfall NotSharded(string engine, string sharded) =>
        new($"{engine} itself cannot move keys between servers", $"use 'product: {sharded}'");

    /// <summary>A Reshard workflow without buffering. The old shards stay until an operator completes it.</summary>
    /// <remarks>
    /// Source: Vitess, "Reshard" and "VTGate Buffering". The traffic switcher's stopSourceWrites disables the query
    /// service of all source primaries, and canSwitch refreshes every tablet of the sources and targets. "Sharding"
    /// gives the time of a switch only as a few seconds.
    /// </remarks>
    public static MoveRules Vitess { get; } =
        new()
        {
            RewritesSources = true,
            CopiesFromReplica = true,
            SwitchNeedsAllReplicas = true,
            SwitchTime = 2.Seconds,
            HoldLimit = SimDuration.Zero,
            CleanUpDelay = null,
        };

    /// <summary>The background rebalancer, with the default of 32 shards per table.</summary>
    /// <remarks>
    /// Source: Citus, src/backend/distributed/README.md, CalculateBackoffDelay, shared_library_init.c,
    /// create_shards.c and multi_logical_replication.c.
    /// </remarks>
    public static MoveRules Citus { get; } =
        new()
        {
            Buckets = 32,
            BatchFraction = 1.0 / 32,
            RunsOnCoordinator = true,
            CatchUpSleep = 1.Seconds,
            FenceAllowsReads = true,
            RestartDelays = [5.Seconds, 20.Seconds, 60.Seconds],
            CleanUpDelay = 15.Seconds,
        };

    /// <summary>The balancer's range migrations. The delay before a restart is assumed.</summary>
    /// <remarks>Source: MongoDB, README_migrations.md, kDefaultMaxChunkSizeBytes and orphanCleanupDelaySecs.</remarks>
    public static MoveRules MongoDb { get; } =
        new()
        {
            BatchBytes = 128L << 20,
            BalanceThreshold = 3 * (128L << 20),
            FenceAllowsReads = true,
            RestartDelays = [1.Seconds],
            CleanUpDelay = 900.Seconds,
        };

    /// <summary>CockroachDB's and Spanner's ranges.</summary>
    /// <remarks>Source: Corbett et al., "Spanner", OSDI 2012, Movedir; CockroachDB, "Load-Based Splitting".</remarks>
    public static MoveRules Ranges { get; } = new() { SplitsInPlace = true };
}
