using Simulation.Histories;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Compares the last value of a counter with the increments that were acknowledged.</summary>
public sealed class CounterTests
{
    private const string Redis = "product: redis-sentinel, down-after-milliseconds: 5000";
    private const string Dynamo = "product: dynamodb-global-tables";
    private const string Retry = ", timeout: 5s, retry: {max: 8, attempt-timeout: 200ms}";
    private const string Stall = "{id: stall, at: 5s, for: 900ms, inject: pause, nodes: [r1, r2, r3]}";
    private const string Failover =
        "{id: lag, at: 3s, for: 2s, inject: partition, groups: [[r1], [r2, r3]]}, "
        + "{id: die, at: 5s, inject: crash, nodes: [r1]}";

    /// <summary>No replica gets the increments of 2 s, which are about 100.</summary>
    [Theory]
    [InlineData("", 70, 130)]
    [InlineData(", writes: {ack: 2}", 0, 0)]
    public void A_Redis_failover_loses_increments_unless_they_wait(string load, int min, int max) =>
        TestScenario.AssertHeld(
            Run(Redis, load, Failover, $"{{that: lost_writes >= {min}}}, {{that: lost_writes <= {max}}}")
        );

    [Theory]
    [InlineData(Redis, true)]
    [InlineData("product: redis-cluster, replication: {factor: 1}", true)]
    [InlineData(Dynamo, true)]
    [InlineData("product: cosmos-db", true)]
    [InlineData("product: mongodb", false)]
    [InlineData("kind: kv-store, protocol: primary-backup, replication: {factor: 2}", true)]
    [InlineData("product: patroni", true)]
    [InlineData("product: mysql-orchestrator", true)]
    [InlineData("product: etcd", true)]
    [InlineData("kind: kv-store, protocol: raft", false)]
    public void A_retry_counts_again_unless_the_product_deduplicates(string store, bool repeats)
    {
        RunResult run = Run(store, Retry, Stall, "{that: lost_writes == 0}");

        Assert.Equal(repeats ? 1 : 0, Math.Sign(SurplusOf(run)));
        TestScenario.AssertHeld(run);
    }

    [Theory]
    [InlineData(Redis, Failover, "")]
    [InlineData(Dynamo, "", ", far: {nodes: 3}")]
    public void Lost_writes_are_the_increments_that_the_counter_lacks(
        string store,
        string faults,
        string regions
    )
    {
        RunResult run = Run(store, "", faults, "", regions);

        Assert.InRange(-SurplusOf(run), 50, 1000);
        Assert.Equal(-SurplusOf(run), run.Workloads[0].LostWrites.Count);
    }

    [Fact]
    public void A_late_reply_does_not_stop_the_retry_of_a_Redis_increment() =>
        Assert.InRange(
            SurplusOf(Run(Redis, Retry, "{id: f, at: 5s, for: 1s, inject: pause, roles: [primary]}", "")),
            1,
            400
        );

    [Fact]
    public void Retries_at_an_indexed_database_return_unique_ids()
    {
        const string Text = """
            scenario: v1
            name: ids
            duration: 12s
            components: {db: {kind: database, isolation: serializable, index: {kind: global, update: transactional}}}
            workload:
              - {name: u, target: db, kind: unique-ids, rate: 20/s, keys: {count: 1},
                 retry: {max: 4, attempt-timeout: 100ms}}
            faults: [{id: f, at: 2s, for: 6s, inject: packet-loss, loss: 20%, roles: [client]}]
            expect: [{that: history(u) is unique-ids}]
            """;

        TestScenario.AssertHeld(TestScenario.Run(TestScenario.Load(Text)[0]));
    }

    [Theory]
    [InlineData("kind: kv-store, protocol: primary-backup")]
    [InlineData("kind: database, isolation: serializable, index: {kind: global, update: transactional}")]
    public void Consumers_write_every_message_to_a_store(string store)
    {
        string text = $$"""
            scenario: v1
            name: into
            duration: 8s
            topology: {regions: {dc: {nodes: 3} } }
            components:
              db: { {{store}} }
              queue: {kind: message-broker, mode: classic-queue}
              workers: {kind: consumers, of: queue, into: db}
            workload: [{name: orders, kind: messages, target: queue, rate: 20/s, drain: 2s}]
            expect: [{that: lost_writes == 0}, {that: missed_writes == 0}]
            """;

        TestScenario.AssertHeld(TestScenario.Run(TestScenario.Load(text)[0]));
    }

    [Theory]
    [InlineData("protocol: quorum")]
    [InlineData("protocol: multi-leader")]
    [InlineData("consistency: causal")]
    public void A_store_without_one_log_suggests_a_CRDT(string store) =>
        Assert.Contains(
            "'protocol: crdt'",
            Assert.Throws<InvalidDataException>(() => Run("kind: kv-store, " + store, "", "", "")).Message,
            StringComparison.Ordinal
        );

    private static long SurplusOf(RunResult run) =>
        run.Workloads[1].History.Operations.Last(one => one.Outcome == Outcome.Succeeded).Result.AsNumber
        - run.Workloads[0]
            .History.Operations.Where(one => one.Outcome == Outcome.Succeeded)
            .Sum(one => one.Argument.AsNumber);

    private static RunResult Run(
        string store,
        string load,
        string faults,
        string expect,
        string regions = ""
    ) =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: counter
                duration: 20s
                topology: {regions: {dc: {nodes: [r1, r2, r3]}{{regions}} } }
                components: {db: { {{store}} } }
                workload:
                  - {name: adds, target: db, kind: counter, rate: 50/s, mix: {read: 0%, write: 100%}, keys: {count: 1},
                     starts: 1s, lasts: 7s{{load}} }
                  - {name: reads, target: db, kind: counter, rate: 5/s, mix: {read: 100%, write: 0%}, keys: {count: 1} }
                faults: [{{faults}}]
                expect: [{{expect}}]
                """
            )[0]
        );
}
