using Simulation.Kernel.Metrics;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Reconciling;

/// <summary>The metrics of one controller.</summary>
internal sealed class ControllerMeters(MetricRegistry metrics, string component, string controller)
{
    private readonly CountSeries _conflicts = metrics.Counts(
        component,
        "conflicts",
        ("controller", controller)
    );

    /// <summary>The number of reconciliations.</summary>
    public CountSeries Reconciles { get; } =
        metrics.Counts(component, "reconciles", ("controller", controller));

    /// <summary>The depth of the work queue.</summary>
    public LevelSeries QueueDepth { get; } = metrics.Levels(component, "queue", ("controller", controller));

    /// <summary>The metrics to declare in the catalogue.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredMetrics { get; } =
    [
        ComponentMetric.Count(
            "reconciles",
            MetricUnit.Count,
            "Reconciliations run by a controller.",
            "controller"
        ),
        ComponentMetric.Count(
            "conflicts",
            MetricUnit.Count,
            "Writes rejected because the object had changed since it was read.",
            "controller"
        ),
        ComponentMetric.Level(
            "queue",
            MetricUnit.Count,
            "Objects in a controller's work queue.",
            "controller"
        ),
    ];

    /// <summary>Counts the write if it caused a conflict.</summary>
    public void RecordWrite(WriteStatus status)
    {
        if (status == WriteStatus.Conflict)
        {
            _conflicts.Add();
        }
    }
}
