using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Reports.Exporters;
using Simulation.Reports.Rendering;
using Simulation.Reports.Terminal;

namespace Simulation.Tests.Reports.Comparisons;

public sealed class ComparisonTests
{
    private static readonly ulong[] Seeds = [42, 43, 44, 45, 46];

    [Fact]
    public void A_difference_on_every_seed_is_significant()
    {
        Comparison comparison = Of(Design("linearizable", Seeds), Design("eventual", Seeds));

        ComparedValue latency = Value(comparison, Measure.LatencyP99);
        ComparedValue stale = Value(comparison, Measure.StaleReads);

        Assert.Equal(Told.Better, latency.Contrast!.Told);
        Assert.Equal(Told.Worse, stale.Contrast!.Told);
    }

    [Fact]
    public void Three_seeds_are_never_significant()
    {
        Comparison comparison = Of(Design("linearizable", Seeds[..3]), Design("eventual", Seeds[..3]));

        string page = TerminalReport.Plain(
            TerminalRenderer.Render(ComparisonDocument.Of([comparison]), null)
        );

        Assert.DoesNotContain(comparison.Measures.SelectMany(measure => measure.Values), value =>
            value.Contrast?.Told is Told.Better or Told.Worse
        );
        Assert.Contains("not significant", page, StringComparison.Ordinal);
        Assert.Contains("fewer than 4 seeds", page, StringComparison.Ordinal);
    }

    [Fact]
    public void A_design_compared_with_itself_shows_no_difference()
    {
        ComparedDesign design = Design("session", Seeds);
        Comparison comparison = Of(design, design with { Label = "again" });

        Assert.All(comparison.Measures, measure =>
            Assert.True(measure.Values[1].Contrast!.Told is Told.Same or Told.CannotTell)
        );
        Assert.True(comparison.Conditions.IsSame);
    }

    [Theory]
    [InlineData("load")]
    [InlineData("faults")]
    [InlineData("seeds")]
    public void Differing_load_faults_or_seeds_are_reported(string what)
    {
        ComparedDesign changed = Design("eventual", what == "seeds" ? [42, 43] : Seeds);
        changed = changed with
        {
            Runs =
            [
                .. changed.Runs.Select(run =>
                    what switch
                    {
                        "load" => run with { LoadFingerprint = "0" },
                        "faults" => run with { FaultFingerprint = "0" },
                        _ => run,
                    }
                ),
            ],
        };

        Comparison comparison = Of(Design("session", Seeds), changed);

        Assert.False(comparison.Conditions.IsSame);
        Assert.Contains("Not the same " + what, comparison.Conditions.Sentences[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("p99")]
    [InlineData("p99 worse by 5")]
    [InlineData("p99 worse by -5%")]
    public void An_invalid_failure_rule_parses_to_null(string rule) =>
        Assert.Null(FailureRule.ParseAnyMetric(rule));

    [Fact]
    public void Comparison_formats_match_their_golden_files()
    {
        List<Comparison> all = [Of(Design("linearizable", Seeds), Design("eventual", Seeds))];

        string page = TerminalReport.Plain(TerminalRenderer.Render(ComparisonDocument.Of([all[0]]), null));

        ReportGolden.Equal("comparison.plain.txt", page, Golden);
        ReportGolden.Equal("comparison.md", MarkdownRenderer.Render(ComparisonDocument.Of(all)), Golden);
        ReportGolden.Equal("comparison.csv", ComparisonTexts.Csv(all), Golden);
        Assert.Contains("\"same_conditions\": true", ComparisonTexts.Json(all), StringComparison.Ordinal);
    }

    [Fact]
    public void A_design_unaffected_by_a_fault_is_not_reported_as_better()
    {
        ComparedDesign affected = Design("linearizable", Seeds);
        ComparedDesign unaffected = WithoutFaultEffects(Design("eventual", Seeds));

        Comparison comparison = Of(affected, unaffected);
        Comparison reversed = Of(unaffected, affected);

        Assert.Equal(Told.CannotTell, Value(comparison, Measure.LatencyP99).Contrast!.Told);
        Assert.Equal(Told.Worse, Value(comparison, Measure.StaleReads).Contrast!.Told);
        Assert.Equal(Told.CannotTell, Value(reversed, Measure.LatencyP99).Contrast!.Told);
        Assert.Equal(Told.Better, Value(reversed, Measure.StaleReads).Contrast!.Told);
        Assert.False(comparison.Conditions.IsSame);
        string page = TerminalReport.Plain(
            TerminalRenderer.Render(ComparisonDocument.Of([comparison]), null)
        );
        Assert.Contains("cut had no effect in eventual", page, StringComparison.Ordinal);
        Assert.Contains("linearizable  1,284 messages dropped", page, StringComparison.Ordinal);
        Assert.Contains("eventual      no effect", page, StringComparison.Ordinal);
    }

    [Fact]
    public void Intervals_are_clamped_to_the_valid_range_and_need_two_seeds()
    {
        Comparison comparison = Of(Design("linearizable", Seeds[..2]), Design("eventual", Seeds[..1]));

        Assert.All(
            comparison.Measures.SelectMany(
                measure => measure.Values.Take(1),
                (measure, value) => (measure, value)
            ),
            one => Assert.InRange(one.value.Interval!.Value.High, 0, one.measure.Measure.Most)
        );
        Assert.All(comparison.Measures, measure => Assert.Null(measure.Values[1].Interval));
    }

    private static ComparedDesign WithoutFaultEffects(ComparedDesign design) =>
        design with
        {
            Runs =
            [
                .. design.Runs.Select(run =>
                    run with
                    {
                        Faults = [.. run.Faults.Select(fault => fault with { HasTouched = false })],
                    }
                ),
            ],
        };

    private static string Golden => Path.Combine(SourceFolder(), "ReportGolden.cs");

    private static string SourceFolder([System.Runtime.CompilerServices.CallerFilePath] string caller = "") =>
        Path.GetDirectoryName(Path.GetDirectoryName(caller))!;

    private static Comparison Of(params ComparedDesign[] designs) => new("sample", designs, 0);

    private static ComparedDesign Design(string level, ulong[] seeds) =>
        new(level, [.. seeds.Select(seed => MeasuredRun.Of(SampleRuns.Run(level, seed)))]);

    private static ComparedValue Value(Comparison comparison, Measure measure) =>
        comparison.Measures.Single(one => ReferenceEquals(one.Measure, measure)).Values[1];
}
