using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Caches;

/// <summary>A cache before a store of keys: nodes that hold entries in memory, and applications that use it.</summary>
public static class Cache
{
    /// <summary>Ten loads of one key are under way at once in one process; the detail is the key.</summary>
    public const string Stampede = "cache-stampede";

    /// <summary>A node came back without writes that it had promised; the detail is how many.</summary>
    public const string DirtyLost = "dirty-writes-lost";

    /// <summary>A value that was loaded before a write came too late to be kept; the detail is the key.</summary>
    public const string StaleSetRefused = "stale-set-refused";

    /// <summary>As many entries as a cache may be told to hold.</summary>
    private const string EntriesMax = "10000000";

    /// <summary>The catalogue's entry.</summary>
    public static ComponentKind Kind { get; } =
        new(
            "cache",
            "A cache before a store of keys, on one node or many, by the pattern in which it is used. "
                + "Keys begin without a value, so that a load that only reads never fills it.",
            typeof(CacheOptions),
            (deployment, options) => Deploy(deployment, (CacheOptions)options),
            [Stampede, DirtyLost, StaleSetRefused]
        )
        {
            Roles = ["cache", "application"],
            UsesOf = options => [((CacheOptions)options).Of],
            Serves = (options, function, behind) => Serves((CacheOptions)options, function, behind),
            PlacementsOf = options => [PlacementOf((CacheOptions)options)],
            Metrics = [.. CacheMetrics.All, .. NearMetrics.All],
            Tables = [CacheReport.Of],
            Part = ComponentPart.Cache,
            NodesWanted = written => written.Count("nodes") ?? 1,

            // Where values have a size, the memory alone says how many fit.
            OptionsByValueSize = (written, _) =>
                written.Text("memory") is null ? [] : [new("entries", EntriesMax)],
        };

    /// <summary>What it writes later it has to know by then: plain writes alone.</summary>
    private static bool Serves(
        CacheOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> behind
    ) =>
        behind(options.Of, function)
        && (options.Pattern != CachePattern.WriteBehind || function is KvFunction.Read or KvFunction.Write);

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

    private static Component Deploy(ComponentDeployment deployment, CacheOptions options)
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
            Near =
                options.Near is null && options.Invalidate.By == InvalidationRule.None
                    ? null
                    : new NearMetrics(world.Metrics, deployment.Name),
        };
        foreach (Node node in nodes)
        {
            layout.Add(
                world.Deploy(node, $"{deployment.Name}.cache@{node.Name}", () => new CacheNode(layout))
            );
        }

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

        string unit = layout.IsSharded ? PlacedReplicas.KeyRange : PlacedReplicas.SingleGroup;
        PlacedReplicas.Record(world, deployment.Name, unit, layout.Ranges);
        world.Install(deployment.Name, new CacheControl(layout));
        string places = string.Join(" ", nodes.Select(node => node.Name));
        return new Component(
            deployment.Name,
            $"{options.Pattern} before {options.Of} on {places}",
            applications,
            store.Truth
        )
        {
            Holders = store.Holders,
            IsDataStore = true,
            IsSharded = store.IsSharded,
        };
    }
}
