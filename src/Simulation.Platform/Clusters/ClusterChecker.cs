using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Platform.Clusters.Nodes;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters;

/// <summary>
/// Checks cluster invariants against committed objects and running processes, independently of controller
/// caches.
/// </summary>
internal sealed class ClusterChecker(World world, string cluster)
{
    private readonly LevelSeries _unreconciledGauge = world.Metrics.Levels(cluster, "astray");
    private readonly Dictionary<ObjectKey, (int All, int Ready)> _podCountsByReplicaSet = [];
    private readonly Dictionary<string, int> _readyByDeployment = [];

    /// <summary>The metrics to declare in the catalogue.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredMetrics { get; } =
    [
        ComponentMetric.Level(
            "astray",
            MetricUnit.Count,
            "Deployments, replica sets and endpoints that differ from their spec or have lost their "
                + "owner."
        ),
        ComponentMetric.Count(
            "violations",
            MetricUnit.Count,
            "Invariant violations: node-overcommitted, budget-broken, pod-runs-twice.",
            "rule"
        ),
    ];

    /// <summary>Counts the initial objects.</summary>
    public void RecordInitialState(ObjectTable objects)
    {
        foreach (Pod pod in objects.OfKind(Pod.KindName).Cast<Pod>())
        {
            UpdatePodCounts(pod, 1);
        }

        CountUnreconciled(objects);
    }

    public void OnCommitted(CommittedChange change)
    {
        if (change.After is LeaseObject)
        {
            return;
        }

        UpdatePodCounts(change.Before as Pod, -1);
        UpdatePodCounts(change.After as Pod, 1);
        ObjectTable objects = change.Objects;
        if (change is { Before: Pod { IsEvicted: false }, After: Pod { IsEvicted: true } evicted })
        {
            CheckInvariant(
                _readyByDeployment.GetValueOrDefault(evicted.Deployment)
                    >= DisruptionBudget.RequiredToEvict(evicted, objects),
                "budget-broken"
            );
        }

        CountUnreconciled(objects);
    }

    private void CountUnreconciled(ObjectTable objects) =>
        _unreconciledGauge.Set(
            objects.OfKind(Deployment.KindName).Cast<Deployment>().Count(one => IsUnreconciled(one, objects))
                + objects
                    .OfKind(ReplicaSet.KindName)
                    .Cast<ReplicaSet>()
                    .Count(set => IsUnreconciled(set, objects))
                + objects
                    .OfKind(EndpointSlice.KindName)
                    .Cast<EndpointSlice>()
                    .Count(slice =>
                        slice.Split is not null
                        || slice.Addresses.Count != _readyByDeployment.GetValueOrDefault(slice.Name)
                    )
                + _podCountsByReplicaSet.Count(set => set.Value.All > 0 && objects.Find(set.Key) is null)
        );

    /// <summary>Checks node capacity and pod uniqueness when a pod's process starts.</summary>
    public void OnStarted(Pod pod, Machine machine, IReadOnlyList<Machine> all)
    {
        CheckInvariant(machine.Fits(machine.RunningPods), "node-overcommitted");
        if (pod.Owner?.Kind != ReplicaSet.KindName)
        {
            CheckInvariant(
                all.Sum(one => one.RunningPods.Count(other => other.Name == pod.Name)) == 1,
                "pod-runs-twice"
            );
        }
    }

    private static bool IsUnreconciled(Deployment deployment, ObjectTable objects) =>
        objects.Find(
            new ObjectKey(
                ReplicaSet.KindName,
                $"{deployment.Name}-{deployment.StableVersion ?? deployment.Version}"
            )
        )
            is not ReplicaSet set
        || set.Replicas != deployment.Replicas;

    private bool IsUnreconciled(ReplicaSet set, ObjectTable objects) =>
        _podCountsByReplicaSet.GetValueOrDefault(set.Key) != (set.Replicas, set.Replicas)
        || objects.Find(set.Owner!.Value) is not Deployment owner
        || (set.Replicas > 0 && (owner.StableVersion ?? owner.Version) != set.Version);

    private void UpdatePodCounts(Pod? pod, int sign)
    {
        if (pod is null)
        {
            return;
        }

        int ready = pod is { IsReady: true, IsLeaving: false } ? sign : 0;
        _readyByDeployment[pod.Deployment] = _readyByDeployment.GetValueOrDefault(pod.Deployment) + ready;
        if (pod.Owner is { Kind: ReplicaSet.KindName } set)
        {
            (int All, int Ready) before = _podCountsByReplicaSet.GetValueOrDefault(set);
            _podCountsByReplicaSet[set] = (before.All + (pod.IsLeaving ? 0 : sign), before.Ready + ready);
        }
    }

    private void CheckInvariant(bool holds, string rule) =>
        world.Metrics.Counts(cluster, "violations", ("rule", rule)).Add(holds ? 0 : 1);
}
