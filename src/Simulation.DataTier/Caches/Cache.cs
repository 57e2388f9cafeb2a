using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Sharding;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.DataTier.Caches;

/// <summary>
/// The <c>cache</c> component: in-memory cache nodes in front of a store or database, and the applications that
/// use them.
/// </summary>
internal static class Cache
{
    /// <summary>
    /// The event raised when one process has ten concurrent loads of a key. The detail is the key.
    /// </summary>
    public const string Stampede = "cache-stampede";

    /// <summary>
    /// The event raised when a restarted cache node has lost acknowledged writes. The detail is their count.
    /// </summary>
    public const string DirtyLost = "dirty-writes-lost";

    /// <summary>
    /// The event raised when a cache fill is rejected because its lease is no longer valid. The detail is the
    /// key.
    /// </summary>
    public const string StaleSetRefused = "stale-set-refused";

    /// <summary>The catalogue entry for this component.</summary>
    public static ComponentKind Kind { get; } = new CacheDefinition();
}

/// <summary>Defines <c>kind: cache</c>.</summary>
internal sealed class CacheDefinition : ModelDefinition<CacheOptions>
{
    /// <summary>An entry limit high enough that only the memory limit applies.</summary>
    private const string EntriesMax = "10000000";

    public override string Name => "cache";

    public override string Summary =>
        "A cache on one or more nodes in front of a store or database, with a choice of caching "
        + "patterns.";

    public override IReadOnlyList<string> Events =>
        [Cache.Stampede, Cache.DirtyLost, Cache.StaleSetRefused, .. NodeResharder.Events];

    public override IReadOnlyList<string> Roles => ["cache", "application"];

    public override string? Part => ComponentPart.Cache;

    internal override bool NeedsCaller => true;

    public override IReadOnlyList<ComponentMetric> Metrics => [.. CacheMetrics.All, .. NearMetrics.All];

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Percentage("hit ratio", "hits", "gets").Leading().Charted(),
            Headline.Percentage("near cache hit ratio", "near-hits", "near-gets").Leading().Charted(),
            Headline.Total("loads from the store", "loads").Leading().Charted(),
            Headline.Total("unflushed writes lost", "lost-dirty").AsAnomaly(),
            Headline.Max("max staleness", "staleness").Leading(),
            Headline.Total("expired entries served", "stale-serves"),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables =>
        [CacheReport.CreateTable];

    public override IReadOnlyList<string> Dependencies(CacheOptions options) => [options.Of];

    public override bool UsesClient(CacheOptions options, string dependency) => true;

    public override string? FaultScope(CacheOptions options) => "cache servers";

    public override IReadOnlyList<PlacementNeed> Placements(CacheOptions options) => [PlacementOf(options)];

    public override IReadOnlyList<ComponentCount> ResourceCounts(CacheOptions options, int nodes) =>
        [
            new(
                CountedResource.VirtualNodes,
                "virtual-nodes",
                (long)options.VirtualNodes * Math.Min(options.Nodes ?? nodes, nodes)
            ),
        ];

    public override int DefaultNodeCount(WrittenOptions written) => written.Count("nodes") ?? 1;

    internal override ComponentSizing Sizing(CacheOptions options) =>
        new(IsScalable: true)
        {
            Minimum = options.Replicas,
            CountKey = options.Nodes is null ? null : "nodes",
        };

    // If values have a size, only the memory limit determines how many entries fit.
    public override IReadOnlyList<KeyValuePair<string, string>> DefaultsForValueSize(
        WrittenOptions written,
        string size
    ) => written.Text("memory") is null ? [] : [new("entries", EntriesMax)];

    public override ConnectionProblem? CheckConnection(CacheOptions options, CalledComponent target) =>
        target.FindUncallable("of") ?? FindUnreadable(target);

    /// <summary>
    /// Returns whether the cache supports an operation. Write-behind supports only plain reads and writes.
    /// </summary>
    public override bool Supports(
        CacheOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) =>
        dependencySupports(options.Of, function)
        && (
            options.Pattern != CachePattern.WriteBehind
            || function is KvFunction.Read or KvFunction.Write or KvFunction.Delete
        );

    internal override StoreAbilities? Abilities(CacheOptions options) => StoreAbilities.Resharding;

