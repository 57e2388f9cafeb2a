using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Components.Sagas;

/// <summary>Sagas that nobody leads, as scenario files say them.</summary>
public sealed class ChoreographyTests
{
    private const string Steps =
        "steps: [{call: shop, undo: true, refuses: 10%}, {call: bank, pivot: true, refuses: 10%}, {call: shop}]";

    private const string Broker =
        "kind: message-broker, runs-on: [h1, h2, h3], partitions: 3, replicas: 3, min-in-sync: 2";

    [SlowTheory]
    [InlineData("outbox: {poll: 1s}", Judgement.Held)]
    [InlineData("outbox: {poll: 1s, seen: off}", Judgement.Failed)]
    [InlineData("outbox: off", Judgement.Failed)]
    [InlineData("outbox: {poll: 1s}, planted: sent-before-it-is", Judgement.Failed)]
    public void All_steps_are_done_or_undone_where_events_are_committed_and_remembered(
        string options,
        Judgement judgement
    )
    {
        RunResult run = TestScenario.Run(TestScenario.Load(Text($"through: events, {Steps}, {options}"))[0]);

        Assert.Equal(judgement, run.Expectations[0].Judgement);
        Assert.Equal(Judgement.Held, run.Expectations[1].Judgement);
    }

    [Fact]
    public void The_same_seed_gives_the_same_run()
    {
        string text = Text($"through: events, {Steps}, outbox: {{poll: 1s}}");

        RunResult one = TestScenario.Run(TestScenario.Load(text)[0]);
        RunResult again = TestScenario.Run(TestScenario.Load(text)[0]);

        Assert.Equal(one.Fingerprint, again.Fingerprint);
    }

    [Theory]
    [InlineData(Steps, "services tell each other over a message-broker: say which by 'through'")]
    [InlineData(
        "through: events, retry: {max: 2}, " + Steps,
        "nobody else knows that a step does not answer: 'max' goes with 'by: orchestration'"
    )]
    [InlineData(
        "through: events, keys: 1h, " + Steps,
        "with an outbox, 'seen' of that says how long events are remembered"
    )]
    [InlineData(
        "through: events, disk: {fsync: 2ms}, " + Steps,
        "services keep all that they know in their databases"
    )]
    [InlineData(
        "through: events, steps: [{call: shop, lock: true}]",
        "nobody knows when a saga is over: 'lock' goes with 'by: orchestration'"
    )]
    [InlineData(
        "through: events, planted: undo-without-mark, " + Steps,
        "a choreography has sent-before-it-is, with an outbox: an undo never overtakes its step"
    )]
    [InlineData("through: bank, " + Steps, "'bank' takes transactions, and a saga asks for messages")]
    [InlineData(
        "through: queue, " + Steps,
        "'queue' is a queue, of which one service gets each message: all have to hear it, as from a log"
    )]
    [InlineData(
        "through: events, steps: [{call: accounts}]",
        "'accounts' takes one event at a time, and a step is committed together with what is said of it: name a database"
    )]
    public void What_cannot_be_a_choreography_is_a_problem(string options, string problem) =>
        Assert.Contains(
            TestScenario.Problems(Text(options)),
            found => found.EndsWith(problem, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("through: events", "an orchestrator asks for each step itself: goes with 'by: choreography'")]
    [InlineData(
        "outbox: off",
        "an orchestrator logs each decision before it acts: goes with 'by: choreography'"
    )]
    public void An_orchestrator_needs_neither_broker_nor_outbox(string options, string problem) =>
        Assert.Contains(
            TestScenario.Problems(
                Text($"{options}, {Steps}")
                    .Replace("by: choreography", "by: orchestration", StringComparison.Ordinal)
            ),
            found => found.EndsWith(problem, StringComparison.Ordinal)
        );

    private static string Text(string options) =>
        $$"""
            scenario: v1
            name: choreography
            seed: 3
            duration: 70s
            topology:
              regions:
                lab: {nodes: [n1, n2, n3]}
                hub: {nodes: [h1, h2, h3]}
              links:
                - {within: [lab, hub], latency: 1ms}
                - {between: [lab, hub], latency: 5ms}
            components:
              shop: {kind: database, isolation: serializable, runs-on: [lab]}
              bank: {kind: database, isolation: serializable, runs-on: [lab]}
              accounts: {kind: event-store, runs-on: [lab]}
              events: { {{Broker}} }
              queue: {kind: message-broker, mode: quorum-queue, runs-on: [hub]}
              checkout: {kind: saga, by: choreography, runs-on: [lab], attempt-timeout: 1s, {{options}} }
            workload:
              - name: buyers
                target: checkout
                clients: {lab: 5}
                rate: 50/s
                lasts: 20s
                mix: {read: 0%, write: 100%}
                timeout: 5s
            faults:
              - {id: slow, at: 5s, for: 12s, inject: latency, link: [lab, hub], add: exponential(50ms)}
              - {id: cut, at: 8s, for: 4s, inject: partition, groups: [[n2], [hub]]}
              - {id: dies, at: 11s, for: 2s, inject: crash, nodes: [n2]}
              - {id: dies-too, at: 16s, for: 1s, inject: crash, nodes: [n1]}
            expect:
              - that: history(buyers) is saga-atomic
              - that: lost_writes == 0
            """;
}
