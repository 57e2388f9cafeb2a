using System.Globalization;
using Simulation.Kernel.Metrics;

namespace Simulation.DataTier.Sharding;

/// <summary>The metrics of one shard.</summary>
internal sealed class ShardMetrics(MetricRegistry registry, string component, int shard)
{
    private readonly (string, string) _label = ("shard", shard.ToString(CultureInfo.InvariantCulture));

    public CountSeries Reads { get; } = registry.Counts(component, "reads", Label(shard));

    /// <summary>Completed requests other than reads.</summary>
    public CountSeries Writes { get; } = registry.Counts(component, "writes", Label(shard));

    /// <summary>Requests rejected because the queue was full.</summary>
    public CountSeries Rejected { get; } = registry.Counts(component, "rejected", Label(shard));

    /// <summary>Reads that shared the result of another read.</summary>
    public CountSeries CoalescedReads => field ??= registry.Counts(component, "coalesced", Label(shard));

    /// <summary>The time from a request's arrival at the shard to its reply.</summary>
    public SampleSeries Latency { get; } = registry.Samples(component, "latency", Label(shard));

    /// <summary>
    /// Creates a gauge for one replica's queue. The shard's metric is the sum over its replicas.
    /// </summary>
    public QueueGauge NewGauge() => new(registry.Levels(component, "queue", _label));

    private static (string, string) Label(int shard) =>
        ("shard", shard.ToString(CultureInfo.InvariantCulture));
}

/// <summary>One replica's contribution to a queue length metric. It survives simulated crashes.</summary>
internal sealed class QueueGauge(LevelSeries level)
{
    private int _length;

    /// <summary>Sets the replica's current queue length.</summary>
    public void Set(int length)
    {
        if (length != _length)
        {
            level.Add(length - _length);
            _length = length;
        }
    }
}

/// <summary>The routing and resharding metrics of a sharded store.</summary>
internal sealed class ReshardingMetrics(MetricRegistry registry, string component)
{
    private readonly HashSet<string> _writtenKeys = new(StringComparer.Ordinal);

    /// <summary>Redirects to the shard that owns the key.</summary>
    public CountSeries Redirects { get; } = registry.Counts(component, "moved");

    /// <summary>Requests that clients routed with a stale map.</summary>
    public CountSeries StaleMaps => field ??= registry.Counts(component, "stale-maps");

    /// <summary>Maps sent to clients.</summary>
    public CountSeries MapsSent => field ??= registry.Counts(component, "maps-told");

    /// <summary>Replies from a shard that no longer owned the key.</summary>
    public CountSeries Misrouted { get; } = registry.Counts(component, "misrouted");

    /// <summary>Keys migrated between shards.</summary>
    public CountSeries KeysMoved { get; } = registry.Counts(component, "keys-moved");

    /// <summary>Keys that were ever written.</summary>
    private LevelSeries TotalKeys => field ??= registry.Levels(component, "keys");

    /// <summary>Ranges split automatically.</summary>
    public CountSeries Splits => field ??= registry.Counts(component, "ranges-split");

    /// <summary>Ranges merged automatically.</summary>
    public CountSeries Joins => field ??= registry.Counts(component, "ranges-joined");

    /// <summary>Replicas moved.</summary>
    public CountSeries ReplicasMoved => field ??= registry.Counts(component, "replicas-moved");

    /// <summary>Keys copied with replicas that moved.</summary>
    public CountSeries ReplicaKeysMoved => field ??= registry.Counts(component, "replica-keys-moved");

    /// <summary>Partitions migrated between shards.</summary>
    public CountSeries PartitionsMoved { get; } = registry.Counts(component, "parts-moved");

    /// <summary>Bytes copied by migrations and replica moves.</summary>
    public CountSeries BytesMoved { get; } = registry.Counts(component, "bytes-moved");

    /// <summary>Moved bytes that their former owners have not deleted.</summary>
    public LevelSeries OrphanedBytes => field ??= registry.Levels(component, "orphaned-bytes");

