using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Delivery;

/// <summary>The metrics of a GitOps component. They survive crashes of its server.</summary>
internal sealed class DeliveryMeters(World world, string component)
{
    private readonly LevelSeries _drift = world.Metrics.Levels(component, "drift");
    private SimTime? _driftedAt;
    private int _seenCommitCount;

    /// <summary>The metrics to declare in the catalogue.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredMetrics { get; } =
    [
        ComponentMetric.Count("syncs", MetricUnit.Count, "Successful syncs to a new commit."),
        ComponentMetric.Level(
            "drift",
            MetricUnit.Count,
            "Deployments that are out of sync with the last known commit."
        ),
        ComponentMetric.Samples(
            "commit-wait",
            MetricUnit.Duration,
            "Time from a commit until the next repository poll detects it."
        ),
        ComponentMetric.Samples(
            "out-of-sync-time",
            MetricUnit.Duration,
            "Time from detecting drift from the last known commit until the cluster is in sync again."
        ),
        ComponentMetric.Count("sync-retries", MetricUnit.Count, "Failed sync attempts that were retried."),
        ComponentMetric.Count("sync-failures", MetricUnit.Count, "Syncs that were abandoned or rejected."),
        ComponentMetric.Count(
            "heals",
            MetricUnit.Count,
            "Self-heal syncs that reverted changes made outside Git."
        ),
        ComponentMetric.Count("pruned", MetricUnit.Count, "Deployments deleted by pruning."),
        ComponentMetric.Count(
            "promotions",
            MetricUnit.Count,
            "Versions promoted after passing all rollout steps."
        ),
        ComponentMetric.Count("aborts", MetricUnit.Count, "Rollouts aborted by a failed analysis."),
        ComponentMetric.Count(
            "exposed",
            MetricUnit.Count,
            "Requests that reached a version listed under 'versions'.",
            "version"
        ),
        ComponentMetric.Samples(
            "rollback-time",
            MetricUnit.Duration,
            "Time from an abort until the endpoints contain no pod of the aborted version."
        ),
        ComponentMetric.Level("astray", MetricUnit.Count, "Deployments that still serve an aborted version."),
        ComponentMetric.Count(
            "violations",
            MetricUnit.Count,
            "Invariant violations: synced-twice, deleted-without-prune, promoted-after-abort.",
            "rule"
        ),
    ];

    /// <summary>Increments a counter.</summary>
    public void Increment(string metric) => world.Metrics.Counts(component, metric).Add();

    /// <summary>Records the simulated time elapsed since an instant.</summary>
    public void RecordElapsed(string metric, SimTime since) =>
        world.Metrics.Samples(component, metric).Record(world.Loop.Now - since);

    /// <summary>Records the detection delay of each commit that is seen for the first time.</summary>
    public void RecordNewCommits(IReadOnlyList<CommitOptions> commits, int count)
    {
        for (; _seenCommitCount < count; _seenCommitCount++)
        {
            RecordElapsed("commit-wait", SimTime.Zero + commits[_seenCommitCount].At);
        }
    }

    /// <summary>Records the number of deployments that are out of sync.</summary>
    public void SetDrift(int count)
    {
        _drift.Set(count);
        if (count == 0 && _driftedAt is { } since)
        {
            RecordElapsed("out-of-sync-time", since);
        }

        _driftedAt = count == 0 ? null : _driftedAt ?? world.Loop.Now;
    }
}
