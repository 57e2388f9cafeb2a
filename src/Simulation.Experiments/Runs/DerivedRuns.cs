using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Runs;

/// <summary>A changed copy of one run of a scenario.</summary>
/// <param name="Original">The run that was copied. The copy needs the same isolation.</param>
/// <param name="Scenario">The changed scenario, without a matrix.</param>
/// <param name="Label">The text that the progress bar shows.</param>
internal sealed record DerivedRun(PlannedRun Original, ScenarioDocument Scenario, string Label)
{
    /// <summary>The metrics that the run measures besides those of its expectations.</summary>
    public IReadOnlyList<MetricRequest> Metrics { get; init; } = [];
}

/// <summary>The outcome of a <see cref="DerivedRun"/>. Both values are null if the run was cancelled.</summary>
/// <param name="Value">The measurement of the run, or null if it did not finish.</param>
/// <param name="Problem">The first error in the changed scenario, or null if it is valid.</param>
internal sealed record DerivedOutcome<T>(T? Value, string? Problem)
    where T : class
{
    /// <summary>The first failure of a run that was ended because its outcome was certain, or null.</summary>
    public CertainFailure? EndedBy { get; init; }
}

/// <summary>Runs changed copies of a scenario, without writing reports.</summary>
/// <param name="runner">Executes the runs.</param>
/// <param name="laboratory">Loads the changed scenarios.</param>
/// <param name="source">The original scenario. Relative paths and permissions are taken from it.</param>
internal sealed class DerivedRuns(BatchRunner runner, ILaboratory laboratory, ScenarioSource source)
{
    public BatchRunner Runner => runner;

    /// <inheritdoc cref="StopRule.IsStopped"/>
    public bool IsStopped => runner.Stop.IsStopped;

    /// <inheritdoc cref="StopRule.Reason"/>
    public string? StopReason => runner.Stop.Reason;

    /// <summary>Loads and validates a changed scenario.</summary>
    public LoadedScenario Load(ScenarioDocument scenario) => laboratory.Load(SourceOf(source, scenario));

    /// <summary>Returns the source of a changed scenario, in which the overrides are already applied.</summary>
    public static ScenarioSource SourceOf(ScenarioSource original, ScenarioDocument scenario)
    {
        TableExtractor tables = new(Path.GetDirectoryName(original.Path) ?? "");
        return original with
        {
            Text = new ScenarioDocument(tables.Extract(scenario.Root)).Text,
            Tables = tables.Files,
            Seed = null,
            Sets = [],
            ParamsPath = null,
            IsDerived = true,
            IsSwarm = false,
            Mutations = [],
        };
    }

    /// <summary>Executes a batch of runs and returns their outcomes in the same order.</summary>
    /// <param name="runs">The runs. They start in this order.</param>
    /// <param name="measure">
    /// Reduces the result of the run at an index to what the caller keeps. It is called on the run's thread.
    /// </param>
    public IReadOnlyList<DerivedOutcome<T>> Run<T>(
        IReadOnlyList<DerivedRun> runs,
        Func<int, RunResult, T> measure
    )
        where T : class
    {
        DerivedOutcome<T> LoadAndRun(int index, RunWishes options)
        {
            LoadedScenario loaded = laboratory.Load(
                SourceOf(source, runs[index].Scenario) with
                {
                    Metrics = [.. source.Metrics, .. runs[index].Metrics],
                }
            );
            options = options with { RecordsCauses = false };
            return loaded.Found.FirstOrDefault(one => one.Severity == ProblemSeverity.Error) is { } error
                ? new(null, error.Message)
                : new(loaded.Runs[0].Run(options) is { } result ? measure(index, result) : null, null);
        }

        return
        [
            .. runner
                .Run([.. runs.Select(run => run.Original with { Label = run.Label })], LoadAndRun)
                .Select(outcome => outcome ?? new DerivedOutcome<T>(null, null)),
        ];
    }
}
