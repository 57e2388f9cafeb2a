using Simulation.Results.Running;

namespace Simulation.Tests.Composition.Laws;

/// <summary>A filter of a metric. The default selects all calls.</summary>
internal sealed record MetricFilter(string? Workload = null, string? Region = null, bool OfRequests = false);

/// <summary>A metric with a filter and a window.</summary>
/// <param name="Metric">The name of the metric, or of an aggregate of the latency.</param>
/// <param name="Filter">The filter.</param>
/// <param name="Window">The window.</param>
internal sealed record MetricProbe(string Metric, MetricFilter Filter, MetricWindow Window)
{
    private static readonly string[] Aggregates = ["min", "p50", "p90", "p99", "max", "mean"];

    public MetricRequest Request
    {
        get
        {
            string?[] arguments =
            [
                Aggregates.Contains(Metric) ? "latency" : null,
                Filter.Workload is null ? null : $"workload={Filter.Workload}",
                Filter.Region is null ? null : $"region={Filter.Region}",
                Filter.OfRequests ? "of=requests" : null,
            ];
            string list = string.Join(", ", arguments.OfType<string>());
            return new(list.Length == 0 ? Metric : $"{Metric}({list})", Window.During, Window.After);
        }
    }

    /// <summary>Returns every metric with each filter that it takes, in each window.</summary>
    public static IEnumerable<MetricProbe> AllOf(MetricScenario scenario)
    {
        string[] common =
        [
            "operations",
            "availability",
            "error_rate",
            "served",
            "throughput",
            "unavailability",
            .. Aggregates,
        ];
        string[] ofCalls = [.. common, "refused", "lost", "aborted"];
        List<(MetricFilter Filter, string[] Metrics)> groups =
        [
            (new(), [.. ofCalls, "rto"]),
            (new(Region: "us"), ofCalls),
        ];
        if (scenario.Loads.Count > 1)
        {
            groups.Add((new(Workload: "w"), [.. ofCalls, "rto"]));
        }

        if (scenario.Loads[0].IsScripted)
        {
            groups.Add((new(OfRequests: true), common));
        }

        return from window in MetricWindow.AllOf(scenario)
            from one in groups
            from metric in one.Metrics
            select new MetricProbe(metric, one.Filter, window);
    }
}
