using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.DataTier.Caches.Eviction;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>
/// The caching pattern, which determines whether the application or the cache accesses the store.
/// </summary>
internal enum CachePattern
{
    /// <summary>
    /// The application loads missing keys into the cache, and deletes an entry after writing its key.
    /// </summary>
    CacheAside,

    /// <summary>
    /// The cache loads missing keys. It forwards a write to the store and then drops the entry.
    /// </summary>
    ReadThrough,

    /// <summary>The cache forwards each write to the store and keeps the new value.</summary>
    WriteThrough,

    /// <summary>The cache acknowledges a write immediately and flushes it to the store later.</summary>
    WriteBehind,

    /// <summary>
    /// Like cache-aside, but writes bypass the cache, so entries stay stale until they expire.
    /// </summary>
    WriteAround,

    /// <summary>
    /// Like read-through, but an entry that is read shortly before it expires is reloaded in the background.
    /// </summary>
    RefreshAhead,
}

/// <summary>
/// The protection against cache stampedes, in which many readers load the same expired key at once.
/// </summary>
internal enum CacheDefence
{
    /// <summary>No protection.</summary>
    None,

    /// <summary>Concurrent misses for a key share one load (request coalescing).</summary>
    SingleFlight,

    /// <summary>
    /// Each reader may reload a key early, with a probability that rises as the expiry approaches.
    /// </summary>
    EarlyRefresh,

    /// <summary>An expired entry is still served while one reader reloads it.</summary>
    StaleWhileRevalidate,

    /// <summary>Only the holder of a key's lease may load and fill it. A delete revokes the lease.</summary>
    Leases,
}

/// <summary>A deliberate bug that lets a scenario verify that its checker detects it.</summary>
internal enum PlantedCacheBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>An application serves the cached value if its revalidation against the store fails.</summary>
    StaleIfError,
}

/// <summary>The options of a <c>cache</c> component.</summary>
internal sealed record CacheOptions : IValidatedOptions, IConditionalOptions, ICacheOptions, ICpuOptions
{
    private readonly SimDuration? _timeout;
    private readonly SimDuration? _storeTimeout;

    [Option(
        "The component that backs the cache. May be omitted if the scenario has exactly one database "
            + "or kv-store.",
        Names = NameKind.Component,
        Evident = ComponentPart.Store,
        SuggestedFor = "backend"
    )]
    public required string Of { get; init; }

    [Option(
        "The nodes, regions, zones or clouds to run on. Each selected node runs one cache node and "
            + "one application.",
        Names = NameKind.Place,
        Default = "all nodes"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "The number of cache nodes, chosen from 'runs-on' by 'placement'.",
        Min = "1",
        Default = "all nodes in 'runs-on'"
    )]
    [Decision]
    public int? Nodes { get; init; }

    [Option(
        "The caching pattern. With cache-aside, the application fills entries and deletes them after a write, "
            + "which write-around omits. With the others, the key's cache node calls the store, and discards a "
            + "load that a write overtook. A write drops the entry with read-through, and replaces it with "
            + "write-through. write-behind also acknowledges it before the store has it. refresh-ahead is "
            + "read-through that reloads an entry shortly before it expires.",
        SuggestedFor = "strategy"
    )]
    [Decision(IsMain = true)]
    public CachePattern Pattern { get; init; }

    [Option(
        "The maximum number of entries per cache node.",
        Key = "entries",
        Min = "1",
        Default = "1000, or unlimited with 'memory'"
    )]
    [Decision("10000", "100000")]
    public int? EntriesMax { get; init; }

    /// <summary>The effective value of <see cref="EntriesMax"/>.</summary>
    public int Entries
    {
        get => EntriesMax ?? (Memory is null ? 1_000 : int.MaxValue);
        init => EntriesMax = value;
    }

    [Option("The memory limit per cache node. If off, only 'entries' limits the cache.")]
    [Decision]
    public ByteSize? Memory { get; init; }

