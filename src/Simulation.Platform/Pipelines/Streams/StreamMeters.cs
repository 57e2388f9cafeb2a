using Simulation.Kernel.Metrics;
using Simulation.Platform.Metering;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>The metrics of a stream.</summary>
internal sealed class StreamMeters(MeterList meters)
{
    /// <summary>The metrics to declare in the catalogue.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredMetrics { get; } =
        MeterList.DeclaredBy(list => new StreamMeters(list));

    public CountSeries Records { get; } =
        meters.DeclareCounter("records", "Records read, excluding replays.");

    public CountSeries ReplayedRecords { get; } =
        meters.DeclareCounter("replayed", "Records replayed after a failure.");

    public CountSeries BehindWatermark { get; } =
        meters.DeclareCounter("behind", "Records that arrived behind their partition's watermark.");

    public CountSeries LateRecords { get; } =
        meters.DeclareCounter("late", "Records dropped because their window was already closed.");

    public CountSeries Results { get; } =
        meters.DeclareCounter("results", "Results made visible by the sink.");

    public CountSeries MissingRecords { get; } =
        meters.DeclareCounter(
            "missing",
            "Records missing from the results, compared with processing the same log without failures or "
                + "delays."
        );

    public CountSeries DuplicateRecords { get; } =
        meters.DeclareCounter("repeated", "Records counted more than once in the sink's results.");

    public SampleSeries Lag { get; } =
        meters.DeclareSamples(
            "lag",
            MetricUnit.Duration,
            "Time from when a record was appended to the log until it was read."
        );

    public SampleSeries WatermarkLag { get; } =
        meters.DeclareSamples(
            "watermark-lag",
            MetricUnit.Duration,
            "How far an operator's watermark is behind the clock, sampled periodically."
        );

    public SampleSeries ResultDelay { get; } =
        meters.DeclareSamples(
            "result-delay",
            MetricUnit.Duration,
            "Time from the end of a window until its result is visible in the sink."
        );

    public LevelSeries BackPressure { get; } =
        meters.DeclareGauge("back-pressure", "Workers whose source is blocked by backpressure.");

    public CountSeries Checkpoints { get; } = meters.DeclareCounter("checkpoints", "Completed checkpoints.");

    public CountSeries CheckpointsFailed { get; } =
        meters.DeclareCounter("checkpoints-failed", "Checkpoints that timed out.");

    public CountSeries TransactionsExpired { get; } =
        meters.DeclareCounter(
            "transactions-expired",
            "Checkpointed sink transactions that timed out before their commit, which loses their results."
        );

    public SampleSeries CheckpointTime { get; } =
        meters.DeclareSamples(
            "checkpoint-time",
            MetricUnit.Duration,
            "Time from triggering a checkpoint until it completes."
        );

    public CountSeries Restarts { get; } = meters.DeclareCounter("restarts", "Job restarts after a failure.");
}
