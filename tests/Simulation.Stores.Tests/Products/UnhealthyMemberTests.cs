using Simulation.Results.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>
/// Checks what each product does if its leader's disk stalls, or if it loses its primary or its arbiter while another
/// member is down, restarted or slow. A comment gives the source of the rows below it.
/// </summary>
public sealed class UnhealthyMemberTests
{
    private const string Three = "runs-on: [n1, n2, n3]";
    private const string Arbiter = "primary-backup: {arbiter: {runs-on: [n4, n5, n6]}}";
    private const string Redis = "redis-cluster, cluster-node-timeout: 1000";
    private const string Sentinel =
        $"redis-sentinel, down-after-milliseconds: 2000, runs-on: [n1, n2], {Arbiter}";
    private const string Vitess = $"vitess, shards: 1, {Three}, {Arbiter}";
    private const string SemiSync = $"{Vitess}, durability-policy: semi_sync";
    private const string FourTablets =
        $"vitess, shards: 1, runs-on: [n1, n2, n3, n4], replication: {{factor: 4}}, {Arbiter}";
    private const string Patroni = $"patroni, failsafe_mode: true, {Three}, {Arbiter}";
    private const string Etcd = $"etcd, {Three}";

    private const string Master = "at: 10s, inject: crash, shards: [db.0], roles: [primary]; ";
    private const string Replica = "shards: [db.0], roles: [backup]";
    private const string Primary = "at: 15s, inject: crash, nodes: [n1]; ";
    private const string Dcs = "at: 5s, inject: crash, nodes: [n4, n5, n6]; ";
    private const string Down = "at: 3s, inject: crash, nodes: [n2]";
    private const string Restarted = "at: 14s, for: 16s, inject: crash, nodes: [n2]";
    private const string Slow = "at: 3s, inject: latency, nodes: [n2], add: ";
    private const string Stall = "at: 10s, for: 15s, inject: disk-stall, roles: [leader]";
    private const string SlowDisk = "at: 10s, for: 15s, inject: disk-latency, roles: [leader], add: ";

    private const string Stops = "availability == 0%, during: 50s..58s";
    private const string Serves = "availability > 99%, during: 50s..58s";
    private const string Elects = "elections >= 1, during: 10s..18s";
    private const string ServesInStall = "availability > 50%, during: 19s..24s";

