using Simulation.Kernel.Metrics;

namespace Simulation.Platform.Metering;

/// <summary>
/// Declares a component's metrics and creates their series in one step, so that each is named once. With a
/// null registry, it only declares them.
/// </summary>
internal sealed class MeterList(MetricRegistry? metrics, string component)
{
    private readonly List<ComponentMetric> _declaredMetrics = [];

    /// <summary>Returns the metrics that a meters class declares in its constructor.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredBy(Func<MeterList, object> create)
    {
        var list = new MeterList(null, "");
        create(list);
        return list._declaredMetrics;
    }

    /// <summary>Declares a counter.</summary>
    public CountSeries DeclareCounter(string name, string summary)
    {
        _declaredMetrics.Add(ComponentMetric.Count(name, MetricUnit.Count, summary));
        return metrics?.Counts(component, name)!;
    }

    /// <summary>Declares a gauge.</summary>
    public LevelSeries DeclareGauge(string name, string summary)
    {
        _declaredMetrics.Add(ComponentMetric.Level(name, MetricUnit.Count, summary));
        return metrics?.Levels(component, name)!;
    }

    /// <summary>Declares a gauge with one series per label value.</summary>
    public Func<string, LevelSeries> DeclareLabeledGauge(
        string label,
        string name,
        MetricUnit unit,
        string summary
    )
    {
        _declaredMetrics.Add(ComponentMetric.Level(name, unit, summary, label));
        return value => metrics!.Levels(component, name, (label, value));
    }

    /// <summary>Declares a distribution of samples.</summary>
    public SampleSeries DeclareSamples(string name, MetricUnit unit, string summary)
    {
        _declaredMetrics.Add(ComponentMetric.Samples(name, unit, summary));
        return metrics?.Samples(component, name)!;
    }
}
