using System.Globalization;
using Akka.Actor;
using Simulation.Components.Placement;
using Simulation.Components.Sharding.Indexing;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;

namespace Simulation.Components.Sharding;

/// <summary>What a sharded store is made of.</summary>
internal sealed record ShardedStorePlan
{
    public required StoreProtocol Protocol { get; init; }

    public required KvStoreOptions Store { get; init; }

    public required int Factor { get; init; }

    public required PartitionOptions Partition { get; init; }

    public required RoutingRule Routing { get; init; }

    public required StationPlan Station { get; init; }

    public required Kernel.Time.SimDuration RepeatAfter { get; init; }

    public required ByteSize RecordSize { get; init; }

    public required PlantedDatabaseBug Planted { get; init; }

    public required bool Coalesces { get; init; }

    /// <summary>The secondary index on the attribute of records; null for none.</summary>
    public IndexOptions? Index { get; init; }
}

/// <summary>
/// A store whose keys are spread over shards, each a replica group of its own. A server on every node takes
/// requests and sees to it that a shard serves no key but its own; a Raft group stores the shard map, and its
/// leader hands parts over.
/// </summary>
/// <remarks>Source: Adya et al., "Slicer", OSDI 2016, of a map with generations kept apart from those who
/// serve; the hand-over freezes a part, copies it and gives it on with the next epoch, as "Redis Cluster
/// Specification" does for a slot.</remarks>
internal sealed class ShardedStore
{
    private readonly List<ShardGroup> _groups = [];
    private readonly List<ProcessRef> _servers = [];
    private readonly List<WantedChange> _wanted = [];
    private readonly HashSet<string> _keys = new(StringComparer.Ordinal);
    private readonly ComponentDeployment _deployment;
    private readonly IReadOnlyList<Node> _nodes;
    private readonly ShardPlacement _placement;

    private ShardedStore(ComponentDeployment deployment, ShardedStorePlan plan, IReadOnlyList<Node> nodes)
    {
        _deployment = deployment;
        _nodes = nodes;
        _placement = new ShardPlacement(nodes, plan.Store, plan.Factor);
        Plan = plan;
        Directions = new ClientDirections(this);
        Moves = new MoveMetrics(deployment.World.Metrics, deployment.Name);
        Moves.Begin(plan.Routing, plan.Partition.IsAutomatic);
        Queries = new QueryMetrics(deployment.World.Metrics, deployment.Name);
        Current = null!;
        InitialMap = null!;
    }

    /// <summary>What was asked for.</summary>
    public ShardedStorePlan Plan { get; }

    /// <summary>The routes and redirects for clients.</summary>
    public ClientDirections Directions { get; }

    /// <summary>The shards by their numbers; one that has left stays, without keys.</summary>
    public IReadOnlyList<ShardGroup> Groups => _groups;

    /// <summary>One on each node.</summary>
    public IReadOnlyList<ProcessRef> Servers => _servers;

    /// <summary>The Raft group that stores the map. Empty if the map cannot change.</summary>
    public IReadOnlyList<ProcessRef> MapReplicas { get; private set; } = [];

    /// <summary>What the operator wants, in that order.</summary>
    public IReadOnlyList<WantedChange> Wanted => _wanted;

    /// <summary>What is measured of hand-overs.</summary>
    public MoveMetrics Moves { get; }

    /// <summary>What is measured of queries and indexes.</summary>
    public QueryMetrics Queries { get; }

    /// <summary>The map that every server is configured with at the start of a run.</summary>
    public ShardMap InitialMap { get; private set; }

    /// <summary>The latest committed map. Only for measurements and faults; servers use their own copies.</summary>
    public ShardMap Current { get; private set; }

    /// <summary>Whether parts can be handed over: they travel through the shards' logs.</summary>
    public bool CanMove => Plan.Protocol.HandsOver;

    /// <summary>Puts a sharded store into a world.</summary>
    public static Component Deploy(
        ComponentDeployment deployment,
        ShardedStorePlan plan,
        IReadOnlyList<Node> nodes,
        int shards
    )
    {
        var store = new ShardedStore(deployment, plan, nodes);
        foreach (Node node in nodes)
        {
            store._servers.Add(
                deployment.World.Deploy(node, $"{deployment.Name}@{node.Name}", () => new ShardServer(store))
            );
        }

        foreach (IReadOnlyList<Node> homes in store._placement.Add(shards))
        {
            store.DeployShard(homes);
        }

        Node[] witnesses = [.. nodes.Where(plan.Store.PrimaryBackup.IsWitness)];
        plan.Protocol.RecordPlacement(
            deployment,
            "shard",
            [.. store._groups.Select(group => group.Founders.Concat(witnesses).ToArray())],
            plan.Store
        );
        store.DeployMap(shards);
        deployment.Truth.HomesOf = key =>
            [
                .. store
                    .ServersOf(store.Current, store.Current.OwnerOf(key))
                    .Select(server => server.Node.Index),
            ];
        deployment.World.Install(deployment.Name, store);
        return new Component(
            deployment.Name,
            string.Create(
                CultureInfo.InvariantCulture,
                $"{plan.Protocol.Name}, {shards} shard{(shards == 1 ? "" : "s")} on "
            ) + string.Join(" ", nodes.Select(node => node.Name)),
            store._servers,
            deployment.Truth
        )
        {
            RouteOf = store.Directions.RouteOf,
            IsDataStore = true,
            IsSharded = shards > 1,
        };
    }

