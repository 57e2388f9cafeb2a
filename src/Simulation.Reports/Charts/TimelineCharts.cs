using Simulation.Reports.Designs;

namespace Simulation.Reports.Charts;

/// <summary>The time-series charts of a workload's client metrics.</summary>
internal static class TimelineCharts
{
    /// <summary>Draws the successful operations per second.</summary>
    public static string DrawThroughput(Report report, string workload)
    {
        IReadOnlyList<Timeline> timelines = Timeline.Of(report, workload);
        List<IReadOnlyList<double?>> series = Series(timelines, second => second.Throughput);
        Panel panel = new(
            $"{workload}: successful operations per second",
            Scale.Linear(MaxValueOf(series), "/s"),
            series
        );
        return new TimelineChart(report, Labels(timelines)).Draw("Throughput", [panel]);
    }

    /// <summary>Draws the p50 and p99 latency of successful operations on a logarithmic axis.</summary>
    public static string DrawLatency(Report report, string workload)
    {
        IReadOnlyList<Timeline> timelines = Timeline.Of(report, workload);
        List<IReadOnlyList<double?>> median = Series(timelines, second =>
            second.LatencyP50?.TotalMilliseconds
        );
        List<IReadOnlyList<double?>> tail = Series(timelines, second => second.LatencyP99?.TotalMilliseconds);
        List<double> known =
        [
            .. median.Concat(tail).SelectMany(values => values).OfType<double>().Where(value => value > 0),
        ];
        Scale scale =
            known.Count == 0 ? Scale.Milliseconds(1, 1000) : Scale.Milliseconds(known.Min(), known.Max());
        return new TimelineChart(report, Labels(timelines)).Draw(
            "Latency",
            [
                new Panel($"{workload}: p50 latency of successful operations, log scale", scale, median),
                new Panel($"{workload}: p99 latency of successful operations, log scale", scale, tail),
            ]
        );
    }

    /// <summary>Draws the fraction of successful operations for each client region.</summary>
    public static string DrawAvailability(Report report, string workload)
    {
        IReadOnlyList<Timeline> timelines = Timeline.Of(report, workload);
        return new TimelineChart(report, Labels(timelines)).Draw(
            "Availability",
            [
                .. Timeline
                    .Regions(timelines)
                    .Select(region => new Panel(
                        $"{workload}: availability for clients in {region}",
                        Scale.Percent(),
                        Series(timelines, second => second.Share(region))
                    )),
            ]
        );
    }

    private static List<IReadOnlyList<double?>> Series(
        IReadOnlyList<Timeline> timelines,
        Func<TimelineSecond, double?> value
    ) => [.. timelines.Select(timeline => (IReadOnlyList<double?>)[.. timeline.Seconds.Select(value)])];

    private static double MaxValueOf(List<IReadOnlyList<double?>> series) =>
        series.SelectMany(values => values).Max() ?? 1;

    private static List<string> Labels(IReadOnlyList<Timeline> timelines) =>
        [.. timelines.Select(timeline => timeline.Design.Title)];
}
