using Simulation.Experiments.Invocation;
using Simulation.Reports;

namespace Simulation.Experiments.Lab;

/// <summary>Consecutive seeds.</summary>
/// <param name="First">The first seed, or null for that of the scenario.</param>
/// <param name="Count">The number of seeds.</param>
internal readonly record struct SeedChoice(ulong? First, int Count)
{
    /// <summary>Returns the seeds for a valid scenario.</summary>
    public List<ulong> SeedsFor(LoadedScenario scenario)
    {
        ulong first = First ?? scenario.Runs[0].Seed;
        return [.. Enumerable.Range(0, Count).Select(index => unchecked(first + (ulong)index))];
    }

    /// <summary>Returns the value of <c>--seeds</c> that selects these seeds.</summary>
    public override string ToString() =>
        First is { } first ? $"{first}..{unchecked(first + (ulong)(Count - 1))}" : $"{Count}";
}

/// <summary>Plans every matrix cell of a scenario under a list of seeds.</summary>
internal static class SeedSeries
{
    /// <summary>The maximum number of seeds of any command but <c>sweep</c>.</summary>
    public const int CountMax = 10_000;

    /// <summary>The number of seeds on which a verdict rests if the user names none.</summary>
    public const int DefaultCount = 5;

    private const int UnconfirmedRunsMax = 256;

    /// <summary>
    /// Adds the <see cref="LoadedScenario.FurtherRuns"/>. If a seed is invalid, returns its problems.
    /// </summary>
    public static LoadedScenario WithFurtherSeeds(
        ILaboratory laboratory,
        ScenarioSource source,
        LoadedScenario scenario
    )
    {
        if (scenario.Runs is not [{ Scenario.HasWrittenSeed: false }, ..])
        {
            return scenario;
        }

        ulong[] seeds = [.. new SeedChoice(null, DefaultCount).SeedsFor(scenario).Skip(1)];
        PlannedRun?[] runs = [.. seeds.SelectMany(seed => scenario.Runs.Select(run => run.Under(seed)))];
        LoadedScenario further = Array.Exists(runs, run => run is null)
            ? Load(laboratory, source, seeds)
            : scenario with
            {
                Runs = runs!,
            };
        return further.ProblemCount > 0 ? further : scenario with { FurtherRuns = further.Runs };
    }

    /// <summary>Loads the scenario under consecutive seeds, or as written if the choice is null.</summary>
    /// <exception cref="CommandFailure">There are more than 256 runs, and the user did not confirm that.</exception>
    public static LoadedScenario Load(ILaboratory laboratory, ScenarioSource source, SeedChoice? choice)
    {
        LoadedScenario scenario = laboratory.Load(source);
        if (choice is not { } seeds || scenario.ProblemCount > 0)
        {
            return scenario;
        }

        long runs = (long)seeds.Count * scenario.Runs.Count(run => run.Seed == scenario.Runs[0].Seed);
        return runs <= UnconfirmedRunsMax || source.IsLargeMeant
            ? Load(laboratory, source, seeds.SeedsFor(scenario))
            : throw new CommandFailure(
                ExitCode.WrongCommand,
                $"--seeds {seeds} makes {runs} runs of {source.Path}; add --yes, or use 'simlab sweep'"
            );
    }

    /// <summary>
    /// Returns each cell's runs under the chosen seeds, ordered by cell. Without a choice, a cell has only the first of
    /// the seeds in its matrix.
    /// </summary>
    public static List<PlannedRun> RunsByCell(LoadedScenario scenario, SeedChoice? choice) =>
        [
            .. scenario
                .Runs.GroupBy(run => string.Join('\n', run.Cell), StringComparer.Ordinal)
                .SelectMany(cell => cell.Take(choice?.Count ?? 1)),
        ];

    /// <summary>Loads the scenario under each seed. If a seed makes it invalid, returns those problems.</summary>
    public static LoadedScenario Load(ILaboratory laboratory, ScenarioSource source, IEnumerable<ulong> seeds)
    {
        List<LoadedScenario> loaded = [.. seeds.Select(seed => laboratory.Load(source with { Seed = seed }))];
        return loaded.Find(scenario => scenario.ProblemCount > 0)
            ?? loaded[0] with
            {
                Runs = [.. loaded.SelectMany(scenario => scenario.Runs)],
            };
    }
}
