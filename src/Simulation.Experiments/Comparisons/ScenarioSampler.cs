using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Reports.Comparisons;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Comparisons;

/// <summary>
/// Runs several scenarios under the same seeds, and keeps only the metrics that a comparison needs. Seeds can be
/// added in rounds. A seed counts only if all its runs have finished, so that the samples stay paired after a stop.
/// </summary>
/// <param name="laboratory">Loads the scenarios under each seed.</param>
/// <param name="runner">Executes the runs.</param>
/// <param name="measure">Reduces a result to its metrics. It is called on several threads.</param>
internal sealed class ScenarioSampler(
    ILaboratory laboratory,
    BatchRunner runner,
    IReadOnlyList<ScenarioSource> sources,
    Func<RunResult, MeasuredRun> measure
)
{
    private readonly List<(int Source, MeasuredRun Run)> _runs = [];
    private int _plannedSeedCount;

    /// <summary>The number of seeds whose runs have all finished.</summary>
    public int SeedCount { get; private set; }

    /// <summary>The message that some seeds did not finish, or null if all did.</summary>
    public string? Shortfall =>
        SeedCount == _plannedSeedCount
            ? null
            : $"{runner.Stop.Reason} after {SeedCount} of {_plannedSeedCount} seeds";

    /// <summary>Returns the runs of one of the sources, ordered by seed and then by matrix cell.</summary>
    public List<MeasuredRun> RunsOf(int source) =>
        [.. _runs.Where(one => one.Source == source).Select(one => one.Run)];

    /// <summary>Runs every scenario under further seeds.</summary>
    /// <returns>A scenario that one of the seeds makes invalid, in which case nothing runs, or null.</returns>
    public LoadedScenario? AddSeeds(IReadOnlyList<ulong> seeds)
    {
        _plannedSeedCount += seeds.Count;
        List<(ulong Seed, int Source, PlannedRun Run)> plan = [];
        foreach (ulong seed in seeds.TakeWhile(_ => !runner.Stop.IsStopped))
        {
            foreach ((int index, ScenarioSource source) in sources.Index())
            {
                LoadedScenario scenario = laboratory.Load(source with { Seed = seed });
                if (scenario.ProblemCount > 0)
                {
                    return scenario;
                }

                plan.AddRange(scenario.Runs.Select(run => (seed, index, run)));
            }
        }

        // Only a prefix of the seeds is kept. Seeds that finished sooner might be those with the lightest load.
        IReadOnlyList<MeasuredRun?> measured = runner.Run(plan.ConvertAll(one => one.Run), measure);
        foreach (
            var runs in plan.Zip(measured)
                .GroupBy(one => one.First.Seed, one => (one.First.Source, Run: one.Second))
                .TakeWhile(runs => runs.All(one => one.Run is not null))
        )
        {
            _runs.AddRange(runs.Select(one => (one.Source, WithCommand(one.Run!, sources[one.Source]))));
            SeedCount++;
        }

        return null;
    }

    private MeasuredRun WithCommand(MeasuredRun run, ScenarioSource source) =>
        run with
        {
            FindCommand = () =>
                RepeatCommand.Of(source, RepeatCommand.ArgumentsFor(laboratory, source, run.Cell, run.Seed)),
        };
}
