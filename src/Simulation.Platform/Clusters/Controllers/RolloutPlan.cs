using Simulation.Components.Clusters.Objects;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>
/// Computes the next step of a rolling update. The new replica set grows within maxSurge and old ones shrink
/// within maxUnavailable. Scaling during a rollout is proportional.
/// </summary>
/// <remarks>
/// Source: Kubernetes, pkg/controller/deployment: sync.go, rolling.go, util/deployment_util.go.
/// </remarks>
internal static class RolloutPlan
{
    /// <summary>
    /// Returns the replica sets whose size or annotations change. <c>sets</c> is ordered oldest first and
    /// must include the current version.
    /// </summary>
    public static IReadOnlyList<ReplicaSet> PlanNextStep(
        Deployment deployment,
        IReadOnlyList<ReplicaSet> sets
    )
    {
        int[] sizes = [.. sets.Select(set => set.Replicas)];
        int newest = IndexOf(sets, deployment.Version);
        if (sets.Any(set => set.Replicas > 0 && set.DesiredReplicas != deployment.Replicas))
        {
            Scale(deployment, sets, sizes, newest);
        }
        else if (!TryScaleUpNew(deployment, sizes, newest))
        {
            ScaleDownOld(deployment, sets, sizes, newest);
        }

        int maxReplicas = deployment.Replicas + deployment.Rollout.MaxSurgeFor(deployment.Replicas);
        return
        [
            .. sets.Select(
                    (set, index) =>
                        set with
                        {
                            Replicas = sizes[index],
                            DesiredReplicas = deployment.Replicas,
                            MaxReplicas = maxReplicas,
                        }
                )
                .Where((set, index) => set != sets[index]),
        ];
    }

    private static int IndexOf(IReadOnlyList<ReplicaSet> sets, string version)
    {
        int index = 0;
        while (sets[index].Version != version)
        {
            index++;
        }

        return index;
    }

    /// <summary>
    /// Scales up the new replica set within the surge limit. Returns whether its size changed.
    /// </summary>
    private static bool TryScaleUpNew(Deployment deployment, int[] sizes, int newest)
    {
        int before = sizes[newest];
        int headroom =
            deployment.Replicas + deployment.Rollout.MaxSurgeFor(deployment.Replicas) - sizes.Sum();
        sizes[newest] =
            before > deployment.Replicas ? deployment.Replicas
            : headroom > 0 ? before + Math.Min(headroom, deployment.Replicas - before)
            : before;
        return sizes[newest] != before;
    }

    /// <summary>
    /// Scales down old replica sets: unavailable pods first, then as many as availability allows.
    /// </summary>
    private static void ScaleDownOld(
        Deployment deployment,
        IReadOnlyList<ReplicaSet> sets,
        int[] sizes,
        int newest
    )
    {
        int minAvailable = deployment.Replicas - deployment.Rollout.MaxUnavailableFor(deployment.Replicas);
        int missing = sizes[newest] - sets[newest].AvailableCount;
        int spare = sizes.Sum() - minAvailable - missing;
        for (int index = 0; index < sizes.Length && spare > 0; index++)
        {
            int broken = Math.Min(spare, Math.Max(0, sizes[index] - sets[index].AvailableCount));
            if (index != newest)
            {
                sizes[index] -= broken;
                spare -= broken;
            }
        }

        int free = sets.Sum(set => set.AvailableCount) - minAvailable;
        for (int index = 0; index < sizes.Length && free > 0 && spare > 0; index++)
        {
            if (index != newest)
            {
                int gone = Math.Min(free, sizes[index]);
                sizes[index] -= gone;
                free -= gone;
            }
        }
    }

    /// <summary>
    /// Distributes a change of the replica count over the replica sets in proportion to their size.
    /// </summary>
    private static void Scale(Deployment deployment, IReadOnlyList<ReplicaSet> sets, int[] sizes, int newest)
    {
        int[] active = [.. Enumerable.Range(0, sizes.Length).Where(index => sizes[index] > 0)];
        if (active.Length <= 1)
        {
            sizes[active.Length == 1 ? active[0] : newest] = deployment.Replicas;
            return;
        }

        if (
            sizes[newest] == sets[newest].DesiredReplicas
            && sets[newest].AvailableCount == deployment.Replicas
        )
        {
            for (int index = 0; index < sizes.Length; index++)
            {
                sizes[index] = index == newest ? deployment.Replicas : 0;
            }

            return;
        }

        int maxReplicas = deployment.Replicas + deployment.Rollout.MaxSurgeFor(deployment.Replicas);
        int change = (deployment.Replicas > 0 ? maxReplicas : 0) - sizes.Sum();
        IOrderedEnumerable<int> bySize = active.OrderByDescending(index => sizes[index]);
        int[] order =
        [
            .. change > 0 ? bySize.ThenByDescending(index => index) : bySize.ThenBy(index => index),
        ];
        int left = change;
        foreach (int index in order)
        {
            int share = ProportionalChange(sets[index], deployment.Replicas, maxReplicas);
            int part = change > 0 ? Math.Min(share, left) : Math.Max(share, left);
            sizes[index] += part;
            left -= part;
        }

        sizes[order[0]] = Math.Max(0, sizes[order[0]] + left);
    }

    /// <summary>Returns the rounded size change that keeps a replica set's fraction of the total.</summary>
    private static int ProportionalChange(ReplicaSet set, int replicas, int maxReplicas)
    {
        if (replicas == 0)
        {
            return -set.Replicas;
        }

        // A replica set created by another controller has no previous total to scale from.
        if (set.MaxReplicas == 0)
        {
            return 0;
        }

        long twice = 2L * set.Replicas * maxReplicas;
        return (int)((twice + set.MaxReplicas) / (2L * set.MaxReplicas)) - set.Replicas;
    }
}
