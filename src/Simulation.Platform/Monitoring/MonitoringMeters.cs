using Simulation.Kernel.Metrics;

namespace Simulation.Platform.Monitoring;

/// <summary>A monitoring server's own metrics.</summary>
internal sealed class MonitoringMeters(MetricRegistry metrics, string component)
{
    /// <summary>The metrics to declare in the catalogue.</summary>
    public static IReadOnlyList<ComponentMetric> DeclaredMetrics { get; } =
    [
        ComponentMetric.Level("series", MetricUnit.Count, "Time series stored by the server."),
        ComponentMetric.Count("samples", MetricUnit.Count, "Samples scraped from targets."),
        ComponentMetric.Count("scrapes", MetricUnit.Count, "Scrape attempts."),
        ComponentMetric.Count(
            "scrape-failures",
            MetricUnit.Count,
            "Scrapes that timed out, were refused or exceeded the sample limit."
        ),
        ComponentMetric.Count("rejected", MetricUnit.Count, "Samples rejected as out of order."),
        ComponentMetric.Count("pages", MetricUnit.Count, "Notifications sent for firing alerts."),
        ComponentMetric.Count(
            "rule-failures",
            MetricUnit.Count,
            "Evaluations of rules and analysis queries that failed, for example on a many-to-many match."
        ),
    ];

    public LevelSeries Series { get; } = metrics.Levels(component, "series");

    public CountSeries Samples { get; } = metrics.Counts(component, "samples");

    public CountSeries Scrapes { get; } = metrics.Counts(component, "scrapes");

    public CountSeries ScrapeFailures { get; } = metrics.Counts(component, "scrape-failures");

    public CountSeries RejectedSamples { get; } = metrics.Counts(component, "rejected");

    public CountSeries Pages { get; } = metrics.Counts(component, "pages");

    public CountSeries RuleFailures => metrics.Counts(component, "rule-failures");
}
