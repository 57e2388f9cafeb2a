using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;
using Simulation.Stores;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Raft;

namespace Simulation.DataTier.Sharding;

/// <summary>Places the shards of a store, including those that are added or split off during a run.</summary>
/// <param name="nodes">The nodes of the store. Witnesses among them get no data.</param>
/// <param name="store">The options of each shard.</param>
/// <param name="factor">The number of replicas of each shard.</param>
internal sealed class ShardPlacement(IReadOnlyList<Node> nodes, KvStoreOptions store, int factor)
{
    private readonly Node[] _dataNodes = [.. nodes.Where(node => !store.PrimaryBackup.IsWitness(node))];
    private readonly List<IReadOnlyList<int>> _nodeIndexesByShard = [];
    private readonly Queue<Node[]> _spareGroups = new();

    /// <summary>Whether replicas avoid sharing a node, unless the placement requires failure domains.</summary>
    public bool PrefersOwnNodes { get; init; } =
        store.PrimaryBackup is { HasArbiter: true, Arbiter.Location: ArbiterLocation.Primaries };

    private DedicatedNodes? Dedicated =>
        store.Placement.Rule == PlacementRule.Dedicated
            ? new(store, factor, _dataNodes.Select(NodeSite.Of))
            : null;

    /// <summary>Reserves nodes for the shards that faults will add, and returns those that it had to create.</summary>
    /// <param name="groups">The number of replica groups at the start of the run.</param>
    public Node[] ReserveNodes(ComponentDeployment deployment, Resharder? resharder, int groups)
    {
        if (resharder is null)
        {
            return [];
        }

        int planned = deployment.PlannedChanges.Count(resharder.NeedsNodes);
        if (Dedicated is { } dedicated)
        {
            resharder.HasNodesForShard = () => _spareGroups.Count > 0;
            return ReserveDedicated(deployment, dedicated, groups, planned);
        }

        // A stored scenario contains its generated topology, so only the names show that it is one.
        if (
            resharder.Plan.ProductRules is null
            || nodes
                .Where((node, index) => node.Place.Region != "lab" || node.Name != NameOf(deployment, index))
                .Any()
        )
        {
            return [];
        }

        int size = store.Raft.Layout?.Place(_dataNodes, 0).Length ?? Math.Min(factor, _dataNodes.Length);
        return CreateGroups(deployment, [.. Enumerable.Repeat(nodes[0], size)], planned);
    }

    /// <summary>Returns the nodes of a shard that is added during the run.</summary>
    public IReadOnlyList<Node> PlaceNext() =>
        _spareGroups.TryDequeue(out Node[]? spare) ? spare : PlaceShards(1)[0];

    /// <summary>Places more shards and returns the nodes of each, with its initial primary first.</summary>
    public IReadOnlyList<IReadOnlyList<Node>> PlaceShards(int shards)
    {
        if (Dedicated is { } dedicated)
        {
            return [.. dedicated.Place(_dataNodes, shards).Select(store.PrimaryBackup.DataNodes)];
        }

        bool hasRoom = shards > 1 && (long)shards * factor <= _dataNodes.Length;
        var placement = new ReplicaPlacement(
            _dataNodes,
            hasRoom ? store.Placement with { SeparatesGroups = true } : store.Placement
        );
        IReadOnlyList<IReadOnlyList<int>> added =
            store.Raft.Layout is { } layout
                ?
                [
                    .. Enumerable
                        .Range(_nodeIndexesByShard.Count, shards)
                        .Select(shard =>
                            Array.ConvertAll(
                                layout.Place(_dataNodes, shard, store.Placement.SeparatesGroups),
                                node => Array.IndexOf(_dataNodes, node)
                            )
                        ),
                ]
            : PrefersOwnNodes && store.Placement.Across is null ? PlaceApart(placement, shards)
            :
            [
                .. placement
                    .ChooseGroups(shards, factor, _nodeIndexesByShard)
                    .Select(
                        (group, shard) => WithLeaderNode(placement, group, _nodeIndexesByShard.Count + shard)
                    ),
            ];
        _nodeIndexesByShard.AddRange(added);
        return
        [
            .. added.Select(group => store.PrimaryBackup.DataNodes(group.Select(node => _dataNodes[node]))),
        ];
    }

