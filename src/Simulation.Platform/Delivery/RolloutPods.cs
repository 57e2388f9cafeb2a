using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Delivery;

/// <summary>
/// Resizes the replica sets of a deployment that has a rollout strategy. An instance serves one reconciliation.
/// </summary>
/// <remarks>Source: Argo Rollouts, utils/replicaset/canary.go.</remarks>
internal sealed class RolloutPods(Deployment live, ObjectView view, ObjectWriter writer)
{
    private readonly ReplicaSet[] _sets = [.. view.OwnedBy(live.Key).OfType<ReplicaSet>()];

    /// <summary>The version of the oldest replica set that has pods, or else the desired version.</summary>
    public string OldestVersion =>
        _sets.Where(set => set.Replicas > 0).MinBy(set => set.Uid)?.Version ?? live.Version;

    /// <summary>Whether any version other than the stable one still has pods.</summary>
    public bool HasOtherVersions =>
        _sets.Any(set => set.Version != live.StableVersion && set.Replicas + set.AvailableCount > 0);

    /// <summary>Returns the number of a version's available pods, without those about to be removed.</summary>
    public int AvailableOf(string version) => Math.Min(SizeOf(version), Find(version)?.AvailableCount ?? 0);

    /// <summary>Returns whether a version has exactly this many pods, and all are available.</summary>
    public bool IsAt(string version, int count) => SizeOf(version) == count && AvailableOf(version) == count;

    /// <summary>Sets the size of a version's replica set, creating it if necessary.</summary>
    public void Resize(string version, int count)
    {
        if (SizeOf(version) == count)
        {
            return;
        }

        if (Find(version) is { } set)
        {
            writer.Update(set with { Replicas = count });
            return;
        }

        ReplicaSet empty = DeploymentReconciler.CreateEmptyReplicaSet(live with { Version = version });
        writer.Create(empty with { Replicas = count });
    }

    /// <summary>Scales the given versions to their counts and all others to zero, without limits.</summary>
    public void ScaleAtOnce(IReadOnlyList<(string Version, int Count)> desired)
    {
        foreach ((string version, int count) in desired.Concat(Retired(desired)))
        {
            Resize(version, count);
        }
    }

    /// <summary>
    /// Moves the given versions towards their counts and all others towards zero, as far as <c>maxSurge</c> and
    /// <c>maxUnavailable</c> allow. Earlier versions in the list grow first.
    /// </summary>
    public void ScaleWithinLimits(IReadOnlyList<(string Version, int Count)> desired)
    {
        int surge = live.Replicas + live.Rollout.MaxSurgeFor(live.Replicas) - _sets.Sum(set => set.Replicas);
        int spare =
            _sets.Sum(set => AvailableOf(set.Version))
            - (live.Replicas - live.Rollout.MaxUnavailableFor(live.Replicas));
        foreach ((string version, int count) in Retired(desired).Concat(desired))
        {
            int size = SizeOf(version);
            if (size <= count)
            {
                int added = Math.Clamp(surge, 0, count - size);
                surge -= added;
                Resize(version, size + added);
                continue;
            }

            // Unavailable pods go first. Those of a retired version may go even if too few pods are available.
            int unavailable = size - AvailableOf(version);
            bool isRetired = desired.All(one => one.Version != version);
            int removed = Math.Clamp(unavailable + (isRetired ? Math.Max(0, spare) : spare), 0, size - count);
            spare -= Math.Max(0, removed - unavailable);
            Resize(version, size - removed);
        }
    }

    private IEnumerable<(string Version, int Count)> Retired(
        IReadOnlyList<(string Version, int Count)> desired
    ) => _sets.Where(set => desired.All(one => one.Version != set.Version)).Select(set => (set.Version, 0));

    private ReplicaSet? Find(string version) => Array.Find(_sets, set => set.Version == version);

    private int SizeOf(string version) => Find(version)?.Replicas ?? 0;
}
