using Simulation.Kernel.Metrics;
using Simulation.Platform.Metering;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>The metrics of a DAG pipeline.</summary>
internal sealed class DagMeters(MeterList meters)
{
    /// <summary>The metrics to declare in the catalogue.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredMetrics { get; } =
        MeterList.DeclaredBy(list => new DagMeters(list));

    public CountSeries StepsDone { get; } = meters.DeclareCounter("steps-done", "Completed steps.");

    public CountSeries StepsFailed { get; } =
        meters.DeclareCounter("steps-failed", "Steps that failed with no retries left.");

    public CountSeries WorkersLost { get; } =
        meters.DeclareCounter(
            "workers-lost",
            "Times that a step lost a worker and rolled back to its last checkpoint."
        );

    public SampleSeries StepTime { get; } =
        meters.DeclareSamples(
            "step-time",
            MetricUnit.Duration,
            "Time from when a step's dependencies were met until it completed."
        );

    public SampleSeries WorkLost { get; } =
        meters.DeclareSamples(
            "work-lost",
            MetricUnit.Duration,
            "Work since the last checkpoint that a step lost with each worker failure."
        );

    public LevelSeries BusyWorkers { get; } =
        meters.DeclareGauge("working", "Nodes or pods that are working on a step.");

    public LevelSeries IdleWorkers { get; } =
        meters.DeclareGauge(
            "gpu-idle",
            "Nodes or pods that a step holds while it waits for more workers, setup, a checkpoint or "
                + "stragglers."
        );

    public CountSeries SavedOnNotice { get; } =
        meters.DeclareCounter(
            "saved-on-notice",
            "Checkpoints completed within the grace period of an evicted pod."
        );
}
