using Simulation.Scenarios.Running;

namespace Simulation.Stores.Tests.Recovery;

public sealed class PermanentLossTests
{
    private const string Keys = "mix: {write: 100%}, keys: {count: 50}";
    private const string Raft = "kind: kv-store, runs-on: [r], protocol: raft";

    public static TheoryData<string, string> Stores { get; } =
        new()
        {
            { $"db: {{{Raft}}}", Keys },
            { "db: {kind: kv-store, runs-on: [r], protocol: lazy-replication}", Keys },
            { "db: {kind: kv-store, runs-on: [r], protocol: chain}", Keys },
            { "db: {kind: kv-store, runs-on: [r], protocol: primary-backup}", Keys },
            { "db: {kind: kv-store, runs-on: [r], protocol: quorum}", Keys },
            { "db: {kind: kv-store, runs-on: [r], protocol: multi-leader}", Keys },
            { "db: {kind: kv-store, runs-on: [r], protocol: crdt}", Keys },
            { "db: {kind: database, runs-on: [r], shards: 2}", Keys },
            { "db: {kind: database, runs-on: [r], shards: 2, isolation: serializable}", "kind: list-append" },
            { "db: {kind: event-store, runs-on: [r]}", "kind: commands" },
            { "db: {kind: message-broker, runs-on: [r], replicas: 3}", "kind: messages" },
            { "db: {kind: message-broker, runs-on: [r], mode: quorum-queue}", "kind: messages" },
            { $"s: {{{Raft}}}, db: {{kind: service, calls: [s], runs-on: [x]}}", Keys },
        };

    [SlowTheory]
    [MemberData(nameof(Stores))]
    public void Losing_all_replicas_loses_every_write(string components, string workload)
    {
        RunResult run = Scenario(components, workload, "{id: out, at: 10s, inject: region-outage, region: r}")
            .Expect("rpo > 9s", "rpo <= 10.1s");

        Assert.Equal(run.Workloads[0].AcknowledgedWrites, run.Workloads[0].LostWrites.Count);
    }

    [Theory]
    [MemberData(nameof(Stores))]
    public void A_restarted_survivor_without_a_quorum_keeps_its_data(string components, string workload) =>
        Scenario(
                components,
                workload + ", lasts: 6s",
                "{id: boot, at: 9s, inject: restart, nodes: [c], takes: 2s}, "
                    + "{id: out, at: 10s, inject: crash, nodes: [a, b]}"
            )
            .Expect("rpo == 0s", "lost_writes == 0");

    [Theory]
    [InlineData("inject: crash", true)]
    [InlineData("inject: pause", true)]
    [InlineData("inject: wipe, restart-after: off", true)]
    [InlineData("inject: wipe", true)]
    [InlineData("inject: capacity-loss, share: 100%", true)]
    [InlineData("inject: crash, for: 4s", false)]
    [InlineData("inject: crash, restart-after: 1h", false)]
    [InlineData("inject: pause, for: 4s", false)]
    [InlineData("inject: restart, takes: 1h", false)]
    [InlineData("inject: disk-stall", false)]
    public void Only_nodes_that_never_return_with_their_disks_lose_data(string fault, bool isLost) =>
        new RecoveryScenario($"db: {{{Raft}}}", $"{{id: out, at: 10s, nodes: [a, b, c], {fault}}}").Expect(
            isLost ? ["lost_writes > 150", "rpo > 9s"] : ["lost_writes == 0", "rpo == 0s"]
        );

    [Theory]
    [InlineData("a, b", "lost_writes == 0")]
    [InlineData("w", "lost_writes > 5")]
    public void A_write_behind_buffer_is_lost_only_with_its_node(string nodes, string expectation) =>
        new RecoveryScenario(
            $"s: {{{Raft}}}, db: {{kind: cache, of: s, pattern: write-behind, runs-on: [x]}}",
            $"{{id: out, at: 10s, inject: crash, nodes: [{nodes}]}}"
        ).Expect(expectation, "rpo < 2s");

    [Theory]
    [InlineData("b", "lost_writes == 0")]
    [InlineData("a", "lost_writes > 150")]
    [InlineData("a", "lost_writes(component=sink) == 0")]
    [InlineData("a, b", "lost_writes > 150")]
    public void A_derived_store_loses_the_writes_that_its_source_has_lost(string nodes, string expectation) =>
        Scenario(
                "source: {kind: database, isolation: serializable, runs-on: [a]}, "
                    + "sink: {kind: kv-store, protocol: raft, runs-on: [b]}, "
                    + "db: {kind: derived-store, by: outbox, source: source, sink: sink, runs-on: [x]}",
                Keys + ", lasts: 9s",
                $"{{id: out, at: 12s, inject: crash, nodes: [{nodes}]}}"
            )
            .Expect(expectation);

    [Fact]
    public void A_transaction_is_lost_with_any_of_its_shards()
    {
        RunResult run = Scenario(
                "db: {kind: database, runs-on: [r], shards: 3, isolation: serializable, replication: {factor: 1}}",
                "kind: list-append",
                "{id: out, at: 10s, inject: crash, nodes: [b]}"
            )
            .Expect("rpo > 8s");

        Assert.InRange(run.Workloads[0].LostWrites.Count * 100 / run.Workloads[0].AcknowledgedWrites, 20, 80);
    }

    [Theory]
    [InlineData("inject: crash")]
    [InlineData("inject: crash, for: 5s")]
    [InlineData("inject: crash, restart-after: 1h")]
    [InlineData("inject: wipe, restart-after: 5s")]
    public void Writes_that_only_the_primary_had_are_rolled_back_whether_or_not_it_returns(string fault) =>
        new RecoveryScenario(
            "db: {kind: kv-store, runs-on: [r], protocol: primary-backup}",
            "{id: lag, at: 4500ms, for: 500ms, inject: partition, groups: [[a], [b, c]]}, "
                + $"{{id: die, at: 5s, nodes: [a], {fault}}}"
        )
        {
            Workload = "clients: {x: 4}, rate: 100/s, " + Keys,
        }.Expect(
            "rolled_back_writes > 30",
            "rolled_back_writes < 70",
            "rolled_back_writes / lost_writes == 1",
            "rpo == 0s, during: lag",
            "rpo > 400ms, during: die",
            "rpo < 600ms, during: die"
        );

    private static RecoveryScenario Scenario(string components, string workload, string faults) =>
        new(components, faults) { Workload = "clients: {x: 4}, rate: 20/s, " + workload };
}
