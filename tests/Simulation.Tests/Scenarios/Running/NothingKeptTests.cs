using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class NothingKeptTests
{
    [Theory]
    [InlineData("", Judgement.Unknown)]
    [InlineData(", calls: [store]", Judgement.Held)]
    public void Data_expectations_on_a_stateless_service_are_unknown(string calls, Judgement expected)
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    $$$"""
                    scenario: v1
                    name: till
                    duration: 5s
                    topology:
                      regions: {lab: {nodes: 2}}
                    components:
                      till: {kind: service {{{calls}}} }
                      store: {kind: kv-store, protocol: raft}
                    workload:
                      - {name: buyers, clients: {lab: 2}, target: till, rate: 100/s, keys: {count: 4}}
                    expect:
                      - that: history(buyers) is linearizable
                      - that: lost_writes == 0
                      - that: stale_reads == 0
                    """
                )
                .Single()
        );

        Assert.All(run.Expectations, expectation => Assert.Equal(expected, expectation.Judgement));
        Assert.Empty(run.Workloads[0].LostWrites);
        Assert.Empty(run.Workloads[0].StaleReads);
        Assert.Equal(0, run.Workloads[0].Windows[0].StaleReads);
    }
}
