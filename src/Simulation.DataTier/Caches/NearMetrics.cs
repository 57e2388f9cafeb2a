using Simulation.Kernel.Metrics;

namespace Simulation.DataTier.Caches;

/// <summary>
/// The near cache and invalidation metrics. They exist only if the cache uses one of these features.
/// </summary>
internal sealed class NearMetrics(MetricRegistry metrics, string component)
{
    /// <summary>The metric definitions that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> All { get; } =
    [
        ComponentMetric.WorkCount("near-gets", "Near cache lookups."),
        ComponentMetric.WorkCount("near-hits", "Near cache lookups that found an entry."),
        ComponentMetric.WorkCount("invalidations", "Invalidations sent, counted per receiver."),
        ComponentMetric.WorkCount(
            "invalidations-received",
            "Invalidations received, excluding duplicates. The rest were lost or are in flight."
        ),
        ComponentMetric
            .WorkCount("invalidations-repeated", "Invalidations resent.")
            .AsMechanism("an unacknowledged invalidation was sent again"),
        ComponentMetric.WorkCount(
            "invalidations-late",
            "Invalidations that arrived after the stale entry had been served."
        ),
        ComponentMetric.WorkCount(
            "invalidations-overflowed",
            "Invalidations dropped from a full queue and replaced by a request to clear the whole cache."
        ),
        ComponentMetric.Samples(
            "invalidation-time",
            MetricUnit.Duration,
            "The time from sending an invalidation until a receiver processed it."
        ),
        ComponentMetric
            .WorkCount("validations", "Entries revalidated against the store.")
            .AsMechanism("an entry was compared with the store before it was served"),
        ComponentMetric.WorkCount(
            "validations-stale",
            "Entries that differed from the store, and were not served."
        ),
    ];

    public CountSeries Gets { get; } = metrics.Counts(component, "near-gets");

    public CountSeries Hits { get; } = metrics.Counts(component, "near-hits");

    public CountSeries InvalidationsSent { get; } = metrics.Counts(component, "invalidations");

    public CountSeries InvalidationsReceived { get; } = metrics.Counts(component, "invalidations-received");

    public CountSeries InvalidationsResent { get; } = metrics.Counts(component, "invalidations-repeated");

    public CountSeries LateInvalidations { get; } = metrics.Counts(component, "invalidations-late");

    public CountSeries InvalidationOverflows { get; } = metrics.Counts(component, "invalidations-overflowed");

    public SampleSeries InvalidationTime { get; } = metrics.Samples(component, "invalidation-time");

    public CountSeries Validations { get; } = metrics.Counts(component, "validations");

    public CountSeries ValidationsStale { get; } = metrics.Counts(component, "validations-stale");
}
