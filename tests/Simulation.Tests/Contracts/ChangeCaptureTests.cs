using Simulation.Testing;
using static Simulation.Tests.Contracts.FeatureScenarios;

namespace Simulation.Tests.Contracts;

/// <summary>Checks what a derived store gets from a change log when the database fails over.</summary>
[Landing]
public sealed class ChangeCaptureTests
{
    private const string ManyKeys = "keys: {count: 1000000}";

    /// <summary>At 25 writes a second, the primary accepts about 50 that no standby gets.</summary>
    private const string Failover = """
        duration: 70s
        topology: {regions: {dc: {nodes: [p1, p2, p3, s1]}}}
        faults:
          - {id: lag, at: 8s, for: 2s, inject: partition, groups: [[p1], [p2, p3]]}
          - {id: die, at: 10s, for: 45s, inject: crash, nodes: [p1]}
        """;

    [SlowTheory]
    [InlineData("product: patroni, change-log: 10000")]
    [InlineData("product: patroni, change-log: 10000, index: {kind: local}")]
    [InlineData("product: patroni, change-log: 10000, isolation: none")]
    [InlineData("product: mysql-orchestrator, rpl_semi_sync_source_enabled: false, change-log: 10000")]
    [InlineData("kind: database, replication: {mode: async}, routing: any-node, change-log: 2")]
    public void The_sink_keeps_rolled_back_writes_and_misses_no_later_one(string store) =>
        AssertHolds(
            DuringFailover(store, ManyKeys),
            "divergent_keys > 10",
            "divergent_keys < 70",
            "missed_writes == 0"
        );

    /// <summary>The new primary reuses the numbers of the lost changes, which must not look like duplicates.</summary>
    [SlowFact]
    public void A_write_after_the_failover_replaces_a_rolled_back_one() =>
        AssertHolds(
            DuringFailover("product: patroni, change-log: 10000", "keys: {count: 3}"),
            "divergent_keys == 0",
            "shop.duplicates-skipped == 0",
            "lost_writes > 0"
        );

    [SlowFact]
    public void A_change_stream_of_MongoDB_never_shows_a_rollback() =>
        AssertHolds(
            DuringFailover("product: mongodb, w: 1, change-log: 10000", ManyKeys),
            "lost_writes > 30",
            "divergent_keys == 0"
        );

    [SlowFact]
    public void A_regional_stream_has_the_writes_of_other_regions() =>
        AssertHolds(
            Capture(
                "product: dynamodb-global-tables, change-log: 1000",
                "clients: {us: 3, eu: 3}, keys: {count: 200}",
                TwoRegions + "\nduration: 20s\nfaults: [{id: f, at: 8s, for: 4s, inject: crash, nodes: [u1]}]"
            ),
            "divergent_keys == 0",
            "shop.deliveries > 250"
        );

    [SlowFact]
    public void A_snapshot_of_MongoDB_has_only_what_a_majority_has() =>
        AssertHolds(
            DuringFailover("product: mongodb, w: 1, change-log: 100", "keys: {count: 2000}")
                + "\n  - {id: stop, at: 2s, for: 7500ms, inject: pause, service: shop, roles: [relay]}",
            "shop.snapshots > 0",
            "lost_writes > 30",
            "divergent_keys == 0"
        );

    [SlowTheory]
    [InlineData("product: patroni, index: {kind: local}")]
    [InlineData("product: cockroachdb, index: {kind: global, update: transactional}")]
    [InlineData("kind: database, isolation: serializable, index: {kind: global, update: transactional}")]
    public void An_indexed_database_can_be_the_source_and_the_sink(string store) =>
        AssertHolds(
            Capture($"{store}, change-log: 1000").MustReplace("kind: kv-store, protocol: raft", store),
            "shop.deliveries > 100",
            "divergent_keys == 0"
        );

    [Fact]
    public void Moving_a_replica_of_a_captured_database_is_refused() =>
        Assert.Contains(
            TestScenario.Problems(
                Capture("kind: database, change-log: 9")
                    + "\nfaults: [{id: f, at: 6s, inject: move-replica, component: db}]"
            ),
            problem => problem.Contains("while its changes are captured", StringComparison.Ordinal)
        );

    [Fact]
    public void Capture_from_Redis_is_refused_with_the_reason() =>
        Assert.Contains(TestScenario.Problems(Capture("product: redis-cluster")), problem =>
            problem.Contains("Redis Cluster has no change log", StringComparison.Ordinal)
        );

    private static string DuringFailover(string store, string load) =>
        Capture($"{store}, runs-on: [p1, p2, p3]", load, Failover, "s1");
}
