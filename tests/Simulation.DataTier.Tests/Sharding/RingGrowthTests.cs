using Simulation.Kernel.Randomness;
using Simulation.Scenarios.Running;
using Simulation.Stores.Quorum;
using static Simulation.DataTier.Tests.Sharding.GrowthScenario;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Tests the bootstrap and decommission of nodes in Cassandra and in generic quorum rings.</summary>
public sealed class RingGrowthTests
{
    private const string Generic = "kind: kv-store, protocol: quorum";
    private const string Cassandra =
        "product: cassandra, consistency_level: QUORUM, commitlog_sync: batch, ring_delay_ms: 0";
    private const string Database = Cassandra + ", kind: database";
    private const string OneCopy = Cassandra + ", replication_factor: 1";
    private const string NoRepair = ", hinted_handoff_enabled: false, read_repair: NONE";
    private const string TwoRegions =
        "regions: {lab: {nodes: [n1, n2, n3, n4]}, far: {nodes: [f1, f2, f3]}}, "
        + "links: [{between: [lab, far], latency: 20ms}]";
    private const string Preloaded = "rate: 20/s, keys: {count: 10000, preload: true}, value: 1KB";
    private const string Plain = "mix: {read: 50%, write: 50%}";
    private const string Conditional = "mix: {read: 40%, write: 30%, cas: 30%}";

    [Theory]
    [InlineData(Generic, true)]
    // Balanced tokens give each of 4 nodes 3/4 of the 10 MB. A fifth has random tokens, and gets roughly 3/5.
    [InlineData(Cassandra, false, 7.5e6)]
    [InlineData(Database, true, 6e6, 0.15)]
    public void Copy_takes_its_bytes_over_the_rate(
        string store,
        bool adds,
        double? share = null,
        double tolerance = 0.03
    )
    {
        var ring = new HashRing(["n1", "n2", "n3", "n4", .. adds ? ["it-shard-4"] : Array.Empty<string>()]);
        double bytes = share
            ?? 1000
                * Enumerable
                    .Range(0, 10_000)
                    .Count(key =>
                        ring.NodesInRingOrder(ring.TokenIndexOf($"k{key}")).Take(3).Contains(adds ? 4 : 1)
                    );
        RunResult run = new GrowthScenario(store, adds ? Add("0s", "2MB/s") : Remove(1, "1s", "2MB/s"))
        {
            Load = Preloaded,
        }.Expect("availability == 100%", "lost_writes == 0");

        Assert.Equal(bytes, Total(run, "it.bytes-moved"), tolerance * bytes);
        Assert.Equal(1, Total(run, "it.bytes-moved") / 1000 / Total(run, "it.keys-moved"), 0.02);
        Assert.Equal(1, Total(run, "it.bytes-moved") / 2e6 / SecondsOf(run), 0.1);
    }

    [Theory]
    [InlineData(", disk: {rate: 2MB/s}", "")]
    [InlineData(", disk: {rate: 2MB/s}, storage: {data: 10MB}", "")]
    [InlineData("", ", links: [{within: [lab], latency: 200us, bandwidth: 2MB/s}]")]
    public void Fast_move_saturates_a_disk_or_link(string options, string links)
    {
        RunResult run = new GrowthScenario(Cassandra + options, Add("1s", "1GB/s"))
        {
            Load = Preloaded,
            Topology = "regions: {lab: {nodes: [n1, n2, n3, n4]}}" + links,
        }.Expect(
            "{that: p99(latency) < 15ms, during: 0s..1s}",
            options.Contains("storage", StringComparison.Ordinal)
                ? "{that: it.disk-busy / it.disk-time > 90%, during: 2s..3s}"
                : "{that: p99(latency) > 25ms, during: 1s..4s}"
        );

        Assert.Equal(1, Total(run, "it.bytes-moved") / 2e6 / SecondsOf(run), 0.1);
    }

