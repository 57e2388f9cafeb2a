using Simulation.Components.Waits;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;

namespace Simulation.Services.Policies;

/// <summary>The metrics of a service's call policies.</summary>
internal sealed class PolicyMeters
{
    private const string RejectedMetric = "turned-away";
    private const string FallbacksMetric = "fallbacks";
    private const string Label = "policy";

    private readonly CountSeries _rateLimitRejections;
    private readonly CountSeries _bulkheadRejections;
    private readonly CountSeries _fallbacks;

    /// <summary>Opens the service's metric series, which all its replicas share.</summary>
    public PolicyMeters(ProcessRef replica, string component)
    {
        Replica = replica;
        MetricRegistry metrics = replica.World.Metrics;
        _rateLimitRejections = metrics.Counts(component, RejectedMetric, (Label, "rate-limit"));
        _bulkheadRejections = metrics.Counts(component, RejectedMetric, (Label, "bulkhead"));
        _fallbacks = metrics.Counts(component, FallbacksMetric);
    }

    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.WorkCount(RejectedMetric, "Calls rejected by a rate limit or bulkhead.", Label),
        ComponentMetric
            .WorkCount(FallbacksMetric, "Failed reads that a fallback answered.")
            .AsMechanism("a fallback answered a failed read"),
    ];

    /// <summary>The replica that makes the calls.</summary>
    public ProcessRef Replica { get; }

    /// <summary>Records a retry for the report.</summary>
    public static void RecordRetry(ProcessRef caller) =>
        MechanismLog
            .Record(caller, "retry", Symptoms.Difference)
            ?.Text = "it retried a call that had failed or timed out";

    /// <summary>Records a retry of the pipeline for the report.</summary>
    public ValueTask OnRetry()
    {
        RecordRetry(Replica);
        return default;
    }

    /// <summary>Records a hedged attempt for the report.</summary>
    public ValueTask OnHedging()
    {
        MechanismLog
            .Record(Replica, "hedge", Symptoms.Difference)
            ?.Text = "it hedged a slow or failed call with another attempt";
        return default;
    }

    /// <summary>Counts a call rejected by the rate limit.</summary>
    public void CountRateLimited() => _rateLimitRejections.Add();

    /// <summary>Counts a call rejected by the bulkhead.</summary>
    public void CountBulkheadRejection() => _bulkheadRejections.Add();

    /// <summary>Counts a failed read that a fallback answered.</summary>
    public void CountFallback() => _fallbacks.Add();
}
