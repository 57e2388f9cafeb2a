using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Tests.Sharding;

public sealed class RangeBalancerTests
{
    private static readonly int[] Members = [0, 1, 2];

    private static readonly AutomaticRanges Options = new()
    {
        SplitLoad = new Rate(100, 1.Seconds),
        SplitKeys = 50,
        JoinLoad = new Rate(10, 1.Seconds),
        JoinKeys = 20,
    };

    [Fact]
    public void Hot_range_is_split_at_its_load_median_and_moved_to_the_least_loaded_shard()
    {
        RangeLoad[] ranges = [Range("", "k5", 0, 30, 200), Range("k5", null, 1, 30, 50)];
        (string, long)[] keys = [("k1", 100), ("k2", 50), ("k3", 50), ("k7", 50)];

        RangeDecision? decision = Decide(ranges, keys);

        Assert.Equal(new RangeDecision.Split("k2", Target: 2), decision);
    }

    [Fact]
    public void Single_hot_key_causes_no_split()
    {
        RangeLoad[] ranges = [Range("", "k5", 0, 30, 500), Range("k5", null, 1, 30, 50)];

        Assert.Null(Decide(ranges, [("k1", 500), ("k7", 50)]));
    }

    [Fact]
    public void Range_is_not_split_if_the_target_would_become_busier_than_the_source()
    {
        RangeLoad[] ranges =
        [
            Range("", "k3", 0, 30, 110),
            Range("k3", "k6", 1, 30, 90),
            Range("k6", null, 2, 30, 95),
        ];

        Assert.Null(Decide(ranges, [("k1", 55), ("k2", 55), ("k4", 90), ("k7", 95)]));
    }

    [Fact]
    public void Large_range_is_split_in_the_middle_and_moved_to_the_shard_with_fewest_keys()
    {
        RangeLoad[] ranges = [Range("", "k5", 0, 80, 20), Range("k5", null, 1, 30, 20)];

        RangeDecision? decision = Decide(ranges, [("k1", 20), ("k7", 20)]);

        Assert.Equal(new RangeDecision.Split("k2-middle", Target: 2), decision);
    }

    [Fact]
    public void Adjacent_ranges_are_merged_only_if_small_and_cold()
    {
        RangeLoad small = Range("", "k3", 0, 5, 2);
        RangeLoad cold = Range("k3", "k6", 1, 10, 3);
        RangeLoad busy = Range("k6", null, 2, 5, 40);

        Assert.Equal(new RangeDecision.Join("k3"), Decide([small, cold, busy], []));
        Assert.Null(Decide([small, busy], []));
        Assert.Null(Decide([small, cold with { KeyCount = 30 }], []));
    }

    [Fact]
    public void Thresholds_that_would_cause_split_merge_cycles_are_rejected()
    {
        AutomaticRanges circular = Options with { JoinKeys = 40, JoinLoad = new Rate(90, 1.Seconds) };

        Assert.Equal(["join-keys", "join-load"], circular.Validate().Select(problem => problem.Key));
        Assert.Empty(Options.Validate());
    }

    [Fact]
    public void Ranges_are_merged_only_if_they_have_the_same_owner()
    {
        RangeTable table = RangeTable.Of(0).SplitAt("k3").SplitAt("k6").Give(2, 1);

        Assert.Equal(2, table.JoinAt("k3").Count);
        Assert.Equal(3, table.JoinAt("k6").Count);
        Assert.Equal(3, table.JoinAt("k4").Count);
    }

    private static RangeDecision? Decide(RangeLoad[] ranges, (string, long)[] keys) =>
        RangeBalancer.Decide(ranges, keys, Members, 1.Seconds, Options);

    private static RangeLoad Range(string first, string? end, int owner, long keys, long requests) =>
        new(new KeyRange(first, end, owner), keys, (first.Length == 0 ? "k2" : first) + "-middle", requests);
}
