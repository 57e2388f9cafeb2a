using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Components.Sharding;
using Simulation.DataTier.Sharding;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.DataTier.StorageEngines;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Stores;
using Simulation.Stores.Quorum;

namespace Simulation.DataTier.Transactions;

/// <summary>A database whose protocol partitions the keys itself, on a ring or as a managed service.</summary>
internal static class OneGroupDatabase
{
    /// <summary>Returns whether the database is one ring, whose nodes faults can add and remove.</summary>
    public static bool IsRing(DatabaseOptions options) =>
        options is { Shards: 1, Routing: not RoutingRule.Client, Partition.By: PartitionRule.Hash }
        && RingPlan.IsRing(options.Plan.Store);

    /// <summary>Returns whether <c>capacity</c> applies to the ranges of a managed service.</summary>
    public static bool IsThrottled(DatabaseOptions options) =>
        options.Features.Splits != ManagedSplits.None && options.Partition.Automatic is not null;

    /// <summary>Returns whether <c>capacity</c> is the provisioned rate of a whole table, which has no queue.</summary>
    public static bool HasQuota(DatabaseOptions options) =>
        options
            is {
                Features.Splits: not ManagedSplits.None,
                Capacity: not null,
                Coalesce: false,
                Product.HasWrittenQueue: false
            }
        && !IsThrottled(options);

    /// <summary>Returns the events of the shard map that the database has without one.</summary>
    public static IReadOnlyList<string> EventsOf(DatabaseOptions options) =>
        IsRing(options) ? NodeResharder.Events
        : IsThrottled(options) ? [ShardMapController.RangeSplit]
        : [];

    /// <summary>Returns the values that a managed service does not honour.</summary>
    public static IEnumerable<IgnoredOption> FindIgnored(DatabaseOptions options)
    {
        if (!IsThrottled(options))
        {
            return [];
        }

        const string Hashes = "partitions by ranges of the keys' hashes";
        const string NeverMerges = "does not merge partitions by itself";
        (PartitionOptions partition, AutomaticRanges automatic) = (
            options.Partition,
            options.Partition.Automatic!
        );
        bool hasQueue = !(options.Limits with { Capacity = null }).IsUnlimited;
        (string Key, bool IsGiven, string Reason)[] keys =
        [
            ("partition.by", partition.By != PartitionRule.Hash, Hashes),
            ("partition.split-at", partition.SplitAt.Count > 0, Hashes),
            (
                "partition.virtual-nodes",
                partition.VirtualNodes != new PartitionOptions().VirtualNodes,
                Hashes
            ),
            (
                "partition.automatic",
                options.Capacity is null,
                "shows its partitions only by throttling at 'capacity', which is not set"
            ),
            (
                "partition.automatic.split-load",
                automatic.SplitLoad is not null && options.Features.Splits == ManagedSplits.Size,
                "splits for size ('split-keys') and provisioned throughput ('slots'), but not for load"
            ),
            ("partition.automatic.join-load", automatic.JoinLoad is not null, NeverMerges),
            ("partition.automatic.join-keys", automatic.JoinKeys is not null, NeverMerges),
            (
                "partition.automatic.rate",
                automatic.Rate != new AutomaticRanges().Rate,
                "hides the copy from its clients"
            ),
            ("queue", !hasQueue && options.Queue.Limit is not null, "throttles without a queue"),
            ("workers", !hasQueue && options.Workers is not null, "throttles without a queue"),
            ("coalesce", !hasQueue && options.Coalesce, "throttles without a queue"),
        ];
        return keys.Where(one => one.IsGiven)
            .Select(one => new IgnoredOption(
                one.Key,
                $"'{one.Key}' has no effect, because {options.Product} {one.Reason}",
                "remove it"
            ));
    }

    public static Component Deploy(
        ComponentDeployment deployment,
        DatabaseOptions options,
        StorePlan store,
        ShardedStorePlan plan
    )
    {
        store = store with { Settings = store.Settings with { RunsOn = options.RunsOn } };
        plan = (
            IsThrottled(options) ? WithThrottling(deployment, options, plan)
            : HasQuota(options) ? WithQuota(options, plan)
            : WithCredit(options, plan)
        ) with
        {
            IsOneGroup = true,
            Routing = RoutingRule.AnyNode,
        };
        Node[] nodes = KvStore.ChooseNodes(deployment.World, store);
        if (RingPlan.Prepare(deployment, store, nodes) is not { } ring)
        {
            return ShardedStore.Deploy(deployment, plan, nodes, shards: 1);
        }

        foreach (Node spare in ring.Pool.Nodes.Skip(nodes.Length))
        {
            options.Disk.ApplyTo(spare.Device, deployment.Name);
        }

        Component database = ShardedStore.Deploy(deployment, plan, ring.Pool.Nodes, shards: 1);
        ring.RowBytes = options.RecordSize.Bytes;
        if (DatabaseStorage.Of(deployment.World, deployment.Name) is { } storage)
        {
            ring.UseStorage(new RingStorage(storage));
        }

        return ring.Expose(database);
    }

    private static ShardedStorePlan WithQuota(DatabaseOptions options, ShardedStorePlan plan) =>
        plan with
        {
            Limits = plan.Limits with { Capacity = null },
            Throttle = new TableQuota(options.Capacity!.Value, options.Features),
        };

    private static ShardedStorePlan WithCredit(DatabaseOptions options, ShardedStorePlan plan) =>
        options is { Features.HasBurstCapacity: true, Capacity: { } capacity }
            ? plan with
            {
                Throttle = new BurstCredit(capacity, SimTime.Zero) { HasQueue = true },
            }
            : plan;

    private static ShardedStorePlan WithThrottling(
        ComponentDeployment deployment,
        DatabaseOptions options,
        ShardedStorePlan plan
    )
    {
        AutomaticRanges automatic = options.Partition.Automatic!;
        if (options.Features.Splits == ManagedSplits.Size)
        {
            automatic = automatic with { SplitLoad = null };
        }

        return plan with
        {
            Partition = new PartitionOptions { Automatic = options.Partition.Automatic },
            Limits = plan.Limits with { Capacity = null },
            Throttle = new ManagedPartitions(
                deployment.World,
                deployment.Name,
                options.Partition.Slots,
                automatic,
                options.Capacity
            )
            {
                ThrottlesReadsApart = options.Features.ThrottlesReadsApart,
                HasBurstCapacity = options.Features.HasBurstCapacity,
            },
        };
    }

    private sealed class RingStorage(DatabaseStorage storage) : IRingStorage
    {
        public long DataBytes => storage.Options.Data.Bytes;

        public SimDuration Transfer(Node node, long bytes) => storage.DiskOf(node).Transfer(bytes);

        public void Spread(IReadOnlyList<Node> nodes, IReadOnlyList<ReplicaGroup> ranges)
        {
            storage.SpreadOverRing(shard: 0, nodes, ranges);
            storage.ResizePools(nodes);
        }
    }
}
