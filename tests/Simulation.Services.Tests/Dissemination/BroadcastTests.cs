using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Services.Tests.Dissemination;

public sealed class BroadcastTests
{
    private const string Scenario = """
        scenario: v1
        name: news
        seed: 3
        duration: 60s
        topology:
          regions: {lab: {nodes: 9}}
          links:
            - {within: [lab], latency: 10ms, loss: 5%}
        components:
          news: {kind: broadcast, SPREAD}
        workload:
          - name: people
            kind: set
            clients: {lab: 9}
            target: news
            rate: 20/s
            lasts: 40s
            keys: {count: 2}
            mix: {read: 50%, write: 50%}
            timeout: 2s
            retry: {max: 5, attempt-timeout: 300ms}
        faults:
          - {id: cut, at: 10s, for: 5s, inject: partition, groups: [[lab-1, lab-2, lab-3], [lab-4, lab-5, lab-6, lab-7, lab-8, lab-9]]}
          - {id: crash, at: 20s, for: 3s, inject: crash, nodes: [lab-5]}
        check:
          - {history: people, models: [set-full], severity: warn}
        expect:
          - {that: converged within 10s, after: crash}
          - {that: lost_writes == 0}
        """;

    [SlowTheory]
    [InlineData("overlay: grid")]
    [InlineData("overlay: line")]
    [InlineData("overlay: tree, tree-degree: 2")]
    [InlineData("overlay: full, repeat-after: 300ms")]
    public void Acknowledged_flooding_converges_despite_loss_partition_and_crash(string spread)
    {
        RunResult result = Run(spread);

        TestScenario.AssertHeld(result);
    }

    [SlowTheory]
    [InlineData("overlay: line, acknowledged: false")]
    [InlineData("spread: rumor, interval: 50ms, stop-after: 1")]
    public void Broadcast_without_retransmission_misses_nodes_and_fails_the_checker(string spread)
    {
        RunResult result = Run(spread);

        Assert.Equal(Judgement.Failed, result.Expectations[0].Judgement);
        Assert.Equal(Judgement.Held, result.Expectations[1].Judgement);
        Assert.Equal("lost-element", Assert.Single(result.Models).Anomaly);
    }

    [Fact]
    public void Higher_rumor_stop_threshold_sends_more_messages()
    {
        double[] messages =
        [
            .. new[] { 1, 4 }.Select(k => MessagesOf(Run($"spread: rumor, interval: 50ms, stop-after: {k}"))),
        ];

        // Both counts include the requests and probes of the clients.
        Assert.True(messages[1] > messages[0] * 1.4, $"{messages[0]} and {messages[1]} messages");
    }

    [Fact]
    public void Options_of_the_other_spread_mode_are_rejected()
    {
        Assert.Contains(TestScenario.Problems(With("spread: rumor, overlay: line")), problem =>
            problem.Contains("require 'spread: flood'", StringComparison.Ordinal)
        );
        Assert.Contains(TestScenario.Problems(With("spread: flood, interval: 7ms")), problem =>
            problem.Contains("require 'spread: rumor'", StringComparison.Ordinal)
        );
    }

    private static double MessagesOf(RunResult result) =>
        result.Metrics.Single(metric => metric.Name == "network.sent").Value;

    private static RunResult Run(string spread) => TestScenario.Run(TestScenario.Load(With(spread))[0]);

    private static string With(string spread) => Scenario.Replace("SPREAD", spread, StringComparison.Ordinal);
}
