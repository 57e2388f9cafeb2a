using CsCheck;
using Simulation.Components.Sharding.Partitioning;
using Simulation.DataTier.Sharding.Partitioning;

namespace Simulation.DataTier.Tests.Sharding;

public sealed class PartitioningTests
{
    private const int Slots = 1_024;

    private static readonly string[] Keys = [.. Enumerable.Range(0, 5_000).Select(key => $"k{key}")];

    [Theory]
    [InlineData(PartitionRule.Hash)]
    [InlineData(PartitionRule.Rendezvous)]
    [InlineData(PartitionRule.Jump)]
    [InlineData(PartitionRule.Directory)]
    internal void Adding_a_shard_moves_slots_only_to_the_new_shard(PartitionRule rule) =>
        Gen.Int[1, 40]
            .Sample(count =>
            {
                int[] before = Place(rule, count, Unplaced());

                int[] after = Place(rule, count + 1, before);

                for (int slot = 0; slot < Slots; slot++)
                {
                    Assert.True(after[slot] == before[slot] || after[slot] == count);
                }

                Assert.Contains(count, after);
            });

    [Theory]
    [InlineData(PartitionRule.Hash)]
    [InlineData(PartitionRule.Rendezvous)]
    [InlineData(PartitionRule.Directory)]
    internal void Removing_a_shard_moves_only_its_own_slots(PartitionRule rule) =>
        Gen.Select(Gen.Int[2, 40], Gen.Int[0, 1_000])
            .Sample(
                (count, draw) =>
                {
                    int leaver = draw % count;
                    int[] all = [.. Enumerable.Range(0, count)];
                    int[] before = SlotPlacement.Place(rule, 64, all, Unplaced());

                    int[] after = SlotPlacement.Place(
                        rule,
                        64,
                        [.. all.Where(shard => shard != leaver)],
                        before
                    );

                    for (int slot = 0; slot < Slots; slot++)
                    {
                        Assert.NotEqual(leaver, after[slot]);
                        Assert.True(after[slot] == before[slot] || before[slot] == leaver);
                    }
                }
            );

    [Fact]
    public void Modulo_partitioning_moves_most_slots_when_a_shard_is_added()
    {
        int[] before = Place(PartitionRule.Modulo, 8, Unplaced());

        int[] after = Place(PartitionRule.Modulo, 9, before);

        int moved = Enumerable.Range(0, Slots).Count(slot => before[slot] != after[slot]);
        Assert.InRange(moved, Slots * 8 / 10, Slots);
    }

    [Fact]
    public void Directory_partitioning_stays_balanced_with_minimal_movement() =>
        Gen.Int[2, 60]
            .Sample(count =>
            {
                int[] before = Place(PartitionRule.Directory, count, Unplaced());

                int[] after = Place(PartitionRule.Directory, count + 1, before);

                int[] shares = [.. after.GroupBy(owner => owner).Select(group => group.Count())];
                int moved = Enumerable.Range(0, Slots).Count(slot => before[slot] != after[slot]);
                Assert.True(shares.Max() - shares.Min() <= 1);
                Assert.True(moved <= (Slots / (count + 1)) + 1);
            });

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(64)]
    public void Ring_preference_list_starts_with_the_owner_and_has_no_duplicates(int virtualNodes)
    {
        var ring = new ConsistentHashRing(["a", "b", "c", "d"], virtualNodes);

        foreach (string key in Keys)
        {
            IReadOnlyList<int> places = ring.PlacesOf(KeyHash.Of(key), 3);

            Assert.Equal(ring.PlaceOf(KeyHash.Of(key)), places[0]);
            Assert.Equal(ring.PlaceOf(KeyHash.Of(key)), places[0]);
            Assert.Equal(3, places.Distinct().Count());
        }
    }

    [Fact]
    public void Ring_arcs_cover_the_whole_hash_space()
    {
        var ring = new ConsistentHashRing(["a", "b", "c"], 10);

        UInt128 sum = ring.ArcOf(0) + ring.ArcOf(1) + ring.ArcOf(2);

        Assert.Equal(UInt128.One << 64, sum);
    }

    [Fact]
    public void Range_lookup_finds_the_containing_range_before_and_after_merging() =>
        Gen.Int[0, 4_999]
            .Array[0, 12]
            .Sample(cuts =>
            {
                RangeTable table = RangeTable.Of(0);
                foreach (int cut in cuts)
                {
                    table = table.SplitAt(Keys[cut]);
                    table = table.Give(table.IndexOf(Keys[cut]), cut % 3);
                }

                RangeTable merged = table.Merge();

                foreach (string key in Keys.Where((_, index) => index % 97 == 0))
                {
                    Assert.True(table[table.IndexOf(key)].Contains(key));
                    Assert.True(merged[merged.IndexOf(key)].Contains(key));
                    Assert.Equal(table.OwnerOf(key), merged.OwnerOf(key));
                }

                for (int index = 1; index < merged.Count; index++)
                {
                    Assert.NotEqual(merged[index - 1].Owner, merged[index].Owner);
                }
            });

    [Fact]
    public void Hot_range_is_split_at_its_load_median()
    {
        string? key = LoadSplit.KeyOf([("a", 10), ("b", 10), ("c", 70), ("d", 10)]);

        Assert.Equal("c", key);
    }

    [Fact]
    public void Range_with_a_single_hot_key_is_not_split()
    {
        Assert.Null(LoadSplit.KeyOf([("a", 100)]));
        Assert.Null(LoadSplit.KeyOf([("a", 100), ("b", 0)]));
    }

    private static int[] Unplaced() => [.. Enumerable.Repeat(-1, Slots)];

    private static int[] Place(PartitionRule rule, int count, int[] current) =>
        SlotPlacement.Place(rule, 64, [.. Enumerable.Range(0, count)], current);
}
