using Simulation.Components.Placement;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Counts the replicas in each failure domain of a run, and the effect of losing that domain.</summary>
internal static class PlacementMeasurer
{
    private const int ListedGroupsMax = 256;
    private const int NamedGroupsMax = 4;

    /// <summary>Returns the table, which is empty if all nodes are in one zone.</summary>
    public static IReadOnlyList<PlacementOutcome> Measure(World world)
    {
        HashSet<(FailureDomain, string)> distinct = [.. DistinctDomains(world.Topology.ServersIn([]))];
        return distinct.Count == 0
            ? []
            :
            [
                .. from placed in PlacedReplicas.In(world)
                let groups = placed.Groups.Where(one => one.Replicas.Count > 0).ToList()
                where groups.Count > 0
                select Measure(placed, groups, distinct),
            ];
    }

    /// <summary>Returns the domains with fewer nodes than the next wider one, so that none is listed twice.</summary>
    private static IEnumerable<(FailureDomain Level, string Name)> DistinctDomains(Node[] nodes)
    {
        List<Node[]> wider = [nodes];
        foreach (FailureDomain level in FailureDomains.Shared)
        {
            List<Node[]> narrower = [];
            foreach (Node[] outer in wider)
            {
                Node[][] parts =
                [
                    .. outer.GroupBy(node => node.DomainOf(level)).Select(part => part.ToArray()),
                ];
                narrower.AddRange(parts);
                foreach (Node[] part in parts.Where(part => part.Length < outer.Length))
                {
                    yield return (level, part[0].DomainOf(level));
                }
            }

            wider = narrower;
        }
    }

    private static PlacementOutcome Measure(
        PlacedReplicas placed,
        List<ReplicaGroup> groups,
        HashSet<(FailureDomain, string)> distinct
    )
    {
        List<Domain> domains = [];
        foreach (FailureDomain level in FailureDomains.Shared)
        {
            List<Domain> wider = [.. domains];
            domains.AddRange(
                DomainsOf(groups, level).Where(domain => distinct.Contains((level, domain.Name)))
            );
            foreach (Domain inner in domains.Skip(wider.Count))
            {
                foreach (Domain outer in wider.Where(outer => outer.IsImpliedBy(inner)))
                {
                    outer.IsImplied = true;
                }
            }
        }

        return new PlacementOutcome
        {
            Component = placed.Component,
            Unit = placed.Unit,
            Groups = groups.Count,
            Replicas = groups.Max(group => group.Replicas.Count),
            NodeCount = groups.SelectMany(group => group.Replicas).Distinct().Count(),
            Domains = [.. domains.Select(domain => domain.ToOutcome())],
            Nodes =
            [
                .. groups
                    .Take(placed.IsNumbered ? ListedGroupsMax : 0)
                    .Select(group => group.Replicas.Select(node => node.Name).ToArray()),
            ],
        };
    }

    private static IEnumerable<Domain> DomainsOf(List<ReplicaGroup> groups, FailureDomain level)
    {
        var domains = new SortedDictionary<string, Domain>(StringComparer.Ordinal);
        foreach ((int number, ReplicaGroup group) in groups.Index())
        {
            foreach (
                IGrouping<string, Node> nodes in group
                    .Replicas.Union(group.Voters)
                    .GroupBy(node => node.DomainOf(level))
            )
            {
                if (!domains.TryGetValue(nodes.Key, out Domain? domain))
                {
                    domains.Add(nodes.Key, domain = new Domain(level, nodes.First()));
                }

                domain.Add(number, group);
            }
        }

        return domains.Values;
    }

    /// <summary>The totals of the domain at <paramref name="level"/> that contains <paramref name="member"/>.</summary>
    private sealed class Domain(FailureDomain level, Node member)
    {
        private readonly Node _memberNode = member;
        private readonly HashSet<Node> _nodes = [];
        private readonly List<int> _quorumsLost = [];
        private readonly List<int> _groupsLost = [];
        private readonly List<int> _writesStopped = [];
        private int _replicaCount;

        public string Name { get; } = member.DomainOf(level);

        public bool IsImplied { get; set; }

        private (int, int, int) LossCounts => (_quorumsLost.Count, _groupsLost.Count, _writesStopped.Count);

        public void Add(int number, ReplicaGroup group)
        {
            int replicas = group.Replicas.Count(Contains);
            _replicaCount += replicas;
            _nodes.UnionWith(group.Replicas.Where(Contains));
            if (replicas == group.Replicas.Count)
            {
                _groupsLost.Add(number);
                return;
            }

            if (group.Voters.Count(voter => !Contains(voter)) < group.Quorum)
            {
                _quorumsLost.Add(number);
            }

            if (group.StopsWritesWithout?.Invoke(Contains) == true)
            {
                _writesStopped.Add(number);
            }
        }

        public bool IsImpliedBy(Domain inner) =>
            LossCounts != (0, 0, 0) && LossCounts == inner.LossCounts && Contains(inner._memberNode);

        public DomainOutcome ToOutcome() =>
            new(KebabCase.Of(level.ToString()), Name, _replicaCount, _quorumsLost.Count, _groupsLost.Count)
            {
                IsImplied = IsImplied,
                NodeCount = _nodes.Count,
                WritesStopped = _writesStopped.Count,
                FirstQuorumsLost = [.. _quorumsLost.Take(NamedGroupsMax)],
                FirstGroupsLost = [.. _groupsLost.Take(NamedGroupsMax)],
                FirstWritesStopped = [.. _writesStopped.Take(NamedGroupsMax)],
            };

        private bool Contains(Node node) => node.DomainOf(level) == Name;
    }
}
