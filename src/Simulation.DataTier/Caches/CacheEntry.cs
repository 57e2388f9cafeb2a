using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>A cached value and its metadata.</summary>
internal sealed class CacheEntry
{
    public required string Key { get; init; }

    /// <summary>The index that identifies this entry to the eviction policy.</summary>
    public required int Slot { get; init; }

    /// <summary>The cached value, or nil for a negative entry.</summary>
    public Value Value { get; set; }

    /// <summary>The operation that wrote the value to the cache or to its store, or null if it is unknown.</summary>
    public int? Write { get; set; }

    /// <summary>The memory that the entry uses, including its key.</summary>
    public long SizeBytes { get; set; }

    /// <summary>The expiry time on the node's clock.</summary>
    public SimTime ExpiresAt { get; set; }

    /// <summary>The duration of the load that produced the value.</summary>
    public long LoadNanoseconds { get; set; }

    /// <summary>
    /// The deadline of the refresh in progress. After it, another reader may start a refresh.
    /// </summary>
    public SimTime RefreshDeadline { get; set; }

    /// <summary>The time, on the node's clock, at which the value was known to match the store.</summary>
    public SimTime ValidFrom { get; set; }

    /// <summary>The simulation time of the last hit. Only near caches record it.</summary>
    public SimTime ServedAt { get; set; }

    /// <summary>The number of lookups that found this entry.</summary>
    public long Hits { get; set; }
}