    /// <summary>The server on a node; null when it has none.</summary>
    public ProcessRef? ServerOn(Node? node) => _servers.Find(server => ReferenceEquals(server.Node, node));

    /// <summary>The servers beside a shard's replicas, by a map.</summary>
    public IReadOnlyList<ProcessRef> ServersOf(ShardMap map, int shard)
    {
        foreach ((int moved, IReadOnlyList<int> places) in map.Homes)
        {
            if (moved == shard)
            {
                return [.. places.Select(place => _servers[place])];
            }
        }

        return _groups[shard].FirstServers;
    }

    /// <summary>The places of the servers beside a shard's replicas, by a map.</summary>
    public IReadOnlyList<int> PlacesOf(ShardMap map, int shard) =>
        [.. ServersOf(map, shard).Select(server => server.Index - _servers[0].Index)];

    /// <summary>Whether a node has a replica of a shard, by a map.</summary>
    public bool IsHome(ShardMap map, int shard, Node node)
    {
        foreach (ProcessRef server in ServersOf(map, shard))
        {
            if (ReferenceEquals(server.Node, node))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether a process is one of the servers.</summary>
    public bool IsServer(ProcessRef process)
    {
        int place = process.Index - _servers[0].Index;
        return place >= 0 && place < _servers.Count;
    }

    /// <summary>A write of a key was answered.</summary>
    public void NoteWritten(string key)
    {
        if (_keys.Add(key))
        {
            Moves.AllKeys.Add(1);
        }
    }

    /// <summary>Puts a shard more into the world, without keys yet, and asks for its share.</summary>
    /// <returns>Its number.</returns>
    public int AddShard(Bandwidth rate)
    {
        int shard = DeployShard(_placement.Add(1)[0]);
        Want(new WantedChange(ShardChange.Add, shard, shard, rate));
        return shard;
    }

    /// <summary>Asks for a shard to be emptied.</summary>
    public void RemoveShard(int shard, Bandwidth rate) =>
        Want(new WantedChange(ShardChange.Remove, shard, shard, rate));

    /// <summary>Puts a shard more into the world, which gets half the load of another.</summary>
    /// <param name="shard">Which is split; -1 for the one that is asked most.</param>
    /// <param name="rate">How fast data moves.</param>
    public int SplitShard(int shard, Bandwidth rate)
    {
        int half = DeployShard(_placement.Add(1)[0]);
        Want(new WantedChange(ShardChange.Split, shard, half, rate));
        return half;
    }

    /// <summary>Asks for a replica of a shard to be moved to another node.</summary>
    public void MoveReplica(int shard, int leaves, int joins, Bandwidth rate) =>
        Want(
            new WantedChange(ShardChange.MoveReplica, shard, shard, rate) { Leaves = leaves, Joins = joins }
        );

    /// <summary>Puts a change at the end of the list.</summary>
    public void Want(WantedChange change)
    {
        _wanted.Add(change);
        foreach (ProcessRef replica in MapReplicas)
        {
            replica.Tell(new ShardingMessage.ChangeWanted(), ActorRefs.NoSender);
        }
    }

    /// <summary>Records a map that a replica has applied. A group of one starts over if its disk is wiped.</summary>
    public void OnMapCommitted(ShardMap map) =>
        Current = map.Epoch > Current.Epoch || MapReplicas.Count == 1 ? map : Current;

    /// <summary>Creates the initial map and, if the map can change, the Raft group that stores it.</summary>
    private void DeployMap(int shards)
    {
        Current = InitialMap = ShardMap.First(Plan.Partition, shards);
        if (!CanMove)
        {
            return;
        }

        var ledger = new MapLedger(InitialMap, [.. Enumerable.Range(0, shards)], 0, Targets: [], Moving: -1);
        int size = Math.Min(_nodes.Count, Plan.Factor < 5 ? 3 : 5);
        Node[] homes = ReplicaPlacement.Choose(_nodes, size, Plan.Store.Placement);
        PlacedReplicas.Record(
            _deployment.World,
            _deployment.Name,
            "shard map",
            ReplicaGroup.WithMajority(homes)
        );
        MapReplicas = new StoreDeployment(
            _deployment.World,
            $"{_deployment.Name}.map",
            homes,
            _deployment.Truth
        ).DeployReplicas((place, replicas) => new MapReplica(place, replicas, this, ledger));
    }

    private int DeployShard(IReadOnlyList<Node> homes)
    {
        int shard = _groups.Count;
        Node[] witnesses = [.. _nodes.Where(Plan.Store.PrimaryBackup.IsWitness)];
        string name = string.Create(CultureInfo.InvariantCulture, $"{_deployment.Name}.{shard}");
        Func<string, IReadOnlyList<int>>? homesOf = _deployment.Truth.HomesOf;
        IReadOnlyList<ProcessRef> replicas = Plan.Protocol.Deploy(
            new StoreDeployment(_deployment.World, name, [.. homes, .. witnesses], _deployment.Truth)
            {
                Placement = Plan.Store.Placement,
            },
            Plan.Store
        );
        _deployment.Truth.HomesOf = homesOf;
        foreach (ProcessRef replica in replicas)
        {
            ServerOn(replica.Node)!.Embed(replica);
        }

        var metrics = new ShardMetrics(_deployment.World.Metrics, _deployment.Name, shard);
        _groups.Add(
            new ShardGroup(
                homes,
                replicas,
                [.. homes.Select(node => ServerOn(node)!)],
                metrics,
                RaftGroup.In(_deployment.World, name)
            )
        );
        return shard;
    }
}
