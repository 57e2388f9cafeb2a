using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Variations;

/// <summary>One matrix cell of a scenario that is varied.</summary>
/// <param name="Source">The scenario, with the overrides that select the cell.</param>
/// <param name="Seeds">The cell's run for each seed of the file.</param>
internal sealed record ScenarioDesign(string Name, ScenarioSource Source, IReadOnlyList<PlannedRun> Seeds)
{
    /// <summary>The design as written, with its first seed.</summary>
    public ScenarioCell Cell => Seeds[0].Scenario!;

    /// <summary>Returns the designs of a scenario.</summary>
    /// <exception cref="CommandFailure">The scenario has an application or a real system.</exception>
    public static ScenarioDesign[] AllOf(LoadedScenario scenario, ScenarioSource source)
    {
        if (
            scenario.Runs.Select(run => RefusalOf(run.Scenario!)).FirstOrDefault(one => one is not null) is
            { } refusal
        )
        {
            throw new CommandFailure(ExitCode.WrongInput, refusal);
        }

        return
        [
            .. scenario
                .Runs.GroupBy(
                    run => string.Join('\n', run.Cell),
                    (_, seeds) => seeds.ToArray(),
                    StringComparer.Ordinal
                )
                .Select(seeds => new ScenarioDesign(
                    NameOf(seeds[0], scenario),
                    SourceOf(seeds[0], scenario, source),
                    seeds
                )),
        ];
    }

    /// <summary>Returns why a cell cannot be varied, or null if it can.</summary>
    public static string? RefusalOf(ScenarioCell cell) =>
        cell.HasPrograms
            ? "cannot vary a scenario with an application, because its decisions are in its own code. "
                + "Model it as a service, or test it under faults with 'simlab survey'."
        : cell.Options.Real.Count > 0
            ? "cannot vary real systems, because their runs do not repeat. To vary the model, remove 'real' "
                + "from the scenario."
        : null;

    private static string NameOf(PlannedRun design, LoadedScenario scenario) =>
        design.Cell switch
        {
            [] => scenario.Name,
            [{ Key: "design" } only] => only.Value,
            var values => string.Join(' ', values.Select(one => $"{one.Key}={one.Value}")),
        };

    /// <summary>Selects one cell. An entry of <c>matrix.include</c> may lack keys that others have.</summary>
    private static ScenarioSource SourceOf(PlannedRun design, LoadedScenario scenario, ScenarioSource source)
    {
        IEnumerable<string> keysOfOthers =
            from run in scenario.Runs
            where !design.Cell.Except(run.Cell).Any()
            from value in run.Cell.Except(design.Cell)
            select value.Key;
        IEnumerable<string> sets = design
            .Cell.Select(one => $"{one.Key}={one.Value}")
            .Concat(
                design
                    .Scenario!.Stages!.Parameters.IntersectBy(
                        keysOfOthers,
                        one => one.Name,
                        StringComparer.Ordinal
                    )
                    .Select(one => $"{one.Name}={one.Value.Text}")
            );
        return source with { Sets = [.. source.Sets, .. sets.Except(source.Sets, StringComparer.Ordinal)] };
    }
}
