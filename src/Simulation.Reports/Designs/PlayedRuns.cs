using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Selects the runs whose playbacks a report embeds.</summary>
internal static class PlayedRuns
{
    /// <summary>The file of a summary that animates some of these runs.</summary>
    public const string PictureFile = "playback.svg";

    private const int RunsMax = 24;

    public static bool HasFailed(RunResult run) =>
        run.Expectations.Any(one => one is { Judgement: Judgement.Failed, IsWarning: false });

    /// <summary>
    /// Returns the runs by seed and then by design. The shown seed comes first, and further seeds
    /// follow if all their designs fit.
    /// </summary>
    public static RunResult[] Of(Report report)
    {
        return
        [
            .. report
                .StoredRuns.GroupBy(run => run.Seed)
                .OrderBy(seed => seed.Key != report.Seed)
                .Take(Math.Max(1, RunsMax / report.Designs.Count))
                .SelectMany(seed =>
                    seed.Index()
                        .OrderByDescending(one => HasFailed(one.Item))
                        .Take(RunsMax)
                        .OrderBy(one => one.Index)
                )
                .Select(one => one.Item),
        ];
    }
}
