using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;

namespace Simulation.Reports.Terminal;

/// <summary>Prints the verdict, and where to read more.</summary>
internal static class ClosingSection
{
    public static void Write(Page page, Report report, TerminalFacts facts, bool isBrief)
    {
        Span verdict = facts.Exit switch
        {
            ExitCode.Held => report.HasExpectations ? new("Passed", Tone.Good) : new("Done"),
            ExitCode.Unknown => new("Unknown", Tone.Doubtful),
            ExitCode.Interrupted => new("Stopped", Tone.Doubtful),
            _ => new("Failed", Tone.Bad),
        };
        string meaning = Prose.Sentence(
            $"{Verdicts.DescribeExitCode(facts.Exit, report.JudgedRuns).TrimEnd('.')} (exit code {(int)facts.Exit})"
        );
        page.Gap();
        page.Labelled(
            verdict,
            meaning
                + (PassingDesigns.Describe(report) is { } passing ? " " + passing : "")
                + (
                    report.Runs.All(run => run.IsRepeatable)
                        ? ""
                        : " Runs on real systems are not exactly reproducible."
                )
                + (isBrief ? " Add -v for more." : "")
        );
        if (facts is { Exit: ExitCode.Failed, VaryCommand: { } command })
        {
            page.Add(
                new Span("Next     "),
                new Span("To find settings that pass: "),
                new Span(command, Tone.Strong)
            );
        }

        if (facts.Folder is { } folder)
        {
            page.Add(new Span("Report   "), new Span(folder, Tone.Strong));
        }
    }
}
