using System.Globalization;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;
using Simulation.Reports.Setup;

namespace Simulation.Reports.Terminal;

/// <summary>Prints the scenario's title, what it simulates, and the simulation speed.</summary>
internal static class HeadingSection
{
    private const int BarWidth = 32;

    /// <summary>Writes the heading. The brief one omits the progress and speed if all runs finished.</summary>
    public static void Write(Page page, Report report, TerminalFacts facts, bool isBrief)
    {
        page.Sentence(0, $"{report.Title} ({RunSetup.DescribeRuns(report)})", Tone.Heading);
        page.Labelled(RunSetup.Of(report, isFull: !isBrief));
        if (!isBrief || report.JudgedRuns.Count < facts.Planned)
        {
            WriteProgress(page, report, facts);
        }

        WriteDeterminismViolations(page, report);
    }

    public static void WriteDeterminismViolations(Page page, Report report)
    {
        foreach (string offence in report.JudgedRuns.SelectMany(run => run.Offences).Distinct())
        {
            page.Sentence(2, "not deterministic: " + offence, Tone.Bad);
        }
    }

    /// <summary>Returns a progress bar.</summary>
    public static string ProgressBar(int done, int planned)
    {
        int full = planned == 0 ? 0 : BarWidth * done / planned;
        return new string('#', full) + new string('.', BarWidth - full);
    }

    private static void WriteProgress(Page page, Report report, TerminalFacts facts)
    {
        string bar = facts.HasBar ? ProgressBar(report.JudgedRuns.Count, facts.Planned) + " " : "";
        page.Add(
            new Span("  "),
            new Span(bar, report.JudgedRuns.Count == facts.Planned ? Tone.Good : Tone.Doubtful),
            new Span(
                $"{report.JudgedRuns.Count}/{facts.Planned}   {DescribeSpeed(report, facts.Elapsed)}",
                Tone.Quiet
            )
        );
    }

    private static string DescribeSpeed(Report report, TimeSpan? elapsed)
    {
        double simulated = report
            .JudgedRuns.Where(run => run.IsRepeatable)
            .Sum(run => run.Duration.TotalSeconds);
        if (simulated == 0)
        {
            return "in real time";
        }

        string of = Figures.Rough(new SimDuration((long)(simulated * 1e9))) + " of simulated time";
        if (elapsed is not { } took)
        {
            return of;
        }

        string seconds = took.TotalSeconds.ToString("0.0", CultureInfo.InvariantCulture);
        if (report.JudgedRuns.Any(run => !run.IsRepeatable))
        {
            return $"{of}, and the rest in real time, in {seconds}s";
        }

        double speed = simulated / Math.Max(took.TotalSeconds, 0.001);
        return $"{of} in {seconds}s ({FormatSpeedup(speed)}x)";
    }

    /// <summary>Formats the speedup, with enough decimals that a slow run does not appear as zero.</summary>
    private static string FormatSpeedup(double speed) =>
        speed switch
        {
            >= 10 => Figures.Count((long)speed),
            >= 0.1 => speed.ToString("0.0", CultureInfo.InvariantCulture),
            >= 0.001 => speed.ToString("0.000", CultureInfo.InvariantCulture),
            _ => "less than 0.001",
        };
}
