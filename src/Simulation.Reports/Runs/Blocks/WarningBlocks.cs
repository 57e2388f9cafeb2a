using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Problems;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes what makes the results doubtful or incomplete.</summary>
internal static class WarningBlocks
{
    private const int LogLinesShown = 6;
    private const int LogLineLengthMax = 240;

    /// <summary>Returns the section of warnings.</summary>
    public static Section Of(Report report) =>
        new("Warnings", [BulletList.Of(report.Warnings.Select(one => one.Text), Tone.Doubtful)]);

    /// <summary>Returns the runs that ended early or did not finish.</summary>
    public static Section Stopped(Report report) => new("Stopped", [BulletList.Of(StoppedRuns.Of(report))]);

    /// <summary>Returns the logged errors of a failed run, or else its last log lines. Null if none failed.</summary>
    public static Section? LastLogLines(Report report)
    {
        if (ApplicationLogs.RunToShow(report.Runs) is not { } run || !ApplicationLogs.HasFailed(run))
        {
            return null;
        }

        SimTime? failedAt = ApplicationLogs.FailureTime(run);
        IReadOnlyList<string> errors = LoggedErrors.Summarize(run.Applications!.Log, LogLinesShown);
        IEnumerable<string> last = run
            .Applications.LogUntil(failedAt)
            .Where(line => !LoggedErrors.IsRoutine(line))
            .TakeLast(LogLinesShown)
            .Select(line => line.ToString());
        string selection =
            errors.Count > 0 ? "the first of each error"
            : failedAt is null ? "the last lines"
            : $"up to {failedAt}";
        IEnumerable<string> lines = (errors.Count > 0 ? errors : last).Select(text =>
            Redaction.Shorten(text, LogLineLengthMax)
        );
        return new Section("Application logs", [BulletList.Of(lines)])
        {
            Subtitle =
                $"{Design.RunLabel(run)}, {selection}"
                + (report.IsStored ? $"; all are in {ApplicationLogs.FileName}" : ""),
        };
    }
}
