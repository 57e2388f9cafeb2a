using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Consumers;

public sealed class ConsumerTargetTests
{
    private const string Topic = "kind: message-broker, flush: always";
    private const string Queue = "kind: message-broker, mode: classic-queue";
    private const string Raft = "kind: kv-store, protocol: raft";
    private const string Registers = "kind: kv-store, protocol: primary-backup";
    private const string TopicGroup = "start: earliest, session: 3s, heartbeat: 1s";

    /// <summary>The group's acknowledgements and commits are lost, so it gets messages a second time.</summary>
    private const string Redelivery =
        "{id: cut, inject: partition, groups: [[s], [c]], at: 8s, for: 2s}, "
        + "{id: crash, inject: crash, nodes: [c], at: 9500ms, for: 1s}";

    [Theory]
    [InlineData(Topic, Queue)]
    [InlineData(Queue, Queue)]
    [InlineData(Queue, Topic)]
    [InlineData(Topic, "kind: message-broker, mode: quorum-queue")]
    public void Consumers_forward_every_message_between_topics_and_queues(string source, string target)
    {
        string reader = target == Topic ? "start: earliest" : "";
        RunResult run = Run(
            Text(source, target, "", "history(w) is exactly-once")
                .MustReplace("#more", $"reader: {{kind: consumers, of: to, runs-on: [c], {reader}}}")
        );

        TestScenario.AssertHeld(run);
        Assert.Equal(FaultScenario.Metric(run, "group.done"), FaultScenario.Metric(run, "reader.done"));
        Assert.InRange(FaultScenario.Metric(run, "reader.done"), 79, 81);
    }

    [Theory]
    [InlineData(Topic)]
    [InlineData(Queue)]
    public void Consumers_write_to_a_store_without_counters(string source) =>
        TestScenario.AssertHeld(Run(Text(source, Registers, "", "history(w) is exactly-once")));

    [SlowTheory]
    [InlineData(Topic, Raft)]
    [InlineData(Queue, Raft)]
    [InlineData(Topic, Registers)]
    [InlineData(Topic, "kind: database, isolation: read-committed")]
    [InlineData(Queue, "kind: event-store")]
    public void Once_suppresses_the_duplicates_of_a_redelivery(string source, string target)
    {
        Judgement ExactlyOnce(string group) =>
            Run(
                Text(source, target, "work: 300ms, " + group, "history(w) is exactly-once", Redelivery, "60s")
            )
                .Expectations[0]
                .Judgement;

        Assert.Equal(Judgement.Failed, ExactlyOnce(""));
        Assert.Equal(Judgement.Held, ExactlyOnce("once: true"));
    }

    [SlowTheory]
    [InlineData(Topic, Topic, "commit: after")]
    [InlineData(Topic, Topic, "commit: auto")]
    [InlineData(Topic, Queue, "commit: after")]
    [InlineData(Queue, Topic, "")]
    public void Consumers_do_not_commit_past_output_that_failed(string source, string target, string group)
    {
        // The outage is longer than a producer's delivery timeout.
        const string outage =
            "{id: down, inject: crash, nodes: [t], at: 6s, for: 130s, lose-unsynced: false}";

        TestScenario.AssertHeld(
            Run(Text(source, target, group, "history(w) is at-least-once", outage, "190s"))
        );
    }

    /// <summary>The workload writes the same few values again and again, and every write is a new message.</summary>
    [Theory]
    [InlineData(Topic)]
    [InlineData(Queue)]
    public void Once_keeps_distinct_writes_that_have_the_same_value(string source)
    {
        RunResult run = Run(
            Text(source, Raft, "once: true", "history(w) is exactly-once")
                .MustReplace("#more", "api: {kind: service, calls: [from], runs-on: [c]}")
                .MustReplace(
                    "kind: messages, target: from",
                    "kind: counter, target: api, mix: {read: 0%, write: 100%}"
                )
        );

        TestScenario.AssertHeld(run);
        Assert.InRange(run.Writes.Single(row => row.Component == "to").Acknowledged, 79, 81);
    }

    [Fact]
    public void Loss_in_the_store_behind_consumers_is_reported_without_once()
    {
        const string text = """
            scenario: v1
            name: failover
            duration: 80s
            topology: {regions: {r: {nodes: [p1, p2, p3, k, w]}}}
            components:
              pg: {kind: kv-store, runs-on: [p1, p2, p3], failover: patroni}
              kafka: {kind: message-broker, runs-on: [k]}
              app: {kind: consumers, of: kafka, into: pg, runs-on: [w], start: earliest}
            workload: [{name: orders, kind: messages, target: kafka, rate: 50/s, drain: 60s}]
            faults:
              - {id: lag, at: 8s, for: 2s, inject: partition, groups: [[p1], [p2, p3]]}
              - {id: die, at: 10s, for: 40s, inject: crash, nodes: [p1]}
            expect: [{that: lost_writes(component=pg) > 80}, {that: lost_writes(component=pg) < 120}]
            """;

        TestScenario.AssertHeld(Run(text));
    }

