using Simulation.Components;
using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Platform.Clusters;

namespace Simulation.Platform.Monitoring;

/// <summary>Kubernetes service discovery, which lists a deployment's pods whether or not they are ready.</summary>
internal static class PodDiscovery
{
    /// <summary>
    /// Returns a job whose replicas count as running from when their pod has an address until its deletion begins.
    /// A job outside a cluster is returned unchanged.
    /// </summary>
    public static Component Watch(World world, Component job)
    {
        if (ClusterControl.FindByDeployment(world, job.Name) is not var (cluster, deployment))
        {
            return job;
        }

        var podCounts = new Dictionary<ProcessRef, int>(ReferenceEqualityComparer.Instance);
        foreach (ClusterObject one in cluster.InitialObjects)
        {
            Count(one, 1);
        }

        cluster.Observers.Add(change =>
        {
            Count(change.Before, -1);
            Count(change.After, 1);
        });

        return job with
        {
            ShouldBeRunning = slot => podCounts.GetValueOrDefault(slot) > 0,
        };

        void Count(ClusterObject? one, int sign)
        {
            if (one is Pod { Address: >= 0, IsLeaving: false } pod && pod.Deployment == deployment)
            {
                ProcessRef slot = job.Replicas[pod.Address];
                podCounts[slot] = podCounts.GetValueOrDefault(slot) + sign;
            }
        }
    }
}
