using Simulation.DataTier.Caches;
using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Caches;

public sealed class InvalidationTests
{
    private const string Scenario = """
        scenario: v1
        name: copies
        seed: 7
        duration: 20s
        params:
          reads: 95%
          writes: 5%
          ttl: off
        topology:
          regions:
            apps: {nodes: [n1, n2, n3]}
            data: {nodes: [s1, s2, s3]}
          links:
            - within: [apps, data]
              latency: 1ms
            - between: [apps, data]
              latency: 1ms
        components:
          store: {kind: kv-store, consistency: linearizable, runs-on: [data]}
          cache: {kind: cache, of: store, runs-on: [apps], ttl: "${ttl}", CACHE}
        workload:
          - name: clients
            clients: {apps: 6}
            target: cache
            rate: 200/s
            keys: {count: 40, pick: uniform}
            mix: {read: "${reads}", write: "${writes}"}
            timeout: 2s
        """;

    private const string PartitionFault = """

        faults:
          - {id: cut, at: 5s, for: 5s, inject: partition, groups: [[n1], [n2, n3]]}
        """;

    private const string CrashFault = """

        faults:
          - {id: crash, at: 5s, for: 5s, inject: crash, nodes: [n1]}
        """;

    [Theory]
    [InlineData("pattern: cache-aside, invalidate: {by: lossy}")]
    [InlineData("pattern: cache-aside, invalidate: {by: reliable}")]
    [InlineData("pattern: cache-aside, invalidate: {by: reliable}, defence: leases")]
    [InlineData("pattern: cache-aside, invalidate: {by: version}, defence: single-flight, replicas: 3")]
    [InlineData("pattern: write-around, invalidate: {by: version}, service-time: 1ms")]
    [InlineData("pattern: read-through, invalidate: {by: reliable}")]
    [InlineData("pattern: write-through, invalidate: {by: lossy}, service-time: 100us")]
    [InlineData("pattern: write-behind, invalidate: {by: reliable}")]
    public void Near_cache_serves_hits_deterministically_with_every_pattern(string cache)
    {
        string text = Text(cache + ", near: {entries: 20, ttl: 5s}") + CrashFault;

        RunResult first = Run(text, "ttl=5s");
        RunResult second = Run(text, "ttl=5s");

        Assert.Equal(first.Fingerprint, second.Fingerprint);
        Assert.True(Total(first, "near-hits") > 0);
        Assert.True(Total(first, "near-hits") < Total(first, "near-gets"));
        Assert.True(Total(first, "hits") > 0);
    }

    [Fact]
    public void Only_reliable_invalidation_resends_messages_lost_in_a_partition()
    {
        string near = "near: {entries: 100, ttl: off}";

        RunResult lossy = Run(
            Text("invalidate: {by: lossy}, " + near) + PartitionFault + StalenessExpectation("> 5s")
        );
        RunResult reliable = Run(
            Text("invalidate: {by: reliable}, " + near) + PartitionFault + StalenessExpectation("< 500ms")
        );

        Assert.True(Total(lossy, "invalidations-received") < Total(lossy, "invalidations"));
        Assert.Equal(0, Total(lossy, "invalidations-repeated"));
        Assert.Equal(
            Total(reliable, "invalidations"),
            Total(reliable, "invalidations-received"),
            tolerance: 5
        );
        Assert.True(Total(reliable, "invalidations-repeated") > 0);
        Assert.True(Total(reliable, "invalidations-late") > 0);
        TestScenario.AssertHeld(lossy);
        TestScenario.AssertHeld(reliable);
    }

    [Fact]
    public void Invalidation_queue_overflow_clears_the_near_cache()
    {
        string cache = "invalidate: {by: reliable, limit: 3}, near: {entries: 100, ttl: off}";

        RunResult result = Run(Text(cache) + PartitionFault + StalenessExpectation("< 500ms"));

        Assert.True(Total(result, "invalidations-overflowed") > 3);
        TestScenario.AssertHeld(result);
    }

    [Fact]
    public void Reliable_invalidation_resends_a_lost_delete_to_the_cache_node()
    {
        RunResult once = Run(Text("invalidate: {by: none}") + PartitionFault + StalenessExpectation("> 3s"));
        RunResult reliable = Run(
            Text("invalidate: {by: reliable}") + PartitionFault + StalenessExpectation("< 500ms")
        );

        TestScenario.AssertHeld(once);
        TestScenario.AssertHeld(reliable);
    }