    [Fact]
    public void Moving_a_terabyte_at_most_doubles_the_events()
    {
        var still = new GrowthScenario(Database + ", storage: {data: 2TB}, disk: {iops: 10000000}");
        RunResult moved = (still with { Faults = Add("1s", "400GB/s") }).Expect("it.bytes-moved > 1TB");

        Assert.Equal(1, CountDone(moved));
        Assert.InRange(moved.EventCount, 0, 2 * still.Expect("lost_writes == 0").EventCount);
    }

    [Theory]
    [InlineData(Generic, Plain, "stale_reads == 0")]
    [InlineData(Generic + ", quorum: {quorum: sloppy}", Plain, "stale_reads == 0")]
    [InlineData(OneCopy + NoRepair, Plain, "stale_reads == 0")]
    [InlineData(Database + NoRepair, Plain, "stale_reads == 0")]
    [InlineData(Cassandra, "kind: counter", "history(load) is counter")]
    [InlineData(Cassandra + ", read_consistency_level: SERIAL", Conditional, "history(load) is linearizable")]
    public void Queued_moves_replace_every_node(string store, string load, string guarantee)
    {
        string moves = string.Concat(
            Enumerable.Range(0, 4).Select(shard => Add("1s", "4MB/s") + Remove(shard, "1s", "4MB/s"))
        );
        RunResult run = new GrowthScenario(store, moves + "{at: 4s, inject: crash, nodes: [n1, n2, n3, n4]}")
        {
            Load = "rate: 40/s, keys: {count: 40}, " + load,
        }.Expect(
            guarantee,
            "lost_writes == 0",
            "availability == 100%",
            load.Contains("counter", StringComparison.Ordinal) ? guarantee : "history(load) is eventual"
        );

        Assert.Equal(8, CountDone(run));
    }

    [Fact]
    public void Data_fits_into_memory_after_the_ring_grows() =>
        new GrowthScenario(
            OneCopy + ", runs-on: [n1], storage: {data: 100MB, memory: 80MB}",
            Add("2s", "1GB/s")
        )
        {
            Load = "rate: 100/s, keys: {count: 100000, preload: true}, mix: {read: 100%}",
        }.Expect("{that: it.pages-read > 0, during: 0s..2s}", "{that: it.pages-read == 0, during: 4s..6s}");

    [Fact]
    public void Service_follows_the_members() =>
        new GrowthScenario(
            OneCopy + ", runs-on: [n1]",
            Add("1s") + Remove(0, "1s") + "{at: 3s, inject: crash, nodes: [n1]}"
        )
        {
            Others = "api: {kind: service, calls: [it], runs-on: [n4]},",
            Target = "api",
        }.Expect("availability == 100%", "lost_writes == 0", "stale_reads == 0");

    [Fact]
    public void Ring_of_two_nodes_gains_its_third_copy() =>
        new GrowthScenario(
            Generic + ", runs-on: [n1, n2]",
            Add("2s") + "{at: 3s, inject: crash, nodes: [n1]}"
        ).Expect("{that: availability == 100%, during: 5s..6s}", "lost_writes == 0", "stale_reads == 0");

    [Fact]
    public void Write_that_only_a_former_owner_has_is_lost() =>
        new GrowthScenario(
            OneCopy + ", runs-on: [n1, n2]",
            Remove(0, "3s") + "{at: 4s, inject: crash, nodes: [n2]}"
        )
        {
            Load = "rate: 20/s, arrival: constant, lasts: 1s, keys: {count: 100000}, mix: {write: 100%}",
        }.Expect("lost_writes / operations == 1");

    /// <summary>The new node joins the far region. Only a level that counts that region waits for it.</summary>
    [Theory]
    [InlineData("LOCAL_QUORUM", "== 100%")]
    [InlineData("EACH_QUORUM", "< 90%")]
    public void Write_needs_one_more_acknowledgement_for_a_pending_replica(
        string level,
        string availability
    ) =>
        new GrowthScenario(
            $"product: cassandra, write_consistency_level: {level}",
            Add("2s", "1KB/s")
                + "{at: 0s, inject: pause, nodes: [f1]}, {upon: resharding-begun, inject: pause, roles: [trigger]}"
        )
        {
            Topology = TwoRegions,
            Load = Preloaded,
        }.Expect($"{{that: availability {availability}, during: 3s..5s}}", "never resharding-done");