    /// <summary>How long a partition was unavailable during its migration.</summary>
    public SampleSeries FreezeTime { get; } = registry.Samples(component, "freeze-time");

    /// <summary>The duration of a resharding operation.</summary>
    public SampleSeries ReshardingTime { get; } = registry.Samples(component, "move-time");

    /// <summary>Records a committed write, to count distinct keys.</summary>
    public void RecordWrite(string key)
    {
        if (_writtenKeys.Add(key))
        {
            TotalKeys.Add(1);
        }
    }

    /// <summary>
    /// Registers the counters of the enabled features, so that they report zero instead of being absent.
    /// </summary>
    public void RegisterCounters(RoutingRule routing, bool isAutomatic)
    {
        if (routing == RoutingRule.Client)
        {
            _ = (StaleMaps, MapsSent);
        }

        if (isAutomatic)
        {
            _ = (Splits, Joins);
        }
    }

    /// <summary>The metric definitions that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> All { get; } =
    [
        ComponentMetric.WorkCount("reads", "Reads that a shard answered.", "shard") with
        {
            IsLoad = true,
        },
        ComponentMetric.WorkCount("writes", "Writes that a shard answered.", "shard") with
        {
            IsLoad = true,
        },
        ComponentMetric
            .Count("rejected", MetricUnit.Count, "Requests rejected because the queue was full.", "shard")
            .RestingOn("reads", "writes"),
        ComponentMetric
            .WorkCount("coalesced", "Reads that shared the result of another read of the same key.", "shard")
            .AsMechanism("a read shared the result of another read of its key"),
        ComponentMetric
            .Samples(
                "latency",
                MetricUnit.Duration,
                "The time from a request's arrival at its shard to the reply.",
                "shard"
            )
            .RestingOn("reads", "writes")
            .WaitingIn("queue"),
        ComponentMetric.WorkLevel("queue", "Requests waiting in a shard's queue.", "shard"),
        ComponentMetric.WorkCount("moved", "Redirects to the shard that owns the key."),
        ComponentMetric
            .WorkCount(
                "stale-maps",
                "Requests that clients routed with a stale shard map. Each client received the newer map."
            )
            .AsMechanism("a client with an outdated shard map was redirected, and got the new map"),
        ComponentMetric.Count(
            "maps-told",
            MetricUnit.Count,
            "Shard maps sent to clients that use client routing, including each client's first map."
        ),
        ComponentMetric.WorkCount("misrouted", "Replies from a shard that no longer owned the key."),
        ComponentMetric.Count("keys-moved", MetricUnit.Count, "Keys migrated between shards."),
        ComponentMetric.Level(
            "keys",
            MetricUnit.Count,
            "Distinct keys written. keys_moved is the fraction of all keys that moved."
        ),
        ComponentMetric.Count("parts-moved", MetricUnit.Count, "Slots or ranges migrated between shards."),
        ComponentMetric
            .Count("ranges-split", MetricUnit.Count, "Ranges split automatically.")
            .AsMechanism("a range was split automatically, so that its keys could move apart"),
        ComponentMetric.Count("ranges-joined", MetricUnit.Count, "Ranges merged automatically."),
        ComponentMetric.Count("replicas-moved", MetricUnit.Count, "Replicas moved to another node."),
        ComponentMetric.Count(
            "replica-keys-moved",
            MetricUnit.Count,
            "Keys copied with replicas that moved to another node."
        ),
        ComponentMetric.Count(
            "bytes-moved",
            MetricUnit.Bytes,
            "Data copied by migrations and replica moves."
        ),
        ComponentMetric.Level(
            "orphaned-bytes",
            MetricUnit.Bytes,
            "Moved data that its former shards have not deleted yet."
        ),
        ComponentMetric.Samples(
            "freeze-time",
            MetricUnit.Duration,
            "How long a slot or range was unavailable during its migration."
        ),
        ComponentMetric.Samples("move-time", MetricUnit.Duration, "The duration of a resharding operation."),
    ];
}
