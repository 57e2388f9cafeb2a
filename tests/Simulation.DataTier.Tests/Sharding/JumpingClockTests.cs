using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Sharding;

public sealed class JumpingClockTests
{
    private const string Scenario = """
        scenario: v1
        name: jumping-clocks
        seed: 2
        duration: 8s
        topology:
          regions:
            lab: {nodes: [n1, n2, n3]}
        components:
          db:
            kind: database
            shards: 3
            partition: {slots: 64}
            record-size: 64KiB
        workload:
          - name: clerks
            clients: {lab: 6}
            target: db
            rate: 400/s
            keys: {count: 20, pick: uniform}
            mix: {read: 50%, write: 50%}
            timeout: 1s
        faults:
          - {id: grow, at: 5s, inject: add-shard, component: db, move: {rate: 1MiB/s}}
          - {id: strobe, at: 4s, for: 4s, inject: clock-strobe, nodes: [n1, n2, n3], delta: 5s, period: 100ms}
        expect:
          - that: history(clerks) is linearizable
        """;

    [Fact]
    public void Redirect_after_a_clock_jump_past_the_call_deadline_preserves_linearizability()
    {
        RunResult result = TestScenario.Run(TestScenario.Load(Scenario)[0]);

        Assert.Equal(Judgement.Held, result.Expectations[0].Judgement);
    }
}
