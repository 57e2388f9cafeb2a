using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Runs;

/// <summary>The seeds that a scenario takes by default. They run without explanations, and store no files.</summary>
internal sealed class FurtherSeeds(LoadedScenario scenario, RunSettings settings)
{
    /// <summary>
    /// The events of a first seed above which the others run only if they could change the exit code.
    /// </summary>
    private const long LargeEventCount = 500_000;

    private readonly RunResult?[] _results = new RunResult?[scenario.FurtherRuns.Count];
    private readonly Exception?[] _failures = new Exception?[scenario.FurtherRuns.Count];
    private IReadOnlyList<RunResult> _first = [];

    /// <summary>The number of further runs on which the verdict must rest.</summary>
    public int PlannedCount { get; private set; } = scenario.FurtherRuns.Count;

    /// <summary>The first error of a further run, or null.</summary>
    public Exception? Failure => Array.Find(_failures, one => one is not null);

    private IEnumerable<RunResult> Results => _first.Concat(_results.OfType<RunResult>());

    /// <summary>Returns the runs that the results of the first seed leave to do.</summary>
    public IEnumerable<BatchItem> ItemsAfter(IReadOnlyList<RunResult> first)
    {
        _first = first;
        ExitCode[] exits = [.. first.Select(SeedVerdicts.BestExit)];
        bool isDecided = exits.Any(exit => exit is ExitCode.Failed or ExitCode.NotDeterministic);
        bool isLarge = first.Sum(run => run.EventCount) > LargeEventCount;
        if (
            (
                isLarge
                && (isDecided || (!Verdicts.RequireAnything(first) && Verdicts.Exit(first) == ExitCode.Held))
            ) || (settings.IsFailFast && exits.Any(exit => exit != ExitCode.Held))
        )
        {
            PlannedCount = 0;
        }

        return first.Count < scenario.Runs.Count
            ? []
            : scenario
                .FurtherRuns.Take(PlannedCount)
                .Select((run, index) => new BatchItem(run, context => Execute(index, context.Options)));
    }

    /// <summary>Returns the scenario with the runs of the seed to show, or null if that is the first.</summary>
    public LoadedScenario? FindOtherShown() =>
        PlannedCount > 0
        && Array.TrueForAll(_results, one => one is not null)
        && SeedVerdicts.ChooseShown([.. Results]) is var seed
        && seed != scenario.Runs[0].Seed
            ? scenario with
            {
                Runs = [.. scenario.FurtherRuns.Where(run => run.Seed == seed)],
            }
            : null;

    /// <summary>Returns the finished runs of all seeds but one.</summary>
    public RunResult[] Except(ulong seed) => [.. Results.Where(run => run.Seed != seed && PlannedCount > 0)];

    private void Execute(int index, RunWishes options)
    {
        try
        {
            _results[index] = scenario
                .FurtherRuns[index]
                .Run(
                    options with
                    {
                        NamesObserved = !settings.IsVerdictOnly,
                        IsStored = !settings.IsVerdictOnly,
                        RecordsCauses = false,
                        Blame = BlameScope.None,
                        // Once a longer run has changed a verdict, no other pass can be taken on trust.
                        Recovery = _first.Any(run =>
                            run.Expectations.Any(one =>
                                one.LongerRun is not null && one.Judgement != Judgement.Held
                            )
                        )
                            ? RecoveryChecks.All
                            : RecoveryChecks.Undecided,
                    }
                );
        }
        catch (Exception failure)
        {
            _failures[index] = failure;
            if (failure is not CommandFailure)
            {
                throw;
            }
        }
    }
}
