using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Reports.Rendering;

namespace Simulation.Tests.Reports.Html;

public sealed class HtmlComparisonTests
{
    private static readonly ulong[] Seeds = [42, 43, 44, 45, 46];

    [Fact]
    public void The_page_is_self_contained_and_shows_its_command()
    {
        string page = Page(Seeds);

        Assert.DoesNotContain("://", page);
        Assert.DoesNotContain("<script src", page);
        Assert.Contains("simlab compare x.yaml --by &quot;level&quot;", page);
    }

    [Fact]
    public void Every_measure_has_a_table_and_differing_ones_have_a_chart()
    {
        string page = Page(Seeds);
        Comparison comparison = Compared(Seeds);
        int differing = comparison.Measures.Count(measure =>
            measure.Values.SelectMany(value => value.Values).Distinct().Count() > 1
        );

        Assert.True(differing > 3);
        Assert.Equal(differing, Count(page, "<svg class=\"intervals\""));
        Assert.Equal(comparison.Measures.Count, Count(page, "<div class=\"measure\">"));
        Assert.Equal(comparison.Measures.Count, Count(page, "<th scope=\"col\">result</th>"));
    }

    [Fact]
    public void Differences_are_labelled_better_worse_or_not_significant()
    {
        Assert.Contains(">worse</text>", Page(Seeds));
        Assert.Contains(">better</text>", Page(Seeds));
        Assert.Contains(">not significant</text>", Page(Seeds[..3]));
        Assert.DoesNotContain(">better</text>", Page(Seeds[..3]));
    }

    // The seeds differ much more than the designs, so the intervals of the two means almost coincide.
    [Theory]
    [InlineData(
        new[] { 100.0, 200, 300, 400, 500 },
        new[] { 110.0, 220, 330, 440, 550 },
        "relative change from the baseline, per seed: new +10.0%, 95% CI +10.0% .. +10.0%, worse<"
    )]
    [InlineData(
        new[] { 0.0, 200, 300, 400, 500 },
        new[] { 2.0, 202, 302, 402, 502 },
        "difference from the baseline, per seed: new +2, 95% CI +2 .. +2, worse<"
    )]
    [InlineData(
        new[] { 0.0, 0, 0, 0, 0 },
        new[] { 1.0, 1, 1, 1, 96 },
        "new +20, 95% CI -32.8 .. +72.8, worse by rank test<"
    )]
    public void The_chart_shows_the_paired_differences(double[] before, double[] after, string expected)
    {
        static ComparedDesign Losing(string label, double[] writes) =>
            new(
                label,
                [
                    .. Design("eventual", Seeds)
                        .Runs.Zip(writes, (run, lost) =>
                            run with
                            {
                                Values = [("", Measure.LostWrites, lost)],
                            }
                        ),
                ]
            );

        string page = HtmlRenderer.Render(
            ComparisonDocument.Of(
                [new Comparison("sample", [Losing("old", before), Losing("new", after)], 0)],
                "simlab compare"
            )
        );

        Assert.Contains(expected, page);
    }

    [Fact]
    public void Load_fingerprints_are_listed_and_a_mismatch_is_highlighted()
    {
        ComparedDesign first = Design("linearizable", Seeds);
        ComparedDesign other = Design("eventual", Seeds);
        ComparedDesign changed = other with
        {
            Runs = [other.Runs[0] with { LoadFingerprint = "0bad" }, .. other.Runs.Skip(1)],
        };

        string page = HtmlRenderer.Render(
            ComparisonDocument.Of([new Comparison("sample", [first, changed], 0)], "simlab compare")
        );

        Assert.Contains($"<td class=\"mono\">{first.Runs[0].LoadFingerprint}</td>", page);
        Assert.Contains("<td class=\"mono bad\">0bad</td>", page);
        Assert.Contains("The load differs", page);
    }

    [Fact]
    public void Markup_in_a_design_label_is_escaped()
    {
        const string Hostile = "<img src=x onerror=alert(1)>";

        string page = HtmlRenderer.Render(
            ComparisonDocument.Of(
                [
                    new Comparison(
                        "sample",
                        [Design("session", Seeds), Design("eventual", Seeds) with { Label = Hostile }],
                        0
                    ),
                ],
                "simlab compare"
            )
        );

        Assert.DoesNotContain("<img", page);
    }

    private static string Page(ulong[] seeds) =>
        HtmlRenderer.Render(ComparisonDocument.Of([Compared(seeds)], "simlab compare x.yaml --by \"level\""));

    private static Comparison Compared(ulong[] seeds) =>
        new("sample", [Design("linearizable", seeds), Design("eventual", seeds)], 0);

    private static ComparedDesign Design(string level, ulong[] seeds) =>
        new(level, [.. seeds.Select(seed => MeasuredRun.Of(SampleRuns.Run(level, seed)))]);

    private static int Count(string text, string part) => text.Split(part).Length - 1;
}
