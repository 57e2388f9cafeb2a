using Simulation.Kernel.Nodes;

namespace Simulation.Components.Placement;

/// <summary>
/// Chooses the nodes for a component's replicas. Every method is a pure function of its arguments, and identifies
/// a node by its index in the list given to the constructor.
/// </summary>
/// <remarks>
/// Each replica goes to the node that shares a cloud, then a region, then a zone with the fewest replicas of its
/// group. Ties go to the least loaded domain, and then to the first node in order. The in-order layout is kept
/// whenever it is as good. Source: Cassandra's NetworkTopologyStrategy, and Kafka's rack-aware assignment (KIP-36).
/// </remarks>
internal sealed class ReplicaPlacement
{
    private static readonly FailureDomain[] AllLevels = [.. FailureDomains.Shared, FailureDomain.Node];

    private readonly int _nodeCount;
    private readonly DomainCounts _emptyCounts;
    private readonly bool _isInOrder;
    private readonly bool _separatesGroups;

    /// <summary>The levels at which a group is spread, most important first.</summary>
    private readonly FailureDomain[] _levels;

    /// <summary>Prepares to place replicas on <paramref name="nodes"/>.</summary>
    public ReplicaPlacement(IReadOnlyList<Node> nodes, PlacementOptions options)
    {
        _nodeCount = nodes.Count;
        _separatesGroups = options.SeparatesGroups;
        _emptyCounts = DomainCounts.Of(nodes);
        _isInOrder = options.Rule == PlacementRule.InOrder || _emptyCounts.IsSingleZone;
        _levels = [.. FailureDomains.Shared.OrderBy(level => level == options.Across ? 0 : 1)];
    }

    /// <summary>Returns up to <paramref name="count"/> different nodes for one group, in their given order.</summary>
    /// <param name="nodes">The candidates.</param>
    /// <param name="count">The number of replicas.</param>
    /// <param name="options">The placement rule.</param>
    /// <param name="pinned">Nodes that a spread group must include. Null for none.</param>
    public static Node[] Choose(
        IReadOnlyList<Node> nodes,
        int count,
        PlacementOptions options,
        IReadOnlyCollection<Node>? pinned = null
    )
    {
        int[] order = [.. Enumerable.Range(0, nodes.Count)];
        int[] required = [.. order.Where(node => pinned?.Contains(nodes[node]) == true).Take(count)];
        IReadOnlyList<int> chosen = new ReplicaPlacement(nodes, options).ChooseGroup(order, count, required);
        return [.. chosen.Order().Select(node => nodes[node])];
    }

    /// <summary>
    /// Returns a node for each of <paramref name="count"/> stateless instances. No node gets another instance before
    /// all nodes have equally many.
    /// </summary>
    /// <param name="nodes">The candidates.</param>
    /// <param name="count">The number of instances.</param>
    /// <param name="options">The placement rule.</param>
    /// <param name="isElastic">Whether only some may run, so that every prefix of the result must be spread.</param>
    public static Node[] ChooseInstances(
        IReadOnlyList<Node> nodes,
        int count,
        PlacementOptions options,
        bool isElastic = false
    )
    {
        if (!isElastic)
        {
            IEnumerable<Node> fullRounds = Enumerable
                .Repeat(nodes, count / nodes.Count)
                .SelectMany(all => all);
            return [.. fullRounds, .. Choose(nodes, count % nodes.Count, options)];
        }

        var placement = new ReplicaPlacement(nodes, options);
        int[] order = [.. Enumerable.Range(0, nodes.Count)];
        IReadOnlyList<int> round = placement._isInOrder ? order : placement.SpreadReplicas(order, count, []);
        return [.. Enumerable.Range(0, count).Select(instance => nodes[round[instance % nodes.Count]])];
    }

    /// <summary>Returns up to <paramref name="count"/> different nodes for one group.</summary>
    /// <param name="order">The candidates in order of preference, such as a key's walk along a hash ring.</param>
    /// <param name="count">The number of replicas.</param>
    /// <param name="pinned">Nodes that a spread group must include.</param>
    public IReadOnlyList<int> ChooseGroup(IReadOnlyList<int> order, int count, params int[] pinned)
    {
        int[] inOrder = [.. order.Take(count)];
        if (_isInOrder || count >= order.Count)
        {
            return inOrder;
        }

        IReadOnlyList<int> spread = SpreadReplicas(order, count, pinned);
        bool isAsGood =
            pinned.All(inOrder.Contains)
            && IsAtMost(CountColocatedPairs([inOrder]), CountColocatedPairs([spread]));
        return isAsGood ? inOrder : spread;
    }

