using Simulation.Kernel.Time;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Selects the application output that reports show.</summary>
internal static class ApplicationLogs
{
    /// <summary>The file of a run's results that has its whole log.</summary>
    public const string FileName = "logs.txt";

    /// <summary>Returns the distinct warnings about unsupported APIs and unknown hosts in all runs.</summary>
    public static IReadOnlyList<string> Warnings(Report report) =>
        [.. report.Runs.SelectMany(run => run.Applications?.Warnings() ?? []).Distinct()];

    /// <summary>Returns the first run with log lines that failed, or else the first with log lines, or null.</summary>
    public static RunResult? RunToShow(IEnumerable<RunResult> runs) =>
        runs.Where(run => run.Applications is { Log.Count: > 0 }).MinBy(run => HasFailed(run) ? 0 : 1);

    /// <summary>Returns whether a run failed.</summary>
    public static bool HasFailed(RunResult run) => Verdicts.Exit([run]) == ExitCode.Failed;

    /// <summary>Returns the time of a run's first failed expectation that has one, or null.</summary>
    public static SimTime? FailureTime(RunResult run) =>
        run
            .Expectations.Where(one => one is { Judgement: Judgement.Failed, IsWarning: false })
            .Min(one => one.At);

    /// <summary>Returns the contents of <see cref="FileName"/>.</summary>
    public static string Text(ApplicationOutput output) =>
        (output.DroppedLines > 0 ? $"({Figures.Some(output.DroppedLines, "earlier line")} omitted)\n" : "")
        + string.Concat(output.Log.Select(line => Redaction.Mask(line + "\n")));
}
