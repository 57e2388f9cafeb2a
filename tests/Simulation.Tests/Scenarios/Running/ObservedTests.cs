using Simulation.Checkers;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class ObservedTests
{
    [Theory]
    [InlineData("linearizable")]
    [InlineData("read-your-writes")]
    public void The_observed_model_is_the_strongest_that_holds_regardless_of_the_check(string checkedModel)
    {
        RunResult run = Run(
            """
            scenario: v1
            name: observed
            duration: 12s
            topology:
              regions: {eu: {nodes: 2}, us: {nodes: 1}}
            components:
              store: {kind: kv-store, protocol: multi-leader}
            workload:
              - {name: people, clients: {eu: 1, us: 1}, target: store, rate: 15/s, keys: {count: 3}}
            faults:
              - {id: cut, at: 3s, for: 4s, inject: partition, groups: [[eu], [us]]}
            check:
              - {history: people, models: [ASKED]}
            """.Replace("ASKED", checkedModel, StringComparison.Ordinal)
        );
        WorkloadOutcome people = run.Workloads[0];
        JudgeOptions options = new();
        IReadOnlyList<ModelVerdict> all = Judge.CheckAll(
            people.History,
            ConsistencyModels.For(people.History, options),
            options
        );

        IEnumerable<string> strongest = ConsistencyModels
            .Strongest([.. all.Where(one => one.Verdict is Verdict.Holds).Select(one => one.Model)])
            .Select(model => model.Name)
            .Where(name => name is not ("eventual" or "strong-eventual"));

        Assert.Contains(all, one => one.Verdict is Verdict.Violated);
        Assert.Equal(strongest, people.Observed.Split(" + "));
        Assert.Equal([checkedModel], run.Models.Select(model => model.Model));
    }

    [Fact]
    public void Staleness_of_transactions_is_unknown_rather_than_zero()
    {
        RunResult run = Run(
            """
            scenario: v1
            name: transactions
            duration: 5s
            topology:
              regions: {eu: {nodes: 3}}
            components:
              db: {kind: database, isolation: read-committed}
            workload:
              - {name: people, kind: list-append, target: db, rate: 20/s}
            expect:
              - that: stale_reads == 0
              - that: max(staleness) < 1s
            """
        );

        Assert.All(run.Expectations, one => Assert.Equal(Judgement.Unknown, one.Judgement));
    }

    private static RunResult Run(string text) => TestScenario.Run(TestScenario.Load(text).Single());
}
