using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Tests that callers wait for a slow peer, leave a lost one, and retry only if configured to.</summary>
public sealed class SlowPeerTests
{
    /// <summary>Serves 50 requests per second.</summary>
    private const string Limited = "runs-on: [n1, n2, n3], workers: 1, service-time: 20ms";

    private const string Keys = "arrival: constant, keys: {count: 100000}";

    // 75/s for 10 s leaves 250 requests, and the last one waits 5 s.
    [Theory]
    [InlineData("")]
    [InlineData("{id: down, inject: crash, nodes: [n3], at: 0s}")]
    [InlineData("{id: lossy, inject: packet-loss, loss: 1%, nodes: [n1, n2, n3], at: 2s}")]
    public void A_fault_elsewhere_does_not_make_an_overload_worse(string fault) =>
        AssertHeld(
            $"db: {{kind: database, failover: patroni, {Limited}}}, "
                + "it: {kind: cache, of: db, runs-on: [w], store-timeout: 8s}",
            $"rate: 75/s, lasts: 10s, timeout: 30s, mix: {{write: 100%}}, {Keys}",
            fault,
            "availability >= 99%",
            "max(db.queue) > 200",
            "max(db.queue) < 290"
        );

    // 150/s for 6 s is 18 s of work for each step, which is longer than 'failover-wait' and twice the lease.
    [Theory]
    [InlineData("", "mix: {write: 100%}")]
    [InlineData(
        ", isolation: read-committed, index: {kind: global, update: transactional}",
        "mix: {read: 100%}"
    )]
    [InlineData(
        ", isolation: read-committed, lease: 1s, lock-timeout: 60s",
        "kind: rw-register, max-txn-length: 2, mix: {write: 100%}"
    )]
    public void A_request_waits_in_a_long_queue_until_the_deadline_of_its_client(
        string options,
        string mix
    ) =>
        AssertHeld(
            $"it: {{kind: database, {Limited}{options}}}",
            $"rate: 150/s, starts: 2s, lasts: 6s, timeout: 60s, {mix}, {Keys}",
            "",
            "availability == 100%",
            "aborted == 0",
            "p99(latency) > 11s"
        );

    [Fact]
    public void A_proxy_gives_up_on_a_slow_shard_after_its_query_timeout() =>
        AssertHeld(
            $"it: {{kind: database, {Limited}, query-timeout: 2s}}",
            $"rate: 100/s, lasts: 8s, timeout: 30s, mix: {{write: 100%}}, {Keys}",
            "",
            "availability < 50%",
            "max(latency) > 1900ms",
            "max(latency) < 2100ms"
        );

    [Theory]
    [InlineData("10s", "availability == 100%")]
    [InlineData("2s", "availability < 50%")]
    public void A_proxy_keeps_a_request_for_its_failover_wait(string wait, string expectation) =>
        AssertHeld(
            $"it: {{kind: database, {Limited}, failover-wait: {wait}}}",
            $"rate: 10/s, lasts: 8s, timeout: 30s, mix: {{write: 100%}}, {Keys}",
            "{id: cut, inject: partition, groups: [[n1], [n2], [n3]], at: 2s, for: 7s}",
            expectation
        );

    // At 80% load, a pause of 1 s leaves 40 requests, which take 4 s to drain. With retries after 300 ms, each request
    // that waits longer than that is served four times, so the queue never drains.
    [Theory]
    [InlineData("proxy", false)]
    [InlineData("proxy", true)]
    [InlineData("client", false)]
    [InlineData("client", true)]
    public void A_pause_starts_a_retry_storm_only_with_configured_retries(string routing, bool retries) =>
        AssertHeld(
            $"it: {{kind: database, routing: {routing}, replication: {{factor: 1}}, runs-on: [n1], "
                + "workers: 1, service-time: 20ms}",
            $"rate: 40/s, lasts: 20s, timeout: 5s, mix: {{read: 100%}}, {Keys}"
                + (retries ? ", retry: {max: 3, attempt-timeout: 300ms}" : ""),
            "{id: gc, inject: pause, nodes: [n1], at: 2s, for: 1s}",
            retries
                ? ["availability < 50%", "max(it.queue) > 1000"]
                : ["availability == 100%", "max(it.queue) <= 41"]
        );

