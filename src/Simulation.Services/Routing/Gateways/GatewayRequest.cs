using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Services.Jobs;

namespace Simulation.Services.Routing.Gateways;

/// <summary>A request and the gateway route that it matched.</summary>
/// <param name="job">The request.</param>
/// <param name="route">The matching route.</param>
internal sealed class GatewayRequest(Job job, GatewayRoute route)
{
    public Job Job => job;

    public GatewayRoute Route => route;

    /// <summary>The later reads that share this request's response.</summary>
    public List<Job> CoalescedReads { get; } = [];
}

/// <summary>The metrics of a gateway, shared by all its replicas.</summary>
internal sealed class GatewayMeters(World world, string component)
{
    public CountSeries Requests { get; } = world.Metrics.Counts(component, "requests");

    public CountSeries Limited { get; } = world.Metrics.Counts(component, "limited");

    public CountSeries Shed { get; } = world.Metrics.Counts(component, "shed");

    public CountSeries Coalesced { get; } = world.Metrics.Counts(component, "coalesced");

    public CountSeries Unauthorized { get; } = world.Metrics.Counts(component, "unauthorized");

    public CountSeries KeyFetches { get; } = world.Metrics.Counts(component, "key-fetches");

    public SampleSeries Latency { get; } = world.Metrics.Samples(component, "answer-time");

    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.WorkCount("requests", "Requests received."),
        ComponentMetric
            .Count("limited", MetricUnit.Count, "Requests rejected by the rate limit.")
            .RestingOn("requests")
            .AsMechanism("its rate limit rejected a request before that reached a backend"),
        ComponentMetric
            .Count("shed", MetricUnit.Count, "Requests rejected by load shedding.")
            .RestingOn("requests")
            .AsMechanism("it shed a request because its backend was failing, whichever client sent it"),
        ComponentMetric
            .WorkCount("coalesced", "Reads that shared another read's response.")
            .AsMechanism("a read shared the response to an identical one, and reached no backend"),
        ComponentMetric
            .Count(
                "unauthorized",
                MetricUnit.Count,
                "Requests whose token was invalid or could not be validated."
            )
            .RestingOn("requests"),
        ComponentMetric.Count("key-fetches", MetricUnit.Count, "Fetches of the token signing keys."),
        ComponentMetric
            .Samples("answer-time", MetricUnit.Duration, "The response time.")
            .RestingOn("requests"),
        ComponentMetric.WorkCount("calls", "Calls to backends."),
        ComponentMetric.WorkCount("attempts", "Call attempts, including retries."),
    ];
}
