using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Sharding;
using Simulation.DataTier.Sharding;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Kernel.Faults;
using Simulation.Stores.Chain;

namespace Simulation.DataTier.Transactions;

/// <summary>Decides whether and how the mover reshards a database.</summary>
internal static class DatabaseResharding
{
    /// <summary>Returns why the mover cannot act on a database, or null if it can.</summary>
    public static FaultShortfall? FindRefusal(
        DatabaseOptions options,
        DatabaseShape shape,
        Stores.StorePlan store
    ) =>
        options.Features.ReshardingRefusal
        ?? shape switch
        {
            _ when options.Features.Moves is { MovesKeyByKey: true }
                    && (shape != DatabaseShape.ShardedKeys || options.Partition.By == PartitionRule.Range) =>
                new(
                    "its product moves only the single keys of hash slots",
                    "remove 'isolation' and 'partition.by: range'"
                ),
            _ when options.Primary is not null => new(
                "'primary' makes it a single replica group",
                "replace 'primary' and 'replicas' with 'replication.mode' and 'shards'"
            ),
            DatabaseShape.PrimaryTransactions => new(
                "its one primary also coordinates the transactions, so no router could follow a move",
                "set 'partition: {by: directory}', which adds routers"
            ),
            DatabaseShape.ShardedKeys when options.Product?.Model is { IsOneGroup: true } => new(
                "its product partitions the keys itself",
                "remove the fault"
            ),
            DatabaseShape.ShardedKeys
                when !store.Protocol.ReplaysLeaderLog
                    && !store.Protocol.Roles.Contains(ChainStore.HeadRole) => new(
                $"a shard of the {store.Protocol.Name} protocol has no single log that could order a move",
                Simulation.Stores.RingPlan.IsRing(store)
                    ? "remove 'shards', 'partition' and 'routing' to get one ring, which grows by nodes"
                    : "use raft, chain or primary-backup shards"
            ),
            _ => null,
        };

    /// <summary>Returns the initial shards of a database on a number of nodes, for validation.</summary>
    public static ShardRoster RosterOf(DatabaseOptions options, int nodes) =>
        new(options.Shards)
        {
            FollowsSwarms = options.Plan.AlwaysReplicatesMap || options.Partition.IsAutomatic,
            SplitsInPlace = options.Features.Moves is { SplitsInPlace: true },
            Risk =
                nodes == 2
                    ? new(
                        "its shard map is on two nodes, so a move stops while either is down",
                        "give the database a third node"
                    )
                    : null,
        };

    /// <summary>
    /// Returns the effective partitioning. Products and transactions have equal shards instead of the default ring.
    /// </summary>
    public static Sharding.PartitionOptions PartitionOf(DatabaseOptions options)
    {
        bool isEven =
            (options.Features.Moves is not null || options.Isolation is not null)
            && !options.Partition.SelectsScheme;
        return isEven ? options.Partition with { By = PartitionRule.Directory } : options.Partition;
    }

    /// <summary>Returns the settings of the mover, or null if the database needs no replicated map in a run.</summary>
    public static ReshardingPlan? PlanOf(ComponentDeployment deployment, DatabaseOptions options)
    {
        DatabasePlan plan = options.Plan;
        bool isNeeded =
            plan.AlwaysReplicatesMap || deployment.PlannedChanges.Count > 0 || options.Partition.IsAutomatic;
        if (
            !isNeeded
            || (!plan.AlwaysReplicatesMap && FindRefusal(options, plan.Shape, plan.Store) is not null)
        )
        {
            return null;
        }

        return new(
            PartitionOf(options),
            options.Product?.ProtocolRules as MoveRules ?? options.Features.Moves,
            options.Isolation is null ? options.RecordSize : options.WrittenRecordSize,
            options.Planted
        );
    }
}
