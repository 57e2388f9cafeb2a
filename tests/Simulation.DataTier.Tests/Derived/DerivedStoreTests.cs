using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Derived;

public sealed class DerivedStoreTests
{
    private const string Healthy = """
        scenario: v1
        name: derived
        seed: 3
        duration: 30s
        params:
          by: outbox
          order: source-first
          reads: sink
          idempotent: true
          log: 10000
        topology:
          regions:
            here: {nodes: [n1, n2, n3]}
            there: {nodes: [m1]}
          links:
            - within: [here, there]
              latency: 1ms
            - between: [here, there]
              latency: 5ms
        components:
          books:
            kind: database
            runs-on: [here]
            shards: 2
            isolation: serializable
            change-log: ${log}
            raft: {snapshot-after: 50}
          index:
            kind: kv-store
            protocol: raft
            runs-on: [there]
          shop:
            kind: derived-store
            source: books
            sink: index
            by: ${by}
            order: ${order}
            reads: ${reads}
            idempotent: ${idempotent}
            runs-on: [here]
            relay-on: n3
        workload:
          - name: people
            clients: {here: 4}
            target: shop
            rate: 60/s
            keys: {count: 500, pick: uniform}
            mix: {read: 20%, write: 80%}
            timeout: 3s

        """;

    private const string PartitionFault = """
        faults:
          - id: cut
            at: 5s
            for: 4s
            inject: partition
            groups: [[here], [there]]
        expect:

        """;

    private const string CrashFault = """
        faults:
          - id: crash
            at: 12s
            every: 700ms
            for: 200ms
            inject: crash
            nodes: [n3]
        expect:

        """;

    [Theory]
    [InlineData("by=dual-writes")]
    [InlineData("by=dual-writes", "order=sink-first")]
    [InlineData("by=dual-writes", "order=together")]
    [InlineData("by=dual-writes", "reads=source")]
    [InlineData("by=outbox")]
    [InlineData("by=outbox", "reads=source")]
    [InlineData("by=change-data-capture")]
    [InlineData("by=change-data-capture", "reads=source")]
    public void Source_and_sink_stay_in_sync_without_faults(params string[] parameters) =>
        Expect(
            Healthy
                + "expect:\n"
                + "  - that: divergent_keys == 0\n"
                + "  - that: lost_writes == 0\n"
                + "  - that: shop.half-writes == 0\n"
                + "  - that: shop.redeliveries == 0\n"
                + (
                    parameters.Contains("order=sink-first")
                        ? ""
                        : "  - that: p99(shop.propagation) < 300ms\n    during: 2s..30s\n"
                )
                + "  - that: availability >= 99%\n"
                + "    during: 2s..30s\n",
            parameters
        );

    [Theory]
    [InlineData("source-first")]
    [InlineData("together")]
    public void Dual_writes_diverge_when_the_sink_is_partitioned(string order) =>
        Expect(
            Healthy + PartitionFault + "  - that: divergent_keys >= 10\n  - that: shop.half-writes >= 50\n",
            "by=dual-writes",
            $"order={order}"
        );

    [Theory]
    [InlineData("by=outbox")]
    [InlineData("by=outbox", "idempotent=false")]
    [InlineData("by=change-data-capture")]
    [InlineData("by=change-data-capture", "idempotent=false")]
    public void Committed_changes_reach_the_sink_after_a_partition_heals(params string[] parameters) =>
        Expect(
            Healthy
                + PartitionFault
                + "  - that: divergent_keys == 0\n"
                + "  - that: shop.snapshots == 0\n"
                + "  - that: availability{op=write} >= 95%\n"
                + "    during: 5s..9s\n"
                + "  - that: max(shop.propagation) > 3s\n",
            parameters
        );

    [Theory]
    [InlineData("outbox")]
    [InlineData("change-data-capture")]
    public void Relay_crash_causes_redelivery(string by)
    {
        Expect(
            Healthy
                + CrashFault
                + "  - that: divergent_keys == 0\n"
                + "  - that: shop.redeliveries >= 1\n"
                + "  - that: shop.duplicates-skipped >= 1\n",
            $"by={by}"
        );
        Expect(
            Healthy
                + CrashFault
                + "  - that: divergent_keys == 0\n"
                + "  - that: shop.redeliveries >= 1\n"
                + "  - that: shop.duplicates-skipped == 0\n",
            $"by={by}",
            "idempotent=false"
        );
    }

    [Theory]
    [InlineData("outbox")]
    [InlineData("change-data-capture")]
    public void Changes_in_flight_during_a_relay_crash_are_not_lost(string by) =>
        Expect(
            Healthy.MustReplace("    sink: index\n", "    sink: index\n    checkpoint: 0ms\n")
                + PartitionFault.MustReplace(
                    "faults:\n",
                    "faults:\n  - id: crash\n    at: 7s\n    for: 300ms\n    inject: crash\n    nodes: [n3]\n"
                )
                + "  - that: divergent_keys == 0\n  - that: max(shop.backlog) >= 40\n",
            $"by={by}"
        );

    [Fact]
    public void Relay_takes_a_snapshot_if_the_change_log_was_truncated() =>
        Expect(
            Healthy + PartitionFault + "  - that: divergent_keys == 0\n  - that: shop.snapshots >= 1\n",
            "by=change-data-capture",
            "log=20"
        );

    [Fact]
    public void Reads_from_the_source_are_linearizable() =>
        Expect(
            Healthy
                + CrashFault
                + "  - that: history(people) is linearizable\n"
                + "check:\n"
                + "  - history: people\n"
                + "    models: [linearizable]\n",
            "by=outbox",
            "reads=source"
        );

    [Fact]
    public void Unsuitable_source_is_rejected_with_an_explanation()
    {
        string[] problems = TestScenario.Problems(
            Healthy
                .MustReplace("    change-log: ${log}\n", "")
                .MustReplace("  log: 10000\n", "")
                .MustReplace("by: outbox", "by: change-data-capture")
        );
        Assert.Equal(
            ["change-data-capture requires a change log, but 'books' has none: set its 'change-log'"],
            problems
        );

        problems = TestScenario.Problems(
            Healthy
                .MustReplace("source: books\n", "source: index\n")
                .MustReplace("sink: index\n", "sink: books\n")
        );
        Assert.Equal(
            ["'index' accepts operations on single keys, but a derived-store sends transactions"],
            problems
        );
    }

    private static void Expect(string text, params string[] parameters)
    {
        RunResult result = TestScenario.Run(TestScenario.Load(text, parameters)[0]);

        TestScenario.AssertHeld(result);
        Assert.Empty(result.Offences);
    }
}
