using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Reports;
using Simulation.Reports.Variations;
using Simulation.Scenarios.Settings;

namespace Simulation.Experiments.Variations;

/// <summary>Varies the settings and the layout of each design of a scenario.</summary>
internal sealed class Variation(ILaboratory laboratory, ScenarioSource source, BatchRunner runner)
{
    /// <summary>The rows of the surveys for the usual number of passing changes.</summary>
    private const int TypicalTrialRuns = 60;

    private string? _stopReason;

    /// <summary>The most changes to try for each design.</summary>
    public int RunsMax { get; init; } = ChangeSearch.DefaultRunsMax;

    /// <summary>Returns the results. After an interrupt or at the time limit, they are those found so far.</summary>
    /// <exception cref="CommandFailure">The scenario has an application or a real system.</exception>
    public VariationReport Run(LoadedScenario scenario)
    {
        VariedDesign[] designs = Array.ConvertAll(ScenarioDesign.AllOf(scenario, source), Vary);
        return new(scenario.Name, designs, _stopReason);
    }

    private VariedDesign Vary(ScenarioDesign chosen)
    {
        VariedDesign design = new(chosen.Name, chosen.Seeds[0].Cell, chosen.Seeds[0].Seed);
        (ChangeSearch? search, Sensitivity? sensitivity) = (null, null);
        IReadOnlyList<Control> controls = Controls.Of(chosen.Cell);
        runner.ExpectedCount +=
            chosen.Seeds.Count + DesignRuns.NewSeedCount + Math.Min(controls.Count, RunsMax);
        try
        {
            IEnumerable<ulong> further = chosen.Cell.HasWrittenSeed
                ? []
                : Enumerable.Sequence(chosen.Cell.Seed + 1, chosen.Cell.Seed + DesignRuns.NewSeedCount, 1UL);
            DesignRuns runs = new(laboratory, chosen.Source, runner, chosen.Seeds, further);
            RunSummary written = runs.Written[0];
            design = design with
            {
                Seed = written.Seed,
                Exit = written.Exit,
                Checks = [.. written.Checks.Select(one => one.Result)],
            };
            if (written.Exit == ExitCode.NotDeterministic)
            {
                return design;
            }

            Candidate[] layouts = written.Exit == ExitCode.Held ? [] : LayoutMoves.Of(chosen.Cell);
            runner.ExpectedCount +=
                written.Exit == ExitCode.Held ? 0 : ExpectedSearchRuns(controls, layouts.Length);
            if (chosen.Cell.HasWrittenSeed)
            {
                runs.AddNewSeeds();
            }

            design = design with
            {
                DissentingSeeds =
                [
                    .. runs.Written.Where(one => one.Exit != written.Exit).Select(one => one.Seed),
                ],
                IsSearchComplete = written.Exit == ExitCode.Held,
            };
            sensitivity = new(runs, controls, RunsMax);
            sensitivity.Run();
            search = written.Exit == ExitCode.Held ? null : new(runs, controls, layouts, RunsMax);
            search?.Run();
        }
        catch (OperationCanceledException) when (runner.Stop.IsStopped)
        {
            _stopReason = runner.Stop.Reason;
        }

        design = search?.AddTo(design) ?? design;
        return sensitivity?.AddTo(design) ?? design;
    }

    private int ExpectedSearchRuns(IReadOnlyList<Control> controls, int layoutCount) =>
        Math.Min(controls.Where(one => one.IsDecision).Sum(one => one.Alternatives.Count), RunsMax)
        + Math.Min(layoutCount, ChangeSearch.LayoutRunsMax)
        + TypicalTrialRuns;
}
