using Simulation.Components.Stores;
using Simulation.DataTier.Sharding.Partitioning;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// An immutable set of hash slots or key ranges that a query reads. Ranges are identified by their keys,
/// because their indexes change when a range is split.
/// </summary>
internal sealed class PartitionSet
{
    private readonly bool[] _hasSlot;

    private PartitionSet(int slotCount, IReadOnlyList<int> slots, IReadOnlyList<KeyRange> ranges)
    {
        Slots = slots;
        Ranges = ranges;
        _hasSlot = new bool[slotCount];
        foreach (int slot in slots)
        {
            _hasSlot[slot] = true;
        }
    }

    /// <summary>The slots in ascending order. Empty with range partitioning.</summary>
    public IReadOnlyList<int> Slots { get; }

    /// <summary>The key ranges, whose owners are ignored. Empty with hash partitioning.</summary>
    public IReadOnlyList<KeyRange> Ranges { get; }

    public bool IsEmpty => Slots.Count == 0 && Ranges.Count == 0;

    /// <summary>Returns whether a key is in one of the partitions.</summary>
    public bool Contains(string key) =>
        _hasSlot.Length > 0
            ? _hasSlot[SlotPlacement.SlotOf(key, _hasSlot.Length)]
            : Ranges.Any(range => range.Contains(key));

    /// <summary>
    /// Returns the partitions that can hold keys in an inclusive range. With hash partitioning, that is all
    /// slots.
    /// </summary>
    /// <param name="map">The shard map.</param>
    /// <param name="first">The first key, or null for no lower bound.</param>
    /// <param name="last">The last key, or null for no upper bound.</param>
    public static PartitionSet Of(ShardMap map, string? first = null, string? last = null)
    {
        if (map.Ranges is not { } ranges)
        {
            return new PartitionSet(map.Slots.Count, [.. Enumerable.Range(0, map.Slots.Count)], []);
        }

        (int from, int to) = (first is null ? 0 : ranges.IndexOf(first), LastIndexOf(ranges, last));
        return new PartitionSet(
            0,
            [],
            [.. Enumerable.Range(from, Math.Max(0, to - from + 1)).Select(at => ranges[at])]
        );
    }

    /// <summary>Returns a scan of only these partitions.</summary>
    public KeyScan Restrict(KeyScan scan) =>
        _hasSlot.Length > 0
            ? scan with
            {
                Owns = Contains,
            }
            : scan with
            {
                Ranges = [.. Ranges.Select(range => (range.First, range.End))],
            };

    /// <summary>Groups the partitions by owner, in ascending shard order.</summary>
    public IReadOnlyList<(int Shard, PartitionSet Parts)> GroupByShard(ShardMap map)
    {
        if (map.Ranges is not { } ranges)
        {
            return
            [
                .. Slots
                    .GroupBy(map.OwnerOf)
                    .OrderBy(group => group.Key)
                    .Select(group => (group.Key, new PartitionSet(_hasSlot.Length, [.. group], []))),
            ];
        }

        return
        [
            .. Ranges
                .SelectMany(range => SplitByOwner(ranges, range))
                .GroupBy(range => range.Owner)
                .OrderBy(group => group.Key)
                .Select(group => (group.Key, new PartitionSet(0, [], [.. group]))),
        ];
    }

    /// <summary>Returns whether a shard owns all of the partitions.</summary>
    public bool IsOwned(ShardMap map, int shard) =>
        map.Ranges is { } ranges
            ? Ranges.All(range => SplitByOwner(ranges, range).All(piece => piece.Owner == shard))
            : Slots.All(slot => map.Slots[slot] == shard);

    /// <summary>Returns whether this set overlaps a partition of <paramref name="map"/>.</summary>
    public bool Overlaps(ShardMap map, int part) =>
        map.Ranges is { } ranges
            ? part < ranges.Count
                && Ranges.Any(range =>
                    ranges.IndexOf(range.First) <= part && part <= LastIndexBefore(ranges, range.End)
                )
            : part < _hasSlot.Length && _hasSlot[part];

    /// <summary>
    /// Returns the partitions of <paramref name="map"/> that this set overlaps, in ascending order.
    /// </summary>
    public IEnumerable<int> PartitionsIn(ShardMap map) =>
        Enumerable.Range(0, map.PartitionCount).Where(part => Overlaps(map, part));

    private static IEnumerable<KeyRange> SplitByOwner(RangeTable ranges, KeyRange range)
    {
        int last = LastIndexBefore(ranges, range.End);
        for (int at = ranges.IndexOf(range.First); at <= last; at++)
        {
            KeyRange piece = ranges[at];
            yield return new KeyRange(
                string.CompareOrdinal(piece.First, range.First) < 0 ? range.First : piece.First,
                IsBefore(range.End, piece.End) ? range.End : piece.End,
                piece.Owner
            );
        }
    }

    /// <summary>
    /// Returns the index of the last range that starts before <paramref name="end"/>. A null end means no
    /// upper bound.
    /// </summary>
    private static int LastIndexBefore(RangeTable ranges, string? end)
    {
        if (end is null)
        {
            return ranges.Count - 1;
        }

        int at = ranges.IndexOf(end);
        return string.Equals(ranges[at].First, end, StringComparison.Ordinal) ? at - 1 : at;
    }

    private static int LastIndexOf(RangeTable ranges, string? last) =>
        last is null ? ranges.Count - 1 : ranges.IndexOf(last);

    private static bool IsBefore(string? end, string? other) =>
        end is not null && (other is null || string.CompareOrdinal(end, other) < 0);
}
