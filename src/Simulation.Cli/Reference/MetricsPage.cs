using Simulation.Experiments.Reference;
using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Reports.Files;

namespace Simulation.Cli.Reference;

/// <summary>The reference page for metrics.</summary>
internal static class MetricsPage
{
    public static ReferencePage Create(IReadOnlyList<MetricDefinition> metrics)
    {
        MarkdownTable table = new(
            "metric",
            "description",
            "unit",
            "in an expectation",
            "filters",
            "also called"
        );
        foreach (MetricDefinition metric in metrics)
        {
            table.Row(
                MarkdownTable.Code(metric.Name),
                metric.Summary,
                FormatUnit(metric.Unit),
                MarkdownTable.Code(metric.IsDistribution ? $"p99({metric.Name})" : metric.Name),
                MarkdownTable.Codes(metric.FilterKeys),
                MarkdownTable.Codes(metric.Aliases)
            );
        }

        string aggregates = MarkdownTable.Codes(Aggregates.Names);
        return new ReferencePage(
            "metrics.md",
            "Metrics",
            "The metrics that every run records after its warm-up. An expectation can filter a "
                + "metric, as in `p99(latency, region=us) < 60ms`. To select one replica, give its "
                + "component and node, as in `web.arrivals{replica=web@s3} > 0`.",
            table + "\nA distribution, such as latency, needs one of these aggregates: " + aggregates + ".\n"
        );
    }

    private static string FormatUnit(MetricUnit unit) =>
        unit switch
        {
            MetricUnit.Count => "count",
            MetricUnit.Duration => "simulated time",
            MetricUnit.Ratio => "percent",
            MetricUnit.Rate => "per second",
            MetricUnit.Bytes => "bytes",
            MetricUnit.Money => "dollars",
        };
}
