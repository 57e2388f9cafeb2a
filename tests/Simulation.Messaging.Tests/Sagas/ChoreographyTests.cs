using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Sagas;

/// <summary>Tests choreographed sagas through scenario files.</summary>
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
    public void Saga_is_atomic_only_with_an_outbox_and_deduplication(string options, Judgement judgement)
    {
        RunResult run = TestScenario.Run(TestScenario.Load(Text($"through: events, {Steps}, {options}"))[0]);

        Assert.Equal(judgement, run.Expectations[0].Judgement);
        Assert.Equal(Judgement.Held, run.Expectations[1].Judgement);
    }

    [Fact]
    public void A_gateway_that_missed_the_end_of_a_saga_answers_the_retry()
    {
        string text = $$"""
            scenario: v1
            name: missed-end
            duration: 40s
            topology:
              regions: {lab: {nodes: [n1, n2, n3, h1, h2, h3]} }
            components:
              source: {kind: event-store, runs-on: [h1, h2, h3]}
              shop: {kind: database, isolation: serializable, runs-on: [h1, h2, h3]}
              events: { {{Broker}} }
              checkout: {kind: saga, by: choreography, through: events, runs-on: [n1, n2, n3], steps: [{call: shop, undo: true}, {call: shop}]}
              edge: {kind: traffic-router, target: checkout, order: [n1], runs-on: [h1]}
              orders: {kind: derived-store, by: events, reads: source, source: source, sink: edge, runs-on: [h1]}
            workload:
              - {name: buyers, target: orders, rate: 20/s, starts: 7s, lasts: 4s, mix: {write: 100%} }
            faults:
              - {id: deaf, at: 8s, for: 2s, inject: partition, groups: [[n1], [n2, n3]]}
            expect:
              - that: history(buyers) is at-least-once
              - that: edge.failed-checks == 0
            """;

        TestScenario.AssertHeld(TestScenario.Run(TestScenario.Load(text)[0]));
    }

    [Fact]
    public void Same_seed_gives_the_same_fingerprint()
    {
        string text = Text($"through: events, {Steps}, outbox: {{poll: 1s}}");

        RunResult one = TestScenario.Run(TestScenario.Load(text)[0]);
        RunResult again = TestScenario.Run(TestScenario.Load(text)[0]);

        Assert.Equal(one.Fingerprint, again.Fingerprint);
    }

    [Theory]
    [InlineData(Steps, "choreographed services exchange events through a message-broker; set 'through'")]
    [InlineData(
        "through: events, retry: {max: 2}, " + Steps,
        "'max' applies only with 'by: orchestration', because only an orchestrator can give up on a step"
    )]
    [InlineData(
        "through: events, keys: 1h, " + Steps,
        "has no effect with an outbox; set 'seen' under 'outbox' instead"
    )]
    [InlineData(
        "through: events, disk: {fsync: 2ms}, " + Steps,
        "applies only with 'by: orchestration', because choreographed services keep their state in "
            + "their databases"
    )]
    [InlineData(
        "through: events, steps: [{call: shop, lock: true}]",
        "'lock' applies only with 'by: orchestration', because only an orchestrator can release "
            + "locks when a saga ends"
    )]
    [InlineData(
        "through: events, planted: undo-without-mark, " + Steps,
        "choreography supports only sent-before-it-is, which requires an outbox"
    )]
    [InlineData("through: bank, " + Steps, "'bank' accepts transactions, but a saga sends messages")]
    [InlineData(
        "through: queue, " + Steps,
        "'queue' is a queue, but every service must receive every event; use 'mode: log'"
    )]
    [InlineData(
        "through: events, steps: [{call: accounts}]",
        "'accounts' is an event store, but a choreographed step must commit its change and its event "
            + "in one transaction; use a database"
    )]
    public void Invalid_choreography_options_are_rejected(string options, string problem) =>
        Assert.Contains(TestScenario.Problems(Text(options)), found =>
            found.EndsWith(problem, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData(
        "through: events",
        "applies only with 'by: choreography', because an orchestrator calls each step directly"
    )]
    [InlineData(
        "outbox: off",
        "applies only with 'by: choreography', because an orchestrator logs each decision before acting"
    )]
    public void Orchestration_rejects_broker_and_outbox_options(string options, string problem) =>
        Assert.Contains(
            TestScenario.Problems(
                Text($"{options}, {Steps}").MustReplace("by: choreography", "by: orchestration")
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
