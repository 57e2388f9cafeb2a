using Simulation.Kernel.Metrics;

namespace Simulation.Services.Handlers;

/// <summary>The metrics of one endpoint, which all replicas of its service share.</summary>
internal sealed class EndpointMeters(MetricRegistry metrics, string service, string endpoint)
{
    /// <summary>The label that holds the endpoint's name.</summary>
    public const string Label = "endpoint";

    private const string RequestsMetric = "requests";
    private const string FailuresMetric = "failures";
    private const string ReachedMetric = "reached";
    private const string ComponentLabel = "component";

    private readonly Dictionary<string, CountSeries> _reachedByComponent = new(StringComparer.Ordinal);

    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.WorkCount(
            RequestsMetric,
            "Requests that arrived at an endpoint, including retries. Requires 'endpoints'.",
            Label
        ),
        ComponentMetric
            .Count(
                FailuresMetric,
                MetricUnit.Count,
                "Requests that an endpoint refused or answered with an error. Requires 'endpoints'.",
                Label
            )
            .RestingOn(RequestsMetric),
        ComponentMetric.WorkCount(
            ReachedMetric,
            "Requests that entered the system at an endpoint and led to at least one call to a component. The "
                + "service's own name counts all of them. Requires 'endpoints'.",
            Label,
            ComponentLabel
        ),
    ];

    public CountSeries Requests { get; } = metrics.Counts(service, RequestsMetric, (Label, endpoint));

    public CountSeries Failures { get; } = metrics.Counts(service, FailuresMetric, (Label, endpoint));

    public SampleSeries Latency { get; } = metrics.Samples(service, "latency", (Label, endpoint));

    /// <summary>Returns the counter of the entry requests that reached a component.</summary>
    public CountSeries ReachedCounterOf(string component)
    {
        if (!_reachedByComponent.TryGetValue(component, out CountSeries? counter))
        {
            counter = metrics.Counts(service, ReachedMetric, (Label, endpoint), (ComponentLabel, component));
            _reachedByComponent.Add(component, counter);
        }

        return counter;
    }

    /// <summary>Returns a service's report table, or null if no endpoint had a request.</summary>
    public static ComponentTable? BuildTable(ComponentNumbers numbers)
    {
        KeyValuePair<string, ComponentNumbers>[] endpoints = [.. numbers.By(Label, RequestsMetric)];
        long requests = endpoints.Sum(one => one.Value.Of(RequestsMetric));
        long failures = Math.Min(requests, endpoints.Sum(one => one.Value.Of(FailuresMetric)));
        return requests == 0
            ? null
            : new ComponentTable(
                "Endpoints",
                "The requests that arrived at the service, including retries. The solid bar shows those that "
                    + "did not get an error response."
            )
            {
                Bar = [new TablePiece("", requests - failures, requests, IsMost: true)],
                Cells =
                [
                    new("requests", new TableValue.Count(requests)),
                    new("failed", new TableValue.Share(failures, requests)),
                ],
                PartsTitle = "Every endpoint",
                Parts = [.. endpoints.Select(one => RowOf(one.Key, one.Value))],
            };
    }

    private static TableCell[] RowOf(string name, ComponentNumbers numbers) =>
        [
            new(Label, new TableValue.Name(name)),
            new("requests", new TableValue.Count(numbers.Of(RequestsMetric))),
            new("failed", new TableValue.Share(numbers.Of(FailuresMetric), numbers.Of(RequestsMetric))),
            new("p50 response time", new TableValue.Length(numbers.Length("latency", "p50"))),
            new("p99 response time", new TableValue.Length(numbers.Length("latency", "p99"))),
        ];
}
