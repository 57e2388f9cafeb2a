using System.Collections.Immutable;
using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Histories;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// An immutable assignment of partitions to shards. A partition, or part, is a hash slot or a key range, and
/// moves as a unit.
/// </summary>
/// <param name="Epoch">The map's version. A higher epoch supersedes a lower one.</param>
/// <param name="Slots">The shard of each slot. Empty with range partitioning.</param>
/// <param name="Ranges">The ranges, or null with hash partitioning.</param>
internal sealed record ShardMap(long Epoch, IReadOnlyList<int> Slots, RangeTable? Ranges)
{
    /// <summary>
    /// The server indexes of each shard whose replicas have moved. Other shards are on their initial servers.
    /// </summary>
    public IReadOnlyList<(int Shard, IReadOnlyList<int> Places)> MovedReplicas { get; init; } = [];

    /// <summary>The epoch of each shard's last import.</summary>
    public ImmutableSortedDictionary<int, long> ImportEpochs { get; init; } =
        ImmutableSortedDictionary<int, long>.Empty;

    /// <summary>Returns the key that places a row, such as an index row. Null if each key places itself.</summary>
    internal Func<string, string>? RoutingKeyOf { get; init; }

    /// <summary>Returns the slot of a key, given the slot count.</summary>
    internal Func<string, int, int> SlotOf { get; init; } = SlotPlacement.SlotOf;

    /// <summary>Returns the next epoch's map, with a shard's replicas on the given servers.</summary>
    public ShardMap WithReplicas(int shard, IReadOnlyList<int> serverIndexes) =>
        this with
        {
            Epoch = Epoch + 1,
            MovedReplicas = [.. MovedReplicas.Where(home => home.Shard != shard), (shard, serverIndexes)],
        };

    /// <summary>Creates a database's initial map.</summary>
    public static ShardMap CreateInitial(PartitionOptions options, int shards)
    {
        if (options.By == PartitionRule.Range)
        {
            RangeTable table = RangeTable.Of(0);
            foreach (string key in options.SplitAt)
            {
                table = table.SplitAt(key);
            }

            for (int range = 0; range < table.Count; range++)
            {
                table = table.Give(range, range % shards);
            }

            return new ShardMap(1, [], table);
        }

        int[] unplaced = [.. Enumerable.Repeat(-1, options.Slots)];
        int[] slots = SlotPlacement.Place(
            options.By,
            options.VirtualNodes,
            [.. Enumerable.Range(0, shards)],
            unplaced
        );
        return new ShardMap(1, slots, null);
    }

    /// <summary>
    /// The map's size in a message: one owner per partition, plus the start key of each range.
    /// </summary>
    public long SizeBytes =>
        Payload.Number * PartitionCount
        + (Ranges is null ? 0 : Enumerable.Range(0, PartitionCount).Sum(part => Ranges[part].First.Length));

    /// <summary>The number of partitions.</summary>
    public int PartitionCount => Ranges?.Count ?? Slots.Count;

    /// <summary>Returns the partition that contains a key.</summary>
    public int PartitionOf(string key)
    {
        string root = RoutingKeyOf?.Invoke(key) ?? key;
        return Ranges?.IndexOf(root) ?? SlotOf(root, Slots.Count);
    }

    /// <summary>Encodes a range's bounds, so that a shard can select its keys.</summary>
    public Value DescribeRange(int part) =>
        Value.Of(Value.Of(Ranges![part].First), Ranges[part].End is { } end ? Value.Of(end) : Value.Nil);

    /// <summary>Returns a test for the keys of some partitions.</summary>
    public Func<string, bool> KeysOf(IEnumerable<int> parts)
    {
        HashSet<int> included = [.. parts];
        return key => included.Contains(PartitionOf(key));
    }

    /// <summary>Returns the stamp for a request to a shard, or null if this is the initial map.</summary>
    public MapStamp? StampFor(int shard) =>
        Epoch == MapStamp.Initial.Epoch
            ? null
            : new(Epoch, ImportEpochs.TryGetValue(shard, out long imported) ? imported : 0);

    /// <summary>Returns the shard that owns a partition.</summary>
    public int OwnerOf(int part) => Ranges?[part].Owner ?? Slots[part];

    /// <summary>Returns the shard that owns a key.</summary>
    public int OwnerOf(string key) => OwnerOf(PartitionOf(key));

    /// <summary>Returns a shard's partitions in ascending order.</summary>
    public IReadOnlyList<int> PartitionsOf(int shard) =>
        [.. Enumerable.Range(0, PartitionCount).Where(part => OwnerOf(part) == shard)];

    /// <summary>Returns the next epoch's map, with partitions assigned to a shard.</summary>
    public ShardMap Assign(IReadOnlyList<int> parts, int shard)
    {
        if (Ranges is not null)
        {
            return this with
            {
                Epoch = Epoch + 1,
                Ranges = parts.Aggregate(Ranges, (table, part) => table.Give(part, shard)),
            };
        }

        int[] slots = [.. Slots];
        foreach (int part in parts)
        {
            slots[part] = shard;
        }

        return this with
        {
            Epoch = Epoch + 1,
            Slots = slots,
        };
    }
}
