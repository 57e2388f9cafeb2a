using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Queues;

/// <summary>A producer sends one message each second until 49 s, and the broker fails at 50.5 s.</summary>
public sealed class PowerFailureTests
{
    private const string PowerFailure = "inject: crash, nodes: [n1], for: 1s";

    /// <summary>The last 35 s contain the messages from 16 s to 49 s.</summary>
    [Theory]
    [InlineData("classic", PowerFailure, 34)]
    [InlineData("classic", "inject: crash, nodes: [n1], restart-after: 5m", 34)]
    [InlineData("classic", PowerFailure + "}, {id: again, at: 51600ms, " + PowerFailure, 34)]
    [InlineData("classic", PowerFailure + "}, {id: kill, at: 50s, for: 3s, inject: crash, service: q", 34)]
    [InlineData("classic", PowerFailure + ", lose-unsynced: false", 0)]
    [InlineData("classic", "inject: crash, service: q, for: 1s", 0)]
    [InlineData("classic", "inject: restart, nodes: [n1]}, {id: then, at: 70s, " + PowerFailure, 0)]
    [InlineData("quorum", PowerFailure, 0)]
    public void Only_a_classic_queue_loses_confirmed_messages_and_only_in_a_power_failure(
        string mode,
        string fault,
        int lost
    ) => Assert.Equal($"{lost}", Run(mode, fault, "").Expectations[0].Was);

    [Theory]
    [InlineData("", Judgement.Held)]
    [InlineData("}, {id: away, at: 40s, for: 15s, inject: crash, service: c", Judgement.Failed)]
    public void The_audit_and_the_history_agree_that_only_undelivered_messages_are_lost(
        string fault,
        Judgement expected
    ) =>
        Assert.Equal(
            [expected, expected],
            Run("classic", PowerFailure + fault, "c: {kind: consumers, of: q, runs-on: [n2]}")
                .Expectations.Take(2)
                .Select(one => one.Judgement)
        );

    private static RunResult Run(string mode, string fault, string consumers) =>
        TestScenario.Run(
            TestScenario
                .Load(
                    $$"""
                    scenario: v1
                    name: it
                    duration: 200s
                    topology: {regions: {dc: {nodes: [n1, n2]} } }
                    components:
                      q: {kind: message-broker, mode: {{mode}}-queue, runs-on: [n1]}
                      {{consumers}}
                    workload: [{name: w, kind: messages, target: q, rate: 1/s, arrival: constant, drain: 150s}]
                    faults: [{id: f, at: 50500ms, {{fault}} }]
                    expect: [{that: lost_writes == 0}{{(
                        consumers is "" ? "" : ", {that: history(w) is at-least-once}"
                    )}}]
                    """
                )
                .Single()
        );
}
