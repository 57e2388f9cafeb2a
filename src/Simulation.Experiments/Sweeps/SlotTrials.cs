using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Reports;
using Simulation.Scenarios.Search;

namespace Simulation.Experiments.Sweeps;

/// <summary>
/// Maps trial numbers to runs. Reloads the scenario only if a new seed or mutation requires it.
/// </summary>
internal sealed class SlotTrials(ILaboratory laboratory, SweepBrief spec)
{
    private (ulong Seed, string Mutations, LoadedScenario Scenario)? _cachedScenario;

    /// <summary>Returns the index of a trial's matrix cell.</summary>
    public int CellOf(int trial) => spec.CellOf(trial);

    /// <summary>Returns the planned run for a trial.</summary>
    public PlannedRun PlanTrial(int trial)
    {
        ulong seed = spec.SeedOf(trial);
        int cell = spec.CellOf(trial);
        string mutations = TrialDraw.Write(spec.MutationsOf(trial));
        if (_cachedScenario is { } loaded && loaded.Mutations == mutations)
        {
            PlannedRun run = loaded.Scenario.Runs[cell];
            if ((loaded.Seed == seed ? run : run.Under(seed)) is { } again)
            {
                return again;
            }
        }

        LoadedScenario scenario = laboratory.Load(spec.RunnableSource(trial));
        if (scenario.Found.FirstOrDefault(one => one.Severity == ProblemSeverity.Error) is { } problem)
        {
            throw new CommandFailure(ExitCode.WrongInput, $"{problem.Where}: {problem.Message}");
        }

        _cachedScenario = (seed, mutations, scenario);
        return scenario.Runs[cell];
    }
}
