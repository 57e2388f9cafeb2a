using Simulation.Histories;
using Simulation.Messaging.Sagas;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Sagas;

/// <summary>Tests orchestrated sagas through scenario files.</summary>
public sealed class SagaTests
{
    private const string DefaultSteps =
        "steps: [{call: stock, undo: true, refuses: 20%}, {call: payment, pivot: true, refuses: 10%}, {call: parcels}]";

    private const string Faults = """
        faults:
          - {id: crash, at: 3s, for: 2s, inject: crash, nodes: [n1]}
          - {id: cut, at: 7s, for: 3s, inject: partition, nodes: [n2]}
          - {id: loss, at: 11s, for: 3s, inject: packet-loss, loss: 20%, nodes: [n3]}
          - {id: slow, at: 15s, for: 5s, inject: latency, link: [lab, far], add: exponential(300ms)}
        """;

    [SlowTheory]
    [InlineData("retry: {max: 1, backoff: 50ms}", true)]
    [InlineData("retry: {max: 0}, planted: undo-without-mark", false)]
    [InlineData("keys: off, retry: {backoff: 50ms}", false)]
    public void Saga_is_atomic_under_faults_only_with_idempotent_steps_and_safe_undo(
        string options,
        bool isKept
    )
    {
        string text = Text($"{DefaultSteps}, attempt-timeout: 200ms, {options}", Faults);

        RunResult run = TestScenario.Run(TestScenario.Load(text)[0]);

        Assert.Equal(isKept ? Judgement.Held : Judgement.Failed, run.Expectations[0].Judgement);
        Assert.Equal(Judgement.Held, run.Expectations[1].Judgement);
    }

    [Theory]
    [InlineData("", "checkout.dirty-reads >= 100")]
    [InlineData(", lock: true", "checkout.dirty-reads == 0")]
    public void Dirty_reads_occur_unless_steps_use_locks(string option, string expected)
    {
        string steps =
            $"steps: [{{call: stock, undo: true{option} }}, {{call: payment, refuses: 10%{option} }}]";
        string text = Text($"{steps}, attempt-timeout: 200ms, retry: {{backoff: 50ms}}", Faults)
            .MustReplace("lost_writes == 0", expected)
            .MustReplace("timeout: 5s", "timeout: 5s\n    keys: {count: 10}");

        RunResult run = TestScenario.Run(TestScenario.Load(text)[0]);

        Assert.All(run.Expectations, outcome => Assert.Equal(Judgement.Held, outcome.Judgement));
    }

    [Fact]
    public void Saga_stays_atomic_during_a_membership_change_of_its_store()
    {
        const string faults = """
            faults:
              - {id: leaves, at: 5s, inject: membership-change, component: stock, leaves: f1}
              - {id: dies, at: 10s, for: 500ms, inject: crash, nodes: [f1]}
            """;
        string text = Text("steps: [{call: stock, undo: true}, {call: stock}], attempt-timeout: 1s", faults);

        RunResult run = TestScenario.Run(TestScenario.Load(text)[0]);

        Assert.All(run.Expectations, outcome => Assert.Equal(Judgement.Held, outcome.Judgement));
    }

    [Fact]
    public void Releasing_a_lock_changes_its_value_to_fence_late_acquisitions()
    {
        var asked = SagaLock.Of(Value.Nil);

        SagaLock given = asked.Released();

        Assert.True(given.IsFree);
        Assert.NotEqual(asked, given);
        Assert.True(given.AcquiredBy(0).IsHeldBy(0));
        Assert.Equal(given.AcquiredBy(7), SagaLock.Of(given.AcquiredBy(7).ToValue()));
    }

    [Theory]
    [InlineData("steps: []", "a saga needs at least one step")]
    [InlineData(
        "steps: [{call: stock}, {call: payment}]",
        "'stock' comes before the pivot and may have to be compensated, so it needs 'undo: true'"
    )]
    [InlineData(
        "steps: [{call: stock, pivot: true}, {call: payment, pivot: true}]",
        "only one step can be the 'pivot'"
    )]
    [InlineData(
        "steps: [{call: stock, pivot: true}, {call: payment, refuses: 1%}]",
        "'payment' comes after the pivot and is retried until it succeeds, so it cannot have 'refuses'"
    )]
    [InlineData(
        "steps: [{call: views}]",
        "a step updates its store with a compare-and-set, which 'views' does not support"
    )]
    public void Invalid_saga_steps_are_rejected(string options, string problem) =>
        Assert.Contains(TestScenario.Problems(Text(options, "")), found =>
            found.EndsWith(problem, StringComparison.Ordinal)
        );

    [Fact]
    public void Same_seed_gives_the_same_fingerprint()
    {
        string text = Text(DefaultSteps + ", attempt-timeout: 200ms", Faults);

        RunResult one = TestScenario.Run(TestScenario.Load(text)[0]);
        RunResult again = TestScenario.Run(TestScenario.Load(text)[0]);

        Assert.Equal(one.Fingerprint, again.Fingerprint);
    }

    private static string Text(string options, string faults) =>
        $$"""
            scenario: v1
            name: sagas
            seed: 3
            duration: 40s
            topology:
              regions:
                lab: {nodes: [n1, n2, n3]}
                far: {nodes: [f1, f2, f3]}
              links:
                - {within: [lab, far], latency: 1ms}
                - {between: [lab, far], latency: 5ms}
            components:
              stock: {kind: kv-store, protocol: raft, runs-on: [far]}
              payment: {kind: kv-store, protocol: raft, runs-on: [far]}
              parcels: {kind: kv-store, protocol: raft, runs-on: [far]}
              views: {kind: kv-store, protocol: crdt, crdt: {type: or-set} }
              checkout: {kind: saga, runs-on: [lab], {{options}} }
            workload:
              - name: buyers
                target: checkout
                clients: {lab: 5}
                rate: 50/s
                lasts: 25s
                mix: {read: 0%, write: 100%}
                timeout: 5s
            {{faults}}
            expect:
              - that: history(buyers) is saga-atomic
              - that: lost_writes == 0
            """;
}
