using Simulation.Kernel.Metrics;
using Simulation.Reports.Designs;

namespace Simulation.Reports.Charts;

/// <summary>Draws the headline metrics over time, for the Markdown summary.</summary>
internal static class KeyMetricCharts
{
    /// <summary>The file with the most important metrics, which the summary shows below its results.</summary>
    public const string LeadFile = "result.svg";

    private const int PanelsMax = 8;

    /// <summary>Returns a chart of the most important metrics and one of the others, without flat lines.</summary>
    public static IEnumerable<Chart> Draw(Report report)
    {
        SeriesView[] series = ResultsView.Of(report) is { } results
            ? [.. SeriesView.Of(report, results).Where(one => !one.IsFlat)]
            : [];
        string Draw(string title, IEnumerable<SeriesView> shown) =>
            new TimelineChart(report, [.. report.Designs.Select(design => design.Title)])
            {
                Sampling = $"seed {report.Seed}",
            }.Draw(title, [.. shown.Select(ToPanel)]);
        SeriesView[] leads = SeriesView.Leads(series);
        if (leads.Length > 0)
        {
            yield return new Chart(
                LeadFile,
                string.Join("; ", leads.Select(one => one.Title)),
                Draw("Result", leads)
            );
        }

        if (series.Length > leads.Length)
        {
            yield return new Chart(
                "key-metrics.svg",
                "Key metrics over time",
                Draw("Key metrics", series.Except(leads).Take(PanelsMax))
            );
        }
    }

    /// <summary>Returns the factor that converts a value for an axis, and the suffix of the axis labels.</summary>
    private static (double Factor, string Suffix) AxisOf(MetricUnit unit, double largest) =>
        unit switch
        {
            MetricUnit.Duration when largest >= 2e9 => (1e-9, " s"),
            MetricUnit.Duration => (1e-6, " ms"),
            MetricUnit.Ratio => (100, "%"),
            MetricUnit.Rate => (1, "/s"),
            MetricUnit.Bytes when largest >= 1e9 => (1e-9, " GB"),
            MetricUnit.Bytes when largest >= 1e6 => (1e-6, " MB"),
            MetricUnit.Bytes => (1e-3, " KB"),
            MetricUnit.Money => (1e-6, " USD"),
            _ => (1, ""),
        };

    private static Panel ToPanel(SeriesView series)
    {
        double largest = series.Known.Max();
        (double factor, string suffix) = AxisOf(series.Metric.Unit, largest);
        IReadOnlyList<double?>[] Convert(IReadOnlyList<IReadOnlyList<double?>> lines) =>
            [.. lines.Select(line => line.Select(value => value * factor).ToArray())];
        return new Panel(series.Title, Scale.Linear(largest * factor, suffix), Convert(series.Values))
        {
            StepSeconds = series.StepSeconds,
            Targets = Convert(series.Targets),
        };
    }
}
