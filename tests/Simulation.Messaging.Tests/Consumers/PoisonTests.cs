using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Consumers;

public sealed class PoisonTests
{
    /// <summary>
    /// A fetch that was in flight when the consumer seeked back must not advance its position.
    /// </summary>
    [Theory]
    [InlineData("retry", "billing.done < 500")]
    [InlineData("skip", "billing.done > 1900")]
    public void Poison_record_blocks_its_partition_unless_skipped(string onPoison, string expected)
    {
        RunResult result = TestScenario.Run(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: poison
                title: Does anybody get past it?
                description: A record that nobody can work on.
                seed: 3
                duration: 30s
                topology:
                  regions:
                    lab: {nodes: [n1, n2]}
                components:
                  orders: {kind: message-broker, runs-on: [n1]}
                  billing: {kind: consumers, of: orders, runs-on: [n2], poison: 1%, on-poison: {{onPoison}} }
                workload:
                  - {name: shop, kind: messages, target: orders, starts: 5s, rate: 100/s, drain: 5s}
                expect:
                  - that: {{expected}}
                """
            )[0]
        );

        Assert.Equal(Judgement.Held, Assert.Single(result.Expectations).Judgement);
    }
}
