using Simulation.Testing;

namespace Simulation.Stores.Tests;

public sealed class ProductConflictTests
{
    [Theory]
    [InlineData("failover: etcd, product: etcd", "both choose a product")]
    [InlineData("failover: rds-multi-az, replication: {factor: 3}", "exactly one standby")]
    [InlineData("failover: rds", "unknown product 'rds'")]
    [InlineData("product: etcd, protocol: primary-backup", "'etcd' is a product of protocol 'raft'")]
    [InlineData(
        "product: aurora, raft: {heartbeat-interval: 20ms}",
        "put its settings under 'primary-backup'"
    )]
    [InlineData("product: etcd, replication: {mode: async}", "commits every write by consensus")]
    [InlineData("product: rds-multi-az, replication: {lag: 1s}", "set 'mode: async' to use 'lag'")]
    public void Options_that_conflict_with_a_product_are_rejected(string store, string message) =>
        Assert.Contains(TestScenario.Problems(Text($"kind: kv-store, {store}")), problem =>
            problem.Contains(message, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData(
        "kind: kv-store, product: aurora, primary-backup: {primary: n2, fail-back: {after: 9s}, reads: any}"
    )]
    [InlineData("kind: kv-store, failover: mongodb, raft: {heartbeat-interval: 2s}")]
    [InlineData("product: cockroachdb, shards: 2, consistency: linearizable")]
    [InlineData("kind: database, consistency: causal")]
    [InlineData("kind: kv-store, product: redis-sentinel, primary-backup: {step-down-after: 8s}")]
    [InlineData("kind: kv-store, primary-backup: {step-down-after: 8s}, product: redis-sentinel")]
    [InlineData("kind: kv-store, product: patroni, replication: {lag: 500ms}")]
    [InlineData("kind: kv-store, product: patroni, replication: {mode: semi-sync}")]
    [InlineData("kind: kv-store, product: patroni, primary-backup: {mode: sync}")]
    [InlineData("kind: database, shards: 2, product: patroni, replication: {mode: sync}")]
    [InlineData("kind: database, shards: 2, product: etcd, raft: {heartbeat-interval: 50ms}")]
    [InlineData("kind: database, shards: 2, product: patroni, primary-backup: {primary: n2}")]
    public void Compatible_options_can_be_combined_with_a_product(string store) =>
        Assert.Empty(TestScenario.Problems(Text(store)));

    private static string Text(string store) =>
        $$"""
            scenario: v1
            name: conflicts
            duration: 10s
            topology:
              regions: {eu: {nodes: [n1, n2, n3]} }
            components:
              s: { {{store}} }
            workload:
              - {name: c, target: s, rate: 10/s}
            """;
}