    [Option(
        "The size of an entry, excluding its key, as counted against 'memory'.",
        Default = "the workload's 'value' size, or 1KiB if it has none"
    )]
    public ByteSize? EntrySize { get; init; }

    [Option(
        "Whether the cache starts with as many preloaded keys as fit, the most read first. They expire at random "
            + "times within 'ttl'. A node that restarts is empty. Requires a workload with 'keys: {preload: true}'."
    )]
    [Decision]
    public bool Warm { get; init; }

    [Option("The eviction policy: lru, lfu, fifo, random, slru, s3-fifo, w-tiny-lfu or arc.")]
    [Decision]
    public EvictionKind Evict { get; init; }

    [Option("The time to live of an entry. If off, an entry stays until it is deleted or evicted.")]
    [Decision("1m", IsMain = true)]
    public SimDuration? Ttl { get; init; } = 60.Seconds;

    [Option(
        "The maximum fraction by which each entry's TTL is randomly shortened.",
        Min = "0%",
        Max = "100%"
    )]
    [Decision("20%", "50%")]
    public Ratio TtlJitter { get; init; }

    [Option("How long the cache remembers that a key has no value. If off, missing keys are not cached.")]
    [Decision("10s")]
    public SimDuration? NegativeTtl { get; init; }

    [Option(
        "The protection against cache stampedes and stale sets: none, single-flight, early-refresh, "
            + "stale-while-revalidate or leases."
    )]
    [Decision(IsMain = true)]
    public CacheDefence Defence { get; init; }

    [Option("How long an expired entry is still served with 'defence: stale-while-revalidate'.")]
    [Decision]
    public SimDuration StaleFor { get; init; } = 10.Seconds;

    [Option(
        "How early entries are reloaded with 'defence: early-refresh', as the XFetch beta in "
            + "hundredths. 100 is optimal for exponentially distributed load times.",
        Min = "1"
    )]
    public int Eagerness { get; init; } = 100;

    [Option("How long a lease lasts before another reader can acquire it, with 'defence: leases'.")]
    [Decision]
    public SimDuration LeaseTime { get; init; } = 2.Seconds;

    [Option(
        "How long a write stays in the cache before it is flushed to the store, with 'pattern: "
            + "write-behind'."
    )]
    [Decision]
    public SimDuration FlushAfter { get; init; } = 1.Seconds;

    [Option("How keys are partitioned across the cache nodes.")]
    public CachePartitionOptions Partition { get; init; } = new();

    [Option(
        "The number of virtual nodes per cache node on the consistent hash ring.",
        Min = "1",
        Max = "4096"
    )]
    public int VirtualNodes { get; init; } = 64;

    [Option(
        "The number of cache nodes that hold each entry. Reads use the nearest copy that responds. Fills and "
            + "invalidations go to all copies. A value above 1 requires pattern cache-aside or write-around.",
        Min = "1",
        Max = "16"
    )]
    [Decision(IsMain = true)]
    public int Replicas { get; init; } = 1;

    [Option("How to place cache nodes and an entry's copies" + PlacementOptions.Choices)]
    public PlacementOptions Placement { get; init; } = new();

    [Option("A small in-process cache in each application, checked before the cache nodes.")]
    [Decision("off")]
    public NearCacheOptions? Near { get; init; }

    [Option("How caches are invalidated after a write.")]
    public InvalidationOptions Invalidate { get; init; } = new();

    [Option(
        "The time a cache node spends on each message, handling one message at a time. If off, "
            + "messages take no time."
    )]
    public Distribution? ServiceTime { get; init; }

    [Option(
        "The time a cache node spends on each message, with unlimited concurrency. Cannot be "
            + "combined with 'service-time'."
    )]
    public Distribution? Latency { get; init; }

    [Option(CpuOptions.Summary)]
    public CpuOptions? Cpu { get; init; }

