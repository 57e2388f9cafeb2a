using Simulation.Components.Stores;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Stores;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Raft;

namespace Simulation.DataTier.Transactions;

/// <summary>The ways in which a <c>database</c> is deployed.</summary>
internal enum DatabaseShape
{
    /// <summary>Single-key operations on one or more shards, which run any protocol.</summary>
    ShardedKeys,

    /// <summary>Single-key operations on the nodes that <c>primary</c> and <c>replicas</c> name.</summary>
    PrimaryKeys,

    /// <summary>Transactions on one or more Raft shards.</summary>
    RaftTransactions,

    /// <summary>Transactions on one primary with standbys, which is also their coordinator.</summary>
    PrimaryTransactions,

    /// <summary>Transactions through routers, on one or more shards that each have a primary with standbys.</summary>
    ShardedPrimaryTransactions,
}

/// <summary>The deployment that a database's options select.</summary>
/// <param name="Shape">How the database is deployed.</param>
/// <param name="Store">The plan of the single replica group, or of each shard.</param>
/// <param name="Requested">The plan that the keys would select without <c>isolation</c> and <c>primary</c>.</param>
/// <param name="Abilities">What the whole database can do.</param>
internal sealed record DatabasePlan(
    DatabaseShape Shape,
    StorePlan Store,
    StorePlan Requested,
    StoreAbilities Abilities
)
{
    /// <summary>Whether transactions run on primaries with standbys.</summary>
    public bool HasPrimaryTransactions =>
        Shape is DatabaseShape.PrimaryTransactions or DatabaseShape.ShardedPrimaryTransactions;

    /// <summary>Whether transactions span shards that each have a primary with standbys.</summary>
    public bool SpansPrimaries => Shape == DatabaseShape.ShardedPrimaryTransactions;

    /// <summary>Whether the database is one replica group that cannot be sharded.</summary>
    public bool IsSingleGroup =>
        Shape is DatabaseShape.PrimaryKeys or DatabaseShape.PrimaryTransactions
        || Store.Written.Product?.Model is { IsOneGroup: true };

    /// <summary>Whether the shard map has its Raft group even in a run that requests no change.</summary>
    public bool AlwaysReplicatesMap =>
        Shape == DatabaseShape.ShardedKeys && Store.Protocol.SupportsMigration && !IsSingleGroup;

    /// <summary>Returns the plan, even for invalid options.</summary>
    public static DatabasePlan Resolve(DatabaseOptions options)
    {
        string? standbyKey = KeySelectingStandbys(options);
        DatabaseShape shape = options switch
        {
            { Isolation: null, Primary: null } => DatabaseShape.ShardedKeys,
            { Isolation: null } => DatabaseShape.PrimaryKeys,
            _ when standbyKey is null => DatabaseShape.RaftTransactions,
            { Shards: > 1, Primary: null } => DatabaseShape.ShardedPrimaryTransactions,
            { Partition.By: not PartitionRule.Hash, Primary: null, Features.ReshardingRefusal: null } =>
                DatabaseShape.ShardedPrimaryTransactions,
            _ => DatabaseShape.PrimaryTransactions,
        };
        var requested = ShardOptions(options).Plan;
        StorePlan store = shape switch
        {
            DatabaseShape.ShardedKeys when options.Product is null => WithOrdinaryReads(requested),
            DatabaseShape.ShardedKeys => requested,
            DatabaseShape.RaftTransactions => StorePlan.Resolve(
                requested.Written with
                {
                    Protocol = null,
                    Consistency = null,
                }
            ) with
            {
                SelectedBy = "isolation",
            },
            _ => StandbyOptions(options).Plan with { SelectedBy = standbyKey },
        };
        StoreAbilities abilities = AbilitiesOf(options, shape, store);
        var changes = new ChangeRetention(
            abilities.HasFlag(StoreAbilities.ChangeCapture) ? options.ChangeLog ?? 0 : 0,
            options.HasAsyncIndex && abilities.HasFlag(StoreAbilities.Queries),
            options.Features.CapturesMajorityOnly
        );
        return new(shape, store with { Changes = changes }, requested, abilities);
    }

    /// <summary>Returns <see cref="Store"/>, restricted to the database's nodes.</summary>
    public StorePlan StoreOn(IEnumerable<Node> nodes) =>
        Store with
        {
            Settings = Store.Settings with { RunsOn = [.. nodes.Select(node => node.Name)] },
        };

    /// <summary>An ordinary database returns the committed value without waiting for a write in flight.</summary>
    private static StorePlan WithOrdinaryReads(StorePlan store) =>
        store with
        {
            Settings = store.Settings with { Raft = store.Settings.Raft with { ReadsPassWrites = true } },
        };

    private static StoreAbilities AbilitiesOf(DatabaseOptions options, DatabaseShape shape, StorePlan store)
    {
        // A shard's members change only through the shard map.
        StoreAbilities abilities = store.Abilities & ~StoreAbilities.MemberChanges;
        if (
            shape == DatabaseShape.ShardedKeys
            && store.Protocol.SupportsMigration
            && options.Product?.Model is not { IsOneGroup: true }
        )
        {
            return store.Abilities.HasFlag(StoreAbilities.MemberChanges)
                ? abilities | StoreAbilities.Resharding | StoreAbilities.ReplicaMoves
                : abilities | StoreAbilities.Resharding;
        }

        if (DatabaseResharding.FindRefusal(options, shape, store) is null)
        {
            abilities |= StoreAbilities.Resharding;
        }

        // A region's index can only be updated if the region has a replica of every shard.
        bool answersQueries =
            shape != DatabaseShape.ShardedKeys
                ? options is { Isolation: not null, Index: not null }
                : !options.HasAsyncIndex
                    || (
                        abilities.HasFlag(StoreAbilities.AsyncIndex)
                        && (options.Shards == 1 || !store.HasRegionalLogs)
                    );
        return abilities
            & ~options.Features.Missing
            & ~(answersQueries ? StoreAbilities.None : StoreAbilities.Queries);
    }

    /// <summary>Returns the key that selects a primary with standbys instead of Raft, or null.</summary>
    private static string? KeySelectingStandbys(DatabaseOptions options) =>
        options switch
        {
            {
                Isolation: not null,
                Primary: null,
                Product: { Protocol: RaftProtocol.ProtocolName },
                Features.Moves.SplitsInPlace: false
            } => null,
            { Isolation: not null, Product: not null, Raft.Layout: null } => "product",
            { Primary: not null } => "primary",
            { Replication.UsesLogShipping: true } => "replication.mode",
            { Replication.Protocol: PrimaryBackupStore.Name } => "replication.protocol",
            _ => null,
        };

    private static KvStoreOptions ShardOptions(DatabaseOptions options) =>
        new(options)
        {
            Protocol = options.Replication.Protocol,
            Consistency = options.Replication.Consistency,
            Replication = options.Replication,
            Placement = options.Placement,
        };

    /// <summary>Returns the options of a primary with standbys. <c>promote</c> overrides the product.</summary>
    private static KvStoreOptions StandbyOptions(DatabaseOptions options)
    {
        PrimaryBackupOptions settings = options.PrimaryBackup with
        {
            ProductName = options.Product?.Name,
            Model = options.Product?.Model,
            Rules = options.Product?.ProtocolRules as ServerRules ?? ServerRules.None,
        };
        var store = new KvStoreOptions
        {
            Protocol = PrimaryBackupStore.Name,
            Replication = options.Replication,
            Disk = options.Disk,
            PrimaryBackup = settings,
        };
        if (options.Primary is null)
        {
            return store with { Placement = options.Placement };
        }

        PromotionOptions defaults = settings.ProductName is null
            ? settings.Promotion with
            {
                Decision = PromotionOptions.ZeroDuration,
                Takes = PromotionOptions.ZeroDuration,
                ByHand = false,
                Operator = false,
            }
            : settings.Promotion;
        return store with
        {
            Replication = options.Replication with { Factor = null },
            PrimaryBackup = settings with
            {
                Primary = options.Primary,
                Witnesses = [.. options.Witnesses],
                Promotion = options.Promote.ApplyTo(defaults, hasRegions: settings.Regions is not null),
            },
        };
    }
}
