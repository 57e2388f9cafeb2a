using Simulation.Components;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>The replicated state of the map's Raft group: the shard map and the change in progress.</summary>
/// <param name="Map">The shard map.</param>
/// <param name="Members">The shards that should own keys, in ascending order.</param>
/// <param name="ChangesStarted">The number of requested operations that have started.</param>
/// <param name="Targets">The owner of each partition once the change completes. Empty between
/// changes.</param>
internal sealed record MapLedger(
    ShardMap Map,
    IReadOnlyList<int> Members,
    int ChangesStarted,
    IReadOnlyList<int> Targets
) : ISized
{
    /// <summary>The time at which the latest change began.</summary>
    public SimTime ChangeBegun { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes => Map.SizeBytes + (Payload.Number * Targets.Count);

    /// <summary>The batch that is being moved or cleaned up, or null for none.</summary>
    public MoveBatch? Batch { get; init; }

    /// <summary>The replica move in progress, or null for none.</summary>
    public Relocation? Relocation { get; init; }

    /// <summary>Returns the next partition that is not on its target shard, or -1 if there is none.</summary>
    public int NextPartitionToMove()
    {
        for (int part = 0; part < Targets.Count; part++)
        {
            if (Targets[part] != Map.OwnerOf(part))
            {
                return part;
            }
        }

        return -1;
    }

    /// <summary>Plans the rebalancing after a shard is added or removed.</summary>
    public MapLedger ForMembers(IReadOnlyList<int> members, PartitionOptions options) =>
        this with
        {
            Members = members,
            Targets = Map.Ranges is null
                ? SlotPlacement.Place(options.By, options.VirtualNodes, members, Map.Slots)
                : ReassignRanges(members),
        };

    /// <summary>Plans moving half of a shard's load to a new shard.</summary>
    /// <param name="shard">The shard to split, or -1 for the busiest.</param>
    /// <param name="newShard">The new shard.</param>
    /// <param name="parts">The request count of each partition.</param>
    /// <param name="keys">The request count of each key in ordinal order, if partitioning is by
    /// range.</param>
    public MapLedger ForSplit(
        int shard,
        int newShard,
        IReadOnlyList<long> parts,
        IReadOnlyList<(string Key, long Load)> keys
    )
    {
        int split = shard >= 0 ? shard : FindHottestShard(parts);
        int[] members = [.. Members.Append(newShard).Distinct().Order()];
        return Map.Ranges is { } ranges
            ? SplitRange(ranges, split, newShard, keys, parts) with
            {
                Members = members,
            }
            : this with
            {
                Members = members,
                Targets = HalveSlots(split, newShard, parts),
            };
    }

    /// <summary>
    /// Plans splitting a range at <paramref name="key"/> and moving the upper part to
    /// <paramref name="target"/>.
    /// </summary>
    public MapLedger ForRangeSplit(string key, int target)
    {
        if (Map.Ranges is not { } ranges || !Members.Contains(target))
        {
            return this with { Targets = [] };
        }

        RangeTable table = ranges.SplitAt(key);
        ShardMap map = Map with { Epoch = Map.Epoch + 1, Ranges = table };
        int[] targets = OwnersOf(map);
        targets[table.IndexOf(key)] = target;
        return this with { Map = map, Targets = targets };
    }

    /// <summary>
    /// Plans moving the range that starts at <paramref name="key"/> to the owner of the preceding range.
    /// </summary>
    public MapLedger ForRangeMerge(string key)
    {
        int right = Map.Ranges?.IndexOf(key) ?? 0;
        if (right == 0 || Map.Ranges![right].First != key)
        {
            return this with { Targets = [] };
        }

        int[] targets = OwnersOf(Map);
        targets[right] = targets[right - 1];
        return this with { Targets = targets };
    }

    private int FindHottestShard(IReadOnlyList<long> parts) =>
        Members
            .OrderByDescending(member => Map.PartitionsOf(member).Sum(part => parts[part]))
            .ThenBy(member => member)
            .First();

    /// <summary>
    /// Assigns slots, heaviest first, to the lighter half (Graham's longest-processing-time rule).
    /// </summary>
    private int[] HalveSlots(int shard, int newShard, IReadOnlyList<long> parts)
    {
        int[] targets = [.. Map.Slots];
        long kept = 0;
        long given = 0;
        foreach (
            int part in Map.PartitionsOf(shard).OrderByDescending(part => parts[part]).ThenBy(part => part)
        )
        {
            // Give idle slots a weight too, so that they are also spread.
            long weight = parts[part] + 1;
            if (given < kept)
            {
                targets[part] = newShard;
                given += weight;
            }
            else
            {
                kept += weight;
            }
        }

        return targets;
    }

    private MapLedger SplitRange(
        RangeTable ranges,
        int shard,
        int newShard,
        IReadOnlyList<(string Key, long Load)> keys,
        IReadOnlyList<long> parts
    )
    {
        int hottest = Map.PartitionsOf(shard)
            .OrderByDescending(part => parts[part])
            .DefaultIfEmpty(-1)
            .First();
        string? cut =
            hottest < 0
                ? null
                : LoadSplit.KeyOf([.. keys.Where(entry => ranges[hottest].Contains(entry.Key))]);
        if (cut is null)
        {
            return this with { Targets = OwnersOf(Map) };
        }

        ShardMap map = Map with { Epoch = Map.Epoch + 1, Ranges = ranges.SplitAt(cut) };
        int[] targets = OwnersOf(map);
        targets[hottest + 1] = newShard;
        return this with { Map = map, Targets = targets };
    }

    /// <summary>Assigns the ranges of removed shards to the remaining shards, round-robin.</summary>
    private int[] ReassignRanges(IReadOnlyList<int> members)
    {
        int[] targets = OwnersOf(Map);
        int next = 0;
        for (int part = 0; part < targets.Length; part++)
        {
            if (!members.Contains(targets[part]))
            {
                targets[part] = members[next++ % members.Count];
            }
        }

        return targets;
    }

    private static int[] OwnersOf(ShardMap map) =>
        [.. Enumerable.Range(0, map.PartitionCount).Select(part => map.OwnerOf(part))];
}
