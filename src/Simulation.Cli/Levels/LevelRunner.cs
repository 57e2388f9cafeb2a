using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Language.Problems;
using Simulation.Reports;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Levels;

/// <summary>Runs the generated scenarios of one level with one seed.</summary>
internal sealed class LevelRunner(ILaboratory laboratory, Level level, ulong seed, RunWishes options)
{
    public ulong Seed => seed;

    /// <summary>Runs one measurement for each level in parallel, and returns those that finish.</summary>
    public static T[] MeasureAll<T>(
        BatchRunner batch,
        IEnumerable<Level> levels,
        Func<int, RunWishes, T> measure
    )
        where T : class
    {
        T? MeasureOne(int index, RunWishes wishes)
        {
            try
            {
                return measure(index, wishes);
            }
            catch (OperationCanceledException)
            {
                return null;
            }
        }

        // Each item plans its own runs, so the batch needs only their labels.
        PlannedRun[] labels = [.. levels.Select(one => new PlannedRun(one.Name, 0, "", _ => null))];
        return [.. batch.Run<T>(labels, MeasureOne).OfType<T>()];
    }

    /// <summary>Runs a scenario.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="measuresLoad">Whether to measure the queues instead of checking the history.</param>
    /// <exception cref="CommandFailure">The level cannot use the topology.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public RunResult Run(ScenarioDocument scenario, bool measuresLoad = false) =>
        Plan(scenario, scenario.Find("seed") is null ? seed : null, measuresLoad)
            .Run(options with { RecordsCauses = false })
        ?? throw new OperationCanceledException();

    /// <summary>Loads a scenario, with another seed or else its own.</summary>
    /// <exception cref="CommandFailure">The level cannot use the topology.</exception>
    public PlannedRun Plan(ScenarioDocument scenario, ulong? other, bool measuresLoad = false)
    {
        ScenarioSource source = new() { Path = "levels.yaml", MeasuresLoad = measuresLoad };
        LoadedScenario loaded = laboratory.Load(DerivedRuns.SourceOf(source, scenario) with { Seed = other });
        return loaded.Found.FirstOrDefault(one => one.Severity == ProblemSeverity.Error) is { } error
            ? throw Failure(error.Message)
            : loaded.Runs[0];
    }

    /// <summary>Returns the error for a topology on which the level cannot be measured.</summary>
    public CommandFailure Failure(string reason) =>
        new(
            ExitCode.WrongInput,
            $"cannot measure {level.Name}: {reason}. Change the topology, or select other levels with --model."
        );
}