    /// <summary>
    /// Returns a group that includes a node of the place in which the shards' leaders start, if there is one.
    /// </summary>
    private IReadOnlyList<int> WithLeaderNode(ReplicaPlacement placement, IReadOnlyList<int> group, int shard)
    {
        int[] all = [.. Enumerable.Range(0, _dataNodes.Length)];
        int[] leading = Array.FindAll(all, node =>
            store.PrimaryBackup.Primary is { } place
                ? _dataNodes[node].IsIn(place)
                : _dataNodes[node].IsAtHome
        );
        if (leading is [] || group.Intersect(leading).Any())
        {
            return group;
        }

        int leader = leading[shard % leading.Length];
        return placement.ChooseGroup(
            [leader, .. group.Union(all).Where(node => node != leader)],
            group.Count,
            leader
        );
    }

    private static string NameOf(ComponentDeployment deployment, int index) =>
        FormattableString.Invariant($"{deployment.Name}-{index + 1}");

    /// <summary>Takes the nodes that no shard uses, and then creates nodes like those of the first shard.</summary>
    private Node[] ReserveDedicated(
        ComponentDeployment deployment,
        DedicatedNodes dedicated,
        int groups,
        int planned
    )
    {
        Node[][] initial = dedicated.Place(_dataNodes, groups);
        Node[] free = [.. _dataNodes.Except(initial.SelectMany(group => group))];
        while (_spareGroups.Count < planned && dedicated.FitsShard(free))
        {
            Node[] group = dedicated.Place(free, groups: 1)[0];
            _spareGroups.Enqueue([.. store.PrimaryBackup.DataNodes(group)]);
            free = [.. free.Except(group)];
        }

        return CreateGroups(
            deployment,
            store.PrimaryBackup.DataNodes(initial[0]),
            planned - _spareGroups.Count
        );
    }

    /// <summary>Creates and returns the nodes of spare groups, each with a copy of every model node.</summary>
    private Node[] CreateGroups(ComponentDeployment deployment, IReadOnlyList<Node> models, int count)
    {
        var created = new Node[count * models.Count];
        for (int index = 0; index < created.Length; index++)
        {
            Node model = models[index % models.Count];
            Node node = deployment.World.Topology.AddNodeLike(NameOf(deployment, nodes.Count + index), model);
            (node.Device.SyncLatency, node.Device.WriteRate) = (
                model.Device.SyncLatency,
                model.Device.WriteRate
            );
            created[index] = node;
        }

        foreach (Node[] group in created.Chunk(models.Count))
        {
            _spareGroups.Enqueue(group);
        }

        return created;
    }

    /// <summary>
    /// Gives each replica a node of its own as far as the nodes go, the primaries first. Primaries that vote would
    /// otherwise come to share a node after a failover, and fail together.
    /// </summary>
    private List<int>[] PlaceApart(ReplicaPlacement placement, int shards)
    {
        List<int>[] groups = [.. Enumerable.Range(0, shards).Select(_ => new List<int>())];
        int[] load =
        [
            .. _dataNodes.Select((_, node) => _nodeIndexesByShard.Count(group => group.Contains(node))),
        ];
        for (int round = 0; round < Math.Min(factor, load.Length); round++)
        {
            foreach ((int shard, List<int> group) in groups.Index())
            {
                int[] free = [.. Enumerable.Range(0, load.Length).Except(group)];
                int least = free.Min(node => load[node]);

                // Taking the zone of a later primary leaves the last shard a zone other than its own.
                int? later =
                    round == 0 || (shards == 1 && _nodeIndexesByShard.Count > 0)
                        ? null
                        : groups[(shard + round) % shards][0];
                int next = placement.ChooseNext(
                    free.Where(node => load[node] == least)
                        .OrderBy(node =>
                            later is { } primary && _dataNodes[node].Place == _dataNodes[primary].Place
                                ? 0
                                : 1
                        ),
                    round == 0 ? groups.SelectMany(other => other) : group
                );
                group.Add(next);
                load[next]++;
            }
        }

        return groups;
    }
}
