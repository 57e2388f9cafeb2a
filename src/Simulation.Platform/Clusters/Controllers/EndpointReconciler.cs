using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>Keeps a deployment's endpoint slice equal to its ready pods.</summary>
internal sealed class EndpointReconciler : IReconciler
{
    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (view.Find(key) is not EndpointSlice slice)
        {
            return null;
        }

        Pod[] pods =
        [
            .. PodsOf(key.Name, view)
                .Where(pod => PodHealth.IsServing(pod, view) && slice.Split?.Reaches(pod.Version) != false),
        ];
        int[] serving = [.. pods.Select(pod => pod.Address).Order()];
        int[] split =
        [
            .. pods.Where(pod => pod.Version == slice.Split?.Version).Select(pod => pod.Address).Order(),
        ];
        int[] terminating = serving.Length > 0 ? [] : TerminatingAddressesOf(slice, view);
        if (
            !serving.SequenceEqual(slice.Addresses)
            || !split.SequenceEqual(slice.SplitAddresses)
            || !terminating.SequenceEqual(slice.TerminatingAddresses)
        )
        {
            writer.Update(
                slice with
                {
                    Addresses = serving,
                    SplitAddresses = split,
                    TerminatingAddresses = terminating,
                }
            );
        }

        return null;
    }

    private static int[] TerminatingAddressesOf(EndpointSlice slice, ObjectView view) =>
        [
            .. PodsOf(slice.Name, view)
                .Where(pod =>
                    PodHealth.IsServing(pod with { IsLeaving = false }, view)
                    && slice.Split?.Reaches(pod.Version) != false
                )
                .Select(pod => pod.Address)
                .Order(),
        ];

    /// <summary>
    /// Returns the pods of a deployment's replica sets, or its operator's pods if it has zero replicas.
    /// </summary>
    private static IEnumerable<Pod> PodsOf(string name, ObjectView view)
    {
        var key = new ObjectKey(Deployment.KindName, name);
        return view.Find(key) is Deployment { Replicas: 0 }
            ? view.All(Pod.KindName).Cast<Pod>().Where(pod => pod.Deployment == name)
            : view.All(ReplicaSet.KindName)
                .OfType<ReplicaSet>()
                .Where(set => set.Deployment == name)
                .SelectMany(set => view.OwnedBy(set.Key))
                .OfType<Pod>();
    }
}

/// <summary>Deletes objects whose owner no longer exists.</summary>
internal sealed class GarbageCollector : IReconciler
{
    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (view.Find(key) is null)
        {
            foreach (ClusterObject orphan in view.OwnedBy(key).Where(one => !one.IsLeaving))
            {
                writer.Delete(orphan);
            }
        }

        return null;
    }
}