    [Theory]
    [InlineData(Cassandra, "crash, nodes: [n2]", 0)]
    [InlineData(Cassandra, "partition, nodes: [n2], direction: from", 1)]
    [InlineData(Generic, "crash, nodes: [n2]", 1)]
    public void Only_cassandra_abandons_a_move_whose_source_crashes(string store, string fault, int done)
    {
        RunResult run = new GrowthScenario(
            store,
            Add("1s", "4MB/s") + $"{{at: 2s, for: 1s, inject: {fault}}}"
        )
        {
            Load = Preloaded,
            Seconds = 9,
        }.Expect(
            "lost_writes == 0",
            done == 0 ? "never resharding-done" : "{that: never resharding-done, during: 0s..3s}"
        );

        Assert.Equal(done, CountDone(run));
    }

    [Theory]
    [InlineData(
        Cassandra,
        "remove-shard, shard: 4",
        "region 'far' would have fewer nodes than its replication factor of 3"
    )]
    [InlineData(Generic + ", runs-on: [far]", "remove-shard, shard: 0", "the ring would have fewer nodes")]
    [InlineData(Database, "split-shard", "one node cannot be split")]
    public void Validation_gives_the_reason(string store, string fault, string reason) =>
        Assert.Contains(
            reason,
            new GrowthScenario(store, $"{{at: 1s, component: it, inject: {fault}}}")
            {
                Topology = TwoRegions,
            }.Problems,
            StringComparison.Ordinal
        );

    [SlowTheory]
    [Generator]
    [InlineData(Cassandra + NoRepair, Plain, "stale_reads == 0")]
    [InlineData(Database, Plain, "stale_reads == 0")]
    [InlineData(Generic + ", quorum: {versions: last-writer-wins, asks: quorum}", Plain, "stale_reads == 0")]
    [InlineData(Cassandra + ", read_consistency_level: SERIAL", Conditional, "history(load) is linearizable")]
    [InlineData(OneCopy + ", read_consistency_level: SERIAL", Conditional, "history(load) is linearizable")]
    public void Guarantee_holds_in_moves_under_random_faults(string store, string mix, string guarantee)
    {
        int done = 0;
        int[] seeds = TestScale.Seeds(200);
        foreach (int seed in seeds)
        {
            var random = new RandomStream((ulong)seed);
            string[] kinds = ["crash", "pause", "partition", "partition, direction: from"];
            IEnumerable<string> faults = Enumerable
                .Range(0, 3)
                .Select(_ =>
                    $"{{at: {random.NextBelow(3000)}ms, for: {100 + random.NextBelow(900)}ms, optional: true, "
                    + $"roles: [replica], mode: one, inject: {kinds[random.NextBelow(kinds.Length)]}}},"
                );
            string moves =
                Add("1s", "40KB/s") + Remove(random.NextBelow(4), "1s", "40KB/s") + Add("3s", "40KB/s");
            done += CountDone(
                new GrowthScenario(
                    store,
                    moves.Replace("inject:", "optional: true, inject:", StringComparison.Ordinal)
                        + string.Concat(faults)
                )
                {
                    Seed = seed,
                    Topology =
                        "regions: {lab: {nodes: [n1, n2, n3, n4, n5], zones: [a, b, c]}}, "
                        + "links: [{within: [lab], latency: exponential(8ms)}]",
                    Load = "rate: 40/s, keys: {count: 20}, value: 1KB, " + mix,
                }.Expect(guarantee, "destroyed_writes == 0")
            );
        }

        Assert.InRange(done, seeds.Length * 3 / 2, seeds.Length * 3);
    }

    private static double SecondsOf(RunResult run) =>
        (
            run.Happened.Single(one => one.Name == "resharding-done").Time
            - run.Happened.Single(one => one.Name == "resharding-begun").Time
        ).TotalSeconds;
}
