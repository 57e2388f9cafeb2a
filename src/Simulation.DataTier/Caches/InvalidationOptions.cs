using Simulation.DataTier.Caches.Eviction;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>How caches are invalidated after a write.</summary>
internal enum InvalidationRule
{
    /// <summary>
    /// The writer sends one delete to the key's cache nodes. Near caches keep the key until it expires.
    /// </summary>
    None,

    /// <summary>
    /// The writer also sends one invalidation to every application. If it is lost, the entry stays stale.
    /// </summary>
    Lossy,

    /// <summary>
    /// The writer resends invalidations to cache nodes and applications until they acknowledge them.
    /// </summary>
    Reliable,

    /// <summary>
    /// Readers revalidate cached values against the store. Other applications receive no invalidations.
    /// </summary>
    Version,
}

/// <summary>The options of <c>near:</c>, a small in-process cache in each application.</summary>
internal sealed record NearCacheOptions
{
    [Option("The maximum number of entries in each application's near cache.", Min = "1")]
    [Decision]
    public int Entries { get; init; } = 100;

    [Option("The eviction policy: lru, lfu, fifo, random, slru, s3-fifo, w-tiny-lfu or arc.")]
    public EvictionKind Evict { get; init; }

    [Option("The time to live of an entry. If off, an entry stays until it is invalidated or evicted.")]
    [Decision("1s")]
    public SimDuration? Ttl { get; init; } = 5.Seconds;

    [Option(
        "The maximum fraction by which each entry's TTL is randomly shortened.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio TtlJitter { get; init; }

    /// <summary>Returns the cache's options with the near cache's limits applied.</summary>
    internal CacheOptions ApplyTo(CacheOptions options) =>
        options with
        {
            Entries = Entries,
            Evict = Evict,
            Ttl = Ttl,
            TtlJitter = TtlJitter,
            Memory = null,
        };
}

/// <summary>The options of <c>invalidate:</c>.</summary>
internal sealed record InvalidationOptions
{
    [Option(
        "The invalidation method: none, lossy (sent once), reliable (resent until acknowledged) or "
            + "version (readers revalidate against the store)."
    )]
    [Decision]
    public InvalidationRule By { get; init; }

    [Option(
        "How long to wait for an acknowledgement before resending an invalidation, with 'by: " + "reliable'.",
        Min = "1ms"
    )]
    public SimDuration RepeatAfter { get; init; } = 100.Milliseconds;

    [Option(
        "The maximum number of pending invalidations per receiver, with 'by: reliable'. On overflow, "
            + "the receiver clears its whole cache instead.",
        Min = "1"
    )]
    public int Limit { get; init; } = 1_000;

    [Option("How long a loaded or revalidated entry is served without revalidation, with 'by: version'.")]
    [Decision]
    public SimDuration ValidFor { get; init; } = SimDuration.Zero;
}
