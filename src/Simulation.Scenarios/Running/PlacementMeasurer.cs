using Simulation.Components.Placement;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Simulation.Scenarios.Running;

/// <summary>Counts the replicas in each failure domain of a run, and the effect of losing that domain.</summary>
internal static class PlacementMeasurer
{
    private const int ListedGroupsMax = 256;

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
        foreach (ReplicaGroup group in groups)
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

                domain.Add(group);
            }
        }

        return domains.Values;
    }

    /// <summary>The totals of the domain at <paramref name="level"/> that contains <paramref name="member"/>.</summary>
    private sealed class Domain(FailureDomain level, Node member)
    {
        private readonly Node _member = member;
        private int _replicas;
        private int _quorumsLost;
        private int _groupsLost;

        public string Name { get; } = member.DomainOf(level);

        public bool IsImplied { get; set; }

        public void Add(ReplicaGroup group)
        {
            int replicas = group.Replicas.Count(Contains);
            _replicas += replicas;
            if (replicas == group.Replicas.Count)
            {
                _groupsLost++;
            }
            else if (group.Voters.Count(voter => !Contains(voter)) < group.Quorum)
            {
                _quorumsLost++;
            }
        }

        public bool IsImpliedBy(Domain inner) =>
            _quorumsLost + _groupsLost > 0
            && (_quorumsLost, _groupsLost) == (inner._quorumsLost, inner._groupsLost)
            && Contains(inner._member);

        public DomainOutcome ToOutcome() =>
            new(KebabCase.Of(level.ToString()), Name, _replicas, _quorumsLost, _groupsLost)
            {
                IsImplied = IsImplied,
            };

        private bool Contains(Node node) => node.DomainOf(level) == Name;
    }
}
