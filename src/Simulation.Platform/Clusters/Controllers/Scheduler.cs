using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Components.Placement;
using Simulation.Kernel.Time;

namespace Simulation.Components.Clusters.Controllers;

/// <summary>
/// Gives each new pod a node, and those of a gang at once; what fits nowhere waits until something has changed.
/// </summary>
/// <param name="options">What the scenario says.</param>
/// <param name="places">Which pods are where.</param>
/// <param name="ruleFor">Returns the placement rule of a deployment, given its name.</param>
internal sealed class Scheduler(
    SchedulerOptions options,
    PodPlaces places,
    Func<string, PlacementOptions> ruleFor
) : IReconciler
{
    private readonly SortedDictionary<string, int> _stuck = new(StringComparer.Ordinal);

    /// <summary>How many pods fit nowhere.</summary>
    public int StuckCount => _stuck.Count;

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        var found = view.Find(key) as Pod;
        if (found is not null)
        {
            BindAgain(found, view, writer);
        }

        if (found is not { Node: null, IsLeaving: false } pod || places.NodeOf(key) is not null)
        {
            _stuck.Remove(key.Name);
            return null;
        }

        WorkerNode[] nodes = [.. view.All(WorkerNode.KindName).Cast<WorkerNode>()];
        IReadOnlyList<Pod> coming = [pod];
        int least = 1;
        if (pod.Gang > 1)
        {
            Pod[] gang = [.. view.OwnedBy(pod.Owner!.Value).Cast<Pod>().Where(other => !other.IsLeaving)];
            Pod[] unplaced = [.. gang.Where(other => places.NodeOf(other.Key) is null)];
            least = Math.Max(1, pod.Gang - (gang.Length - unplaced.Length));
            coming = [pod, .. unplaced.Where(other => other.Key != key).Take(least - 1)];
        }

        IReadOnlyList<Pod> placed = PodPlacement.PlaceAll(
            coming,
            least,
            nodes,
            places,
            ruleFor(pod.Deployment)
        );
        if (placed.Count == 0)
        {
            _stuck[key.Name] = _stuck.GetValueOrDefault(key.Name) + 1;
            return null;
        }

        foreach (Pod bound in placed)
        {
            _stuck.Remove(bound.Name);
            writer.Update(bound);
        }

        return null;
    }

    /// <summary>The pods that fit nowhere, in the order of their names.</summary>
    public IEnumerable<string> Stuck => _stuck.Keys;

    /// <summary>Has the pods that fit nowhere tried again, each after a pause that grows: there may be room
    /// now.</summary>
    public void TryAgain(Controller controller)
    {
        foreach ((string name, int failures) in _stuck)
        {
            SimDuration pause = options.Backoff * (1L << Math.Min(failures - 1, 20));
            controller.AddAfter(
                new ObjectKey(Pod.KindName, name),
                pause < options.MaxBackoff ? pause : options.MaxBackoff
            );
        }
    }

    /// <summary>Forgets all.</summary>
    public void Clear() => _stuck.Clear();

    /// <summary>Repeats the bindings of a pod and its gang that were decided and have not been seen: they may be lost,
    /// and a pod that was placed anew would find its room taken by itself.</summary>
    private void BindAgain(Pod pod, ObjectView view, ObjectWriter writer)
    {
        IEnumerable<Pod> gang = pod.Gang > 1 ? view.OwnedBy(pod.Owner!.Value).Cast<Pod>() : [pod];
        foreach (Pod member in gang)
        {
            if (member.Node is null && places.NodeOf(member.Key) is { } node)
            {
                writer.Update(member with { Node = node });
            }
        }
    }
}
