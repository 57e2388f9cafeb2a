using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;
using Simulation.Reports.Runs;
using Simulation.Reports.Runs.Blocks;

namespace Simulation.Reports.Terminal;

/// <summary>Formats a report as lines. The caller applies colours and wrapping.</summary>
internal static class TerminalReport
{
    /// <summary>Returns the lines of the full report.</summary>
    public static IReadOnlyList<Line> Compose(Report report, TerminalFacts facts) =>
        Compose(report, facts, Formats.Verbose);

    /// <summary>Returns only the failed and unknown checks of a report, and its exit code.</summary>
    public static IReadOnlyList<Line> ComposeFailures(Report report, TerminalFacts facts)
    {
        Page page = new() { Width = facts.Width };
        page.Sentence(
            0,
            $"{report.Scenario}: exit {(int)facts.Exit}, {Verdicts.DescribeExitCode(facts.Exit, report.JudgedRuns)}",
            Tone.Heading
        );
        HeadingSection.WriteDeterminismViolations(page, report);
        Block[] blocks =
        [
            .. Finding
                .Of(report)
                .Where(finding => !finding.Expectation.IsWarning)
                .Select(finding => ExpectationBlocks.Explain(report, finding)),
            WarningBlocks.Stopped(report),
        ];
        return [.. page.Lines, .. TerminalRenderer.RenderBelow(blocks, facts.Width, Formats.Verbose)];
    }

    /// <summary>
    /// Returns the lines as plain text, without colour or wrapping, each ending in a line feed.
    /// </summary>
    public static string Plain(IReadOnlyList<Line> lines) => string.Concat(lines.Select(line => line + "\n"));

    /// <summary>Returns the lines of the brief or the verbose report.</summary>
    internal static IReadOnlyList<Line> Compose(Report report, TerminalFacts facts, Formats format)
    {
        Page heading = new();
        Page closing = new();
        HeadingSection.Write(heading, report, facts, format == Formats.Brief);
        ClosingSection.Write(closing, report, facts, format == Formats.Brief);
        return
        [
            .. heading.Lines,
            .. format == Formats.Brief ? FirstScreen.Of(report, facts.Width) : [],
            .. TerminalRenderer.RenderBelow(RunDocument.Of(report, format).Blocks, facts.Width, format),
            .. closing.Lines,
        ];
    }
}
