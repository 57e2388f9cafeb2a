using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class NeverCountedTests
{
    [Fact]
    public void An_unused_counter_is_zero_and_an_empty_distribution_is_unknown()
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    """
                    scenario: v1
                    name: quiet
                    duration: 3s
                    topology:
                      regions: {lab: {nodes: 3}}
                    components:
                      db: {kind: database, shards: 2, replication: {factor: 3}}
                    workload:
                      - {name: users, target: db, rate: 50/s}
                    expect:
                      - that: db.ranges-split == 0
                      - that: db.ranges-split > 0
                      - that: db.ranges-split / db.ranges-joined < 50%
                      - that: max(db.move-time) < 1s
                    """
                )
                .Single()
        );

        Assert.Equal(
            [Judgement.Held, Judgement.Failed, Judgement.Unknown, Judgement.Unknown],
            run.Expectations.Select(outcome => outcome.Judgement)
        );
    }
}
