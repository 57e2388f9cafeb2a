using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters;

/// <summary>Derives cluster metrics from committed objects, like kube-state-metrics.</summary>
internal sealed class ClusterMeters(World world, string cluster, int serverCount)
{
    private readonly Dictionary<ObjectKey, (Pod Pod, SimTime Since)> _pods = [];
    private readonly SampleSeries _pendingTime = world.Metrics.Samples(cluster, "pending-time");
    private readonly CountSeries _restarts = world.Metrics.Counts(cluster, "restarts");
    private readonly LevelSeries _nodeCount = world.Metrics.Levels(cluster, "nodes");
    private readonly CountSeries _nodeTime = world.Metrics.Counts(cluster, "node-time");
    private readonly SampleSeries _watchLag = world.Metrics.Samples(cluster, "watch-lag");
    private readonly Queue<(long Revision, SimTime At)>[] _unpublishedByServer =
    [
        .. Enumerable.Range(0, serverCount).Select(_ => new Queue<(long, SimTime)>()),
    ];
    private SimTime _nodeTimeUpdatedAt;

    /// <summary>The metrics to declare in the catalogue.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredMetrics { get; } =
    [
        ComponentMetric.Level(
            "pods",
            MetricUnit.Count,
            "Pods by phase: pending, running or crash-loop.",
            "phase"
        ),
        ComponentMetric.Level("wanted", MetricUnit.Count, "Desired replicas.", "deployment"),
        ComponentMetric.Level("ready", MetricUnit.Count, "Ready pods that receive traffic.", "deployment"),
        ComponentMetric.Level("nodes", MetricUnit.Count, "Worker nodes in the cluster."),
        ComponentMetric.Samples(
            "pending-time",
            MetricUnit.Duration,
            "Time from the creation of a pod until it is running."
        ),
        ComponentMetric.Count("restarts", MetricUnit.Count, "Container restarts."),
        ComponentMetric.Count(
            "throttled-time",
            MetricUnit.Duration,
            "Total time for which pods were throttled by their 'cpu-limit'.",
            "deployment"
        ),
        ComponentMetric.Count(
            "evictions",
            MetricUnit.Count,
            "Pods evicted from a lost or drained node, or to be resized."
        ),
        ComponentMetric.Count(
            "node-time",
            MetricUnit.Duration,
            "Total running time of all nodes, updated on each write to the store."
        ),
        ComponentMetric.Samples(
            "watch-lag",
            MetricUnit.Duration,
            "Time from a commit until an API server publishes it, excluding heartbeats and leases."
        ),
        ComponentMetric.Level(
            "requested-cpu",
            MetricUnit.Count,
            "Total CPU requests of the pods, in millicores.",
            "deployment"
        ),
        ComponentMetric.Level(
            "recommended-cpu",
            MetricUnit.Count,
            "The CPU request that 'vpa' recommends per pod, in millicores.",
            "deployment"
        ),
        ComponentMetric.Level(
            "recommended-memory",
            MetricUnit.Bytes,
            "The memory request that 'vpa' recommends per pod.",
            "deployment"
        ),
        .. ControllerMeters.DeclaredMetrics,
    ];

    public CountSeries ThrottledTimeOf(string deployment) =>
        world.Metrics.Counts(cluster, "throttled-time", ("deployment", deployment));

    /// <summary>Counts the initial objects.</summary>
    public void RecordInitialState(ObjectSnapshot first)
    {
        foreach (ClusterObject one in first.Objects)
        {
            RecordChange(one, isGone: false);
        }
    }

    public void OnCommitted(ObjectChange change)
    {
        SimTime now = world.Loop.Now;
        _nodeTime.Add(_nodeCount.Value * (now - _nodeTimeUpdatedAt).Nanoseconds);
        _nodeTimeUpdatedAt = now;
        if (change.Object is Heartbeat or LeaseObject)
        {
            return;
        }

        RecordChange(change.Object, change.IsGone);
        foreach (Queue<(long, SimTime)> unpublished in _unpublishedByServer)
        {
            unpublished.Enqueue((change.Revision, now));
        }
    }

    /// <summary>
    /// Records the watch lag of all changes up to the revision that an API server has published.
    /// </summary>
    public void OnPublished(int server, long revision)
    {
        while (
            _unpublishedByServer[server].TryPeek(out (long Revision, SimTime At) next)
            && next.Revision <= revision
        )
        {
            _watchLag.Record(world.Loop.Now - _unpublishedByServer[server].Dequeue().At);
        }
    }

    private static string PhaseOf(Pod pod) =>
        pod.Phase switch
        {
            PodPhase.Pending => "pending",
            PodPhase.Running => "running",
            PodPhase.CrashLoop => "crash-loop",
        };

    private LevelSeries PhaseGaugeOf(Pod pod) =>
        world.Metrics.Levels(cluster, "pods", ("phase", PhaseOf(pod)));

    private void RecordChange(ClusterObject one, bool isGone)
    {
        switch (one)
        {
            case Pod pod:
                RecordChange(pod, isGone);
                break;
            case WorkerNode when isGone || one.Revision == one.Uid:
                _nodeCount.Add(isGone ? -1 : 1);
                break;
            case Deployment wanted:
                world
                    .Metrics.Levels(cluster, "wanted", ("deployment", one.Name))
                    .Set(isGone ? 0 : wanted.Replicas);
                break;
            case EndpointSlice slice:
                world
                    .Metrics.Levels(cluster, "ready", ("deployment", one.Name))
                    .Set(isGone ? 0 : slice.Addresses.Count);
                break;
        }
    }

    private void RecordChange(Pod pod, bool isGone)
    {
        SimTime now = world.Loop.Now;
        SimTime since = now;
        if (_pods.Remove(pod.Key, out (Pod Pod, SimTime Since) before))
        {
            since = before.Since;
            if (pod.IsEvicted && !before.Pod.IsEvicted)
            {
                world.Metrics.Counts(cluster, "evictions").Add();
            }

            PhaseGaugeOf(before.Pod).Add(-1);
            _restarts.Add(pod.RestartCount - before.Pod.RestartCount);
            if (before.Pod.Phase == PodPhase.Pending && pod.Phase == PodPhase.Running)
            {
                _pendingTime.Record(now - since);
            }
        }

        if (isGone || before.Pod is null)
        {
            world
                .Metrics.Levels(cluster, "requested-cpu", ("deployment", pod.Deployment))
                .Add(isGone ? -pod.Requests.Cores : pod.Requests.Cores);
        }

        if (!isGone)
        {
            _pods.Add(pod.Key, (pod, since));
            PhaseGaugeOf(pod).Add(1);
        }
    }
}
