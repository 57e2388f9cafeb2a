using Simulation.Reports.Designs;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Auditing;

/// <summary>The write audit of ordinary designs.</summary>
public sealed class WriteAuditTests
{
    private const string Failover = """
        {id: lag, at: 4s, for: 1s, inject: partition, groups: [[p1], [p2, p3]]},
          {id: die, at: 5s, inject: crash, nodes: [p1]}
        """;
    private const string Patroni = "failover: patroni, runs-on: [p1, p2, p3]";
    private const string Topic = "topic: {kind: message-broker, runs-on: [k]}";
    private const string Writes = "target: api, mix: {write: 100%}";
    private const string Messages = "target: topic, kind: messages";
    private const string ExactlyOnce = "history(w) is exactly-once";

    [Fact]
    public void A_failover_behind_a_consumer_loses_writes()
    {
        RunResult run = Run(
            $"pg: {{kind: kv-store, {Patroni}}}, {Topic}, {Consumers("app", "c1", "into: pg, once: true")}",
            Messages,
            Failover,
            "lost_writes == 0",
            "rolled_back_writes == 0",
            ExactlyOnce,
            "rpo < 100ms",
            "lost_writes(component=topic) == 0"
        );

        Assert.Equal(
            [Judgement.Failed, Judgement.Failed, Judgement.Failed, Judgement.Failed, Judgement.Held],
            run.Expectations.Select(outcome => outcome.Judgement)
        );
        Assert.Equal(["10", "10"], run.Expectations.Take(2).Select(outcome => outcome.Was));
        Assert.Contains(
            "lost in pg. Replication from p1 had not reached p",
            run.Expectations[0].Because,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Events_of_commits_that_were_rolled_back_are_orphans()
    {
        RunResult run = Run(
            $"pg: {{kind: database, isolation: read-committed, {Patroni}}}, {Topic}, {Consumers("app", "c1")}, "
                + "api: {kind: derived-store, by: outbox, source: pg, sink: topic, reads: source, runs-on: [c2]}",
            Writes,
            Failover,
            "orphaned_writes >= 9",
            "orphaned_writes(component=app) >= 9",
            "lost_writes(component=pg) == 10",
            "lost_writes(component=topic) == 0"
        );

        TestScenario.AssertHeld(run);
    }

    [Fact]
    public void The_terminal_explains_losses_without_any_expectation()
    {
        RunResult run = Run(
            $"pg: {{kind: database, isolation: serializable, {Patroni}}}, "
                + "api: {kind: service, calls: [pg], runs-on: [k]}",
            Writes,
            Failover
        );
        Report report = new([run]);

        string text = TerminalReport.Plain(
            TerminalReport.Compose(report, new TerminalFacts(null, null, 1, null, false, report.Exit))
        );

        Assert.Matches(@"pg +\d+ +10 +0\n", text);
        Assert.Contains("10 acknowledged writes sent from 4", text, StringComparison.Ordinal);
        Assert.Contains($"simlab replay {run.Id} --at 4", text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_gateway_is_audited_in_each_of_its_stores()
    {
        RunResult run = Run(
            "one: {kind: kv-store, protocol: raft, runs-on: [p1]}, "
                + "two: {kind: kv-store, protocol: raft, runs-on: [p2]}, "
                + "api: {kind: gateway, routes: [{keys: 'k1*', to: one}, {to: two}], runs-on: [k]}",
            Writes,
            "{id: f, at: 20s, inject: wipe, nodes: [p2]}",
            "lost_writes(component=one) == 0",
            "lost_writes(component=two) > 0"
        );

        TestScenario.AssertHeld(run);
        Assert.Equal(run.Writes[1].Acknowledged, run.Workloads[0].LostWrites.Count);
    }

    [Fact]
    public void An_idle_consumer_group_makes_delivery_unknown()
    {
        RunResult run = Run(
            $"{Topic}, {Consumers("billing", "c1")}, {Consumers("shipping", "c2")}",
            Messages,
            "{id: f, at: 1s, inject: crash, nodes: [c2]}",
            ExactlyOnce
        );

        Assert.Equal(Judgement.Unknown, run.Expectations[0].Judgement);
        Assert.Contains("had not reached shipping", run.Expectations[0].Because, StringComparison.Ordinal);
    }

    [Fact]
    public void A_saga_that_is_stuck_half_done_is_not_known_to_be_atomic()
    {
        RunResult run = Run(
            "stock: {kind: kv-store, protocol: raft, runs-on: [p1]}, "
                + "payment: {kind: kv-store, protocol: raft, runs-on: [p2]}, "
                + "api: {kind: saga, runs-on: [k], replicas: 1, audit: 100ms, "
                + "steps: [{call: stock, undo: true}, {call: payment}]}",
            Writes,
            "{id: f, at: 4s, inject: crash, nodes: [p2]}",
            "history(w) is saga-atomic"
        );

        Assert.Equal(Judgement.Unknown, run.Expectations[0].Judgement);
        Assert.Contains("had not reached payment", run.Expectations[0].Because, StringComparison.Ordinal);
    }

    [Fact]
    public void Records_that_a_consumer_skips_are_missed_and_not_pending()
    {
        RunResult run = Run(
            $"{Topic}, api: {{kind: service, calls: [topic], runs-on: [c2]}}, "
                + Consumers("app", "c1", "poison: 30%, on-poison: skip"),
            Writes,
            "",
            "history(w) is at-least-once"
        );

        Assert.Equal(
            (Judgement.Failed, "lost-after-commit"),
            (run.Expectations[0].Judgement, run.Expectations[0].Was)
        );
        Assert.Equal(
            (run.Writes[0].Acknowledged - run.Writes[1].Acknowledged, 0),
            (run.Writes[0].Missed, run.Writes[0].Pending)
        );
    }

    [Fact]
    public void Messages_that_a_full_queue_drops_are_lost()
    {
        RunResult run = Run(
            "topic: {kind: message-broker, mode: classic-queue, length: 5, overflow: drop-head, runs-on: [k]}",
            Messages,
            "",
            "lost_writes == 0"
        );

        Assert.Contains("drop-head", run.Expectations[0].Because, StringComparison.Ordinal);
        Assert.Equal(run.Workloads[0].AcknowledgedWrites - 5, run.Workloads[0].LostWrites.Count);
    }

    [Fact]
    public void A_copy_in_a_database_is_compared_with_its_source_by_client_operation()
    {
        RunResult run = Run(
            "pg: {kind: database, isolation: serializable, runs-on: [p1]}, "
                + "copy: {kind: database, isolation: serializable, runs-on: [p2]}, "
                + "api: {kind: derived-store, by: outbox, source: pg, sink: copy, runs-on: [c2]}",
            Writes,
            "",
            "divergent_keys == 0",
            ExactlyOnce
        );

        TestScenario.AssertHeld(run);
    }

    [Theory]
    [InlineData("api: {kind: service, runs-on: [k]}", "", ExactlyOnce)]
    [InlineData(
        "api: {kind: kv-store, protocol: raft, runs-on: [k]}",
        "{id: f, at: 0s, inject: crash, nodes: [k]}",
        ExactlyOnce
    )]
    [InlineData(
        "api: {kind: kv-store, protocol: raft, runs-on: [k]}",
        "{id: f, at: 0s, inject: crash, nodes: [k]}",
        "duplicates == 0"
    )]
    [InlineData(
        "db: {kind: kv-store, protocol: raft, runs-on: [k]}, api: {kind: service, calls: [db]}",
        "",
        "lost_writes(component=api) == 0"
    )]
    public void A_check_without_stored_writes_is_unknown(string components, string faults, string check) =>
        Assert.Equal(Judgement.Unknown, Run(components, Writes, faults, check).Expectations[0].Judgement);

    [Fact]
    public void An_unknown_component_in_a_filter_is_an_error() =>
        Assert.Equal(
            ["unknown component 'pq'"],
            TestScenario.Problems(
                Text("api: {kind: kv-store, protocol: raft}", Writes, "", "lost_writes(component=pq) == 0")
            )
        );

    private static string Consumers(string name, string node, string options = "members: 1") =>
        $"{name}: {{kind: consumers, of: topic, start: earliest, {options}, runs-on: [{node}]}}";

    private static RunResult Run(string components, string load, string faults, params string[] checks) =>
        TestScenario.RunWithNamedModels(TestScenario.Load(Text(components, load, faults, checks))[0]);

    private static string Text(string components, string load, string faults, params string[] checks) =>
        $$"""
            scenario: v1
            name: audit
            duration: 45s
            topology: {regions: {r: {nodes: [p1, p2, p3, k, c1, c2]} } }
            components: { {{components}} }
            workload: [{name: w, {{load}}, clients: {r: 1}, rate: 10/s, arrival: constant, starts: 3050ms, lasts: 3s}]
            faults: [{{faults}}]
            expect: [{{string.Join(", ", checks.Select(check => $"{{that: '{check}'}}"))}}]
            """;
}