    CpuPlan? ICpuOptions.CpuPlan =>
        Cpu is null
            ? null
            : new(Cpu, new ProductCpu(), RunsOn)
            {
                ConflictingKey = ServiceTime is null ? null : "service-time",
            };

    [Option(
        "How long the application waits for a cache node before it falls back to the store, or fails a "
            + "script's call. A service "
            + "that cannot reach the application waits for its own timeout.",
        Default = "50ms, or the timeout that is set for a step with 'on-miss' or a script's call if that is longer"
    )]
    [Decision]
    public SimDuration Timeout
    {
        get => _timeout ?? 50.Milliseconds;
        init => _timeout = value;
    }

    [Option(
        "The timeout for a call to the store, including retries.",
        Min = "1ms",
        Default = "1s, or the timeout that a calling service sets if that is longer"
    )]
    [Decision]
    public SimDuration StoreTimeout
    {
        get => _storeTimeout ?? 1.Seconds;
        init => _storeTimeout = value;
    }

    [Option(
        "A deliberate bug for testing the checkers: stale-if-error (an entry is served although its "
            + "revalidation failed). Requires 'invalidate: {by: version}'."
    )]
    public PlantedCacheBug Planted { get; init; }

    /// <inheritdoc/>
    SimDuration ICacheOptions.EntryLifetime =>
        new[] { Ttl, NegativeTtl }.Max().GetValueOrDefault()
        + (Defence == CacheDefence.StaleWhileRevalidate ? StaleFor : SimDuration.Zero)
        + (Near?.Ttl ?? SimDuration.Zero);

    /// <summary>Whether the cache node, rather than the application, accesses the store.</summary>
    internal bool CacheAccessesStore =>
        Pattern
            is CachePattern.ReadThrough
                or CachePattern.WriteThrough
                or CachePattern.WriteBehind
                or CachePattern.RefreshAhead;

    /// <inheritdoc/>
    IEnumerable<OptionCondition> IConditionalOptions.Conditions =>
        [
            OptionCondition.Requires("'memory'", Memory is not null, "entry-size"),
            OptionCondition.Requires(
                "'partition: {by: hash}'",
                Partition.By == CachePartitionRule.Hash,
                "virtual-nodes"
            ),
            OptionCondition.Requires(
                "'defence: stale-while-revalidate'",
                Defence == CacheDefence.StaleWhileRevalidate,
                "stale-for"
            ),
            OptionCondition.Requires(
                "'defence: early-refresh'",
                Defence == CacheDefence.EarlyRefresh,
                "eagerness"
            ),
            OptionCondition.Requires("'defence: leases'", Defence == CacheDefence.Leases, "lease-time"),
            OptionCondition.Requires(
                "'pattern: write-behind'",
                Pattern == CachePattern.WriteBehind,
                "flush-after"
            ),
            OptionCondition.Requires(
                "'by: reliable'",
                Invalidate.By == InvalidationRule.Reliable,
                "invalidate.repeat-after",
                "invalidate.limit"
            ),
            OptionCondition.Requires(
                "'by: version'",
                Invalidate.By == InvalidationRule.Version,
                "invalidate.valid-for",
                "planted"
            ),
        ];

    /// <inheritdoc/>
    string? ICacheOptions.LoadingSetting =>
        CacheAccessesStore ? $"pattern: {KebabCase.Of(Pattern.ToString())}"
        : Defence is not (CacheDefence.None or CacheDefence.Leases)
            ? $"defence: {KebabCase.Of(Defence.ToString())}"
        : Near is not null ? "near"
        : Invalidate.By == InvalidationRule.Version ? "invalidate: {by: version}"
        : null;

