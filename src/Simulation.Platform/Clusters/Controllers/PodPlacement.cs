using Simulation.Components.Clusters.Objects;
using Simulation.Components.Placement;
using Simulation.Kernel.Topologies;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>The rules for the pods of one deployment.</summary>
/// <param name="Spread">How the pods are spread.</param>
/// <param name="Places">The places that may run the pods, or none for all.</param>
internal sealed record SchedulingRule(PlacementOptions Spread, IReadOnlyList<string> Places)
{
    public bool Allows(string node, Place place) =>
        Places.Count == 0 || Places.Any(name => name == node || place.IsIn(name));
}

/// <summary>
/// Scores nodes for a pod, preferring the least allocated node and spreading pods of one deployment.
/// </summary>
/// <remarks>
/// Source: Kubernetes, scheduler plugins NodeResourcesFit (LeastAllocated, weight 1) and PodTopologySpread
/// (weight 2).
/// </remarks>
internal static class PodPlacement
{
    private const int ScoreMax = 100;
    private const int SpreadWeight = 2;

    /// <summary>
    /// Assigns nodes to as many pods as fit, in order, and adds them to the index. Returns the bound pods, or
    /// none if fewer than <paramref name="gangSize"/> fit.
    /// </summary>
    public static IReadOnlyList<Pod> PlaceAll(
        IReadOnlyList<Pod> pods,
        int gangSize,
        IReadOnlyList<WorkerNode> nodes,
        PodIndex podIndex,
        SchedulingRule scheduling
    )
    {
        PlacementOptions rule = scheduling.Spread;
        nodes = [.. nodes.Where(node => scheduling.Allows(node.Name, node.Place))];

        // The pods of a gang are identical, so a count shows whether they fit.
        if (pods.Count < gangSize || (gangSize > 1 && CapacityFor(pods[0], nodes, podIndex, rule) < gangSize))
        {
            return [];
        }

        List<Pod> placed = [];
        foreach (Pod pod in pods)
        {
            if (ChooseNode(pod, nodes, podIndex, rule) is not { } node)
            {
                break;
            }

            placed.Add(pod with { Node = node.Name });
            podIndex.Update(pod.Key, placed[^1]);
        }

        return placed;
    }

    /// <summary>Returns the best node for a pod, or null if it fits on none.</summary>
    private static WorkerNode? ChooseNode(
        Pod pod,
        IReadOnlyList<WorkerNode> nodes,
        PodIndex podIndex,
        PlacementOptions rule
    )
    {
        WorkerNode[] fitting =
        [
            .. TopologySpread
                .AllowedNodes(pod, nodes, podIndex, rule)
                .Where(node => Fits(pod, node, podIndex)),
        ];
        int[] crowding = TopologySpread.PeerCounts(pod, fitting, nodes, podIndex, rule);
        int most = crowding.DefaultIfEmpty().Max();
        WorkerNode? best = null;
        long scoreBest = -1;
        foreach ((WorkerNode node, int peers) in fitting.Zip(crowding))
        {
            long spread = most == 0 ? ScoreMax : (long)ScoreMax * (most - peers) / most;
            long score = LeastAllocatedScore(pod, node, podIndex) + SpreadWeight * spread;
            if (score > scoreBest)
            {
                (best, scoreBest) = (node, score);
            }
        }

        return best;
    }

    /// <summary>Returns whether a node has capacity for the pod.</summary>
    public static bool Fits(Pod pod, WorkerNode node, PodIndex podIndex) =>
        CapacityFor(pod, node, podIndex) > 0;

    /// <summary>Returns how many more pods like this one the nodes can take together.</summary>
    private static long CapacityFor(
        Pod pod,
        IReadOnlyList<WorkerNode> nodes,
        PodIndex podIndex,
        PlacementOptions rule
    ) =>
        rule.Across is { } level
            ? TopologySpread
                .AllowedNodes(pod, nodes, podIndex, rule)
                .Where(node => Fits(pod, node, podIndex))
                .DistinctBy(node => FailureDomains.NameOf(node.Name, node.Place, level))
                .Count()
            : nodes.Sum(node => CapacityFor(pod, node, podIndex));

    /// <summary>Returns how many more pods like this one fit on a node.</summary>
    private static long CapacityFor(Pod pod, WorkerNode node, PodIndex podIndex)
    {
        if (node is not { IsReady: true, TaintedSince: null, IsCordoned: false } || node.IsSpot != pod.IsSpot)
        {
            return 0;
        }

        PodRequests used = podIndex.RequestedOn(node.Name);
        long byRequests = Math.Min(
            FitCount(node.Allocatable.Cores - used.Cores, pod.Requests.Cores),
            FitCount(node.Allocatable.Memory.Bytes - used.Memory.Bytes, pod.Requests.Memory.Bytes)
        );
        return Math.Max(0, Math.Min(node.PodsMax - podIndex.PodsOn(node.Name).Count, byRequests));
    }

    private static long FitCount(long free, long requested) =>
        requested == 0 ? long.MaxValue : free / requested;

    private static long LeastAllocatedScore(Pod pod, WorkerNode node, PodIndex podIndex)
    {
        PodRequests used = podIndex.RequestedOn(node.Name);
        long cores = node.Allocatable.Cores - used.Cores - pod.Requests.Cores;
        long memory = node.Allocatable.Memory.Bytes - used.Memory.Bytes - pod.Requests.Memory.Bytes;
        return (ScoreMax * cores / node.Allocatable.Cores + ScoreMax * memory / node.Allocatable.Memory.Bytes)
            / 2;
    }
}
