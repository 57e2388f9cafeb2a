using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding.Indexing;

/// <summary>The query and index metrics of a database. They survive simulated crashes.</summary>
internal sealed class QueryMetrics(MetricRegistry registry, string component)
{
    private readonly Dictionary<int, SimTime> _ackTimeByWrite = [];

    public CountSeries Queries => field ??= registry.Counts(component, "queries");

    /// <summary>The number of requests sent to shards for queries.</summary>
    public CountSeries ShardRequests => field ??= registry.Counts(component, "query-asks");

    public CountSeries IndexWrites => field ??= registry.Counts(component, "index-writes");

    private SampleSeries IndexLag => field ??= registry.Samples(component, "index-lag");

    private LevelSeries IndexBacklog => field ??= registry.Levels(component, "index-behind");

    /// <summary>The metric definitions that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> All { get; } =
    [
        ComponentMetric.WorkCount("queries", "Completed queries by attribute or key range."),
        ComponentMetric.WorkCount(
            "query-asks",
            "Requests sent to shards for queries. Divide by queries to get the fan-out."
        ),
        ComponentMetric
            .WorkCount(
                "index-writes",
                "Updates to a global index. Divide by writes to get the write amplification."
            )
            .AsMechanism("a write also had to update the global index"),
        ComponentMetric
            .Samples(
                "index-lag",
                MetricUnit.Duration,
                "The time from acknowledging a write until the asynchronous global index reflects it."
            )
            .WaitingIn("index-behind"),
        ComponentMetric.Backlog(
            "index-behind",
            "Acknowledged writes that the asynchronous global index does not reflect yet."
        ),
    ];

    /// <summary>Records that a write was acknowledged and is waiting to be indexed.</summary>
    public void RecordAcknowledged(int write, SimTime now)
    {
        if (_ackTimeByWrite.TryAdd(write, now))
        {
            IndexBacklog.Add(1);
        }
    }

    /// <summary>Records that the index reflects a write or a later version of its record.</summary>
    /// <returns>The time since the write was acknowledged, or null if it has not been.</returns>
    public SimDuration? RecordIndexed(int write, SimTime now)
    {
        bool isAcknowledged = _ackTimeByWrite.TryGetValue(write, out SimTime since);
        _ackTimeByWrite[write] = SimTime.MaxValue;
        if (isAcknowledged && since != SimTime.MaxValue)
        {
            IndexBacklog.Add(-1);
            IndexLag.Record(now - since);
            return now - since;
        }

        return null;
    }
}
