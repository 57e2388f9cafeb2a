using Simulation.Kernel.Metrics;
using Simulation.Platform.Metering;

namespace Simulation.Platform.ModelRegistry;

/// <summary>The metrics of a registry's model.</summary>
internal sealed class RegistryMeters(MeterList meters)
{
    /// <summary>The metrics to declare in the catalogue.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredMetrics { get; } =
        MeterList.DeclaredBy(list => new RegistryMeters(list));

    public CountSeries Predictions { get; } =
        meters.DeclareCounter("answers", "Predictions returned by the model.");

    public CountSeries CorrectPredictions { get; } =
        meters.DeclareCounter("right", "Correct predictions, according to the ground truth.");

    public SampleSeries Psi { get; } =
        meters.DeclareSamples("psi", MetricUnit.Ratio, "The population stability index of recent inputs.");

    public SampleSeries Ks { get; } =
        meters.DeclareSamples(
            "ks",
            MetricUnit.Ratio,
            "The Kolmogorov-Smirnov distance between recent inputs and the training data."
        );

    public SampleSeries DriftDetectionDelay { get; } =
        meters.DeclareSamples(
            "detected-after",
            MetricUnit.Duration,
            "Time from a data change until input drift was detected."
        );

    public SampleSeries LabelDetectionDelay { get; } =
        meters.DeclareSamples(
            "labels-after",
            MetricUnit.Duration,
            "Time from a data change until labels showed a loss of accuracy."
        );

    public CountSeries FalseAlarms { get; } =
        meters.DeclareCounter("false-alarms", "Drift detections when the data had not drifted.");

    public Func<string, LevelSeries> VersionGaugeFor { get; } =
        meters.DeclareLabeledGauge(
            "replica",
            "model-version",
            MetricUnit.Count,
            "The number of the version being served."
        );

    public Func<string, LevelSeries> MemoryGaugeFor { get; } =
        meters.DeclareLabeledGauge(
            "replica",
            "model-memory",
            MetricUnit.Bytes,
            "Memory used by loaded model versions."
        );

    public CountSeries CanaryPredictions { get; } =
        meters.DeclareCounter("canary-answers", "Predictions that a challenger returned to users.");

    public CountSeries ShadowPredictions { get; } =
        meters.DeclareCounter(
            "shadow-answers",
            "Mirrored requests that a challenger processed in shadow mode."
        );

    public CountSeries VersionsTrained { get; } =
        meters.DeclareCounter("trained", "Versions that were trained and registered.");

    public CountSeries Promotions { get; } =
        meters.DeclareCounter("promotions", "Challengers promoted to champion.");

    public CountSeries Rollbacks { get; } =
        meters.DeclareCounter("rollbacks", "Challengers rolled back because they were worse or broken.");
}
