using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>One of four shards has about a quarter of the keys, so it delays about a quarter of the reads.</summary>
public sealed class SlowShardTests
{
    private const string ThreeNodes = "topology: {regions: {dc: {nodes: [a, b, c]}}}";

    public static MatrixTheoryData<string, int> Shards { get; } =
        new(
            [
                "product: vitess",
                "product: citus",
                "product: mongodb",
                "product: redis-cluster",
                "product: cockroachdb",
                "kind: database",
                "kind: database, isolation: serializable",
            ],
            [0, 1]
        );

    [Theory]
    [MemberData(nameof(Shards))]
    public void A_slow_shard_delays_only_its_own_requests(string store, int shard) =>
        TestScenario.AssertHeld(
            Run(
                $"{store}, shards: 4",
                $"shards: [db.{shard}]",
                """{that: "p50(latency) < 20ms", during: slow}, {that: "p90(latency) > 100ms", during: slow}"""
            )
        );

    [Theory]
    [InlineData("product: vitess")]
    [InlineData("product: citus")]
    [InlineData("kind: database")]
    public void A_request_through_a_slow_router_to_a_slow_shard_is_delayed_once(string store) =>
        TestScenario.AssertHeld(
            Run(
                $"{store}, shards: 4",
                "replicas: 2",
                """{that: "max(latency) > 100ms", during: slow}, {that: "max(latency) < 200ms", during: slow}"""
            )
        );

    [Theory]
    [InlineData("kind: database, routing: client")]
    [InlineData("kind: database, routing: any-node")]
    [InlineData("product: redis-cluster")]
    public void A_slow_shard_spares_the_other_shards_on_its_nodes(string store) =>
        TestScenario.AssertHeld(
            RunOnThreeNodes(
                $"{store}, shards: 4",
                "shards: [db.1]",
                """{that: "p50(latency) < 20ms", during: slow}, {that: "p90(latency) > 100ms", during: slow}"""
            )
        );

    /// <summary>The client uses the router on node a, and nodes b and c lead at least one of the four shards.</summary>
    [Theory]
    [InlineData("kind: database")]
    [InlineData("product: mongodb")]
    [InlineData("product: vitess")]
    [InlineData("product: citus")]
    [InlineData("product: cockroachdb")]
    public void A_slow_node_delays_the_requests_from_another_node_s_router_once(string store) =>
        TestScenario.AssertHeld(
            RunOnThreeNodes(
                $"{store}, shards: 4",
                "nodes: [b, c]",
                """{that: "p90(latency) > 100ms", during: slow}, {that: "max(latency) < 200ms", during: slow}"""
            )
        );

    /// <summary>A linearizable read needs the leader, and a read at ALL needs every replica.</summary>
    [Theory]
    [InlineData("product: etcd", "roles: [leader]")]
    [InlineData("product: cassandra, consistency_level: ALL", "nodes: [b]")]
    public void A_replica_that_every_request_needs_delays_the_clients_of_all_replicas_once(
        string store,
        string selection
    ) =>
        TestScenario.AssertHeld(
            RunOnThreeNodes(
                store,
                selection,
                """{that: "mean(latency) > 99ms", during: slow}, {that: "max(latency) < 200ms", during: slow}""",
                clients: 3
            )
        );

    /// <summary>A write at ALL needs every replica, and the other writes need the leader.</summary>
    [Theory]
    [InlineData("product: aurora", "mix: {write: 100%}, keys: {count: 1000}", "roles: [leader]")]
    [InlineData("product: aurora", "mix: {write: 100%}, keys: {count: 1000}", "nodes: [a, b, c]")]
    [InlineData("product: etcd", "mix: {write: 100%}", "roles: [leader]")]
    [InlineData("product: cassandra, consistency_level: ALL", "mix: {write: 100%}", "nodes: [b]")]
    [InlineData("kind: message-broker, mode: quorum-queue", "kind: messages", "roles: [leader]")]
    public void A_replica_that_every_write_needs_delays_all_writes_once(
        string store,
        string load,
        string selection
    ) =>
        TestScenario.AssertHeld(
            TestScenario.Run(
                TestScenario.Load(
                    $$$"""
                    scenario: v1
                    name: slow-writes
                    duration: 9s
                    {{{ThreeNodes}}}
                    components: {db: { {{{store}}}, runs-on: [a, b, c]}}
                    workload: [{name: app, target: db, clients: 3, rate: 25/s, {{{load}}} }]
                    faults: [{id: slow, at: 4s, inject: slow-service, service: db, {{{selection}}}, add: 100ms}]
                    expect: [{that: "mean(latency) > 99ms", during: slow}, {that: "p50(latency) < 150ms", during: slow}]
                    """
                )[0]
            )
        );

    [Fact]
    public void A_replica_that_receives_no_message_is_no_evidence() =>
        Assert.NotEqual(
            FaultStatus.Applied,
            RunOnThreeNodes(
                "kind: kv-store, protocol: quorum, quorum: {asks: nearest, read-level: one, "
                    + "anti-entropy-interval: off}",
                "nodes: [b]",
                ""
            )
                .Faults[0]
                .Status
        );

    [Fact]
    public void A_replica_that_only_replication_reaches_is_no_evidence() =>
        Assert.NotEqual(
            FaultStatus.Applied,
            Run("kind: kv-store, protocol: primary-backup", "roles: [backup]", "").Faults[0].Status
        );

    [Theory]
    [InlineData("product: citus")]
    [InlineData("kind: database, isolation: serializable")]
    public void A_transactional_shard_counts_its_reads_without_a_capacity_limit(string store) =>
        TestScenario.AssertHeld(
            Run($"{store}, shards: 4", "shards: [db.1]", "{that: db.reads >= 40, during: 2s..4s}")
        );

    private static RunResult RunOnThreeNodes(
        string store,
        string selection,
        string expectations,
        int clients = 1
    ) => Run($"{store}, runs-on: [a, b, c]", selection, expectations, ThreeNodes, clients);

    private static RunResult Run(
        string store,
        string selection,
        string expectations,
        string topology = "",
        int clients = 1
    ) =>
        TestScenario.Run(
            TestScenario.Load(
                $$$"""
                scenario: v1
                name: slow-shard
                duration: 9s
                {{{topology}}}
                components: {db: { {{{store}}} }}
                workload:
                  - name: app
                    target: db
                    clients: {{{clients}}}
                    rate: 25/s
                    arrival: constant
                    mix: {read: 100%}
                    keys: {count: 1000}
                faults: [{id: slow, at: 4s, inject: slow-service, service: db, {{{selection}}}, add: 100ms}]
                expect: [{{{expectations}}}]
                """
            )[0]
        );
}
