using Simulation.Kernel.Metrics;

namespace Simulation.Services.Routing.KeyRouting;

/// <summary>The metrics of the calls to one store of a key router, which all its callers share.</summary>
internal sealed class StoreMeters(MetricRegistry metrics, string router, string store)
{
    private const string Label = "store";
    private const string RequestsMetric = "requests";
    private const string FailuresMetric = "failures";
    private const string LatencyMetric = "call-time";

    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.WorkCount(RequestsMetric, "Calls to a store, including retries.", Label),
        ComponentMetric
            .Count(FailuresMetric, MetricUnit.Count, "Calls that failed, timed out or were cancelled.", Label)
            .RestingOn(RequestsMetric),
        ComponentMetric
            .Samples(LatencyMetric, MetricUnit.Duration, "The duration of a successful call.", Label)
            .RestingOn(RequestsMetric),
    ];

    public CountSeries Requests { get; } = metrics.Counts(router, RequestsMetric, (Label, store));

    public CountSeries Failures { get; } = metrics.Counts(router, FailuresMetric, (Label, store));

    public SampleSeries Latency { get; } = metrics.Samples(router, LatencyMetric, (Label, store));

    /// <summary>Returns a router's report table, or null if it had no call.</summary>
    public static ComponentTable? BuildTable(ComponentNumbers numbers)
    {
        KeyValuePair<string, ComponentNumbers>[] stores = [.. numbers.By(Label, RequestsMetric)];
        long requests = stores.Sum(one => one.Value.Of(RequestsMetric));
        long failures = Math.Min(requests, stores.Sum(one => one.Value.Of(FailuresMetric)));
        return requests == 0
            ? null
            : new ComponentTable(
                "Key routers",
                "The calls to the stores behind a router, including retries. The solid bar shows those that succeeded."
            )
            {
                Bar = [new TablePiece("", requests - failures, requests, IsMost: true)],
                Cells =
                [
                    new("calls", new TableValue.Count(requests)),
                    new("failed", new TableValue.Share(failures, requests)),
                ],
                PartsTitle = "Every store",
                Parts = [.. stores.Select(one => RowOf(one.Key, one.Value))],
            };
    }

    private static TableCell[] RowOf(string name, ComponentNumbers numbers) =>
        [
            new(Label, new TableValue.Name(name)),
            new("calls", new TableValue.Count(numbers.Of(RequestsMetric))),
            new("failed", new TableValue.Share(numbers.Of(FailuresMetric), numbers.Of(RequestsMetric))),
            new("p50 duration", new TableValue.Length(numbers.Length(LatencyMetric, "p50"))),
            new("p99 duration", new TableValue.Length(numbers.Length(LatencyMetric, "p99"))),
        ];
}
