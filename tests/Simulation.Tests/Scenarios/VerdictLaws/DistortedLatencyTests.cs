using System.Text.Json;
using Simulation.Experiments.Comparisons;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Json;
using Simulation.Results.Running;
using Simulation.Scenarios.Evidence;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.VerdictLaws;

/// <summary>A lagging load generator leaves every claim on latencies undecided, and no other claim.</summary>
public sealed class DistortedLatencyTests
{
    private const string Scenario = """
        scenario: v1
        name: lag
        duration: 5s
        components: {api: {kind: service, service-time: 5ms}}
        workload: [{name: users, target: api, rate: 20/s}]
        slo:
          - name: fast
            good: any succeeded within 1s
            objective: 99%
            window: 5s
            alerts: [{name: slow, burn: 2x, over: [2s, 1s]}]
          - name: up
            good: any succeeded
            objective: 99%
            window: 5s
            alerts: [{name: down, burn: 2x, over: [2s, 1s]}]
        """;

    [Theory]
    [InlineData("p99(latency) < 1s", Judgement.Held, Judgement.Unknown)]
    [InlineData("p99(latency) < 1ms", Judgement.Failed, Judgement.Unknown)]
    [InlineData("budget_used < 100%", Judgement.Held, Judgement.Unknown)]
    [InlineData("budget_used(slo=fast) < 100%", Judgement.Held, Judgement.Unknown)]
    [InlineData("alert(slow) never fired", Judgement.Held, Judgement.Unknown)]
    [InlineData("budget_used(slo=up) < 100%", Judgement.Held, Judgement.Held)]
    [InlineData("alert(down) never fired", Judgement.Held, Judgement.Held)]
    [InlineData("availability > 99%", Judgement.Held, Judgement.Held)]
    [InlineData("throughput > 99/s", Judgement.Failed, Judgement.Failed)]
    public void An_expectation_on_latencies_is_unknown(string that, Judgement before, Judgement after)
    {
        ScenarioCell cell = TestScenario.Load($"{Scenario}\nexpect: [{{that: '{that}'}}]")[0];
        RunResult run = TestScenario.Run(cell);

        RunResult doubted = DistortedLatencies.AddTo(run, cell, "The load generator lagged.");

        Assert.Equal((before, after), (run.Expectations[0].Judgement, doubted.Expectations[0].Judgement));
    }

    [Theory]
    [InlineData("p99 > 1s", false, ExitCode.Unknown)]
    [InlineData("p99 > 1ms", false, ExitCode.Unknown)]
    [InlineData("p99 worse", false, ExitCode.Unknown)]
    [InlineData("p99 worse", true, ExitCode.Unknown)]
    [InlineData("p99 > 1s", true, ExitCode.Held)]
    [InlineData("availability worse", false, ExitCode.Held)]
    public void A_gate_on_latencies_is_unknown(string rule, bool isOfBaseline, ExitCode expected)
    {
        ScenarioCell cell = TestScenario.Load(Scenario)[0];
        RunResult run = TestScenario.Run(cell);
        string stored = JsonText.Write(RunJson.Of(DistortedLatencies.AddTo(run, cell, "It lagged.")));
        ComparedInput lagging = new("lagging", null) { Runs = [MeasuredRun.Of(JsonElement.Parse(stored))] };
        ComparedInput punctual = new("punctual", null) { Runs = [MeasuredRun.Of(run)] };

        var set = ComparisonSet.AcrossInputs(isOfBaseline ? [lagging, punctual] : [punctual, lagging], null);

        Assert.Equal(
            expected,
            RegressionGate.ExitCodeOf(RegressionGate.Check(set, [FailureRule.ParseAnyMetric(rule)!]))
        );
    }
}
