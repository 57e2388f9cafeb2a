using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding.Partitioning;

/// <summary>A range with its size and recent load.</summary>
/// <param name="Range">The range and its owner.</param>
/// <param name="KeyCount">The number of keys, or 0 if keys are not counted.</param>
/// <param name="MedianKey">The median key, or null if there are too few keys.</param>
/// <param name="Requests">The number of requests in the measurement interval.</param>
internal readonly record struct RangeLoad(KeyRange Range, long KeyCount, string? MedianKey, long Requests);

/// <summary>A decision to split or merge ranges.</summary>
internal closed record RangeDecision
{
    private RangeDecision() { }

    /// <summary>Splits a range and moves its second half to another shard.</summary>
    /// <param name="Key">The first key of the second half.</param>
    /// <param name="Target">The shard that receives the second half.</param>
    public sealed record Split(string Key, int Target) : RangeDecision;

    /// <summary>Merges a range into the preceding one, which keeps its owner.</summary>
    /// <param name="Key">The first key of the range to merge.</param>
    public sealed record Join(string Key) : RangeDecision;
}

/// <summary>
/// Decides when to split or merge ranges, without side effects. Splitting by load has the highest priority,
/// then splitting by size, then merging.
/// </summary>
/// <remarks>
/// Source: Chang et al., "Bigtable", OSDI 2006, section 5.2, by size; Taft et al., "CockroachDB", SIGMOD
/// 2020, section 2.1, by load and for merging.
/// </remarks>
internal static class RangeBalancer
{
    /// <summary>Returns the next split or merge, or null if none is needed.</summary>
    /// <param name="ranges">All ranges in key order.</param>
    /// <param name="keys">The request count of each key in the interval, in ordinal order.</param>
    /// <param name="members">The shards that may own keys, in ascending order.</param>
    /// <param name="interval">The duration of the measurement interval.</param>
    /// <param name="options">The thresholds.</param>
    public static RangeDecision? Decide(
        IReadOnlyList<RangeLoad> ranges,
        IReadOnlyList<(string Key, long Load)> keys,
        IReadOnlyList<int> members,
        SimDuration interval,
        AutomaticRanges options
    ) =>
        ChooseLoadSplit(ranges, keys, members, interval, options)
        ?? ChooseSizeSplit(ranges, members, options)
        ?? ChooseMerge(ranges, interval, options);

    private static RangeDecision? ChooseLoadSplit(
        IReadOnlyList<RangeLoad> ranges,
        IReadOnlyList<(string Key, long Load)> keys,
        IReadOnlyList<int> members,
        SimDuration interval,
        AutomaticRanges options
    )
    {
        if (options.SplitLoad is not { } limit)
        {
            return null;
        }

        foreach (RangeLoad hot in ranges.OrderByDescending(range => range.Requests))
        {
            if (!ExceedsRate(hot.Requests, limit.Interval, interval))
            {
                return null;
            }

            // A single hot key cannot be split. In that case, try the next range.
            (string Key, long Load)[] inside = [.. keys.Where(entry => hot.Range.Contains(entry.Key))];
            if (
                LoadSplit.KeyOf(inside) is { } key
                && LeastLoadedShard(ranges, members, hot.Range.Owner) is { } target
            )
            {
                long moved = inside
                    .Where(entry => string.CompareOrdinal(entry.Key, key) >= 0)
                    .Sum(entry => entry.Load);
                if (LoadOf(ranges, target) + moved < LoadOf(ranges, hot.Range.Owner))
                {
                    return new RangeDecision.Split(key, target);
                }
            }
        }

        return null;
    }

    private static RangeDecision? ChooseSizeSplit(
        IReadOnlyList<RangeLoad> ranges,
        IReadOnlyList<int> members,
        AutomaticRanges options
    )
    {
        foreach (RangeLoad large in ranges.OrderByDescending(range => range.KeyCount))
        {
            if (options.SplitKeys is not { } limit || large.KeyCount <= limit)
            {
                return null;
            }

            int? target = members
                .Where(member => member != large.Range.Owner)
                .OrderBy(member => KeyCountOf(ranges, member))
                .Select(member => (int?)member)
                .FirstOrDefault();
            bool canSplit =
                large.MedianKey is { } median && string.CompareOrdinal(large.Range.First, median) < 0;
            if (canSplit && target is { } other)
            {
                return new RangeDecision.Split(large.MedianKey!, other);
            }
        }

        return null;
    }

    private static RangeDecision? ChooseMerge(
        IReadOnlyList<RangeLoad> ranges,
        SimDuration interval,
        AutomaticRanges options
    )
    {
        if (options is { JoinKeys: null, JoinLoad: null })
        {
            return null;
        }

        for (int right = 1; right < ranges.Count; right++)
        {
            long keys = ranges[right - 1].KeyCount + ranges[right].KeyCount;
            long requests = ranges[right - 1].Requests + ranges[right].Requests;
            bool isSmall = options.JoinKeys is not { } size || keys < size;
            bool isCold =
                options.JoinLoad is not { } load
                || (Int128)requests * load.Interval.Nanoseconds < interval.Nanoseconds;
            if (isSmall && isCold)
            {
                return new RangeDecision.Join(ranges[right].Range.First);
            }
        }

        return null;
    }

    private static bool ExceedsRate(long requests, SimDuration limitInterval, SimDuration interval) =>
        (Int128)requests * limitInterval.Nanoseconds > interval.Nanoseconds;

    private static int? LeastLoadedShard(
        IReadOnlyList<RangeLoad> ranges,
        IReadOnlyList<int> members,
        int owner
    ) =>
        members
            .Where(member => member != owner)
            .OrderBy(member => LoadOf(ranges, member))
            .Select(member => (int?)member)
            .FirstOrDefault();

    private static long LoadOf(IReadOnlyList<RangeLoad> ranges, int shard) =>
        ranges.Where(range => range.Range.Owner == shard).Sum(range => range.Requests);

    private static long KeyCountOf(IReadOnlyList<RangeLoad> ranges, int shard) =>
        ranges.Where(range => range.Range.Owner == shard).Sum(range => range.KeyCount);
}
