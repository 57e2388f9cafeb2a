using CsCheck;
using Simulation.DataTier.Sharding;
using Simulation.DataTier.Sharding.Partitioning;

namespace Simulation.DataTier.Tests.Sharding;

public sealed class PartitionSetTests
{
    private static readonly string[] Keys =
    [
        .. Enumerable.Range(0, 300).Select(key => $"k{key}").Order(StringComparer.Ordinal),
    ];

    private static readonly Gen<ShardMap> Maps = Gen.Int[0, 299]
        .Array[0, 10]
        .Select(cuts =>
        {
            RangeTable table = RangeTable.Of(0);
            foreach (int cut in cuts)
            {
                table = table.SplitAt(Keys[cut]);
                table = table.Give(table.IndexOf(Keys[cut]), cut % 4);
            }

            return new ShardMap(1, [], table);
        });

    [Fact]
    public void Every_key_is_routed_only_to_its_owner() =>
        Maps.Sample(map => AssertCovered(PartitionSet.Of(map), map, Keys));

    /// <summary>A query can run while ranges are split, merged and reassigned.</summary>
    [Fact]
    public void Partitions_of_an_old_map_are_routed_correctly_with_a_new_map() =>
        Gen.Select(Maps, Maps).Sample((old, young) => AssertCovered(PartitionSet.Of(old), young, Keys));

    [Fact]
    public void Range_scan_is_routed_to_the_shards_that_own_its_keys() =>
        Gen.Select(Maps, Gen.Int[0, 299], Gen.Int[0, 299])
            .Sample(
                (map, one, other) =>
                {
                    string[] inside = Keys[Math.Min(one, other)..(Math.Max(one, other) + 1)];

                    PartitionSet parts = PartitionSet.Of(map, inside[0], inside[^1]);

                    AssertCovered(parts, map, inside);
                    Assert.Equal(
                        inside.Select(map.OwnerOf).Distinct().Order(),
                        parts
                            .GroupByShard(map)
                            .Select(part => part.Shard)
                            .Where(shard => Owns(map, shard, inside))
                    );
                    Assert.True(parts.Ranges.Count <= inside.Select(map.PartitionOf).Distinct().Count() + 2);
                }
            );

    [Fact]
    public void Range_scan_over_hash_slots_is_routed_to_all_shards()
    {
        var map = new ShardMap(1, [0, 1, 2, 0, 1, 2], null);

        PartitionSet parts = PartitionSet.Of(map, "k10", "k12");

        Assert.Equal([0, 1, 2], parts.GroupByShard(map).Select(part => part.Shard));
        AssertCovered(parts, map, Keys);
    }

    [Fact]
    public void Shard_no_longer_owns_a_partition_that_moved()
    {
        var map = new ShardMap(1, [0, 1, 0, 1], null);
        PartitionSet ofFirst = PartitionSet.Of(map).GroupByShard(map)[0].Parts;

        ShardMap moved = map.Assign([2], 1);

        Assert.True(ofFirst.IsOwned(map, 0));
        Assert.False(ofFirst.IsOwned(moved, 0));
        Assert.True(ofFirst.Overlaps(moved, 2));
        Assert.False(ofFirst.Overlaps(moved, 3));
    }

    private static bool Owns(ShardMap map, int shard, string[] keys) =>
        keys.Any(key => map.OwnerOf(key) == shard);

    private static void AssertCovered(PartitionSet parts, ShardMap map, string[] keys)
    {
        foreach (string key in keys)
        {
            (int Shard, PartitionSet Parts)[] asked =
            [
                .. parts.GroupByShard(map).Where(part => part.Parts.Contains(key)),
            ];

            Assert.Equal(map.OwnerOf(key), Assert.Single(asked).Shard);
            Assert.True(asked[0].Parts.IsOwned(map, asked[0].Shard));
            Assert.True(asked[0].Parts.Overlaps(map, map.PartitionOf(key)));
        }
    }
}
