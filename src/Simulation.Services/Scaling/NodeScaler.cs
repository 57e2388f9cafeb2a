using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Scaling;

/// <summary>
/// Computes node count changes as the Kubernetes Cluster Autoscaler does. On each scan, call
/// <see cref="CountNodesToAdd"/> with the unschedulable pods and, if it returns 0, <see cref="SelectNodesToRemove"/>
/// with all nodes. The caller provisions and drains the nodes.
/// </summary>
/// <param name="goal">The bounds and scale-down settings.</param>
/// <remarks>Source: Kubernetes, cluster autoscaler, FAQ, and its binpacking_estimator.go.</remarks>
internal sealed class NodeScaler(NodeScalingGoal goal)
{
    private const int EmptyRemovalsMax = 10;

    private readonly Dictionary<string, SimTime> _unneededSince = [];
    private SimTime? _lastScaleUpAt;

    /// <summary>Returns the number of nodes to add.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="pending">The resource requests of the unschedulable pods, in scheduling order.</param>
    /// <param name="capacity">The capacity of a new node.</param>
    /// <param name="provisioningCount">The number of nodes being provisioned, which are filled first.</param>
    /// <param name="count">The number of nodes, including those being provisioned.</param>
    public int CountNodesToAdd(
        SimTime now,
        IReadOnlyList<NodeResources> pending,
        NodeResources capacity,
        int provisioningCount,
        int count
    )
    {
        List<NodeResources> left = [.. Enumerable.Repeat(capacity, provisioningCount)];
        foreach (
            NodeResources pod in pending
                .Where(capacity.Fits)
                .OrderByDescending(pod => pod.UtilizationOf(capacity))
        )
        {
            if (!TryPlace(pod, left))
            {
                left.Add(capacity - pod);
            }
        }

        int more = Math.Clamp(left.Count - provisioningCount, 0, Math.Max(0, goal.Max - count));
        _lastScaleUpAt = more > 0 ? now : _lastScaleUpAt;
        return more;
    }

    /// <summary>
    /// Returns the nodes to remove, which are up to ten empty nodes or one node whose pods fit elsewhere.
    /// </summary>
    /// <param name="now">The current time.</param>
    /// <param name="nodes">All ready nodes, in a deterministic order.</param>
    public IReadOnlyList<string> SelectNodesToRemove(SimTime now, IReadOnlyList<NodeUse> nodes)
    {
        List<NodeUse> unneeded = [.. nodes.Where(node => IsUnneeded(node, nodes))];
        foreach (NodeUse node in nodes)
        {
            if (!unneeded.Contains(node))
            {
                _unneededSince.Remove(node.Name);
            }
            else
            {
                _unneededSince.TryAdd(node.Name, now);
            }
        }

        if (now < _lastScaleUpAt + goal.DelayAfterAdd)
        {
            return [];
        }

        int spare = Math.Max(0, nodes.Count - goal.Min);
        NodeUse[] due = [.. unneeded.Where(node => now >= _unneededSince[node.Name] + goal.UnneededFor)];
        NodeUse[] empty =
        [
            .. due.Where(node => node.Pods.Count == 0).Take(Math.Min(spare, EmptyRemovalsMax)),
        ];
        return [.. (empty.Length > 0 ? empty : due.Take(Math.Min(spare, 1))).Select(node => node.Name)];
    }

    /// <summary>
    /// Places a pod on the first node with enough capacity. Returns false if there is none.
    /// </summary>
    private static bool TryPlace(NodeResources pod, List<NodeResources> left)
    {
        int found = left.FindIndex(capacity => capacity.Fits(pod));
        if (found >= 0)
        {
            left[found] -= pod;
        }

        return found >= 0;
    }

    private bool IsUnneeded(NodeUse node, IReadOnlyList<NodeUse> nodes)
    {
        if (node.IsPinned || node.Used.UtilizationOf(node.Capacity) >= goal.UtilizationThreshold.Millionths)
        {
            return false;
        }

        List<NodeResources> left =
        [
            .. nodes.Where(other => other != node).Select(other => other.Capacity - other.Used),
        ];
        return node.Pods.All(pod => TryPlace(pod, left));
    }
}

/// <summary>The bounds and scale-down settings of a cluster autoscaler.</summary>
/// <param name="Min">The minimum number of nodes.</param>
/// <param name="Max">The maximum number of nodes.</param>
internal sealed record NodeScalingGoal(int Min, int Max)
{
    /// <summary>The utilization below which a node is unneeded, if its pods fit elsewhere.</summary>
    public Ratio UtilizationThreshold { get; init; } = new(500_000);

    /// <summary>How long a node must be unneeded before it is removed.</summary>
    public SimDuration UnneededFor { get; init; } = 10.Minutes;

    /// <summary>How long scale-down is suspended after a scale-up.</summary>
    public SimDuration DelayAfterAdd { get; init; } = 10.Minutes;
}

/// <summary>A node and its pods.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Capacity">The node's allocatable capacity.</param>
/// <param name="Pods">The resource requests of each pod.</param>
internal sealed record NodeUse(string Name, NodeResources Capacity, IReadOnlyList<NodeResources> Pods)
{
    /// <summary>Whether the node cannot be removed, for example because of a pod disruption budget.</summary>
    public bool IsPinned { get; init; }

    /// <summary>The total resource requests of the pods.</summary>
    public NodeResources Used =>
        Pods.Aggregate(new NodeResources(0, 0, 0), (sum, pod) =>
            new NodeResources(sum.Processor + pod.Processor, sum.Memory + pod.Memory, sum.Pods + pod.Pods)
        );
}

/// <summary>A node's capacity or a pod's resource requests.</summary>
/// <param name="Processor">The CPU in millicores.</param>
/// <param name="Memory">The memory in bytes.</param>
/// <param name="Pods">The number of pods, which is 1 for a pod's requests.</param>
internal readonly record struct NodeResources(long Processor, long Memory, int Pods = 1)
{
    /// <summary>Subtracts resources.</summary>
    public static NodeResources operator -(NodeResources capacity, NodeResources other) =>
        new(capacity.Processor - other.Processor, capacity.Memory - other.Memory, capacity.Pods - other.Pods);

    /// <summary>Returns whether the other resources fit within these.</summary>
    public bool Fits(NodeResources other) =>
        Processor >= other.Processor && Memory >= other.Memory && Pods >= other.Pods;

    /// <summary>
    /// Returns the larger of the CPU and memory fractions of a node's capacity, in millionths.
    /// </summary>
    public long UtilizationOf(NodeResources node) =>
        (long)
            Int128.Max(
                (Int128)Processor * Ratio.One.Millionths / Math.Max(1, node.Processor),
                (Int128)Memory * Ratio.One.Millionths / Math.Max(1, node.Memory)
            );
}