    /// <summary>A setting that only concerns the cache's own access to its store, or null if there is none.</summary>
    internal string? StoreSetting =>
        Pattern != CachePattern.CacheAside ? "pattern"
        : Defence != CacheDefence.None ? "defence"
        : NegativeTtl is not null ? "negative-ttl"
        : Invalidate.By == InvalidationRule.Version
        || (Near is null && Invalidate.By != InvalidationRule.None)
            ? "invalidate"
        : null;

    /// <summary>Returns how long a read waits for a cache node. The caller that falls back decides.</summary>
    internal SimDuration LookupTimeoutFor(KvRequest request) =>
        _timeout is null && request.CacheAccess != CacheAccess.None
            ? request.ExtendDefault(Timeout)
            : Timeout;

    /// <summary>
    /// Returns whether an entry must be revalidated. Without a validity period it always must, even if its age is
    /// negative because the clock has jumped back.
    /// </summary>
    internal bool NeedsRevalidation(SimDuration age) =>
        Invalidate is { By: InvalidationRule.Version, ValidFor: var validFor }
        && (validFor == SimDuration.Zero || age >= validFor);

    /// <summary>Returns the timeout of a request that a cache node may pass to the store.</summary>
    internal SimDuration NodeTimeoutFor(KvRequest request) =>
        request.Function == KvFunction.Read ? Timeout + StoreTimeout : StoreTimeout;

    /// <summary>Returns the timeout of a call to a store for a client's request.</summary>
    internal SimDuration StoreTimeoutFor(KvRequest request) =>
        _storeTimeout ?? request.ExtendDefault(StoreTimeout);

    /// <inheritdoc/>
    long ICacheOptions.EntriesPerNode(long? valueBytes) =>
        Math.Min(
            Entries,
            Memory?.Bytes / (1 + (EntrySize?.Bytes ?? valueBytes ?? CacheTable.DefaultEntryBytes))
                ?? long.MaxValue
        );

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Defence == CacheDefence.Leases && CacheAccessesStore)
        {
            yield return (
                "defence",
                "leases require the application to fill the cache: use 'pattern: cache-aside'"
            );
        }

        if (Ttl is null && Pattern is CachePattern.RefreshAhead or CachePattern.WriteAround)
        {
            yield return ("ttl", "refresh-ahead and write-around require entries to expire: set 'ttl'");
        }

        if (Latency is not null && ServiceTime is not null)
        {
            yield return ("latency", "'latency' and 'service-time' cannot be combined: remove one of them");
        }

        foreach ((string, string) problem in ValidateCopies().Concat(CpuPlan.Validate(this)))
        {
            yield return problem;
        }
    }

    private IEnumerable<(string Key, string Message)> ValidateCopies()
    {
        if (Replicas > 1 && CacheAccessesStore)
        {
            yield return (
                "replicas",
                "'replicas' above 1 requires 'pattern: cache-aside' or 'write-around', "
                    + $"not '{KebabCase.Of(Pattern.ToString())}': change 'pattern', or remove 'replicas'"
            );
        }

        if (Replicas > 1 && Defence == CacheDefence.Leases)
        {
            yield return (
                "replicas",
                "leases require a single copy of each entry: remove 'replicas' or 'defence: leases'"
            );
        }

        if (Invalidate.By is InvalidationRule.Lossy or InvalidationRule.Reliable)
        {
            if (Pattern == CachePattern.WriteAround)
            {
                yield return (
                    "invalidate",
                    "write-around sends no invalidations: use 'pattern: cache-aside'"
                );
            }

            if (Near is null && (Invalidate.By == InvalidationRule.Lossy || CacheAccessesStore))
            {
                yield return (
                    "invalidate",
                    "with these settings, invalidations go only to near caches: set 'near'"
                );
            }
        }

        if (
            Invalidate.By == InvalidationRule.Version
            && (CacheAccessesStore || Defence == CacheDefence.Leases)
        )
        {
            yield return (
                "invalidate",
                "'by: version' requires the application to revalidate against the store: use 'pattern: "
                    + "cache-aside' without leases"
            );
        }
    }
}
