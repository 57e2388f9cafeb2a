using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.PrimaryBackup;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Sharding;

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

    /// <summary>Creates and returns the nodes of a product's planned shards, if its topology is generated.</summary>
    public Node[] ReserveNodes(ComponentDeployment deployment, MoveRules? product)
    {
        string NameOf(int index) => FormattableString.Invariant($"{deployment.Name}-{index + 1}");

        // A stored scenario contains its generated topology, so only the names show that it is one.
        if (
            product is null
            || nodes.Where((node, index) => node.Place.Region != "lab" || node.Name != NameOf(index)).Any()
        )
        {
            return [];
        }

        int size = store.Raft.Layout?.Place(_dataNodes, 0).Length ?? Math.Min(factor, _dataNodes.Length);
        int shards = deployment.PlannedChanges.Count(one =>
            one.Operation == ShardOperation.Add
            || (one.Operation == ShardOperation.Split && !product.SplitsInPlace)
        );
        Node[] spare =
        [
            .. Enumerable
                .Range(nodes.Count, shards * size)
                .Select(index => deployment.World.Topology.AddNodeLike(NameOf(index), nodes[0])),
        ];
        foreach (Node node in spare)
        {
            (node.Device.SyncLatency, node.Device.WriteRate) = (
                nodes[0].Device.SyncLatency,
                nodes[0].Device.WriteRate
            );
        }

        foreach (Node[] group in spare.Chunk(size))
        {
            _spareGroups.Enqueue(group);
        }

        return spare;
    }

    /// <summary>Returns the nodes of a shard that is added during the run.</summary>
    public IReadOnlyList<Node> PlaceNext() =>
        _spareGroups.TryDequeue(out Node[]? spare) ? spare : PlaceShards(1)[0];

    /// <summary>Places more shards and returns the nodes of each, with its initial primary first.</summary>
    public IReadOnlyList<IReadOnlyList<Node>> PlaceShards(int shards)
    {
        var placement = new ReplicaPlacement(_dataNodes, store.Placement);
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
            : placement.ChooseGroups(shards, factor, _nodeIndexesByShard);
        _nodeIndexesByShard.AddRange(added);
        return
        [
            .. added.Select(group => store.PrimaryBackup.DataNodes(group.Select(node => _dataNodes[node]))),
        ];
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
