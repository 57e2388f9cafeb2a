using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class ConvergedBesideServicesTests
{
    [Theory]
    [InlineData("store", Judgement.Held)]
    [InlineData("other", Judgement.Unknown)]
    public void Convergence_is_unknown_unless_a_workload_targets_a_replicated_store(
        string target,
        Judgement expected
    )
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    $$$"""
                    scenario: v1
                    name: mixed
                    duration: 3s
                    topology:
                      regions: {lab: {nodes: 3}}
                    components:
                      store: {kind: kv-store, protocol: raft}
                      api: {kind: service}
                      other: {kind: service}
                    workload:
                      - {name: writers, target: {{{target}}}, rate: 50/s, mix: {write: 100%}}
                      - {name: shoppers, target: api, rate: 50/s}
                    expect:
                      - that: converged within 2s
                    """
                )
                .Single()
        );

        Assert.Equal(expected, run.Expectations.Single().Judgement);
    }
}
