namespace Simulation.Reports.Designs;

/// <summary>Describes the runs that a <c>stop:</c> condition ended early, and those that did not finish.</summary>
internal static class StoppedRuns
{
    public static IReadOnlyList<string> Of(Report report) =>
        [
            .. DescribeMissing(report) is { } missing ? [missing] : Array.Empty<string>(),
            .. report
                .Runs.Where(run => run.StoppedBecause is not null)
                .Select(run =>
                    $"{Design.TitleOf(run)}, seed {run.Seed}, ended at {run.Duration}: {run.StoppedBecause}"
                ),
        ];

    /// <summary>Returns how many of the planned runs finished, or null if all did.</summary>
    public static string? DescribeMissing(Report report) =>
        report.MissingRuns == 0
            ? null
            : $"only {report.JudgedRuns.Count} of {report.JudgedRuns.Count + report.MissingRuns} planned runs finished";
}