    [Fact]
    public void Poison_records_reach_the_dead_letter_topic()
    {
        RunResult run = Run(
            Text(
                    Topic,
                    Topic,
                    "poison: 20%, on-poison: dead-letter, dead-letter: to",
                    "group.dead-letters > 5"
                )
                .MustReplace("into: to,", "")
                .MustReplace("#more", "reader: {kind: consumers, of: to, runs-on: [c], start: earliest}")
        );

        TestScenario.AssertHeld(run);
        Assert.Equal(
            FaultScenario.Metric(run, "group.dead-letters"),
            FaultScenario.Metric(run, "reader.done")
        );
    }

    [Fact]
    public void Call_timeout_lets_consumers_wait_for_a_slow_service()
    {
        const string slow = "kind: service, service-time: 1500ms";

        TestScenario.AssertHeld(Run(Text(Topic, slow, "", "group.done == 0")));
        TestScenario.AssertHeld(Run(Text(Topic, slow, "call-timeout: 2s", "group.done > 5")));
    }

    [Theory]
    [InlineData(Topic)]
    [InlineData(Queue)]
    public void Once_into_a_broker_warns_and_changes_nothing(string broker)
    {
        var loaded = Load(Text(broker, broker, "once: true", "lost_writes == 0"));

        Assert.Contains(
            "cannot recognize a message",
            Assert.Single(loaded.Problems).Message,
            StringComparison.Ordinal
        );
        Assert.Equal(
            Run(Text(broker, broker, "", "lost_writes == 0")).Fingerprint,
            TestScenario.Run(loaded.Cells[0]).Fingerprint
        );
    }

    [Theory]
    [InlineData(
        Topic,
        "kind: kv-store, protocol: crdt, crdt: {type: counter}",
        "once: true",
        "compare-and-set"
    )]
    [InlineData(Topic, Queue, "commit: transaction", "only to a topic")]
    [InlineData(Topic, Raft, "commit: transaction", "only to a topic")]
    [InlineData(Topic, Queue, "call-timeout: 1s", "does not apply")]
    [InlineData(Topic, Raft, "dead-letter: to", "on-poison: dead-letter")]
    [InlineData(Queue, Raft, "on-poison: dead-letter, dead-letter: to", "set 'dead-letter' on 'from'")]
    public void Option_that_cannot_work_with_the_target_is_an_error(
        string source,
        string target,
        string group,
        string error
    ) =>
        Assert.Contains(
            error,
            Assert.Single(TestScenario.Problems(Text(source, target, group, "lost_writes == 0"))),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("1s")]
    [InlineData("5s")]
    public void Timeout_of_a_messages_workload_is_refused(string timeout)
    {
        var loaded = Load(
            Text(Topic, Raft, "", "lost_writes == 0").MustReplace("lasts:", $"timeout: {timeout}, lasts:")
        );

        Assert.Contains(
            "does not support 'timeout'",
            Assert.Single(loaded.Problems).Message,
            StringComparison.Ordinal
        );
        Assert.Empty(loaded.Cells);
    }

    [Fact]
    public void Attempt_timeout_applies_to_the_transaction_coordinator()
    {
        // One of the brokers is the coordinator, and its pause must not block the producers for 30 seconds.
        const string text = """
            scenario: v1
            name: coordinator
            duration: 25s
            topology: {regions: {lab: {nodes: [n1, n2, n3]}}}
            components:
              log: {kind: message-broker, replicas: 3, session: 2s, heartbeat: 500ms}
            workload:
              - name: w
                kind: messages
                target: log
                rate: 10/s
                lasts: 15s
                producer: {attempt-timeout: 1s, transaction: {sends: 1}}
            faults: [{id: pause, inject: pause, nodes: [NODE], at: 3s, for: 21s}]
            expect: [{that: max(latency) < 6s}]
            """;

        Assert.All(["n1", "n2", "n3"], node =>
            TestScenario.AssertHeld(Run(text.Replace("NODE", node)), node)
        );
    }

    private static LoadResult Load(string text) =>
        ScenarioLoader.Load("test.yaml", text, new LoadOptions { ReadFile = _ => null });

    private static RunResult Run(string text) =>
        TestScenario.RunWithNamedModels(TestScenario.Load(text).Single());

    private static string Text(
        string source,
        string target,
        string group,
        string expectation,
        string faults = "",
        string duration = "20s"
    ) =>
        $$"""
            scenario: v1
            name: consumers
            duration: {{duration}}
            topology: {regions: {lab: {nodes: [s, t, c]} } }
            components:
              from: {runs-on: [s], {{source}} }
              to: {runs-on: [t], {{target}} }
              group: {kind: consumers, of: from, into: to, runs-on: [c],
                {{(source == Topic ? TopicGroup + "," : "")}} {{group}} }
              #more
            workload:
              - {name: w, kind: messages, target: from, clients: {lab: 1}, rate: 10/s, arrival: constant,
                starts: 4s, lasts: 8s}
            faults: [{{faults}}]
            expect: [{that: {{expectation}} }]
            """;
}
