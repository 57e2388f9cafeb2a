using Simulation.Components;
using Simulation.Kernel.Metrics;

namespace Simulation.DataTier.StorageEngines;

/// <summary>The metrics of a database's storage engine, which <see cref="All"/> describes.</summary>
internal sealed class StorageMetrics(MetricRegistry registry, string component)
{
    /// <summary>The metric definitions that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> All { get; } =
    [
        ComponentMetric.WorkCount(
            "pool-lookups",
            "Accesses to pages of the table and leaves of its indexes."
        ),
        ComponentMetric.WorkCount("pool-hits", "Page accesses that the buffer pool served."),
        ComponentMetric.WorkCount("pages-read", "Pages of 8 KiB that requests read from disk."),
        ComponentMetric.Count(
            "pages-written",
            MetricUnit.Count,
            "B-tree pages that writes made dirty, each of which is written once."
        ),
        ComponentMetric.Count(
            "compaction-bytes",
            MetricUnit.Bytes,
            "The data that flushes and compactions must write on the leader, or on all replicas if there is none."
        ),
        ComponentMetric.Count(
            "read-ios",
            MetricUnit.Count,
            "The disk operations of reads and queries. Divide by reads."
        ),
        ComponentMetric.Count(
            "write-ios",
            MetricUnit.Count,
            "The disk operations of writes, without the log, on the leader or on all replicas if there is none. "
                + "Divide by writes."
        ),
        ComponentMetric.WorkCount(
            "table-scans",
            "Queries that read a shard's whole table because they had no index."
        ),
        ComponentMetric.WorkCount(
            "delayed-writes",
            "Writes that were slowed down or stopped because compaction was behind."
        ),
        ComponentMetric.WorkCount(
            "stalled-writes",
            "Writes that were stopped because compaction was behind."
        ),
        ComponentMetric.Count(
            "disk-busy",
            MetricUnit.Duration,
            "The busy time of the busiest disk in each second. Divide by disk-time."
        ),
        ComponentMetric.Count("disk-time", MetricUnit.Duration, "The time for which disk-busy was measured."),
        ComponentMetric.Level(
            "compaction-debt",
            MetricUnit.Bytes,
            "The data that compaction must still write, on the node with the most."
        ),
        ComponentMetric.Level(
            "stored-bytes",
            MetricUnit.Bytes,
            "The size of one copy of the table and its indexes on disk."
        ),
    ];

    /// <summary>The rows that reports show first for a database with a storage engine.</summary>
    public static IReadOnlyList<Headline> Headlines { get; } =
    [
        Headline.Percentage("disk utilization", "disk-busy", "disk-time").Charted().IfRecorded(),
        Headline.Quotient("disk I/Os per write", "write-ios", "writes").IfRecorded(),
        Headline.Quotient("disk I/Os per read", "read-ios", "reads").IfRecorded(),
        Headline
            .Percentage("buffer pool hit ratio", "pool-hits", "pool-lookups")
            .Leading()
            .Charted()
            .IfRecorded(),
        Headline.Max("size on disk", "stored-bytes").IfRecorded(),
        Headline.Max("max compaction debt", "compaction-debt").Charted("compaction debt").IfRecorded(),
        Headline.Total("delayed writes", "delayed-writes").IfRecorded(),
    ];

    public CountSeries PoolLookups { get; } = registry.Counts(component, "pool-lookups");

    public CountSeries PoolHits { get; } = registry.Counts(component, "pool-hits");

    public CountSeries PagesRead { get; } = registry.Counts(component, "pages-read");

    public CountSeries PagesWritten { get; } = registry.Counts(component, "pages-written");

    public CountSeries CompactionBytes { get; } = registry.Counts(component, "compaction-bytes");

    public CountSeries ReadIos { get; } = registry.Counts(component, "read-ios");

    public CountSeries WriteIos { get; } = registry.Counts(component, "write-ios");

    public CountSeries TableScans { get; } = registry.Counts(component, "table-scans");

    public CountSeries DelayedWrites { get; } = registry.Counts(component, "delayed-writes");

    public CountSeries StalledWrites { get; } = registry.Counts(component, "stalled-writes");

    public CountSeries DiskBusy { get; } = registry.Counts(component, "disk-busy");

    public CountSeries DiskTime { get; } = registry.Counts(component, "disk-time");

    public LevelSeries CompactionDebt => field ??= registry.Levels(component, "compaction-debt");

    public LevelSeries StoredBytes { get; } = registry.Levels(component, "stored-bytes");
}
