using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Runs;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Real;
using Simulation.Reports.Comparisons;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Comparisons;

/// <summary>Measures a scenario for a comparison of the simulator with real systems.</summary>
internal static class WorldSampler
{
    /// <summary>The key that distinguishes simulated runs from runs on real systems.</summary>
    public const string WorldKey = "world";

    /// <summary>Executes every run both in the simulator and on real systems.</summary>
    /// <returns>The runs, or null after printing why the real systems cannot be used.</returns>
    public static List<MeasuredRun>? RunInBothWorlds(
        Shell shell,
        LoadedScenario scenario,
        RealWishes options,
        Func<RunResult, MeasuredRun> measure
    )
    {
        SimulatedAndRealRuns worlds = new(shell, scenario.Runs, options);
        IReadOnlyList<Problem> problems = worlds.Run();
        if (problems.Count > 0)
        {
            shell.Say(ProblemPrinter.Render(problems, path => scenario.Texts.GetValueOrDefault(path)));
            return null;
        }

        return
        [
            .. worlds
                .SimulatedResults.Concat(worlds.RealResults)
                .Select(run => run with { Cell = [.. run.Cell, new CellValue(WorldKey, run.World)] })
                .Select(measure),
        ];
    }
}
