using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Setup;

/// <summary>Intersects one activation of a fault with the clients and keys of workloads.</summary>
internal sealed class WorkloadImpact(
    ScenarioCell cell,
    World world,
    IReadOnlyList<Component> components,
    FaultImpact fault,
    ReplicaRoles before
)
{
    /// <summary>The most keys of a workload whose replicas are looked up, for all faults together.</summary>
    private const int ExaminedKeysMax = 10_000;

    private const int ExaminedKeysMin = 500;

    public WorkloadRoles On(WorkloadOptions options, Workload workload, ClientReplicas replicas) =>
        new(options.Name, workload.Clients.Count)
        {
            HitClients = workload.Clients.Count(client => fault.Hits(client.Node)),
            ClientsLosingReplica = CountLosingClients(workload, replicas),
            UsesRouters = workload
                .Clients.Index()
                .SelectMany(one => replicas.Of(one.Index))
                .Any(one => RoutersLike(one) is not null),
            ReachesEveryNode = fault.IsCut && ReachesEveryNode(workload),
            Keys = FindHitKeys(options),
        };

    private int? CountLosingClients(Workload workload, ClientReplicas replicas)
    {
        int? losing = null;
        foreach ((int number, ProcessRef client) in workload.Clients.Index())
        {
            ProcessRef[] used = Array.FindAll(replicas.Of(number), IsChosenByChance);
            if (used.Length > 0 && !fault.Hits(client.Node))
            {
                bool isLosing = Array.Exists(used, replica =>
                    fault.Separates(client.Node, replica.Node) || fault.Hits(replica)
                );
                losing = (losing ?? 0) + (isLosing ? 1 : 0);
            }
        }

        return losing;
    }

    /// <summary>Returns whether the result could have been different if a client had used another replica.</summary>
    private bool IsChosenByChance(ProcessRef replica)
    {
        // A client has no choice of a leader or a shard.
        if (
            replica.Owner is not { Component: var name }
            || before
                .Leaders[name]
                .Any(term =>
                    term.Node == replica.Node.Index
                    && (term.Group == replica.GroupName || RoutersLike(replica) is null)
                )
        )
        {
            return false;
        }

        IReadOnlyList<Node> choices = RoutersLike(replica)
            ?? (before.Layouts.GetValueOrDefault(name) is [var group] ? group.Replicas : []);
        bool IsHit(Node node) => fault.Hits(name, replica.Shard, node);
        return choices.Count > 1 && (fault.IsCut || (choices.Any(IsHit) && !choices.All(IsHit)));
    }

    /// <summary>Returns the nodes of all routers if a process is one in front of shards, or else null.</summary>
    private Node[]? RoutersLike(ProcessRef process) =>
        components.FirstOrDefault(one => one.Name == process.Owner?.Component) is { HasRouters: true } store
        && before.Layouts.GetValueOrDefault(store.Name) is [_, _, ..]
        && store.Replicas.Contains(process)
            ? [.. store.Replicas.Select(router => router.Node)]
            : null;

    private bool ReachesEveryNode(Workload workload) =>
        world.Topology.Nodes.All(node =>
            node.IsClient || workload.Clients.All(client => fault.AreConnected(client.Node, node))
        );

    /// <summary>Returns the keys with a copy on a hit replica, if a workload's store partitions them.</summary>
    private KeyShare? FindHitKeys(WorkloadOptions workload)
    {
        KeySpace keys = workload.Keys.Space;
        if (StoreBehind(workload) is not { } store || HitTestOf(store, keys) is not { } isHit)
        {
            return null;
        }

        int examined = Math.Min(keys.Count, Math.Max(ExaminedKeysMin, ExaminedKeysMax / cell.Faults.Count));
        int hit = Enumerable
            .Range(0, examined)
            .Count(index => isHit(keys.NameOf((long)index * keys.Count / examined)));
        return new(hit, examined, keys.Count);
    }

    /// <summary>Returns the only store that gets a workload's keys. Scripts and endpoints can use other keys.</summary>
    private Component? StoreBehind(WorkloadOptions workload)
    {
        IReadOnlyList<(string Component, string? Endpoint)> reached = WorkloadReach.Of(cell, workload);
        string[] stores =
        [
            .. reached
                .Select(one => one.Component)
                .Where(name => ComponentGraph.Find(cell.Components, name)!.Kind.Part == ComponentPart.Store)
                .Distinct(StringComparer.Ordinal),
        ];
        return workload.Run is null && stores is [var only] && reached.All(one => one.Endpoint is null)
            ? components.First(one => one.Name == only)
            : null;
    }

    /// <summary>Returns a test for a key with a hit copy. Null if no replica is hit, or each has every key.</summary>
    private Func<string, bool>? HitTestOf(Component store, KeySpace keys)
    {
        ShardLayout[] shards = before.Layouts.GetValueOrDefault(store.Name) ?? [];
        HashSet<int?> hitShards =
        [
            .. shards
                .Where(shard => shard.Replicas.Any(node => fault.Hits(store.Name, shard.Shard, node)))
                .Select(shard => shard.Shard),
        ];
        if (hitShards.Count == 0)
        {
            return null;
        }

        if (shards is not [var ring])
        {
            return store.Truth.ShardNumberOf is { } shardOf ? key => hitShards.Contains(shardOf(key)) : null;
        }

        // A group with a leader has every key on each replica, apart from its witnesses.
        return
            store.Truth.HomesOf is { } homesOf
            && !before.Leaders.Contains(store.Name)
            && homesOf(keys.NameOf(0)).Count < ring.Replicas.Count
            ? key => homesOf(key).Any(node => fault.Hits(store.Name, ring.Shard, world.Topology.Nodes[node]))
            : null;
    }
}

/// <summary>The replica groups and the current leaders of each component, just before a fault.</summary>
internal sealed record ReplicaRoles(
    Dictionary<string, ShardLayout[]> Layouts,
    Dictionary<string, ShardLayout?> Coordinators,
    ILookup<string, LeaderTerm> Leaders,
    ProcessRef[] Running
)
{
    /// <inheritdoc cref="Roles.SynchronousStandbys"/>
    public ProcessRef[] SynchronousStandbys { get; init; } = [];
}
