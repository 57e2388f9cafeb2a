using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Results.Running;

namespace Simulation.Experiments.Runs;

/// <summary>Builds the <c>simlab run</c> command that repeats one run of a scenario.</summary>
internal static class RepeatCommand
{
    /// <summary>Returns the arguments that select a matrix cell and a seed.</summary>
    public static string[] ArgumentsFor(
        ILaboratory laboratory,
        ScenarioSource source,
        IReadOnlyList<CellValue> cell,
        ulong seed
    )
    {
        string[] overrides = [.. source.Sets, .. cell.Select(value => $"{value.Key}={value.Value}")];
        IReadOnlyList<PlannedRun> pinned = laboratory.Load(source with { Sets = overrides }).Runs;

        bool hasSeed =
            source.Seed is not null
            || pinned.Any(run => run.Seed != seed || run.Scenario is { HasWrittenSeed: false });
        return ArgumentsOf(
            source with
            {
                Sets = [.. overrides.Distinct(StringComparer.Ordinal)],
                Seed = hasSeed ? seed : null,
            }
        );
    }

    /// <summary>Returns the arguments that pass on a source's overrides, extensions and seed.</summary>
    public static string[] ArgumentsOf(ScenarioSource source) =>
        [
            .. source.Sets.SelectMany(set => new[] { "--set", set }),
            .. PrintedCommand.Option("--params", source.ParamsPath),
            .. source.Extensions.SelectMany(file => new[] { "--extension", file }),
            .. source.Seed is { } seed ? ["--seed", $"{seed}"] : Array.Empty<string>(),
        ];

    /// <summary>Returns the command, quoted for a shell.</summary>
    public static string Of(ScenarioSource source, IEnumerable<string> arguments) =>
        PrintedCommand.Of(["run", source.Path, .. arguments]);
}
