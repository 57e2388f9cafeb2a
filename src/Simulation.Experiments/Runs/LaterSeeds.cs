using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Runs;

/// <summary>
/// Explains each design once. Its later seeds get no event log, diagrams or blame, unless they turn out to need them.
/// </summary>
internal static class LaterSeeds
{
    /// <summary>Returns for each run whether it starts without explanations.</summary>
    public static bool[] Find(IReadOnlyList<PlannedRun> runs, RunSettings settings)
    {
        HashSet<string> designs = new(StringComparer.Ordinal);
        return
        [
            .. runs.Select(run =>
                !designs.Add(string.Join('\n', run.Cell))
                && settings.Storage.EventBytesMax(run) is not null
                && settings
                    is not ({ Blame: BlameScope.All } or { Blame: BlameScope.None, ResultsRoot: null })
                && !StorageChoice.MayNotRepeat(run)
            ),
        ];
    }

    /// <summary>
    /// Returns the runs of the shown seed, and those with a problem that no earlier seed of their design has.
    /// </summary>
    /// <param name="results">The finished runs, in plan order.</param>
    public static IEnumerable<RunResult> ToExplain(IReadOnlyList<RunResult> results)
    {
        ulong shown = SeedVerdicts.ChooseShown(results);
        return results
            .SelectMany(ProblemsOf, (run, problem) => (Run: run, Key: (string.Join('\n', run.Cell), problem)))
            .DistinctBy(one => one.Key)
            .Select(one => one.Run)
            .Concat(results.Where(run => run.Seed == shown));
    }

    private static IEnumerable<object> ProblemsOf(RunResult run) =>
        [
            .. from check in run.Expectations
            where check.Judgement == Judgement.Failed
            select (check.That, check.Part),
            .. from model in run.Models
            where model.Judgement == Judgement.Failed
            select (model.Workload, model.Model, model.Anomaly),
            .. from workload in run.Workloads
            from anomaly in workload.Anomalies
            select (workload.Name, anomaly),
            .. from workload in run.Workloads where workload.LostWrites.Count > 0 select workload.Name,
        ];
}
