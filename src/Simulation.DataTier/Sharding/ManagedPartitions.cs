using Simulation.Components.Products;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Components.Stores;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// The hash ranges of a managed service, which clients see only through throttling. All replicas in a region share a
/// range's capacity. A split moves no rows, and ranges never merge.
/// </summary>
/// <remarks>
/// Source: Elhemali et al., "Amazon DynamoDB", USENIX ATC 2022, section 4.4; AWS Database Blog, "Scaling DynamoDB",
/// part 3; Azure documentation, "Partitioning and horizontal scaling in Azure Cosmos DB".
/// </remarks>
internal sealed class ManagedPartitions : IThrottle
{
    public const string Throttled = "throttled";

    private const int RangesMax = 16_384;

    /// <summary>The time for which a range keeps its unused capacity.</summary>
    private static readonly SimDuration Burst = 1.Seconds;

    private readonly World _world;
    private readonly string _component;
    private readonly AutomaticRanges _thresholds;
    private readonly Rate? _capacity;
    private readonly long _preloadedKeys;

    /// <summary>The first hash of each range, in ascending order.</summary>
    private readonly List<ulong> _starts;
    private readonly List<HashRange> _ranges;
    private SimTime _checkedAt;
    private SimDuration _checkAfter;

    /// <summary>Creates equal ranges, and enough of them for the preloaded keys.</summary>
    public ManagedPartitions(
        World world,
        string component,
        int ranges,
        AutomaticRanges thresholds,
        Rate? capacity
    )
    {
        _world = world;
        _component = component;
        _thresholds = thresholds;
        _capacity = capacity;
        _checkAfter = thresholds.CheckEvery;
        _preloadedKeys = PreloadedData.In(world)?.SizeOf(component).Keys ?? 0;
        while (_preloadedKeys > (long)ranges * thresholds.SplitKeys && ranges < RangesMax)
        {
            ranges *= 2;
        }

        _starts =
        [
            .. Enumerable.Range(0, ranges).Select(range => ulong.MaxValue / (ulong)ranges * (ulong)range),
        ];
        _ranges = _starts.ConvertAll(_ => new HashRange());
    }

    /// <summary>Whether reads and writes each have the whole capacity. Otherwise they share it.</summary>
    public bool ThrottlesReadsApart { get; init; }

    /// <inheritdoc cref="ProductFeatures.HasBurstCapacity"/>
    public bool HasBurstCapacity { get; init; }

    private SimTime Now => _world.Loop.Now;

    /// <summary>Charges a request to its range, or a query to all ranges. Returns false if it is throttled.</summary>
    public bool TryAdmit(ProcessRef server, KvRequest request)
    {
        if (Now - _checkedAt >= _checkAfter)
        {
            SplitRanges(server);
        }

        if (request.IsOfManyKeys)
        {
            return _ranges.TrueForAll(one => TryCharge(one, server, isRead: true));
        }

        if (request.OfState is not null)
        {
            // A global index has its own capacity.
            return true;
        }

        ulong hash = KeyHash.Of(request.Key);
        int found = _starts.BinarySearch(hash);
        HashRange range = _ranges[found >= 0 ? found : ~found - 1];
        range.RequestsByHash[hash] = range.RequestsByHash.GetValueOrDefault(hash) + 1;
        bool isAdmitted = TryCharge(range, server, KvFunctions.IsRead(request.Function));
        if (
            isAdmitted
            && !KvFunctions.IsRead(request.Function)
            && !PreloadedData.Contains(server, request.Key)
        )
        {
            range.NewKeys.Add(hash);
        }

        return isAdmitted;
    }

    private bool TryCharge(HashRange range, ProcessRef server, bool isRead)
    {
        if (HasBurstCapacity && _capacity is { } capacity)
        {
            (range.Credit ??= new BurstCredit(capacity, range.CreatedAt)).Charge(server, isRead);
        }

        var bucket = QuotaId.Of(server, isRead, ThrottlesReadsApart);
        SimTime usedUntil = range.UsedUntil.GetValueOrDefault(bucket);
        if (usedUntil - Now >= Burst)
        {
            return false;
        }

        range.UsedUntil[bucket] =
            (usedUntil > Now ? usedUntil : Now) + (_capacity?.Interval ?? SimDuration.Zero);
        return true;
    }

    private void SplitRanges(ProcessRef server)
    {
        _checkAfter = _thresholds.CheckEvery;
        for (int index = _ranges.Count - 1; index >= 0; index--)
        {
            HashRange range = _ranges[index];
            if (_ranges.Count < RangesMax && (FindLoadSplit(range) ?? FindSizeSplit(index)) is { } start)
            {
                _starts.Insert(index + 1, start);
                _ranges.Insert(
                    index + 1,
                    new HashRange
                    {
                        CreatedAt = Now,
                        NewKeys = [.. range.NewKeys.Where(hash => hash >= start)],
                    }
                );
                range.NewKeys.RemoveWhere(hash => hash >= start);
                _checkAfter = _thresholds.CoolDown > _checkAfter ? _thresholds.CoolDown : _checkAfter;
                _world.Metrics.Counts(_component, "ranges-split").Add();
                _world.Happenings.Report(ShardMapController.RangeSplit, server, $"hash {start:x16}");
            }

            range.RequestsByHash.Clear();
        }

        _checkedAt = Now;
    }

    /// <summary>Returns the hash that best halves a hot range's load, or null. One hot key cannot be divided.</summary>
    private ulong? FindLoadSplit(HashRange range)
    {
        long total = range.RequestsByHash.Values.Sum();
        if (
            _thresholds.SplitLoad is not { } limit
            || (Int128)limit.Interval.Nanoseconds * total <= (Now - _checkedAt).Nanoseconds
        )
        {
            return null;
        }

        (ulong? best, long leastImbalance, long below) = (null, total, 0);
        foreach ((ulong hash, long requests) in range.RequestsByHash)
        {
            if (Math.Abs(total - (2 * below)) < leastImbalance)
            {
                (best, leastImbalance) = (hash, Math.Abs(total - (2 * below)));
            }

            below += requests;
        }

        return best;
    }

    /// <summary>Returns the middle of a range that has too many keys, or null.</summary>
    private ulong? FindSizeSplit(int index)
    {
        ulong width = (index + 1 < _starts.Count ? _starts[index + 1] : ulong.MaxValue) - _starts[index];
        long keys = _ranges[index].NewKeys.Count + (long)Math.BigMul(width, (ulong)_preloadedKeys, out _);
        return keys > _thresholds.SplitKeys ? _starts[index] + (width / 2) : null;
    }

    private sealed class HashRange
    {
        public SimTime CreatedAt { get; init; }

        /// <summary>The unused capacity that the real service would have kept, or null before any request.</summary>
        public BurstCredit? Credit { get; set; }

        /// <summary>The time up to which each region has spent the range's capacity.</summary>
        public Dictionary<QuotaId, SimTime> UsedUntil { get; } = [];

        /// <summary>The requests since the last check, including throttled ones.</summary>
        public SortedDictionary<ulong, long> RequestsByHash { get; } = [];

        /// <summary>The hashes of the written keys that were not preloaded.</summary>
        public SortedSet<ulong> NewKeys { get; init; } = [];
    }
}