    [Fact]
    public void Validating_every_read_against_a_linearizable_store_is_linearizable()
    {
        const string Check = """

            check:
              - history: clients
                models: [linearizable]
            expect:
              - that: history(clients) is linearizable
              - that: cache.validations-stale > 0
            """;
        string cache = "invalidate: {by: version}, near: {entries: 100, ttl: off}";

        RunResult result = Run(Text(cache) + PartitionFault + Check);

        TestScenario.AssertHeld(result);
    }

    [Fact]
    public void Replication_keeps_the_keys_of_a_crashed_cache_node_warm()
    {
        double alone = Total(
            Run(Text("negative-ttl: 60s, replicas: 1") + CrashFault, "reads=100%", "writes=0%"),
            "loads"
        );
        double copied = Total(
            Run(Text("negative-ttl: 60s, replicas: 2") + CrashFault, "reads=100%", "writes=0%"),
            "loads"
        );

        Assert.True(alone > 3 * copied, $"{alone} loads alone, {copied} with a copy");
    }

    [Fact]
    public void Clients_bypass_a_slow_cache_node()
    {
        double quick = Total(Run(Text("replicas: 1")), "bypasses");
        double slow = Total(Run(Text("service-time: 80ms")), "bypasses");

        Assert.Equal(0, quick);
        Assert.True(slow > 1_000, $"{slow} requests went past");
    }

    [Theory]
    [InlineData("invalidate: {by: version}")]
    [InlineData("invalidate: {by: version}, near: {entries: 100}")]
    public void Every_hit_is_revalidated_after_the_clock_jumps_back(string cache)
    {
        const string ClockJump = """

            faults:
              - {id: jump, at: 5s, inject: clock-jump, nodes: [n1, n2, n3], by: -10s}
            """;

        RunResult result = Run(Text(cache) + ClockJump);

        Assert.Equal(
            Total(result, "hits") + Total(result, "near-hits"),
            Total(result, "validations"),
            tolerance: 5
        );
    }

    [Fact]
    public void Late_reply_does_not_restore_an_invalidated_value()
    {
        var options = new CacheOptions { Of = "store", Near = new NearCacheOptions() };
        var near = new NearCache(options, new RandomStream(1));
        long before = near.Generation;

        near.Invalidate("k");
        near.Store("k", Value.Of(1), before, SimTime.Zero, SimTime.Zero);
        near.Store("other", Value.Of(2), before, SimTime.Zero, SimTime.Zero);

        Assert.Null(near.Find("k", SimTime.Zero));

        long between = near.Generation;
        near.Clear();
        near.Store("third", Value.Of(3), between, SimTime.Zero, SimTime.Zero);

        Assert.Null(near.Find("third", SimTime.Zero));
        Assert.Equal(0, near.Count);
    }

    [Theory]
    [InlineData("pattern: read-through, replicas: 2", "requires 'pattern: cache-aside'")]
    [InlineData("defence: leases, replicas: 2", "leases require a single copy of each entry")]
    [InlineData("invalidate: {by: lossy}", "set 'near'")]
    [InlineData("pattern: read-through, invalidate: {by: reliable}", "set 'near'")]
    [InlineData("pattern: read-through, invalidate: {by: version}", "revalidate against the store")]
    public void Incompatible_cache_options_are_rejected(string cache, string message)
    {
        InvalidDataException problem = Assert.Throws<InvalidDataException>(() => Run(Text(cache)));

        Assert.Contains(message, problem.Message, StringComparison.Ordinal);
    }

    private static string Text(string cache) => Scenario.Replace("CACHE", cache, StringComparison.Ordinal);

    private static string StalenessExpectation(string limit) =>
        $"""

            expect:
              - that: max(staleness) {limit}
                during: 11s..20s
            """;

    private static RunResult Run(string text, params string[] sets) =>
        TestScenario.Run(TestScenario.Load(text, sets)[0]);

    private static double Total(RunResult result, string metric) =>
        result.Metrics.Where(entry => entry.Name == "cache." + metric).Sum(entry => entry.Value);
}
