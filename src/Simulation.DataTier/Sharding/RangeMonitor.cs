using Simulation.Components;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>Periodically checks the load and size of ranges, and requests splits and merges.</summary>
/// <param name="context">The map controller's process.</param>
/// <param name="resharder">The database.</param>
/// <param name="mapStore">Provides the current shard map.</param>
/// <param name="survey">Collects the request count of each key.</param>
/// <param name="measure">Reads the key count and the median key of a range.</param>
/// <param name="done">Called when a check completes.</param>
internal sealed class RangeMonitor(
    IProcessContext context,
    Resharder resharder,
    ShardMapStore mapStore,
    LoadSurvey survey,
    Action<int, Action<long, string?>> measure,
    Action done
)
{
    private readonly AutomaticRanges? _options = resharder.Plan.Partition.IsAutomatic
        ? resharder.Plan.Partition.Automatic
        : null;
    private readonly Dictionary<string, long> _previousLoadByKey = new(StringComparer.Ordinal);
    private readonly List<(long Count, string? Median)> _rangeSizes = [];
    private (string Key, long Load)[] _currentLoads = [];
    private SimTime _loadSince;
    private SimTime _nextCheckAt;
    private long _checkCount;

    /// <summary>Whether ranges are split or merged automatically.</summary>
    public bool IsEnabled => _options is not null;

    /// <summary>Whether the next check is due.</summary>
    public bool IsCheckDue => IsEnabled && Now >= _nextCheckAt;

    private SimTime Now => context.World.Loop.Now;

    private ShardMap Map => mapStore.Ledger.Map;

    /// <summary>Starts a check of all ranges.</summary>
    public void BeginCheck()
    {
        _nextCheckAt = Now + _options!.CheckEvery;
        _checkCount++;

        // Checks use negative round numbers, to distinguish them from the surveys for operator requests.
        survey.Begin(-_checkCount, OnLoadCollected);
    }

    /// <summary>
    /// Processes the load reports, then measures range sizes if a threshold depends on them.
    /// </summary>
    private void OnLoadCollected()
    {
        (string Key, long Load)[] total = survey.KeyLoads;
        _currentLoads =
        [
            .. total.Select(entry =>
                (entry.Key, Math.Max(0, entry.Load - _previousLoadByKey.GetValueOrDefault(entry.Key)))
            ),
        ];
        bool isFirst = _loadSince == SimTime.Zero;
        foreach ((string key, long load) in total)
        {
            _previousLoadByKey[key] = load;
        }

        _rangeSizes.Clear();
        if (isFirst)
        {
            // The first check only establishes the baseline.
            _loadSince = Now;
            done();
        }
        else if (_options is { SplitKeys: null, JoinKeys: null })
        {
            Decide();
        }
        else
        {
            MeasureNext();
        }
    }

    private void MeasureNext()
    {
        int part = _rangeSizes.Count;
        if (part == Map.PartitionCount)
        {
            Decide();
            return;
        }

        measure(part, OnSizeMeasured);
    }

    private void OnSizeMeasured(long count, string? median)
    {
        // Most written keys are among the preloaded ones, if there are any.
        int part = _rangeSizes.Count;
        long preloaded = resharder.Sizes.Of(Map, [part]).Keys;
        _rangeSizes.Add(
            preloaded > count ? (preloaded, resharder.Sizes.MedianKeyOf(Map.Ranges![part])) : (count, median)
        );
        MeasureNext();
    }

    private void Decide()
    {
        RangeTable table = Map.Ranges!;
        RangeLoad[] ranges =
        [
            .. Enumerable
                .Range(0, table.Count)
                .Select(range => new RangeLoad(
                    table[range],
                    _rangeSizes.Count > 0 ? _rangeSizes[range].Count : 0,
                    _rangeSizes.Count > 0 ? _rangeSizes[range].Median : null,
                    _currentLoads.Where(entry => table[range].Contains(entry.Key)).Sum(entry => entry.Load)
                )),
        ];
        SimDuration interval = Now - _loadSince;
        _loadSince = Now;
        RangeDecision? decision = RangeBalancer.Decide(
            ranges,
            _currentLoads,
            resharder.Plan.Rules.SplitsInPlace ? [resharder.ShardCount] : mapStore.Ledger.Members,
            interval,
            _options!
        );

        // Changes that were requested during the check run first.
        done();
        RequestChange(decision);
    }

    private void RequestChange(RangeDecision? decision)
    {
        switch (decision)
        {
            case RangeDecision.Split split:
                context.Announce(ShardMapController.RangeSplit, split.Key);
                resharder.Metrics.Splits.Add();
                bool isInPlace = resharder.Plan.Rules.SplitsInPlace;
                if (isInPlace)
                {
                    resharder.Shards.DeployShard(beside: Map.OwnerOf(split.Key));
                }

                resharder.RequestChange(
                    new ReshardingRequest(ShardChange.Halve, -1, split.Target, _options!.Rate)
                    {
                        Key = split.Key,
                        IsInPlace = isInPlace,
                    }
                );
                break;
            case RangeDecision.Join join:
                context.Announce(ShardMapController.RangesJoined, join.Key);
                resharder.Metrics.Joins.Add();
                resharder.RequestChange(
                    new ReshardingRequest(ShardChange.Join, -1, -1, _options!.Rate) { Key = join.Key }
                );
                break;
            default:
                return;
        }

        _nextCheckAt = Now + _options.CoolDown;
    }
}
