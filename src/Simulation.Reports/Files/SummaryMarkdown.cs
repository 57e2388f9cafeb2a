using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;
using Simulation.Reports.Runs;

namespace Simulation.Reports.Files;

/// <summary>Formats a report as Markdown, with the verdict, metrics, findings and charts.</summary>
internal static class SummaryMarkdown
{
    /// <summary>Returns the content of <c>summary.md</c>.</summary>
    /// <param name="charts">The file names and titles of the charts in the same folder.</param>
    public static string Write(Report report, IReadOnlyList<(string File, string Title)> charts) =>
        $"# {MarkdownText.Of(report.Title)}\n\n"
        + $"{MarkdownText.CodeSpan(report.Scenario)} - exit {(int)report.Exit}: "
        + $"{Verdicts.DescribeExitCode(report.Exit, report.JudgedRuns)} "
        + $"{Figures.Some(report.JudgedRuns.Count, "run")}, "
        + $"seeds {string.Join(' ', report.Seeds)}.\n\n"
        + (PassingDesigns.Describe(report) is { } passing ? MarkdownText.Of(passing) + "\n\n" : "")
        + MarkdownRenderer.Render(
            RunDocument.Of(
                report,
                Formats.Markdown,
                [.. charts.Select(one => new ImageFile(one.File, one.Title))]
            )
        );
}
