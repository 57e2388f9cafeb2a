using Simulation.Reports.Designs;

namespace Simulation.Reports.Charts;

/// <summary>A kind of chart.</summary>
/// <param name="Name">The kebab-case name, which is also used for the file.</param>
/// <param name="Summary">A description of what the chart shows.</param>
/// <param name="Draw">Returns the SVG for a report and a workload name.</param>
internal sealed record ChartKind(string Name, string Summary, Func<Report, string, string> Draw);

/// <summary>A rendered chart.</summary>
/// <param name="File">The file name.</param>
/// <param name="Title">A description of what the chart shows.</param>
/// <param name="Svg">The SVG document.</param>
internal sealed record Chart(string File, string Title, string Svg);

/// <summary>The charts written to a results folder.</summary>
internal static class ChartCatalog
{
    /// <summary>The chart kinds, in the order of the summary.</summary>
    public static IReadOnlyList<ChartKind> All { get; } =
    [
        new ChartKind("comparison", "Comparison of designs", ComparisonChart.Draw),
        new ChartKind(
            "availability",
            "Availability by client region over time",
            TimelineCharts.DrawAvailability
        ),
        new ChartKind(
            "throughput",
            "Successful operations per second over time",
            TimelineCharts.DrawThroughput
        ),
        new ChartKind("latency", "Median and 99th percentile over time", TimelineCharts.DrawLatency),
    ];

    /// <summary>
    /// Renders the key metrics, and every chart for every workload. File names include the workload if there
    /// are several.
    /// </summary>
    public static IReadOnlyList<Chart> Draw(Report report)
    {
        IReadOnlyList<string> workloads = ClientView.Workloads(report);
        Dictionary<string, string> files = DistinctNames.Encode(
            workloads,
            FileName.Of,
            StringComparer.OrdinalIgnoreCase
        );
        return
        [
            .. KeyMetricCharts.Draw(report),
            .. workloads.SelectMany(workload =>
                All.Select(kind => new Chart(
                    workloads.Count == 1
                        ? $"{kind.Name}.svg"
                        : FileName.Within($"{kind.Name}-{files[workload]}", ".svg"),
                    workloads.Count == 1 ? kind.Summary : $"{kind.Summary}: {workload}",
                    kind.Draw(report, workload)
                ))
            ),
        ];
    }
}
