using Simulation.DataTier.Caches;
using Simulation.DataTier.Caches.Eviction;
using Simulation.Histories;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Caches;

public sealed class CacheTests
{
    private const string Scenario = """
        scenario: v1
        name: cached
        seed: 3
        duration: 12s
        topology:
          regions:
            lab: {nodes: [n1, n2, n3]}
          links:
            - within: [lab]
              latency: 1ms
        components:
          store: {kind: kv-store, consistency: linearizable}
          cache: {kind: cache, of: store, pattern: PATTERN, defence: DEFENCE, ttl: 2s, flush-after: 200ms}
        workload:
          - name: clients
            clients: {lab: 4}
            target: cache
            rate: 100/s
            keys: {count: 10, pick: uniform}
            mix: {read: 80%, write: 20%}
            timeout: 2s
        faults:
          - {id: crash, at: 5s, for: 1s, inject: crash, nodes: [n2]}
        expect:
          - that: availability >= 90%
          - that: availability == 100%
            during: 9s..12s
          - that: cache.hits > 0
        """;

    public static TheoryData<string, string> PatternsAndDefences
    {
        get
        {
            var uses = new TheoryData<string, string>();
            foreach (
                string pattern in (string[])["cache-aside", "read-through", "write-through", "write-behind"]
            )
            {
                foreach (
                    string defence in (string[])
                        ["none", "single-flight", "early-refresh", "stale-while-revalidate"]
                )
                {
                    uses.Add(pattern, defence);
                }
            }

            uses.Add("cache-aside", "leases");
            uses.Add("write-around", "none");
            uses.Add("refresh-ahead", "none");
            return uses;
        }
    }

    [Theory]
    [MemberData(nameof(PatternsAndDefences))]
    public void Every_pattern_and_stampede_defence_serves_requests_and_survives_a_crash(
        string pattern,
        string defence
    )
    {
        string text = Scenario
            .Replace("PATTERN", pattern, StringComparison.Ordinal)
            .Replace("DEFENCE", defence, StringComparison.Ordinal);

        RunResult first = TestScenario.Run(TestScenario.Load(text)[0]);
        RunResult second = TestScenario.Run(TestScenario.Load(text)[0]);

        TestScenario.AssertHeld(first);
        Assert.Equal(first.Fingerprint, second.Fingerprint);
    }

    [Fact]
    public void Cache_evicts_entries_to_stay_within_its_memory_limit()
    {
        var options = new CacheOptions
        {
            Of = "store",
            Memory = new ByteSize(10_000),
            EntrySize = new ByteSize(998),
            Evict = EvictionKind.Fifo,
        };
        var table = new CacheTable(options, new RandomStream(1));

        for (int key = 10; key < 50; key++)
        {
            table.Set($"{key}", Value.Of(key), SimTime.Zero, 0);
        }

        Assert.Equal(10, table.Count);
        Assert.Null(table.Find("39"));
        Assert.NotNull(table.Find("40"));
        Assert.Equal(30, table.EvictedCount);
    }

    [Fact]
    public void Memory_accounting_uses_value_sizes_by_default()
    {
        var options = new CacheOptions
        {
            Of = "store",
            Memory = new ByteSize(10_000),
            Evict = EvictionKind.Fifo,
        };
        var table = new CacheTable(options, new RandomStream(1));

        table.Set("a", Value.Of(1, new ValueSize(5_000)), SimTime.Zero, 0);
        table.Set("b", Value.Of(2, new ValueSize(4_000)), SimTime.Zero, 0);
        table.Set("b", Value.Of(3, new ValueSize(4_900)), SimTime.Zero, 0);
        Assert.Equal(2, table.Count);
        table.Set("c", Value.Of(4, new ValueSize(200)), SimTime.Zero, 0);

        Assert.Null(table.Find("a"));
        Assert.Equal(2, table.Count);
    }

