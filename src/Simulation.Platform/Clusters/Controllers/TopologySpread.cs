using Simulation.Components.Clusters.Objects;
using Simulation.Components.Placement;

namespace Simulation.Components.Clusters.Controllers;

/// <summary>The part of scheduling that keeps the pods of a deployment in different failure domains.</summary>
/// <remarks>
/// Source: Kubernetes, scheduler plugins PodTopologySpread and InterPodAffinity. Kubernetes spreads over nodes and
/// zones by default, and weights each by the logarithm of its number of domains. Here regions and clouds count too,
/// and all levels have the same weight.
/// </remarks>
internal static class TopologySpread
{
    /// <summary>
    /// Returns the nodes whose domain has no other pod of the same deployment and version. Other versions and
    /// terminating pods do not count, so that a rollout can proceed.
    /// </summary>
    public static IEnumerable<WorkerNode> Allowed(
        Pod pod,
        IReadOnlyList<WorkerNode> nodes,
        PodPlaces places,
        PlacementOptions rule
    )
    {
        if (rule.Across is not { } level)
        {
            return nodes;
        }

        HashSet<string> taken = [.. nodes.Where(HasPeer).Select(node => DomainOf(node, level))];
        return nodes.Where(node => !taken.Contains(DomainOf(node, level)));

        bool HasPeer(WorkerNode node) =>
            places
                .On(node.Name)
                .Any(other =>
                    other.Deployment == pod.Deployment && other.Version == pod.Version && !other.IsLeaving
                );
    }

    /// <summary>Returns, for each candidate, the deployment's pods summed over the candidate's domains.</summary>
    /// <param name="pod">The pod to schedule.</param>
    /// <param name="candidates">The nodes that have room for the pod.</param>
    /// <param name="nodes">All nodes.</param>
    /// <param name="places">The pods on each node.</param>
    /// <param name="rule">The placement rule.</param>
    public static int[] Crowding(
        Pod pod,
        WorkerNode[] candidates,
        IReadOnlyList<WorkerNode> nodes,
        PodPlaces places,
        PlacementOptions rule
    )
    {
        int[] crowding = [.. candidates.Select(node => places.CountOf(node.Name, pod.Deployment))];
        if (
            rule.Rule == PlacementRule.InOrder
            || Array.TrueForAll(candidates, node => node.Place == candidates[0].Place)
        )
        {
            return crowding;
        }

        int widerDomains = 1;
        foreach (FailureDomain level in FailureDomains.Shared)
        {
            var pods = new Dictionary<string, int>(StringComparer.Ordinal);
            foreach (WorkerNode node in nodes)
            {
                string domain = DomainOf(node, level);
                pods[domain] = pods.GetValueOrDefault(domain) + places.CountOf(node.Name, pod.Deployment);
            }

            // A level that does not divide the wider one would count the same pods twice.
            for (int index = 0; pods.Count > widerDomains && index < candidates.Length; index++)
            {
                crowding[index] += pods[DomainOf(candidates[index], level)];
            }

            widerDomains = pods.Count;
        }

        return crowding;
    }

    private static string DomainOf(WorkerNode node, FailureDomain level) =>
        FailureDomains.NameOf(node.Name, node.Place, level);
}