    /// <summary>
    /// Returns the nodes of several groups, such as shards or partitions. The first node of a group is its preferred
    /// leader. In order, each group starts one node after the previous group.
    /// </summary>
    /// <param name="groups">The number of groups to place.</param>
    /// <param name="count">The number of replicas in each group. It is limited to the number of nodes.</param>
    /// <param name="placed">The groups that the component already has.</param>
    public IReadOnlyList<IReadOnlyList<int>> ChooseGroups(
        int groups,
        int count,
        IReadOnlyList<IReadOnlyList<int>> placed
    )
    {
        IReadOnlyList<int>[] inOrder =
        [
            .. Enumerable.Range(placed.Count, groups).Select(group => RotatedNodes(group, count)),
        ];
        if (_isInOrder && !_separatesGroups)
        {
            return inOrder;
        }

        var load = new Load(_emptyCounts, placed);
        var spread = new List<IReadOnlyList<int>>(groups);
        while (spread.Count < groups)
        {
            spread.Add(
                SpreadReplicas(RotatedNodes(placed.Count + spread.Count, _nodeCount), count, [], load)
            );
            load.Add(spread[^1]);
        }

        bool isAsGood = IsAtMost(
            [.. CountColocatedPairs(inOrder), .. new Load(_emptyCounts, [.. placed, .. inOrder]).Imbalance()],
            [.. CountColocatedPairs(spread), .. load.Imbalance()]
        );
        return isAsGood && !_separatesGroups ? inOrder : spread;
    }

    /// <summary>Returns the candidate that best extends a group, or -1 if there is no candidate.</summary>
    /// <param name="candidates">Nodes in order of preference.</param>
    /// <param name="group">The nodes that already have a replica.</param>
    public int ChooseNext(IEnumerable<int> candidates, IEnumerable<int> group) =>
        _isInOrder ? candidates.FirstOrDefault(-1) : ChooseBest(candidates, _emptyCounts.With(group), _ => 0);

    private static bool IsAtMost(Int128[] one, Int128[] other) => one.AsSpan().SequenceCompareTo(other) <= 0;

    private int[] RotatedNodes(int first, int count) =>
        [.. Enumerable.Range(first, Math.Min(count, _nodeCount)).Select(node => node % _nodeCount)];

    private List<int> SpreadReplicas(IReadOnlyList<int> order, int count, int[] pinned, Load? load = null)
    {
        List<int> chosen = [.. pinned];
        DomainCounts group = _emptyCounts.With(pinned);
        while (chosen.Count < Math.Min(count, order.Count))
        {
            chosen.Add(
                ChooseBest(order, group, pair => load?.Compare(pair.One, pair.Other, chosen.Count == 0) ?? 0)
            );
            group.Add(chosen[^1]);
        }

        return chosen;
    }

    private int ChooseBest(
        IEnumerable<int> candidates,
        DomainCounts group,
        Func<(int One, int Other), int> breakTie
    )
    {
        int best = -1;
        foreach (int node in candidates)
        {
            if (group.Count(FailureDomain.Node, node) == 0 && (best < 0 || Compare(node, best) < 0))
            {
                best = node;
            }
        }

        return best;

        int Compare(int one, int other)
        {
            foreach (FailureDomain level in _levels)
            {
                if (group.Count(level, one) - group.Count(level, other) is not 0 and int difference)
                {
                    return difference;
                }
            }

            return breakTie((one, other));
        }
    }

    /// <summary>Returns, for each level, the number of pairs of replicas that share a group and a domain.</summary>
    private Int128[] CountColocatedPairs(IReadOnlyList<IReadOnlyList<int>> groups)
    {
        var pairs = new Int128[_levels.Length];
        foreach (IReadOnlyList<int> group in groups)
        {
            DomainCounts counts = _emptyCounts.With([]);
            foreach (int node in group)
            {
                for (int level = 0; level < pairs.Length; level++)
                {
                    pairs[level] += counts.Count(_levels[level], node);
                }

                counts.Add(node);
            }
        }

        return pairs;
    }

    /// <summary>The replicas and preferred leaders of all groups that are placed so far.</summary>
    private sealed class Load(DomainCounts empty, IReadOnlyList<IReadOnlyList<int>> groups)
    {
        private readonly DomainCounts _replicaCounts = empty.With(groups.SelectMany(group => group));
        private readonly DomainCounts _leaderCounts = empty.With(groups.Select(group => group[0]));

        public void Add(IReadOnlyList<int> group)
        {
            _leaderCounts.Add(group[0]);
            foreach (int node in group)
            {
                _replicaCounts.Add(node);
            }
        }

        /// <summary>Returns a negative number if <paramref name="one"/> is the better node for a replica.</summary>
        public int Compare(int one, int other, bool isLeader)
        {
            foreach (FailureDomain level in AllLevels)
            {
                int byReplicas = _replicaCounts.Load(level, one).CompareTo(_replicaCounts.Load(level, other));
                int byLeaders = _leaderCounts.Load(level, one).CompareTo(_leaderCounts.Load(level, other));

                // A follower avoids a domain with few leaders, because the next groups' leaders must go there.
                (int first, int second) = isLeader ? (byLeaders, byReplicas) : (byReplicas, -byLeaders);
                if (first != 0 || second != 0)
                {
                    return first != 0 ? first : second;
                }
            }

            return 0;
        }

        public IEnumerable<Int128> Imbalance() =>
            FailureDomains.Shared.SelectMany(level =>
                (Int128[])[_replicaCounts.Imbalance(level), _leaderCounts.Imbalance(level)]
            );
    }
}
