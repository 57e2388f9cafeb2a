using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Consumers;

public sealed class MovedLeadersTests
{
    /// <summary>
    /// Alternating fetches from two former leaders must not keep postponing the metadata refresh.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(19)]
    public void Consumer_of_two_partitions_finds_both_new_leaders(int seed)
    {
        RunResult result = TestScenario.Run(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: moved
                title: Does the consumer find them?
                description: All partitions change their leaders, over and over.
                seed: {{seed}}
                duration: 30s
                topology:
                  regions:
                    lab: {nodes: [n1, n2, n3, c1]}
                components:
                  orders: {kind: message-broker, runs-on: [n1, n2, n3], partitions: 2, replicas: 3}
                  billing: {kind: consumers, of: orders, runs-on: [c1], members: 1, start: earliest}
                workload:
                  - {name: shop, kind: messages, target: orders, rate: 300/s, drain: 5s}
                faults:
                  - {id: turn, inject: move-leaders, at: 5s, every: 3s, for: 1s, until: 20s, component: orders}
                expect:
                  - that: history(shop) is at-least-once
                """
            )[0]
        );

        Assert.Equal(Judgement.Held, Assert.Single(result.Expectations).Judgement);
    }
}
