using Simulation.Kernel.Metrics;
using Simulation.Reports.Designs;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Playbacks;

/// <summary>Writes the charted metrics of a run, which the player shows as lanes.</summary>
internal static class SeriesJson
{
    private const int VaryingMax = 12;
    private const int ConstantMax = 20;

    /// <summary>The metrics that other lanes already show.</summary>
    private static readonly string[] ClientMetrics =
    [
        "availability",
        "served",
        "error_rate",
        "failed_requests",
        "time_with_two_primaries",
        "lost_writes",
        "stale_reads",
        LossSplit.DestroyedMetric,
        LossSplit.OverwrittenMetric,
    ];

    /// <summary>The kinds whose work shows only in their metrics, such as a hit ratio.</summary>
    private static readonly string[] GaugedKinds = ["cache", "consumers"];

    public static IEnumerable<JsonMap> Of(RunResult run)
    {
        ILookup<bool, SeriesOutcome> byIsConstant = run
            .Series.Where(one =>
                !run.Headlines.Any(headline =>
                    headline.SeriesKey == one.Key
                    && ClientMetrics.Contains(headline.Claim.Metric, StringComparer.Ordinal)
                )
            )
            .Where(one => !run.Reshardings.Any(moves => one.Key == $"{moves.Component}.bytes-moved"))
            .Where(one => one.Values.Any(value => value is not null))
            .OrderByDescending(one => RelevanceOf(run, one))
            .ToLookup(one => IsConstant(one.Values));
        return byIsConstant[false]
            .Take(VaryingMax)
            .Concat(byIsConstant[true].Take(ConstantMax))
            .Select(one => ToJson(run, one));
    }

    private static bool IsConstant(IReadOnlyList<double?> values) =>
        values.SkipWhile(value => value is null).Distinct().Take(2).Count() == 1;

    /// <summary>Prefers a metric that the scenario names, then one that a fault changed or a cause involves.</summary>
    private static int RelevanceOf(RunResult run, SeriesOutcome series) =>
        (run.Headlines.Any(one => one.SeriesKey == series.Key && (one.IsExpected || one.IsOfScript)) ? 4 : 0)
        + (run.Faults.Count > 0 && Disturbance.Affects(run, series) ? 2 : 0)
        + (run.Causes.Any(cause => cause.Component == series.Component) ? 1 : 0)
        + (
            run.Topology?.Members.Any(one =>
                one.Name == series.Component && GaugedKinds.Contains(one.Kind, StringComparer.Ordinal)
            ) == true
                ? 4
                : 0
        );

    private static JsonMap ToJson(RunResult run, SeriesOutcome series)
    {
        // A component's work is easier to read as a rate, in which a burst is a peak instead of a steeper slope.
        HeadlineOutcome? work = run.Headlines.FirstOrDefault(one =>
            one is { IsTotal: true, IsAnomaly: false, Unit: MetricUnit.Count }
            && one.Key == series.Key
            && series.Component.Length > 0
        );
        MetricUnit unit = work is null ? series.Unit : MetricUnit.Rate;
        return new JsonMap()
            .With("key", series.Key)
            .With("label", work?.Label ?? series.Title)
            .With("component", series.Component)
            .With("caption", series.Caption)
            .With("unit", CompactJson.NameOf(unit))
            .With("relevance", RelevanceOf(run, series))
            .WithOnly(
                run.Headlines.Any(one => one.SeriesKey == series.Key && HeadlineRow.IsFailedCheck(one)),
                "isFailedCheck",
                value: true
            )
            .With("step", series.Step.TotalMilliseconds)
            .With("values", Compact(work is null ? series.Values : RatesOf(run, series), unit))
            .With("targets", Compact(series.Target, unit));
    }

    private static double?[] RatesOf(RunResult run, SeriesOutcome totals)
    {
        double step = totals.Step.TotalSeconds;
        double MeasuredSeconds(int index) =>
            Math.Min((index + 1) * step, run.Duration.TotalSeconds)
            - Math.Max(index * step, run.Warmup.TotalSeconds);
        return
        [
            .. totals.Values.Select(
                (total, index) =>
                    (total - (totals.Values.ElementAtOrDefault(index - 1) ?? 0)) / MeasuredSeconds(index)
            ),
        ];
    }

    /// <summary>Rounds values, and drops the repeats of the last one. Durations become milliseconds.</summary>
    private static IEnumerable<object?> Compact(IReadOnlyList<double?> values, MetricUnit unit)
    {
        int repeats = values.Reverse().Skip(1).TakeWhile(value => Equals(value, values[^1])).Count();
        return values
            .SkipLast(repeats)
            .Select(value => value is { } known ? (object?)Round(known, unit) : null);
    }

    private static double Round(double value, MetricUnit unit) =>
        unit switch
        {
            MetricUnit.Duration => CompactJson.Round(value / 1e6, 3),
            MetricUnit.Ratio when value > 0.001 => Math.Floor((value * 10_000) + 1e-9) / 10_000,
            _ => value >= 100 ? Math.Round(value) : CompactJson.Round(value, 3),
        };
}
