using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.Rendering;
using Simulation.Reports.Runs.Blocks;
using Simulation.Reports.Setup;
using Simulation.Results.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>Writes the verdict above the player, and the most important metrics below it.</summary>
internal static class VerdictSection
{
    private const int FindingsMax = 3;

    public static void Write(HtmlText html, Report report)
    {
        var results = ResultsView.Of(report);
        string? problem = UncheckedProblem(report, results);
        string tone = report.Exit switch
        {
            _ when problem is not null => "doubtful",
            ExitCode.Held => report.HasExpectations ? "good" : "quiet",
            ExitCode.Failed => "bad",
            _ => "doubtful",
        };
        html.Raw($"<p class=\"verdict {tone}\">")
            .Text($"{problem} {Headline(report)}".TrimStart())
            .Raw("</p>\n")
            .Element("p", SummaryParagraph(report), "tally");
        WriteFindings(html, report);
        foreach (
            string sentence in StoppedRuns
                .Of(report)
                .Select(one => "Stopped early: " + one)
                .Concat(PassingDesigns.Describe(report) is { } passing ? [passing] : [])
        )
        {
            html.Element("p", sentence);
        }
    }

    /// <summary>Writes the table of results, beside the setup and the scenario's description.</summary>
    public static void WriteAnswer(HtmlText html, Report report)
    {
        var results = ResultsView.Of(report);
        html.Raw("<div class=\"answer\">\n");
        if (results is not null)
        {
            WriteResults(html, results);
        }

        html.Raw("<div class=\"lead\">\n");
        if (results is not null)
        {
            KeyMetricsSection.WriteLead(html, report, results);
        }

        HtmlRenderer.Write(html, [RunSetup.Of(report, isFull: false)]);
        if (report.Runs[0].Description is { Length: > 0 } description)
        {
            html.Element("p", description, "about");
        }

        html.Raw("</div></div>\n");
    }

    /// <summary>Names the expectations that did not pass. The Expectations section explains them.</summary>
    private static void WriteFindings(HtmlText html, Report report)
    {
        IGrouping<string, Finding>[] findings =
        [
            .. Finding.Of(report).GroupBy(finding => finding.Sentence, StringComparer.Ordinal),
        ];
        if (findings.Length == 0)
        {
            return;
        }

        html.Raw("<ul class=\"findings\">\n");
        foreach (IGrouping<string, Finding> same in findings.Take(FindingsMax))
        {
            Finding first = same.First();
            string tone = HtmlRenderer.ClassOf(ExpectationBlocks.VerdictOf(first.Expectation).Tone);
            int others = same.DistinctBy(finding => finding.Design).Count() - 1;
            string designs =
                report.Designs.Count == 1
                    ? ""
                    : $" in {first.Design}" + (others > 0 ? $" and {others} more" : "");
            string section = first.Expectation.Explanation is null ? "expectations" : "failed-checks";
            html.Raw($"<li><b class=\"{tone}\">{first.Word}</b> <a href=\"#{section}\">")
                .Text(same.Key)
                .Raw("</a>")
                .Text(designs);
            HtmlRenderer.Write(html, [MomentLink.To(report, first.Run, first.Expectation.At)]).Raw("</li>\n");
        }

        html.Raw(
            findings.Length > FindingsMax
                ? $"<li>and {findings.Length - FindingsMax} more</li>\n</ul>\n"
                : "</ul>\n"
        );
    }

    private static void WriteResults(HtmlText html, ResultsView results)
    {
        html.Raw(results.Grid.HasFewDesigns ? "<div>\n" : "<div class=\"wide\">\n");
        if (results.Caption.Length > 0)
        {
            html.Element("h3", char.ToUpperInvariant(results.Caption[0]) + results.Caption[1..]);
        }

        HtmlRenderer.Write(
            html,
            [
                results.Grid.ToTable("metric") with
                {
                    Name = "Results",
                },
                new Paragraph(results.EqualValues),
                new Paragraph(results.Caveat, Tone.Quiet),
            ]
        );
        html.Raw("</div>\n");
    }

    /// <summary>Names the worst correctness problem of a scenario without expectations, or returns null.</summary>
    private static string? UncheckedProblem(Report report, ResultsView? results) =>
        report is { Exit: ExitCode.Held, HasExpectations: false }
        && results?.Shown.FirstOrDefault(one => one.IsProblem) is { } row
            ? Prose.Sentence(
                $"{row.Metric.Label}: {(report.Designs.Count > 1 ? "up to " : "")}"
                    + row.Cells[row.Values.Index().MaxBy(one => one.Item?.Value).Index].Text
            )
            : null;

    private static string Headline(Report report)
    {
        string meaning = Verdicts.DescribeExitCode(report.Exit, report.JudgedRuns);
        return char.ToUpperInvariant(meaning[0]) + meaning[1..];
    }

    private static string SummaryParagraph(Report report)
    {
        List<ExpectationOutcome> checks = [.. report.JudgedRuns.SelectMany(run => run.Expectations)];
        string world = report.Runs.All(run => run.IsRepeatable) ? " of simulated time" : "";
        string length = Figures.Rough(report.Runs.Max(run => run.Duration)) + world;
        string seeds =
            report.Seeds.Count == 1 ? "" : $" with each of {Figures.Some(report.Seeds.Count, "seed")}";
        string what =
            report.Designs.Count == 1
                ? $"One design ran for {length}{seeds}."
                : $"{Figures.Some(report.Designs.Count, "design")} ran for {length} each{seeds}.";
        return $"{what} {FormatTally(checks)}";
    }

    private static string FormatTally(List<ExpectationOutcome> checks)
    {
        int Count(Judgement judgement) => checks.Count(check => check.Judgement == judgement);
        (int failed, int unknown) = (Count(Judgement.Failed), Count(Judgement.Unknown));
        if (checks.Count == 0)
        {
            return "Add 'expect' to the scenario to check its results.";
        }

        string open = unknown == 0 ? "" : $", {Figures.Count(unknown)} unknown";
        return failed + unknown == 0
            ? $"{Figures.Count(checks.Count)} of {Figures.Some(checks.Count, "check")} passed."
            : $"{Figures.Count(failed)} of {Figures.Some(checks.Count, "check")} failed{open}.";
    }
}
