using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class NothingSucceededTests
{
    [Theory]
    [InlineData("0s", Judgement.Unknown, "unknown")]
    [InlineData("2s", Judgement.Held, "linearizable")]
    public void A_history_without_successful_operations_is_unknown(
        string crashAt,
        Judgement expected,
        string observed
    )
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    $$$"""
                    scenario: v1
                    name: down
                    duration: 4s
                    topology:
                      regions: {lab: {nodes: [n1]}}
                    components: {store: {kind: kv-store, protocol: raft}}
                    workload: [{name: people, clients: {lab: 2}, target: store, rate: 50/s}]
                    faults: [{id: down, at: {{{crashAt}}}, inject: crash, nodes: [n1]}]
                    expect: [{that: history(people) is linearizable}]
                    """
                )
                .Single()
        );

        Assert.Equal(expected, run.Expectations[0].Judgement);
        Assert.Equal(observed, run.Workloads[0].Observed);
        Assert.Equal(
            expected == Judgement.Unknown
                ? "no operation succeeded, so there is nothing to check; fix the cause of the failures, or run longer"
                : "",
            run.Models[0].Because
        );
    }
}
