using Simulation.Components.Sharding.Partitioning;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Components.Sharding;

/// <summary>The replicated state of the map's Raft group: the shard map and the change in progress.</summary>
/// <param name="Map">The map.</param>
/// <param name="Members">The shards that are to have keys, ascending.</param>
/// <param name="WishesBegun">How many of the operator's wishes were begun.</param>
/// <param name="Targets">The shard that each part shall have when the change is done; empty between
/// changes.</param>
/// <param name="Moving">The part that is being handed over; -1 for none.</param>
internal sealed record MapLedger(
    ShardMap Map,
    IReadOnlyList<int> Members,
    int WishesBegun,
    IReadOnlyList<int> Targets,
    int Moving
) : ISized
{
    /// <summary>The time at which the latest change began.</summary>
    public SimTime ChangeBegun { get; init; }

    /// <summary>The map and the frozen part, as servers store them.</summary>
    public MapState State => new(Map, Moving);

    /// <inheritdoc/>
    public long PayloadBytes => Map.SizeBytes + (Payload.Number * Targets.Count);

    /// <summary>The replica that is being moved; null for none.</summary>
    public Relocation? Relocation { get; init; }

    /// <summary>The epoch at which the part that is being handed over is served again.</summary>
    public long FrozenAt => Map.Epoch + 1;

    /// <summary>The next part that is not where it shall be; -1 when all are.</summary>
    public int NextPart()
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

    /// <summary>Plans for a shard that joins or leaves a store of slots.</summary>
    public MapLedger ForMembers(IReadOnlyList<int> members, PartitionOptions options) =>
        this with
        {
            Members = members,
            Targets = Map.Ranges is null
                ? SlotPlacement.Place(options.By, options.VirtualNodes, members, Map.Slots)
                : RangesFor(members),
        };

    /// <summary>Plans for a shard that gets half the load of another.</summary>
    /// <param name="shard">The other; -1 for the one with the most load.</param>
    /// <param name="half">The new one.</param>
    /// <param name="parts">How often each part was asked for.</param>
    /// <param name="keys">With ranges, how often each key was asked for, in ordinal order.</param>
    public MapLedger ForSplit(
        int shard,
        int half,
        IReadOnlyList<long> parts,
        IReadOnlyList<(string Key, long Load)> keys
    )
    {
        int split = shard >= 0 ? shard : HottestOf(parts);
        int[] members = [.. Members.Append(half).Distinct().Order()];
        return Map.Ranges is { } ranges
            ? SplitRange(ranges, split, half, keys, parts) with
            {
                Members = members,
            }
            : this with
            {
                Members = members,
                Targets = HalveSlots(split, half, parts),
            };
    }

    /// <summary>Plans for a range that is cut, the rest of which another shard gets.</summary>
    public MapLedger ForHalving(string key, int target)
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

    /// <summary>Plans for a range that goes to the shard of the one before it.</summary>
    public MapLedger ForJoining(string key)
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

    private int HottestOf(IReadOnlyList<long> parts) =>
        Members
            .OrderByDescending(member => Map.PartsOf(member).Sum(part => parts[part]))
            .ThenBy(member => member)
            .First();

    /// <summary>The heaviest slot first, each to the lighter half: Graham's longest processing time.</summary>
    private int[] HalveSlots(int shard, int half, IReadOnlyList<long> parts)
    {
        int[] targets = [.. Map.Slots];
        long kept = 0;
        long given = 0;
        foreach (int part in Map.PartsOf(shard).OrderByDescending(part => parts[part]).ThenBy(part => part))
        {
            // A slot that nobody asks for still weighs something.
            long weight = parts[part] + 1;
            if (given < kept)
            {
                targets[part] = half;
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
        int half,
        IReadOnlyList<(string Key, long Load)> keys,
        IReadOnlyList<long> parts
    )
    {
        int hottest = Map.PartsOf(shard).OrderByDescending(part => parts[part]).DefaultIfEmpty(-1).First();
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
        targets[hottest + 1] = half;
        return this with { Map = map, Targets = targets };
    }

    /// <summary>The ranges of those who leave go to those who stay, in turn.</summary>
    private int[] RangesFor(IReadOnlyList<int> members)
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
        [.. Enumerable.Range(0, map.PartCount).Select(part => map.OwnerOf(part))];
}
