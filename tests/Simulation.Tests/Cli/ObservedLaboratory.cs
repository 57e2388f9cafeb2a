using Simulation.Cli.Lab;
using Simulation.Components;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Reference;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Cli;

/// <summary>The real laboratory, with callbacks around each load and each run.</summary>
internal sealed class ObservedLaboratory : ILaboratory
{
    private readonly ILaboratory _inner = Laboratory.Create();

    public Action<ScenarioSource> BeforeLoad { get; init; } = _ => { };

    /// <summary>Returns the options to execute a run with.</summary>
    public Func<PlannedRun, RunWishes, RunWishes> BeforeRun { get; init; } = (_, options) => options;

    /// <summary>Returns the result that the command receives.</summary>
    public Func<PlannedRun, RunResult, RunResult> AfterRun { get; init; } = (_, result) => result;

    public KindCatalog Kinds => _inner.Kinds;

    public IReadOnlyList<CatalogueEntry> Entries => _inner.Entries;

    public string Schema => _inner.Schema;

    public IReadOnlyList<ReferencePage> Reference => _inner.Reference;

    public ILaboratory With(IReadOnlyList<string> extensions) => this;

    public LoadedScenario Load(ScenarioSource source)
    {
        BeforeLoad(source);
        LoadedScenario scenario = _inner.Load(source);
        return scenario with
        {
            Runs =
            [
                .. scenario.Runs.Select(run =>
                    run with
                    {
                        Run = options =>
                            run.Run(BeforeRun(run, options)) is { } result ? AfterRun(run, result) : null,
                    }
                ),
            ],
        };
    }
}
