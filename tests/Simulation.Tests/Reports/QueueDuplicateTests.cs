using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports;

public sealed class QueueDuplicateTests
{
    /// <summary>
    /// The publisher sends 10 messages a second to the paused leader, and sends them again after 2 s. The third broker
    /// later applies both copies and the 150 messages that follow.
    /// </summary>
    [Fact]
    public void A_replica_that_catches_up_adds_no_duplicates()
    {
        RunResult run = TestScenario.Run(
            TestScenario.Load(
                """
                scenario: v1
                name: catching-up
                duration: 40s
                topology:
                  regions: {lab: {nodes: [n1, n2, n3, app]}}
                components:
                  jobs: {kind: message-broker, x-queue-type: quorum, runs-on: [n1, n2, n3]}
                  workers: {kind: consumers, of: jobs, runs-on: [app]}
                workload:
                  - name: app
                    kind: messages
                    target: jobs
                    rate: 10/s
                    arrival: constant
                    producer: {attempt-timeout: 2s}
                faults:
                  - {id: cut, inject: partition, groups: [[n3], [n1, n2]], at: 3s, for: 22s}
                  - {id: freeze, inject: pause, nodes: [n1], at: 5s, for: 3s}
                expect:
                  - that: duplicates(component=jobs) >= 18
                  - that: duplicates(component=jobs) <= 22
                """
            )[0]
        );

        Assert.All(run.Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
    }
}
