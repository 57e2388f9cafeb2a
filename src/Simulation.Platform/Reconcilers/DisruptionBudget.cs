using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Quantities;

namespace Simulation.Platform.Reconcilers;

/// <summary>
/// A PodDisruptionBudget, which covers all pods of a deployment regardless of their owner. Exactly one of the two
/// limits is set.
/// </summary>
/// <remarks>Source: Kubernetes, "Disruptions" and the eviction subresource (eviction.go).</remarks>
internal sealed record DisruptionBudget(Portion? MinAvailable, Portion? MaxUnavailable)
{
    /// <summary>Whether running pods that are not ready may always be evicted.</summary>
    public bool EvictsUnready { get; init; }

    /// <summary>Returns the number of pods that must stay available. Both percentages are rounded up.</summary>
    public int RequiredOf(int replicas) =>
        MinAvailable?.OfUp(replicas) ?? Math.Max(0, replicas - (MaxUnavailable?.OfUp(replicas) ?? replicas));

    /// <summary>Returns the number of other pods that must be available for a pod to be evicted.</summary>
    public static int RequiredToEvict(Pod pod, ObjectTable objects)
    {
        if (
            pod.Phase == PodPhase.Pending
            || objects.Find(new ObjectKey(Deployment.KindName, pod.Deployment))
                is not Deployment { Budget: { } budget } deployment
        )
        {
            return 0;
        }

        // An unready pod is exempt only from a budget that is met and requires some pods. If it requires none, the
        // eviction needs an allowed disruption, which only a ready pod provides.
        int required = budget.RequiredOf(deployment.Replicas);
        return IsServing(pod with { IsLeaving = false }, objects) ? required
            : budget.EvictsUnready ? 0
            : Math.Max(1, required);
    }

    /// <summary>Returns whether the budget allows evicting the pod.</summary>
    public static bool AllowsEviction(Pod pod, ObjectTable objects) =>
        RequiredToEvict(pod, objects) is not (> 0 and int required)
        || objects
            .OfKind(Pod.KindName)
            .Cast<Pod>()
            .Count(other =>
                other.Deployment == pod.Deployment && other.Name != pod.Name && IsServing(other, objects)
            ) >= required;

    /// <summary>Returns whether a pod is ready, is not terminating and is on a ready node.</summary>
    public static bool IsServing(Pod pod, ObjectTable objects) =>
        pod is { IsReady: true, IsLeaving: false, Node: { } node }
        && objects.Find(new ObjectKey(WorkerNode.KindName, node)) is WorkerNode { IsReady: true };
}
