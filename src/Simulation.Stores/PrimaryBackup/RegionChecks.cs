using Simulation.Components.Placement;
using Simulation.Stores.Protocols;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Checks a group with two tiers against its other options and its nodes.</summary>
internal static class RegionChecks
{
    private static readonly string[] Path = ["primary-backup", "regions"];

    /// <summary>Returns the first problem, or null if there is none.</summary>
    public static TopologyProblem? Check(PrimaryBackupOptions options, GroupTopology topology)
    {
        if (FindConflict(options, topology) is { } key)
        {
            return new(
                Path,
                $"replication in two tiers does not support {key}",
                "remove it (simlab explain two-tier-replication)"
            );
        }

        if (topology.Shards is not null)
        {
            return new(
                Path,
                topology.Shards > 1
                    ? "replication in two tiers does not support shards"
                    : "replication in two tiers cannot be resharded, as a database without 'isolation' can",
                "use 'kind: kv-store', or one shard with 'isolation'"
            );
        }

        if (
            options.Regions is
            { Consistency: RegionConsistency.BoundedStaleness, MaxLag: null, MaxLagWrites: null }
        )
        {
            return new(
                Path,
                "'consistency: bounded-staleness' needs a bound",
                "set 'max-lag' or 'max-lag-writes'"
            );
        }

        string? home = Array
            .Find(topology.Nodes, node => options.Primary is null || node.IsIn(options.Primary))
            ?.Place.Region;
        int count = topology.Nodes.Count(node => node.Place.Region == home);
        int needed = options.SharedStorage ? 2 : 3;
        return home is not null && count < needed
            ? GroupTopology.Fragile(
                Path,
                $"a failover within the write region {home} needs {needed} nodes there, and it has {count}",
                "give each region three zones"
            )
            : null;
    }

    private static string? FindConflict(PrimaryBackupOptions options, GroupTopology topology) =>
        options switch
        {
            { Mode: not ReplicationMode.Async } => "a replication 'mode'",
            { HasArbiter: true } => "'arbiter'",
            { Witnesses.Count: > 0 } => "witnesses",
            { Lag: not null, SharedStorage: false } => "'lag' within a region",
            { ShippingDelay.Nanoseconds: > 0 } => "'shipping-delay'",
            { ResumesAfter: not null } => "'resumes-after'",
            { DemotedAfter.Nanoseconds: > 0 } => "'demoted-after'",
            { Persistence: Persistence.None } => "'persistence: none'",
            { Persistence: Persistence.Snapshots } => "'persistence: snapshots'",
            { SyncInterval: not null } => "'sync-interval'",
            { Planted: PlantedBug.KeepAcknowledgingOnMinority } => "'planted'",
            { Promotion.ByHand: true } => "'by-hand'",
            { Promotion.Operator: true } => "'operator'",
            { Promotion.WaitsForMembers: not null } => "'waits-for-members'",
            { SharedStorage: true, Regions.Consistency: > RegionConsistency.Session } =>
                "this 'consistency' on shared storage",
            _ when options.Members.Any(member => !member.Votes || !member.Acks) =>
                "'votes' or 'acks' of members",
            _ when topology.Shards is null && topology.Replicas < topology.Nodes.Length =>
                "'replication.factor', because each node in 'runs-on' has a replica",
            _ => null,
        };
}
