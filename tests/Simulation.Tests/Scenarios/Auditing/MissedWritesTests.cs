using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Auditing;

/// <summary>The <c>missed_writes</c> metric.</summary>
public sealed class MissedWritesTests
{
    [Fact]
    public void Records_that_a_consumer_skips_count_in_the_topic()
    {
        RunResult run = Run("poison: 30%, on-poison: skip", "");

        Assert.Equal(
            [Judgement.Failed, Judgement.Held],
            run.Expectations.Select(outcome => outcome.Judgement)
        );
        Assert.Equal($"{run.Writes[0].Acknowledged - run.Writes[1].Acknowledged}", run.Expectations[0].Was);
        Assert.Contains("will never reach app", run.Expectations[0].Because, StringComparison.Ordinal);
    }

    [Fact]
    public void No_write_is_missed_if_the_consumer_processes_all() =>
        TestScenario.AssertHeld(Run("members: 1", ""));

    [Fact]
    public void The_count_is_unknown_while_writes_are_pending()
    {
        RunResult run = Run("members: 1", "{id: f, at: 5s, inject: crash, nodes: [c]}");

        Assert.Equal(Judgement.Unknown, run.Expectations[0].Judgement);
        Assert.Contains("had not reached app", run.Expectations[0].Because, StringComparison.Ordinal);
    }

    private static RunResult Run(string options, string faults) =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: missed
                duration: 20s
                topology: {regions: {r: {nodes: [k, c]} } }
                components:
                  api: {kind: service, calls: [topic], runs-on: [k]}
                  topic: {kind: message-broker, runs-on: [k]}
                  app: {kind: consumers, of: topic, start: earliest, {{options}}, runs-on: [c]}
                workload: [{name: w, target: api, mix: {write: 100%}, rate: 10/s, starts: 4s, lasts: 3s}]
                faults: [{{faults}}]
                expect: [{that: missed_writes == 0}, {that: 'missed_writes(component=app) == 0'}]
                """
            )[0]
        );
}
