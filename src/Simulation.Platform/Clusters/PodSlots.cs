using Simulation.Components.Clusters.Objects;
using Simulation.Platform.Clusters.Controllers;

namespace Simulation.Platform.Clusters;

/// <summary>Computes how many pod addresses a cluster reserves on its nodes.</summary>
internal static class PodSlots
{
    /// <summary>Returns the number of pods with these requests that fit on an empty node.</summary>
    public static int CountFittingPods(NodeOptions node, PodRequests requests) =>
        (int)
            Math.Min(
                Math.Min(node.Pods, node.Cpu.Thousandths / requests.Cores),
                node.Memory.Bytes / requests.Memory.Bytes
            );

    /// <summary>Returns the number of slots that a deployment has on each node.</summary>
    public static int CountPerNode(NodeOptions node, DeploymentOptions deployment)
    {
        // A vertical autoscaler may shrink the pods, so reserve room for two versions of all replicas.
        int resizedMax = deployment.Vpa is null
            ? 0
            : Math.Min(node.Pods, 2 * (deployment.Hpa?.Max ?? deployment.Replicas));
        return Math.Max(resizedMax, CountFittingPods(node, deployment.Requests.AsPodRequests));
    }

    /// <summary>Returns the slots of all deployments, including those on nodes that the autoscaler may add.</summary>
    public static long CountTotal(ClusterOptions cluster, int nodes) =>
        Math.Max(nodes, cluster.NodeAutoscaler?.Max ?? 0)
        * cluster.Deployments.Sum(deployment => (long)CountPerNode(cluster.Nodes, deployment.Value));
}
