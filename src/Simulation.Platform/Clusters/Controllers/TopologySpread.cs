using Simulation.Components.Clusters.Objects;
using Simulation.Components.Placement;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>The part of scheduling that keeps the pods of a deployment in different failure domains.</summary>
/// <remarks>
/// Source: Kubernetes, scheduler plugins PodTopologySpread and InterPodAffinity. Kubernetes spreads over nodes and
/// zones by default, and weights each by the logarithm of its number of domains. Here regions and clouds count too,
/// and all levels have the same weight. A pod's peers are the pods of its deployment and version that are not
/// terminating, so that a rollout can proceed and ends evenly spread.
/// </remarks>
internal static class TopologySpread
{
    /// <summary>Returns the nodes that a rule with <c>across</c> permits, which is all of them without one.</summary>
    public static IEnumerable<WorkerNode> AllowedNodes(
        Pod pod,
        IReadOnlyList<WorkerNode> nodes,
        PodIndex podIndex,
        PlacementOptions rule
    )
    {
        if (rule.Across is not { } level)
        {
            return nodes;
        }

        HashSet<string> taken =
        [
            .. nodes
                .Where(node => podIndex.CountPeersOn(node.Name, pod) > 0)
                .Select(node => DomainOf(node, level)),
        ];
        return nodes.Where(node => !taken.Contains(DomainOf(node, level)));
    }

    /// <summary>Returns, for each candidate, the pod's peers summed over the candidate's domains.</summary>
    /// <param name="pod">The pod to schedule.</param>
    /// <param name="candidates">The nodes that have room for the pod.</param>
    /// <param name="nodes">All nodes.</param>
    /// <param name="podIndex">The pods on each node.</param>
    /// <param name="rule">The placement rule.</param>
    public static int[] PeerCounts(
        Pod pod,
        WorkerNode[] candidates,
        IReadOnlyList<WorkerNode> nodes,
        PodIndex podIndex,
        PlacementOptions rule
    )
    {
        if (rule.Rule == PlacementRule.InOrder || nodes.All(node => node.Place == nodes[0].Place))
        {
            return [.. candidates.Select(node => podIndex.CountOf(node.Name, pod.Deployment))];
        }

        int[] crowding = [.. candidates.Select(node => podIndex.CountPeersOn(node.Name, pod))];
        int widerDomains = 1;
        foreach (FailureDomain level in FailureDomains.Shared)
        {
            var pods = new Dictionary<string, int>(StringComparer.Ordinal);
            foreach (WorkerNode node in nodes)
            {
                string domain = DomainOf(node, level);
                pods[domain] = pods.GetValueOrDefault(domain) + podIndex.CountPeersOn(node.Name, pod);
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