    // Each node fails in turn, so one of them is the leader. The cache cannot know that a replica is silent until
    // its first call times out after 4 s, and an election takes less than that.
    [SlowTheory]
    [MemberData(nameof(StoresAndFaults))]
    public void A_caller_leaves_a_lost_replica_after_its_timeout(string store, string fault) =>
        AssertHeld(
            $"db: {{{store}, runs-on: [n1, n2, n3]}}, it: {{kind: cache, of: db, runs-on: [w], store-timeout: 4s}}",
            $"rate: 20/s, lasts: 36s, timeout: 5s, mix: {{write: 100%}}, {Keys}",
            string.Join(
                ", ",
                from index in Enumerable.Range(1, 3)
                let others = $"n{(index % 3) + 1}, n{((index + 1) % 3) + 1}"
                select $"{{id: f{index}, at: {(12 * index) - 9}s, for: 6s, "
                    + fault
                        .Replace("ONE", $"n{index}", StringComparison.Ordinal)
                        .Replace("OTHERS", others, StringComparison.Ordinal)
                    + "}"
            ),
            "availability == 100%, during: 7500ms..14s",
            "availability == 100%, during: 19500ms..26s",
            "availability == 100%, during: 31500ms..36s"
        );

    public static MatrixTheoryData<string, string> StoresAndFaults =>
        new(
            [
                "kind: kv-store, protocol: raft",
                "kind: kv-store, protocol: raft, raft: {forward: true}",
                "kind: kv-store, protocol: chain",
                "kind: database, shards: 2",
                "kind: database, shards: 2, isolation: serializable",
            ],
            [
                "inject: crash, nodes: [ONE]",
                "inject: pause, nodes: [ONE]",
                "inject: partition, groups: [[ONE], [OTHERS]]",
                "inject: partition, groups: [[ONE], [OTHERS, w]]",
                "inject: packet-loss, loss: 5%, nodes: [ONE]",
            ]
        );

    [Fact]
    public void A_change_feed_waits_for_a_distant_source() =>
        AssertHeld(
            "db: {kind: database, isolation: read-committed, change-log: 1000, runs-on: [n1]}, "
                + "kv: {kind: kv-store, protocol: raft, runs-on: [w]}, "
                + "it: {kind: derived-store, by: change-data-capture, source: db, sink: kv, runs-on: [w], "
                + "store-timeout: 1s}",
            $"rate: 5/s, lasts: 10s, timeout: 5s, mix: {{write: 100%}}, {Keys}",
            "{id: far, inject: latency, add: 150ms, nodes: [n1], at: 0s}",
            "it.deliveries >= 45"
        );

    // Four replicas serve 80/s. If one of them got all requests of the fifth, it would have 28/s.
    [Theory]
    [InlineData("clients: {dc: 10}, roam: 100%")]
    [InlineData("clients: {dc: 20}")]
    public void The_load_of_a_dead_replica_is_spread_over_all_others(string clients) =>
        AssertHeld(
            "it: {kind: service, runs-on: [n1, n2, n3, n4, w], workers: 1, service-time: 50ms}",
            $"rate: 70/s, lasts: 40s, timeout: 2s, {clients}",
            "{id: down, inject: crash, nodes: [n1], at: 0s}",
            "availability > 97%"
        );

    private static string ToYaml(string expectation) =>
        $"{{that: \"{expectation.Replace(", during: ", "\", during: \"", StringComparison.Ordinal)}\"}}";

    private static void AssertHeld(
        string components,
        string workload,
        string faults,
        params string[] expectations
    ) =>
        TestScenario.AssertHeld(
            TestScenario.RunWithNamedModels(
                TestScenario.Load(
                    $$"""
                    scenario: v1
                    name: slow-peers
                    duration: 45s
                    topology: {regions: {dc: {nodes: [n1, n2, n3, n4, w]} } }
                    components: { {{components}} }
                    workload: [{name: users, target: it, {{workload}} }]
                    faults: [{{faults}}]
                    expect: [{{string.Join(", ", expectations.Select(ToYaml))}}]
                    """
                )[0]
            )
        );
}
