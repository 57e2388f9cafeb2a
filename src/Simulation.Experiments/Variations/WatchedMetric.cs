using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Headlines;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Variations;

/// <summary>A metric that every run of a design measures.</summary>
internal sealed record WatchedMetric(MetricRequest Request, MetricUnit Unit)
{
    private static readonly WatchedMetric[] OfDefaultTable =
    [
        new(new("availability"), MetricUnit.Ratio),
        new(new("p50(latency)"), MetricUnit.Duration),
        new(new("p99(latency)"), MetricUnit.Duration),
        new(new("lost_writes"), MetricUnit.Count),
        new(new("stale_reads"), MetricUnit.Count),
    ];

    /// <summary>Returns the metrics of the expectations, or those of the table if there are none.</summary>
    public static WatchedMetric[] Of(ScenarioCell cell) =>
        cell.Expectations.Count > 0 ? Of(cell.Expectations)
        : cell.TableRows.Count > 0 ? Of(cell.TableRows.Select(row => row.Metric))
        : OfDefaultTable;

    private static WatchedMetric[] Of(IEnumerable<PlannedExpectation> expectations) =>
        [
            .. (
                from planned in expectations
                where planned.Expectation is Expectation.Compare
                let metric = MetricExpression.Of((Expectation.Compare)planned.Expectation)
                select new WatchedMetric(
                    new(metric.Text, MetricRequests.TextOf(planned.During), planned.After),
                    metric.ResultUnit
                )
            ).Distinct(),
        ];
}
