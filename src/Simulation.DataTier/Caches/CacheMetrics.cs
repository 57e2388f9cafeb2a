using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;

namespace Simulation.DataTier.Caches;

/// <summary>The metrics of a cache.</summary>
internal sealed class CacheMetrics(MetricRegistry metrics, string component)
{
    private readonly CountSeries _gets = metrics.Counts(component, "gets");
    private readonly CountSeries _hits = metrics.Counts(component, "hits");
    private readonly CountSeries _misses = metrics.Counts(component, "misses");
    private readonly CountSeries _errors = metrics.Counts(component, "errors");

    /// <summary>The metric definitions that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> All { get; } =
    [
        ComponentMetric.WorkCount(
            "gets",
            "Cache lookups, counted by a step with 'on-miss' or else by the application: hits, misses and errors."
        ),
        ComponentMetric.WorkCount("hits", "Lookups that the cache answered, also after waiting for a lease."),
        ComponentMetric.WorkCount("misses", "Lookups that found no usable entry."),
        ComponentMetric
            .Count("errors", MetricUnit.Count, "Lookups that no cache node answered in time.")
            .RestingOn("gets"),
        ComponentMetric
            .WorkCount("stale-serves", "Reads answered with an expired entry.")
            .AsMechanism("a read got an expired entry instead of waiting for the store"),
        ComponentMetric.WorkCount("loads", "Reads from the store to fill the cache."),
        ComponentMetric
            .WorkCount("refreshes", "Background loads of entries that were still being served.")
            .AsMechanism("an entry was reloaded in the background while it was still served"),
        ComponentMetric.WorkCount("store-writes", "Writes sent to the store."),
        ComponentMetric.WorkCount("evictions", "Entries evicted because the cache was full."),
        ComponentMetric
            .WorkCount("bypasses", "Requests that bypassed an unresponsive cache node.")
            .AsMechanism("a request went to the store, because its cache node did not answer"),
        ComponentMetric.Count(
            "lost-dirty",
            MetricUnit.Count,
            "Acknowledged writes lost when a cache node crashed."
        ),
        ComponentMetric.Count(
            "keys-moved",
            MetricUnit.Count,
            "Entries whose node lost their key when a node was added or removed."
        ),
        ComponentMetric.Level("entries", MetricUnit.Count, "Entries in a cache node.", "node"),
        ComponentMetric.Backlog("dirty", "Acknowledged writes not in the store yet.", "node"),
        ComponentMetric.Samples("load-time", MetricUnit.Duration, "The duration of a load from the store."),
    ];

    public CountSeries StaleServes { get; } = metrics.Counts(component, "stale-serves");

    public CountSeries Loads { get; } = metrics.Counts(component, "loads");

    public CountSeries Refreshes { get; } = metrics.Counts(component, "refreshes");

    public CountSeries StoreWrites { get; } = metrics.Counts(component, "store-writes");

    public CountSeries Evictions { get; } = metrics.Counts(component, "evictions");

    public CountSeries Bypasses { get; } = metrics.Counts(component, "bypasses");

    public CountSeries LostDirtyWrites { get; } = metrics.Counts(component, "lost-dirty");

    public SampleSeries LoadTime { get; } = metrics.Samples(component, "load-time");

    /// <summary>Counts a lookup once, when it ends for its caller, however many attempts it took.</summary>
    public void CountLookup(LookupOutcome outcome)
    {
        CountSeries series = outcome switch
        {
            LookupOutcome.Hit => _hits,
            LookupOutcome.Miss => _misses,
            _ => _errors,
        };
        series.Add();
        _gets.Add();
    }

    public LevelSeries EntriesGauge(string node) => metrics.Levels(component, "entries", ("node", node));

    public LevelSeries DirtyGauge(string node) => metrics.Levels(component, "dirty", ("node", node));
}
