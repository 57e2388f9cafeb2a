using Simulation.Kernel;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Converts recorded metrics into the named values of a result.</summary>
internal static class MetricOutcomes
{
    /// <summary>The largest ratio that the six decimals of data files do not round to 1.</summary>
    private const double AlmostOne = 0.999999;

    private static readonly (string Suffix, int PerMille)[] Percentiles =
    [
        ("p50", 500),
        ("p90", 900),
        ("p99", 990),
        ("p999", 999),
        ("max", 1_000),
    ];

    /// <summary>Returns all values, sorted by name.</summary>
    /// <param name="metrics">
    /// The recorded metrics. Those without a time axis were reset when the warm-up ended.
    /// </param>
    /// <param name="since">The end of the warm-up.</param>
    public static IReadOnlyList<MetricOutcome> Of(MetricRegistry metrics, SimTime since) =>
        [
            .. metrics
                .All.SelectMany(entry => OutcomesOf(entry.Name, entry.Metric, since))
                .Concat(metrics.Series.SelectMany(series => OutcomesOf(series, since)))
                .OrderBy(outcome => outcome.Name, StringComparer.Ordinal),
        ];

    /// <summary>Adds the values of a script, except those that are unknown or only lower bounds.</summary>
    public static IReadOnlyList<MetricOutcome> WithScript(
        IReadOnlyList<MetricOutcome> others,
        ScriptRecord script,
        Window measured
    ) =>
        [
            .. others
                .Concat(script.Metrics.SelectMany(series => OutcomesOf(series, measured)))
                .OrderBy(outcome => outcome.Name, StringComparer.Ordinal),
        ];

    private static IEnumerable<MetricOutcome> OutcomesOf(ScriptSeries series, Window measured) =>
        series.Unit == MetricUnit.Duration
            ? OutcomesOf(series.Samples, measured.Start)
            : ScriptMeasurement.Of(series, measured with { Start = SimTime.Zero }) switch
            {
                MetricReading.Total total => [new(series.Name, total.Value, "count", 1)],
                MetricReading.Share(var held, > 0 and var all) =>
                [
                    new(series.Name, held == all ? 1 : Math.Min((double)held / all, AlmostOne), "ratio", all),
                ],
                _ => [],
            };

    private static IEnumerable<MetricOutcome> OutcomesOf(string name, object metric, SimTime since) =>
        metric switch
        {
            Counter counter => [new MetricOutcome(name, counter.Value, "count", 1)],
            Gauge gauge =>
            [
                new MetricOutcome(name, gauge.Value, "count", 1),
                new MetricOutcome(name + ".highest", gauge.Highest, "count", 1),
            ],
            LatencyHistogram { Count: > 0 } histogram => Percentiles.Select(point => new MetricOutcome(
                $"{name}.{point.Suffix}",
                histogram.Percentile(point.PerMille / 10.0).Nanoseconds,
                "ns",
                histogram.Count
            )),
            LatencyHistogram => [],
            TimeSeries series => [PeakOutcome(name, series, since)],
            _ => throw new InvariantViolation("every metric has a case"),
        };

    private static MetricOutcome PeakOutcome(string name, TimeSeries series, SimTime since)
    {
        List<long> sums = [.. series.Sums.Skip((int)(since.Nanoseconds / series.Bucket.Nanoseconds))];
        return new MetricOutcome(name + ".highest", sums.DefaultIfEmpty(0).Max(), "count", sums.Count);
    }

    private static IEnumerable<MetricOutcome> OutcomesOf(MetricSeries series, SimTime since)
    {
        string name = series.Identity.ToString();
        switch (series)
        {
            case CountSeries count:
                return [new MetricOutcome(name, count.SumIn(since, SimTime.MaxValue), "count", 1)];
            case LevelSeries level:
                long peak = level.PeakIn(since, SimTime.MaxValue);
                return [new MetricOutcome(name + ".highest", peak, "count", 1)];
            case SampleSeries samples:
                NumberSorter sorted = NumberSorter.Of(samples.In(since, SimTime.MaxValue));
                return sorted.Count == 0
                    ? []
                    : Percentiles.Select(point => new MetricOutcome(
                        $"{name}.{point.Suffix}",
                        sorted.At((int)(((long)sorted.Count * point.PerMille + 999) / 1_000) - 1),
                        samples.IsTime ? "ns" : "count",
                        sorted.Count
                    ));
            default:
                return [];
        }
    }
}
