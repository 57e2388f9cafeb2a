using Simulation.Scenarios.Running;
using static Simulation.DataTier.Tests.Sharding.GrowthScenario;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Compares caches that grow and shrink with arithmetic.</summary>
public sealed class CacheGrowthTests
{
    private const string Store = "db: {kind: kv-store, protocol: raft, runs-on: [n1]},";
    private const string Cache = "kind: cache, of: db, ";

    /// <summary>The tolerance is three standard deviations of 500 keys on 1,024 virtual nodes.</summary>
    [Theory]
    [InlineData("virtual-nodes: 1024", true, 1 / 5.0)]
    [InlineData("partition: {by: modulo}", true, 4 / 5.0)]
    [InlineData("virtual-nodes: 1024", false, 1 / 4.0)]
    [InlineData("partition: {by: modulo}, pattern: read-through", false, 3 / 4.0)]
    [InlineData("virtual-nodes: 1024, nodes: 1", true, 1 / 2.0)]
    public void Moved_keys_miss_once_and_load_from_the_store(string options, bool adds, double fraction)
    {
        RunResult run = new GrowthScenario(
            Cache + "warm: true, ttl: off, " + options,
            adds ? Add("1s") : Remove(1, "1s")
        )
        {
            Others = Store,
            Load = "rate: 500/s, keys: {count: 500, pick: uniform, preload: true}, mix: {read: 100%}",
        }.Expect("{that: it.misses == 0, during: 0s..1s}", "availability == 100%");

        Assert.All(["it.keys-moved", "it.misses", "it.loads"], metric =>
            Assert.Equal(fraction, Total(run, metric) / 500, 0.07)
        );
    }

    [Theory]
    [InlineData("", "== 0")]
    [InlineData("{at: 4s, inject: remove-shard, component: it, shard: 4}", "> 0")]
    [InlineData(
        "{at: 4s, inject: cache-flush, component: it}, {at: 4s, inject: remove-shard, component: it, shard: 4}",
        "== 0"
    )]
    public void Only_a_key_that_returns_to_an_unflushed_node_is_stale(string faults, string staleReads) =>
        new GrowthScenario(Cache + "partition: {by: modulo}, pattern: write-through", Add("2s") + faults)
        {
            Others = Store,
        }.Expect("stale_reads " + staleReads, "lost_writes == 0");

    [Theory]
    [InlineData("replicas: 2, partition: {by: modulo}")]
    [InlineData("near: {entries: 10}, invalidate: {by: reliable}")]
    [InlineData("defence: leases")]
    public void Invalidations_reach_a_new_node(string options) =>
        new GrowthScenario(Cache + options, Add("1s") + Remove(0, "1s")) { Others = Store }.Expect(
            "max(staleness) < 50ms",
            "it.hits > 10",
            "availability == 100%"
        );

    [Fact]
    public void Removed_node_still_flushes_its_writes() =>
        new GrowthScenario(Cache + "pattern: write-behind", Remove(1, "2s")) { Others = Store }.Expect(
            "lost_writes == 0",
            "it.keys-moved > 0"
        );

    [SlowFact]
    public void Script_loses_exactly_the_entries_that_move()
    {
        RunResult run = new GrowthScenario(Cache + "partition: {by: modulo}", Add("2s"))
        {
            Others = Store,
            Load = "rate: 200/s, arrival: constant, lasts: 1s, run: visit",
            Extra = """
                script: |
                  export async function visit({id}) {
                    await it.put(`session/${id}`, 1);
                    await sleep("3s");
                    if (await it.get(`session/${id}`) === null) count("gone");
                  }
                """,
        }.Expect("script.gone > 140", "script.gone < 180");

        Assert.Equal(Total(run, "it.keys-moved"), Total(run, "it.misses"));
    }

    [Theory]
    [InlineData("remove-shard, shard: 0", "shard 0 is the last one")]
    [InlineData("remove-shard, shard: 1", "there is no shard 1")]
    [InlineData("split-shard", "one node cannot be split")]
    [InlineData("add-shard, move: {rate: 1MB/s}", "a cache copies no entries")]
    public void Validation_gives_the_reason(string fault, string reason) =>
        Assert.Contains(
            reason,
            new GrowthScenario(Cache + "nodes: 1", $"{{at: 1s, component: it, inject: {fault}}}")
            {
                Others = Store,
            }.Problems,
            StringComparison.Ordinal
        );
}