    [Theory]
    // Real Redis 7.0.15, and redis/redis issue 3914.
    [InlineData(Redis, $"{Master}at: 10s, for: 8s, inject: crash, {Replica}", Stops)]
    [InlineData(Sentinel, $"{Primary}at: 15s, for: 8s, inject: crash, nodes: [n2]", Stops)]
    [InlineData(
        $"{Sentinel}, failover-timeout: 10000",
        $"{Primary}at: 15s, for: 8s, inject: crash, nodes: [n2]",
        Serves
    )]
    // The age of the data in clusterHandleSlaveFailover, whose limit here is 21 s.
    [InlineData(Redis, $"{Master}at: 3s, inject: crash, {Replica}", Stops)]
    [InlineData(Redis, $"{Master}at: 3s, for: 2s, inject: crash, {Replica}", Serves)]
    [InlineData(Redis, $"{Master}at: 3s, inject: latency, add: 100ms, {Replica}", Serves)]
    [InlineData(Redis, $"{Master}at: 10s, for: 8s, inject: pause, {Replica}", Serves)]
    [InlineData(Redis, $"{Master}at: 10s, for: 30s, inject: pause, {Replica}", Stops)]
    [InlineData(
        $"{Redis}, cluster-replica-validity-factor: 0",
        $"{Master}at: 10s, for: 8s, inject: crash, {Replica}",
        Serves
    )]
    // Vitess's stopReplicationAndBuildStatusMaps and haveRevoked.
    [InlineData(Vitess, Primary + Down, Stops)]
    [InlineData(Vitess, Primary + Restarted, Serves)]
    [InlineData(Vitess, $"{Primary}{Slow}2s", "elections >= 1, during: 15s..58s")]
    [InlineData($"{Vitess}, rdonly: [n2]", Primary + Down, Stops)]
    [InlineData(SemiSync, Primary + Restarted, Serves)]
    [InlineData($"{FourTablets}, durability-policy: semi_sync", Primary + Down, Stops)]
    [InlineData($"{FourTablets}, durability-policy: semi_sync, rdonly: [n2]", Primary + Down, Serves)]
    // Patroni's call_failsafe_member, a REST call with a timeout of 2 s in each loop, and _handle_dcs_error.
    [InlineData(Patroni, Dcs + Down, Stops)]
    [InlineData(Patroni, $"{Dcs}at: 28s, for: 16s, inject: crash, nodes: [n2]", Stops)]
    [InlineData(Patroni, $"{Dcs}at: 1s, for: 2s, inject: crash, nodes: [n2]", Serves)]
    [InlineData(Patroni, $"{Dcs}{Slow}5s", Stops)]
    [InlineData(Patroni, $"{Dcs}{Slow}800ms", Serves)]
    [InlineData(Patroni, $"{Dcs}at: 3s, inject: disk-latency, add: 5s, nodes: [n2]", Serves)]
    // Real etcd 3.4.23, whose leader was replaced after 1.1 and 2.1 s.
    [InlineData(Etcd, $"{SlowDisk}4s", "elections >= 1, during: 10s..13s")]
    // The loop in etcdserver/raft.go, which neither ticks nor applies during a sync.
    [InlineData(Etcd, Stall, Elects)]
    [InlineData(Etcd, $"{SlowDisk}50ms", "elections == 0, during: 5s..58s")]
    [InlineData(Etcd, $"{SlowDisk}50ms", "p50(latency) >= 50ms, during: 11s..24s")]
    [InlineData(Etcd, $"{Stall}; {Down}", "availability == 0%, during: 11s..20s")]
    [InlineData(Etcd, $"{Stall}; {Restarted}", Serves)]
    [InlineData(Etcd, Stall, ServesInStall, "write", Judgement.Unknown)]
    // CockroachDB's storeliveness/support_manager.go, whose heartbeat loop syncs, and its issue 23734.
    [InlineData("cockroachdb", Stall, Elects)]
    [InlineData("cockroachdb", Stall, Elects, "read")]
    [InlineData("cockroachdb", Stall, ServesInStall)]
    [InlineData("cockroachdb", $"{SlowDisk}8s", Elects)]
    [InlineData("cockroachdb, kind: database", Stall, Elects)]
    // These have no source, so the run reports a gap while the stall lasts.
    [InlineData("spanner", Stall, ServesInStall, "write", Judgement.Unknown)]
    [InlineData("spanner", Stall, Serves)]
    [InlineData(
        "mongodb, kind: database, shards: 2, isolation: snapshot",
        "at: 10s, for: 15s, inject: disk-stall, nodes: [n1]",
        "availability > 10%",
        "write",
        Judgement.Unknown
    )]
    [InlineData(
        "dynamodb-global-tables, MultiRegionConsistency: STRONG",
        Stall,
        "availability > 10%",
        "write",
        Judgement.Unknown
    )]
    public void A_product_serves_only_where_the_real_one_does(
        string product,
        string faults,
        string that,
        string operation = "write",
        Judgement expected = Judgement.Held
    )
    {
        string regions = product.StartsWith("dynamodb", StringComparison.Ordinal)
            ? "a: {nodes: 3}, b: {nodes: 3}, c: {nodes: 3}"
            : "dc: {nodes: [n1, n2, n3, n4, n5, n6]}";
        string list = string.Join(", ", faults.Split(';').Select((one, index) => $"{{id: f{index}, {one}}}"));
        string text = $$"""
            scenario: v1
            name: unhealthy-member
            duration: 60s
            topology: {regions: { {{regions}} } }
            components: {db: {product: {{product}} } }
            workload: [{name: users, target: db, rate: 5/s, keys: {count: 1000}, mix: { {{operation}}: 100%} }]
            faults: [{{list}}]
            expect: [{that: {{that}} }]
            """;

        ExpectationOutcome outcome = TestScenario.RunWithNamedModels(TestScenario.Load(text)[0]).Expectations[
            0
        ];

        Assert.True(outcome.Judgement == expected, $"{outcome.Judgement}: {outcome.Was}\n{text}");
    }
}