    [Fact]
    public void Missing_key_is_cached_only_if_a_negative_TTL_is_set()
    {
        var plain = new CacheTable(new CacheOptions { Of = "store" }, new RandomStream(1));
        var negative = new CacheTable(
            new CacheOptions { Of = "store", NegativeTtl = 1.Seconds },
            new RandomStream(1)
        );

        plain.Set("k", Value.Nil, SimTime.Zero, 0);
        negative.Set("k", Value.Nil, SimTime.Zero, 0);

        Assert.Null(plain.Find("k"));
        Assert.Equal(SimTime.Zero + 1.Seconds, negative.Find("k")!.ExpiresAt);
    }

    [Fact]
    public void Reordered_write_behind_writes_still_reach_the_store()
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    """
                    scenario: v1
                    name: overtaken
                    duration: 12s
                    topology:
                      regions: {apps: {nodes: [a1, a2, a3]}, data: {nodes: [d1, d2, d3]}}
                      links:
                        - {between: [apps, data], latency: 1ms}
                    components:
                      store: {kind: kv-store, protocol: raft, runs-on: [data]}
                      cache: {kind: cache, of: store, runs-on: [apps], pattern: write-behind, flush-after: 200ms}
                    workload:
                      - {name: clerks, clients: {apps: 3}, target: cache, rate: 100/s, timeout: 3s}
                    faults:
                      - {id: slow, at: 2s, for: 2s, inject: one-way-slow, nodes: [a1], add: 400ms}
                    expect:
                      - {that: max(cache.dirty) < 30, during: 8s..12s}
                      - {that: lost_writes < 30}
                    """
                )
                .Single()
        );

        TestScenario.AssertHeld(run);
    }

    [Fact]
    public void Expiring_the_hot_key_of_an_empty_cache_does_not_fail_the_run()
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    """
                    scenario: v1
                    name: empty
                    duration: 2s
                    topology:
                      regions: {lab: {nodes: [n1]}}
                    components:
                      store: {kind: kv-store, protocol: raft}
                      cache: {kind: cache, of: store}
                    workload:
                      - {name: clerks, target: cache, rate: 10/s, starts: 1500ms}
                    faults:
                      - {id: gone, at: 1s, inject: cache-expire, component: cache, keys: [hot]}
                    """
                )
                .Single()
        );

        Assert.NotEmpty(run.Workloads[0].History.Operations);
    }

    [Fact]
    public void Clients_bypass_a_crashed_cache_node_and_use_the_store()
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    """
                    scenario: v1
                    name: gone
                    duration: 14s
                    topology:
                      regions: {lab: {nodes: [n1, n2]}, data: {nodes: [s1]}}
                      links: [{between: [lab, data], latency: 1ms}]
                    components:
                      store: {kind: kv-store, protocol: raft, runs-on: [data]}
                      cache: {kind: cache, of: store, runs-on: [lab], pattern: read-through}
                    workload:
                      - {name: readers, clients: {lab: 4}, target: cache, rate: 100/s, keys: {count: 50}, timeout: 1s}
                    faults:
                      - {id: gone, at: 3s, for: 5s, inject: crash, nodes: [n2]}
                    expect:
                      - {that: availability >= 97%, during: 5s..8s}
                      - {that: cache.bypasses > 50, during: gone}
                      - {that: cache.bypasses == 0, during: 13s..14s}
                    """
                )
                .Single()
        );

        Assert.All(run.Expectations, outcome => Assert.Equal("", outcome.Because));
    }

    [Fact]
    public void Revoked_lease_cannot_be_used()
    {
        var leases = new Leases(1.Seconds);
        long first = leases.Grant("k", SimTime.Zero);

        long second = leases.Grant("k", SimTime.Zero);
        leases.Revoke("k");

        Assert.NotEqual(0, first);
        Assert.Equal(0, second);
        Assert.False(leases.TryConsume("k", first));
    }
}
