using System.Xml.Linq;
using Simulation.Cli.Comparisons;
using Simulation.Experiments.Comparisons;
using Simulation.Kernel.Randomness;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Reports.Rendering;
using Simulation.Results.Running;

namespace Simulation.Tests.Cli;

public sealed class RegressionGateTests
{
    private const string Rule = "p99 worse by 5%";

    private static readonly double[] Fast = [50, 54, 58, 62, 66];
    private static readonly double[] Slow = [150, 160, 170, 190, 400];

    [Theory]
    [InlineData(new[] { 50.0, 54, 58, 62, 66 }, ExitCode.Held)]
    [InlineData(new[] { 51.0, 55, 59, 63, 67 }, ExitCode.Held)]
    [InlineData(new[] { 20.0, 21, 22, 23, 24 }, ExitCode.Held)]
    [InlineData(new[] { 55.0, 60, 64, 68, 73 }, ExitCode.Failed)]
    [InlineData(new[] { 49.0, 55, 57, 63, 200 }, ExitCode.Unknown)]
    [InlineData(new[] { 255.0 }, ExitCode.Unknown)]
    [InlineData(new[] { 50.0, 54, 58, 62, double.NaN }, ExitCode.Unknown)]
    [InlineData(new[] { double.NaN, double.NaN }, ExitCode.Unknown)]
    public void The_exit_code_follows_the_estimate_and_its_significance(double[] after, ExitCode expected) =>
        Assert.Equal(expected, Exit(Rule, Runs(Fast), Runs(after)));

    [Fact]
    public void A_stop_condition_on_one_side_is_unknown_unless_a_regression_is_significant()
    {
        static List<MeasuredRun> Stopped(double[] values) =>
            Runs(values).ConvertAll(run => run with { StoppedBecause = "availability > 1%" });

        Assert.Equal(ExitCode.Unknown, Exit(Rule, Runs(Fast), Stopped(Fast)));
        Assert.Equal(ExitCode.Unknown, Exit(Rule, Stopped(Fast), Runs(Fast)));
        Assert.Equal(ExitCode.Held, Exit(Rule, Stopped(Fast), Stopped(Fast)));
        Assert.Equal(ExitCode.Failed, Exit(Rule, Runs(Fast), Stopped(Slow)));
    }

    [Fact]
    public void A_metric_that_neither_side_measured_is_unknown() =>
        Assert.Equal(ExitCode.Unknown, Exit("stale-reads worse", Runs(Fast), Runs(Fast)));

    [Theory]
    [InlineData(Rule)]
    [InlineData("any worse")]
    public void A_renamed_workload_is_unknown(string rule) =>
        Assert.Equal(ExitCode.Unknown, Exit(rule, Runs(Fast), Runs(Fast, workload: "other")));

    [Fact]
    public void Zero_lost_writes_of_a_workload_without_operations_is_unknown()
    {
        List<MeasuredRun> idle = Runs(Fast)
            .ConvertAll(run => run with { Values = [("users", Measure.LostWrites, 0)] });

        Assert.Equal(ExitCode.Unknown, Exit("lost-writes worse", idle, idle));
    }

    [Fact]
    public void Matrix_cells_are_compared_with_their_counterparts_only()
    {
        List<MeasuredRun> before = [.. Runs(Fast, "a"), .. Runs(Slow, "b")];

        Assert.Equal(ExitCode.Held, Exit(Rule, before, [.. Runs(Slow, "b"), .. Runs(Fast, "a")]));
        Assert.Equal(ExitCode.Failed, Exit(Rule, before, [.. Runs(Slow, "a"), .. Runs(Slow, "b")]));
        Assert.Equal(ExitCode.Unknown, Exit(Rule, before, [.. Runs(Fast, "a"), .. Runs(Fast, "c")]));
        Assert.Equal(ExitCode.Unknown, Exit(Rule, before, [.. Runs(Fast, "c"), .. Runs(Fast, "d")]));
    }

    [Fact]
    public void The_baseline_can_be_the_second_input() =>
        Assert.Equal(ExitCode.Failed, RegressionGate.ExitCodeOf(Check(Rule, Runs(Slow), Runs(Fast), "new")));

    [Fact]
    public void An_inconclusive_check_is_a_junit_error_that_says_how_to_get_more_samples()
    {
        XElement root = XElement.Parse(
            TestRenderer.JUnit(GateOutput.Tests(Check(Rule, Runs([56]), Runs([255])), "--seeds 10"))
        );

        Assert.Equal("1", root.Attribute("errors")!.Value);
        Assert.Contains("--seeds 10", root.Descendants("error").Single().Value, StringComparison.Ordinal);
    }

    // Five seeds alone detect a shift of 1.3 standard deviations in under half of the gates.
    [SlowTheory]
    [InlineData(0, 2_000, 0.02, 0.05)]
    [InlineData(6.5, 100, 0.9, 1)]
    public void Added_seeds_find_a_small_regression_with_at_most_5_percent_false_alarms(
        double shift,
        int gates,
        double least,
        double most
    )
    {
        RandomStream random = new(1);
        double Draw() => 100 + Enumerable.Range(0, 3).Sum(_ => random.NextBelow(10_000) / 1_000.0);
        bool Fails()
        {
            SeedRounds rounds = new([1, 2, 3, 4, 5], SeedRounds.DefaultCountMax);
            (double[] before, double[] after) = ([], []);
            List<GateCheck> checks;
            do
            {
                before = [.. before, .. rounds.Seeds.Select(_ => Draw())];
                after = [.. after, .. rounds.Seeds.Select(_ => Draw() + shift)];
                checks = Check("p99 worse", Runs(before), Runs(after), level: rounds.Level);
            } while (rounds.TryAdvance(checks));

            return RegressionGate.ExitCodeOf(checks) == ExitCode.Failed;
        }

        Assert.InRange((double)Enumerable.Range(0, gates).Count(_ => Fails()) / gates, least, most);
    }

    private static ExitCode Exit(string rule, List<MeasuredRun> before, List<MeasuredRun> after) =>
        RegressionGate.ExitCodeOf(Check(rule, before, after));

    private static List<GateCheck> Check(
        string rule,
        List<MeasuredRun> before,
        List<MeasuredRun> after,
        string? baseline = null,
        double level = Contrast.Level
    ) =>
        RegressionGate.Check(
            ComparisonSet.AcrossInputs(
                [new("old", null) { Runs = before }, new("new", null) { Runs = after }],
                baseline
            ),
            [FailureRule.ParseAnyMetric(rule)!],
            level
        );

    /// <summary>Creates one run per latency. NaN means a run in which no operation succeeded.</summary>
    private static List<MeasuredRun> Runs(
        double[] latencies,
        string? cell = null,
        string workload = "users"
    ) =>
        [
            .. latencies.Select(
                (latency, seed) =>
                    new MeasuredRun
                    {
                        Scenario = "sample",
                        Id = $"{cell}{seed}",
                        Seed = (ulong)seed,
                        Cell = cell is null ? [] : [new CellValue("kind", cell)],
                        LoadFingerprint = "",
                        FaultFingerprint = "",
                        Values = double.IsNaN(latency)
                            ? [(workload, Measure.Availability, 0)]
                            :
                            [
                                (workload, Measure.Availability, 1),
                                (workload, Measure.LatencyP99, latency * 1e6),
                            ],
                    }
            ),
        ];
}