    internal override ShardRoster Shards(CacheOptions options, IReadOnlyList<NodeSite> nodes) =>
        CacheResharder.RosterOf(
            nodes
                .Where(node => options.RunsOn.Count == 0 || options.RunsOn.Any(node.IsIn))
                .Take(options.Nodes ?? int.MaxValue)
                .Select(node => node.Place)
        );

    private static void DeployCacheNodes(ComponentDeployment deployment, CacheLayout layout, Node[] initial)
    {
        World world = deployment.World;
        var pool = new NodePool(initial, CacheResharder.RosterOf(initial.Select(node => node.Place)));
        pool.Reserve(world, deployment.Name, deployment.PlannedChanges, layout.Options.RunsOn);
        foreach (Node node in pool.Nodes)
        {
            layout.AddCacheNode(
                world.Deploy(node, $"{deployment.Name}.cache@{node.Name}", () => new CacheNode(layout))
            );
        }

        if (deployment.PlannedChanges.Count > 0)
        {
            layout.Map = new CacheKeyMap(layout.Options, [.. layout.Nodes.Take(initial.Length)]);
            layout.Resharder = new CacheResharder(world, layout, pool) { Processes = layout.Nodes };
            IReshardable.Install(world, deployment.Name, layout.Resharder);
        }
    }

    private static ConnectionProblem? FindUnreadable(CalledComponent store) =>
        store.ServesReads
            ? null
            : new(
                "of",
                $"'{store.Name}' accepts only writes, so a cache cannot load from it",
                $"cache the store that the consumers of '{store.Name}' write to"
            );

    private static PlacementNeed PlacementOf(CacheOptions options)
    {
        var nodes = new ReplicaCount("nodes", options.Nodes);
        var copies = new ReplicaCount("replicas", options.Replicas) { Within = nodes };
        ReplicaCount apart =
            options.Nodes is not null && (options.Replicas == 1 || options.Nodes < options.Replicas)
                ? nodes
                : copies;
        return new(options.Placement, options.RunsOn, apart.Count, apart.Key) { Counts = [nodes, copies] };
    }

    internal override IEnumerable<SetupFact> Facts(CacheOptions options) => CacheFacts.Of(options);

    public override Component Deploy(ComponentDeployment deployment, CacheOptions options)
    {
        World world = deployment.World;
        Component store = deployment.Find(options.Of);
        Node[] nodes = ReplicaPlacement.Choose(
            world.Topology.ServersIn(options.RunsOn),
            options.Nodes ?? int.MaxValue,
            options.Placement
        );
        var layout = new CacheLayout(options, new CacheMetrics(world.Metrics, deployment.Name), store)
        {
            Name = deployment.Name,
            StoreWrites = WriteLedger.Of(world).RecorderFor(deployment.Name, store.Name),
            NearCacheMetrics =
                options.Near is null && options.Invalidate.By == InvalidationRule.None
                    ? null
                    : new NearMetrics(world.Metrics, deployment.Name),
        };
        DeployCacheNodes(deployment, layout, nodes);
        ProcessRef[] applications =
        [
            .. nodes.Select(node =>
                world.Deploy(node, $"{deployment.Name}@{node.Name}", () => new CacheApplication(layout))
            ),
        ];
        foreach (ProcessRef application in applications)
        {
            layout.AddApplication(application);
        }

        string unit = layout.Map.IsSharded ? PlacedReplicas.KeyRange : PlacedReplicas.SingleGroup;
        PlacedReplicas.Record(world, deployment.Name, unit, layout.Map.ReplicaGroups);
        world.Install(deployment.Name, new CacheControl(layout));
        string nodeNames = string.Join(" ", nodes.Select(node => node.Name));
        return new Component(
            deployment.Name,
            $"{options.Pattern} before {options.Of} on {nodeNames}",
            applications,
            store.Truth
        )
        {
            Applications = applications,
            ShouldBeRunning = process =>
                layout.Resharder?.IsActive(process.Node) != false || !layout.IsCacheNode(process),
            Holders = store.Holders,
            CachedStore = store.Name,
            NeedsLeaseToFill = layout.Options.Defence == CacheDefence.Leases,
            CountLookup = layout.Metrics.CountLookup,
            IsDataStore = true,
            FollowsCallerTimeout = true,
            IsSharded = store.IsSharded,
        };
    }
}
