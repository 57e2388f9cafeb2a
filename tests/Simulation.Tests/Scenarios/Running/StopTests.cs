using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class StopTests
{
    private const string Scenario = """
        scenario: v1
        name: stop
        seed: 4
        duration: 60s
        warmup: 5s
        topology:
          regions: {lab: {nodes: [n1, n2, n3]}}
        components:
          store: {kind: kv-store, protocol: raft}
        workload:
          - {name: people, clients: {lab: 2}, target: store, rate: 50/s, timeout: 2s}
        faults:
          - {id: outage, at: 20s, for: 30s, inject: crash, nodes: [n1, n2]}
          - {id: later, optional: true, at: 55s, for: 1s, inject: pause, nodes: [n1]}
        stop:
          - when: CONDITION
        expect:
          - {that: run stopped}
          - {that: availability > 50%}
          - {that: availability < 1%, during: outage}
          - {that: availability > 50%, after: later}
        """;

    [Fact]
    public void A_stop_condition_that_holds_long_enough_ends_the_run()
    {
        RunResult result = Run("error_rate > 90% for 10s");

        Assert.Equal(30.Seconds, result.Duration);
        Assert.Equal("error_rate > 90% for 10s", result.StoppedBecause);
        Assert.Equal(
            [Judgement.Held, Judgement.Held, Judgement.Held, Judgement.Unknown],
            result.Expectations.Select(outcome => outcome.Judgement)
        );
        Assert.Equal("outage", Assert.Single(result.Faults).Id);
    }

    [Theory]
    [InlineData("error_rate > 90% for 31s")]
    [InlineData("p99(latency) > 10s")]
    public void A_stop_condition_that_never_triggers_does_not_affect_the_run(string condition)
    {
        RunResult watched = Run(condition);

        RunResult unwatched = TestScenario.Run(
            TestScenario.Load(Scenario.MustReplace("stop:\n  - when: CONDITION\n", ""))[0]
        );
        Assert.Null(watched.StoppedBecause);
        Assert.Equal(60.Seconds, watched.Duration);
        Assert.Equal(Judgement.Failed, watched.Expectations[0].Judgement);
        Assert.Equal(unwatched.Fingerprint, watched.Fingerprint);
    }

    [Fact]
    public void Stop_conditions_are_ignored_during_the_warm_up() =>
        Assert.Equal(6.Seconds, Run("error_rate < 1%").Duration);

    [Theory]
    [InlineData(
        "lost_writes > 0",
        "'lost_writes' is available only after the run, so it cannot stop the run"
    )]
    [InlineData("error_rate > 1% for 1500ms", "the duration of a stop condition must be a multiple of 1s")]
    [InlineData("error_rate > 1% during 3s", "expected the end of the expression, but found 'during'")]
    [InlineData("history(people) is linearizable", "unknown aggregate 'history'")]
    public void A_condition_that_cannot_be_evaluated_during_the_run_is_rejected(
        string condition,
        string problem
    ) =>
        Assert.Contains(
            problem,
            TestScenario.Problems(Scenario.Replace("CONDITION", condition, StringComparison.Ordinal))
        );

    private static RunResult Run(string condition) =>
        TestScenario.Run(
            TestScenario.Load(Scenario.Replace("CONDITION", condition, StringComparison.Ordinal))[0]
        );
}
