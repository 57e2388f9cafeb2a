using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>
/// Binds pending pods to nodes, and a gang's pods all at once. Unschedulable pods wait for a cluster change.
/// </summary>
internal sealed class Scheduler(
    SchedulerOptions options,
    PodIndex podIndex,
    Func<string, SchedulingRule> ruleFor
) : IReconciler
{
    private readonly SortedDictionary<string, int> _failedAttemptsByPod = new(StringComparer.Ordinal);

    /// <summary>The number of unschedulable pods.</summary>
    public int UnschedulableCount => _failedAttemptsByPod.Count;

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        var found = view.Find(key) as Pod;
        if (found is not null)
        {
            Rebind(found, view, writer);
        }

        if (found is not { Node: null, IsLeaving: false } pod || podIndex.NodeOf(key) is not null)
        {
            _failedAttemptsByPod.Remove(key.Name);
            return null;
        }

        WorkerNode[] nodes = [.. view.All(WorkerNode.KindName).Cast<WorkerNode>()];
        IReadOnlyList<Pod> batch = [pod];
        int gangSize = 1;
        if (pod.Gang > 1)
        {
            Pod[] gang = [.. view.OwnedBy(pod.Owner!.Value).Cast<Pod>().Where(other => !other.IsLeaving)];
            Pod[] unplaced = [.. gang.Where(other => podIndex.NodeOf(other.Key) is null)];
            gangSize = Math.Max(1, pod.Gang - (gang.Length - unplaced.Length));
            batch = [pod, .. unplaced.Where(other => other.Key != key).Take(gangSize - 1)];
        }

        IReadOnlyList<Pod> placed = PodPlacement.PlaceAll(
            batch,
            gangSize,
            nodes,
            podIndex,
            ruleFor(pod.Deployment)
        );
        if (placed.Count == 0)
        {
            _failedAttemptsByPod[key.Name] = _failedAttemptsByPod.GetValueOrDefault(key.Name) + 1;
            return null;
        }

        foreach (Pod bound in placed)
        {
            _failedAttemptsByPod.Remove(bound.Name);
            writer.Update(bound);
        }

        return null;
    }

    /// <summary>The names of the unschedulable pods, in order.</summary>
    public IEnumerable<string> UnschedulablePods => _failedAttemptsByPod.Keys;

    /// <summary>
    /// Requeues unschedulable pods with exponential backoff, because capacity may have been freed.
    /// </summary>
    public void RequeueUnschedulable(Controller controller)
    {
        foreach ((string name, int failures) in _failedAttemptsByPod)
        {
            SimDuration pause = options.Backoff * (1L << Math.Min(failures - 1, 20));
            controller.AddAfter(
                new ObjectKey(Pod.KindName, name),
                pause < options.MaxBackoff ? pause : options.MaxBackoff
            );
        }
    }

    public void Clear() => _failedAttemptsByPod.Clear();

    /// <summary>
    /// Resends the unconfirmed bindings of a pod and its gang, which may have been lost. Scheduling the pod
    /// again would count its own reservation against it.
    /// </summary>
    private void Rebind(Pod pod, ObjectView view, ObjectWriter writer)
    {
        IEnumerable<Pod> gang = pod.Gang > 1 ? view.OwnedBy(pod.Owner!.Value).Cast<Pod>() : [pod];
        foreach (Pod member in gang)
        {
            if (member.Node is null && podIndex.NodeOf(member.Key) is { } node)
            {
                writer.Update(member with { Node = node });
            }
        }
    }
}
