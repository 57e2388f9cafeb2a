using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Variations;

/// <summary>The only server gets 100 requests a second for 59 measured seconds, and is down from 10 s.</summary>
public sealed class CertainFailureTests
{
    [Theory]
    [InlineData("availability > 90%", "crash", 15.9)]
    [InlineData("error_rate < 20%", "crash", 21.8)]
    [InlineData("p99(latency) < 100ms", "latency, add: 200ms", 10.6)]
    [InlineData("max(latency) < 100ms", "latency, add: 200ms", 10)]
    [InlineData("lost < 300", "pause", 13)]
    public void A_failure_is_certain_soon_after_the_harm_exceeds_what_the_whole_run_allows(
        string bound,
        string fault,
        double seconds
    )
    {
        (RunResult run, List<CertainFailure> certain) = Run(Scenario(bound, $"for: 40s, inject: {fault}"));

        Assert.Equal(Judgement.Failed, run.Expectations[0].Judgement);
        Assert.InRange(Assert.Single(certain).By.Nanoseconds / 1e9, seconds - 0.3, seconds + 4);
    }

    [Theory]
    [InlineData("availability > 90%", "for: 5s, inject: crash")]
    [InlineData("availability < 90%", "for: 40s, inject: crash")]
    [InlineData("p50(latency) < 100ms", "for: 25s, inject: latency, add: 200ms")]
    [InlineData("availability > 90%, during: 40s..60s", "for: 20s, inject: crash")]
    public void A_run_that_passes_has_no_certain_failure(string bound, string fault)
    {
        (RunResult run, List<CertainFailure> certain) = Run(Scenario(bound, fault));

        Assert.Equal(Judgement.Held, run.Expectations[0].Judgement);
        Assert.Empty(certain);
    }

    /// <summary>1,000 of about 14,900 requests fail, although that is a sixth of those at the written rate.</summary>
    [Theory]
    [InlineData("rate: 100/s", "{at: 40s, for: 10s, inject: load-spike, workload: users, factor: 10}")]
    [InlineData("rate: 100/s, stages: [{to: 100/s, for: 30s}, {to: 700/s, for: 30s}]", "")]
    public void Later_load_can_still_make_up_for_an_outage(string load, string spike)
    {
        string scenario = Scenario("availability > 90%", "for: 10s, inject: crash", spike)
            .Replace("rate: 100/s", load, StringComparison.Ordinal);

        (RunResult run, List<CertainFailure> certain) = Run(scenario);

        Assert.Equal(Judgement.Held, run.Expectations[0].Judgement);
        Assert.Empty(certain);
    }

    [Fact]
    public void Vary_ends_only_pairs_early_and_says_so()
    {
        string scenario = Scenario("availability > 90%", "for: 40s, inject: crash")
            .Replace("100/s", "20/s", StringComparison.Ordinal);

        string[] lines = InProcessCli
            .Run(scenario, ["vary", "-", "-v", "--seed", "1", "--max-runs", "80"])
            .Output.ReplaceLineEndings(" ")
            .Split(')');
        string[] ended = Array.FindAll(lines, line => line.Contains("failed", StringComparison.Ordinal));

        Assert.NotEmpty(ended);
        Assert.All(ended, line => Assert.Matches(@"\sand\s.*failed\s+by\s+\d", line));
    }

    private static string Scenario(string bound, string fault, string other = "") =>
        $$$"""
            duration: 60s
            warmup: 1s
            topology: {regions: {eu: {nodes: 1}} }
            components: {api: {kind: service, replicas: 1}}
            workload: [{name: users, target: api, rate: 100/s}]
            faults: [{at: 10s, {{{fault}}}, nodes: [eu-1]}, {{{other}}}]
            expect: [{that: {{{bound}}}}]
            """;

    private static (RunResult Run, List<CertainFailure> Certain) Run(string scenario)
    {
        LoadedScenario loaded = Laboratory
            .Create()
            .Load(new() { Path = "outage.yaml", Text = "scenario: v1\nname: outage\n" + scenario });
        Assert.True(loaded.ProblemCount == 0, loaded.Problems(false));
        List<CertainFailure> certain = [];
        return (loaded.Runs[0].Run(new() { OnCertainFailure = certain.Add })!, certain);
    }
}
