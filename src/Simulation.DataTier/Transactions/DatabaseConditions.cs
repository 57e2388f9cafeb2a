using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.DataTier.Sharding.Indexing;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Stores;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Raft;
using static Simulation.Components.OptionCondition;

namespace Simulation.DataTier.Transactions;

/// <summary>The conditions under which the options of a database have an effect.</summary>
internal static class DatabaseConditions
{
    private const string LimitKeys = "'capacity', 'service-time' or 'storage'";

    private static readonly string[] TransactionKeys =
    [
        "concurrency",
        "protocol",
        "deadlock",
        "deadlock-timeout",
        "commit",
        "decision-log",
        "clock",
        "lock-timeout",
        "lease",
        "ask-after",
    ];

    /// <summary>Returns the conditions for a database with valid options.</summary>
    public static IEnumerable<OptionCondition> Of(DatabaseOptions options)
    {
        DatabasePlan plan = options.Plan;
        bool hasTransactions = options.Isolation is not null;
        bool hasPrimary = options.Primary is not null;
        return
        [
            Requires("'isolation'", hasTransactions, TransactionKeys),
            ForRecordSize("'isolation'", hasTransactions && !options.Partition.IsAutomatic),
            Excludes(
                "'primary'",
                hasPrimary && !hasTransactions,
                "partition",
                "routing",
                "record-size",
                "repeat-after",
                "planted",
                "failover-wait",
                "query-timeout"
            ),
            Excludes("'commit: best-effort'", options.Commit == CommitProtocol.BestEffort, "ask-after"),
            Excludes("'isolation'", hasTransactions, "query-timeout"),
            Excludes("'primary'", hasPrimary, "primary-backup.primary", "primary-backup.witnesses"),
            new(
                !hasPrimary,
                ["replication.factor", "placement"],
                "with 'primary', because 'primary' and 'replicas' place one replica each",
                "remove 'primary' and 'replicas'"
            ),
            .. ForPromotion(options),
            new(
                options.Placement.Rule != PlacementRule.Dedicated || options.ReplicaGroupCount > 1,
                ["placement"],
                "as 'dedicated' with one shard",
                "set 'shards'"
            )
            {
                IsMetByResharding = true,
            },
            Requires(LimitKeys, options.HasProcessingLimits, "workers"),
            Requires("'cpu', " + LimitKeys, options.HasProcessingLimits || options.Cpu is not null, "queue"),
            Requires("'kind: global'", options.Index?.Kind != IndexKind.Local, "index.update"),
            Requires("'limit'", options.Queue.Limit is not null, "queue.when-full"),
            Requires("'floor'", options.Clock.Floor is not null, "clock.poll"),
            .. ForPartition(options),
            .. ForReplication(options, plan),
        ];
    }

    private static OptionCondition[] ForPromotion(DatabaseOptions options)
    {
        PrimaryBackupOptions settings = options.PrimaryBackup;
        if (options.Primary is null)
        {
            // The loader has rewritten the shorthands, so their defaults must not be listed as if they applied.
            return
            [
                Excludes("'primary-backup.primary'", settings.Primary is not null, "primary"),
                Excludes("a manual 'primary-backup.promotion'", !settings.Promotion.IsAutomatic, "promote"),
            ];
        }

        return
        [
            new(
                options.Product is not null,
                [
                    "primary-backup.promotion.decision",
                    "primary-backup.promotion.takes",
                    "primary-backup.promotion.by-hand",
                    "primary-backup.promotion.operator",
                ],
                "with 'primary'",
                "move it to 'promote'"
            ),
            new(
                settings.Regions is null,
                ["promote.decision"],
                "on the regions of a store that lists its instances",
                "move it to 'primary-backup.regions'"
            ),
        ];
    }

    private static OptionCondition[] ForPartition(DatabaseOptions options) =>
        [
            Requires("'by: hash'", options.Partition.By == PartitionRule.Hash, "partition.virtual-nodes"),
            Requires(
                "a threshold such as 'split-load'",
                options.Partition.IsAutomatic,
                "partition.automatic.check-every",
                "partition.automatic.cool-down",
                "partition.automatic.rate"
            ),
            new(
                options.Features.Moves is not { MovesKeyByKey: true }
                    || options.Partition.Slots != new Sharding.PartitionOptions().Slots,
                ["partition.slots"],
                "at its default, with which Redis Cluster moves its 16,384 slots one at a time",
                "set another number"
            ),
        ];

    private static OptionCondition ForRecordSize(string setting, bool isSet) =>
        Excludes(setting, isSet, "record-size") with
        {
            Remedy = "reshard the database",
            IsMetByResharding = true,
        };

    /// <summary>Returns the sections that a protocol ignores, except the one that validation checks.</summary>
    private static IEnumerable<string> SectionsOfOtherProtocols(StoreProtocol protocol) =>
        StoreProtocol
            .All.SelectMany(one => one.Sections)
            .Except([.. protocol.Sections, "primary-backup"], StringComparer.Ordinal);

    private static IEnumerable<OptionCondition> ForReplication(DatabaseOptions options, DatabasePlan plan) =>
        plan.Shape switch
        {
            DatabaseShape.RaftTransactions =>
            [
                Excludes("'isolation'", isSet: true, "raft.forward", "raft.reads", "raft.clock-error-max"),
                Excludes("'isolation'", isSet: true, [.. SectionsOfOtherProtocols(plan.Store.Protocol)]),
                RaftLayout.FactorCondition(options.Raft),
            ],
            DatabaseShape.PrimaryTransactions =>
            [
                // The coordinator runs in the primary's process, so it never waits for another leader.
                Excludes("'isolation' on a primary with standbys", isSet: true, "failover-wait"),
                .. StoreConditions.Of(plan.Store),
            ],
            // Only an index makes the servers of one group call each other.
            DatabaseShape.ShardedKeys when plan.IsSingleGroup && options.Index is null =>
            [
                ForRecordSize($"{options.Product}", isSet: true),
                Excludes(
                    $"{options.Product}",
                    isSet: true,
                    "repeat-after",
                    "planted",
                    "failover-wait",
                    "query-timeout"
                ),
                .. StoreConditions.Of(plan.Store),
            ],

            // Witnesses affect the placement of shards in every protocol.
            DatabaseShape.ShardedKeys when options.PrimaryBackup.Witnesses.Count > 0 => StoreConditions
                .Of(plan.Store)
                .Where(one => one.Keys is not ["primary-backup"]),
            _ => StoreConditions.Of(plan.Store),
        };
}
