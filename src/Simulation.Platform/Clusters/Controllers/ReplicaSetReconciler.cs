using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>
/// The replica set controller. Creates missing pods and deletes surplus pods, lowest ranked first.
/// </summary>
/// <remarks>Source: Kubernetes, replica_set.go and controller_utils.go (ActivePodsWithRanks).</remarks>
internal sealed class ReplicaSetReconciler(IApiHost host, PodIndex podIndex) : IReconciler
{
    private const int BurstReplicas = 500;

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (view.Find(key) is not ReplicaSet { IsLeaving: false } set)
        {
            return null;
        }

        Pod[] pods = [.. view.OwnedBy(key).Cast<Pod>().Where(pod => !pod.IsLeaving)];
        var advice = (VpaRecommendation?)view.Find(new ObjectKey(VpaRecommendation.KindName, set.Deployment));
        for (int missing = Math.Min(BurstReplicas, set.Replicas - pods.Length); missing > 0; missing--)
        {
            writer.Create(CreatePod(set) with { Requests = advice?.Requests ?? set.Requests });
        }

        if (pods.Length > set.Replicas)
        {
            foreach (
                Pod pod in pods.OrderBy(RetentionRank).ThenByDescending(pod => pod.Uid).SkipLast(set.Replicas)
            )
            {
                writer.Delete(pod);
            }
        }

        SimDuration? requeueAfter = null;
        int availableCount = 0;
        foreach (Pod pod in pods.Where(pod => PodHealth.IsServing(pod, view)))
        {
            SimDuration left = pod.ReadySince + set.ReadyFor - host.Now;
            if (set.ReadyFor == SimDuration.Zero || left <= SimDuration.Zero)
            {
                availableCount++;
            }
            else if (requeueAfter is null || left < requeueAfter)
            {
                requeueAfter = left;
            }
        }

        if (availableCount != set.AvailableCount)
        {
            writer.Update(set with { AvailableCount = availableCount });
        }

        return requeueAfter;
    }

    /// <summary>Returns a new pod from the replica set's template.</summary>
    public static Pod CreatePod(ReplicaSet set) =>
        new(set.Name + "-")
        {
            Owner = set.Key,
            Deployment = set.Deployment,
            Version = set.Version,
            Requests = set.Requests,
            Gang = set.Gang,
        };

    /// <summary>
    /// Ranks a pod for scale-down. Unbound, pending and unready pods go first, then those on crowded nodes.
    /// </summary>
    private int RetentionRank(Pod pod) =>
        pod.Node is null
            ? int.MinValue
            : (
                pod.IsReady ? 2_000_000
                : pod.Phase == PodPhase.Running ? 1_000_000
                : 0
            ) - podIndex.CountOf(pod.Node, pod.Deployment);
}

internal static class PodHealth
{
    /// <summary>Returns whether a pod is ready, is not terminating and is on a ready node.</summary>
    public static bool IsServing(Pod pod, ObjectView view) => DisruptionBudget.IsServing(pod, view.Objects);
}
