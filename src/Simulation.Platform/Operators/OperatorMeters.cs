using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Operators;

/// <summary>The reconciliation metrics of one operator instance.</summary>
internal sealed class OperatorMeters(World world, string name)
{
    private const int HotLoopThreshold = 10;

    private readonly SampleSeries _reconcileTime = world.Metrics.Samples(name, "reconcile-time");
    private readonly CountSeries _hotLoops = world.Metrics.Counts(name, "hot-loops");
    private readonly Dictionary<ObjectKey, (SimTime Since, int Count)> _recentReconciles = [];

    /// <summary>The metrics to declare in the catalogue.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredMetrics { get; } =
    [
        ComponentMetric.Count("writes", MetricUnit.Count, "Successful writes by the reconciler."),
        ComponentMetric.Samples(
            "reconcile-time",
            MetricUnit.Duration,
            "The duration of reconciliations that made at least one write."
        ),
        ComponentMetric.Count(
            "hot-loops",
            MetricUnit.Count,
            "Seconds in which an object was reconciled more than ten times with no change to its spec or "
                + "members."
        ),
    ];

    /// <summary>The number of successful writes.</summary>
    public CountSeries Writes { get; } = world.Metrics.Counts(name, "writes");

    /// <summary>Resets hot loop detection after an object's spec or one of its members has changed.</summary>
    public void OnChanged(ObjectKey key) => _recentReconciles.Remove(key);

    /// <summary>Records a completed reconciliation.</summary>
    public void OnReconciled(ObjectKey key, SimDuration duration)
    {
        if (duration > SimDuration.Zero)
        {
            _reconcileTime.Record(duration);
        }

        SimTime now = world.Loop.Now;
        (SimTime since, int count) = _recentReconciles.GetValueOrDefault(key);
        (since, count) = count > 0 && now - since < 1.Seconds ? (since, count + 1) : (now, 1);
        _recentReconciles[key] = (since, count);
        _hotLoops.Add(count == HotLoopThreshold + 1 ? 1 : 0);
    }
}
