using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Stores;
using Simulation.Stores.Raft;

namespace Simulation.DataTier.Sharding;

/// <summary>Implements <c>placement: dedicated</c>, with which no two shards have a replica on the same node.</summary>
internal sealed class DedicatedNodes
{
    private readonly KvStoreOptions _store;

    /// <summary>The region that a Raft layout requires for each replica of a shard, or null for any.</summary>
    private readonly IReadOnlyList<string?> _regionOfReplica;

    /// <summary>Counts the nodes that each shard needs.</summary>
    /// <param name="store">The options of each shard. Its Raft layout must fit the nodes.</param>
    /// <param name="factor">The number of replicas of each shard, unless it has a layout.</param>
    /// <param name="nodes">All nodes that may hold data.</param>
    public DedicatedNodes(KvStoreOptions store, int factor, IEnumerable<NodeSite> nodes)
    {
        _store = store;
        _regionOfReplica = store.Raft.Layout is { } layout
            ? [.. RaftLayout.RegionsOfReplicas(layout, [.. nodes.Select(node => node.Place.Region)])]
            : new string?[factor];
    }

    /// <summary>The number of replicas that a shard needs in each region.</summary>
    private IEnumerable<(string? Region, int Size)> Pools =>
        _regionOfReplica.GroupBy(region => region, (region, same) => (region, same.Count()));

    /// <summary>Returns why a database's nodes are too few for its placement, or null.</summary>
    /// <param name="groups">The number of shards, plus one if the coordinator has its own group.</param>
    public static TopologyProblem? Check(KvStoreOptions store, NodeSite[] nodes, int shards, int groups)
    {
        // A layout that does not fit even one shard has its own error.
        if (
            store.Placement.Rule != PlacementRule.Dedicated
            || store.Raft.Layout?.Check(nodes, null) is not null
        )
        {
            return null;
        }

        NodeSite[] holders = Array.FindAll(nodes, node => !store.PrimaryBackup.Witnesses.Any(node.IsIn));
        string owners =
            (shards == 1 ? "its shard" : $"each of {shards} shards")
            + (groups > shards ? " and for the coordinator" : "");
        return new DedicatedNodes(store, store.Replication.Factor ?? holders.Length, holders).FindShortage(
            holders,
            groups,
            owners
        );
    }

    /// <summary>Returns whether some nodes are enough for one more shard.</summary>
    public bool FitsShard(IEnumerable<Node> nodes) =>
        FindShortage([.. nodes.Select(NodeSite.Of)], 1, "") is null;

    /// <summary>Returns the problem if there are too few nodes for some groups, or null.</summary>
    /// <param name="owners">The groups in words, such as <c>each of 4 shards</c>.</param>
    private TopologyProblem? FindShortage(NodeSite[] nodes, int groups, string owners)
    {
        foreach ((string? region, int size) in Pools)
        {
            NodeSite[] pool = [.. nodes.Where(node => region is null || node.Place.Region == region)];
            long needed = (long)groups * size;
            string where = region is null ? "" : $" in region '{region}'";
            string need = $"'placement: dedicated' needs {needed} nodes{where}, {size} for {owners}";
            if (pool.Length < needed)
            {
                return new(
                    ["placement"],
                    $"{need}, but has only {pool.Length}",
                    $"add {needed - pool.Length} more, or use fewer shards or replicas"
                );
            }

            foreach ((string key, FailureDomain level, int perShard) in DomainLimits(size))
            {
                long limit = (long)groups * perShard;
                long usable = pool.CountBy(node => FailureDomains.NameOf(node.Name, node.Place, level))
                    .Sum(domain => Math.Min(domain.Value, limit));
                if (usable < needed)
                {
                    string noun = KebabCase.Of(level.ToString());
                    return new(
                        ["placement"],
                        $"{need}, but can use only {usable}, because '{key}' allows {limit} in one {noun}",
                        $"add {needed - usable} more in the other {noun}s"
                    );
                }
            }
        }

        return null;
    }

    /// <summary>Returns the nodes of each group by replica index. There must be enough nodes.</summary>
    public Node[][] Place(IReadOnlyList<Node> nodes, int groups)
    {
        Node[][] placed = [.. Enumerable.Range(0, groups).Select(_ => new Node[_regionOfReplica.Count])];
        foreach ((string? region, int size) in Pools)
        {
            Node[] pool = [.. nodes.Where(node => region is null || node.Place.Region == region)];
            int[] replicas =
            [
                .. Enumerable.Range(0, _regionOfReplica.Count).Where(one => _regionOfReplica[one] == region),
            ];
            Node[] chosen = ReplicaPlacement.Choose(pool, groups * size, _store.Placement);
            foreach ((Node[] group, IEnumerable<Node> dealt) in placed.Zip(Deal(chosen, groups)))
            {
                foreach ((int replica, Node node) in replicas.Zip(dealt))
                {
                    group[replica] = node;
                }
            }
        }

        return placed;
    }

    /// <summary>Returns how many replicas of a shard one failure domain may hold, and the key that limits it.</summary>
    private IEnumerable<(string Key, FailureDomain Level, int PerShard)> DomainLimits(int size)
    {
        if (_store.Placement.Across is { } across)
        {
            yield return ("across", across, 1);
        }

        if (_store.PrimaryBackup.AckAcross is { } acknowledging && size > 1)
        {
            yield return ("ack-across", acknowledging, size - 1);
        }
    }

    /// <summary>
    /// Deals the nodes to the groups in turn, one failure domain after another. Every group thus gets the same number
    /// of a domain's nodes, give or take one. The first node of a group is its preferred leader.
    /// </summary>
    private IEnumerable<IEnumerable<Node>> Deal(Node[] nodes, int groups)
    {
        // An arbiter and the shard map run on the first node of each zone. Rotating the zones gives those nodes to
        // different shards, so that the loss of one shard does not stop the others.
        Node[] deck =
        [
            .. nodes
                .GroupBy(node => node.Place.Cloud, StringComparer.Ordinal)
                .SelectMany(cloud => cloud.GroupBy(node => node.Place.Region, StringComparer.Ordinal))
                .SelectMany(region => region.GroupBy(node => node.Place, (_, zone) => zone.ToArray()))
                .SelectMany((zone, index) => RotateRight(zone, index % zone.Length)),
        ];
        var placement = new ReplicaPlacement(deck, _store.Placement);
        List<int> leaders = [];
        for (int group = 0; group < groups; group++)
        {
            int[] hand = [.. Enumerable.Range(0, deck.Length / groups).Select(turn => group + turn * groups)];
            int leader = placement.ChooseNext(hand, leaders);
            leaders.Add(leader);
            yield return hand.OrderBy(node => node != leader).Select(node => deck[node]);
        }
    }

    private static Node[] RotateRight(Node[] nodes, int count) => [.. nodes[^count..], .. nodes[..^count]];
}
