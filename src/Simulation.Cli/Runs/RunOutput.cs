using Simulation.Cli.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Variations;
using Simulation.Reports;

namespace Simulation.Cli.Runs;

/// <summary>Prints the notes and warnings that follow the results of <c>simlab run</c>.</summary>
internal static class RunOutput
{
    /// <summary>Prints the notes on each results folder, and suggests lean results if it is large.</summary>
    public static void PrintStorageNotes(
        Shell shell,
        IReadOnlyList<CompletedScenario> completed,
        IReadOnlyList<LoadedScenario> scenarios,
        StorageChoice storage
    )
    {
        foreach ((CompletedScenario outcome, LoadedScenario scenario) in completed.Zip(scenarios))
        {
            if (outcome.Folder is { } folder)
            {
                outcome.Notes.ToList().ForEach(note => shell.Say("note: " + note));
                OutputEstimate.SuggestLean(shell.Say, folder, scenario, storage);
            }
        }
    }

    /// <summary>Returns the command that varies a failed scenario, or null if it cannot repeat the failure.</summary>
    public static string? VaryCommandFor(
        ScenarioSource source,
        LoadedScenario scenario,
        CompletedScenario completed,
        SeedChoice? seeds
    )
    {
        if (
            completed.Exit != ExitCode.Failed
            || source.Path == "-"
            || source.SwarmArguments.Any()
            || scenario.Runs.Any(run =>
                run.Scenario is null || ScenarioDesign.RefusalOf(run.Scenario) is not null
            )
        )
        {
            return null;
        }

        ulong? seed = seeds is null ? source.Seed : completed.Report?.Seed;
        return PrintedCommand.Of([
            "vary",
            source.Path,
            .. RepeatCommand.ArgumentsOf(source with { Seed = seed }),
        ]);
    }

    /// <summary>Warns about each scenario that repeated a stored run with a different result.</summary>
    public static void WarnOfChanges(
        Shell shell,
        IReadOnlyList<CompletedScenario> completed,
        IReadOnlyList<StoredResult?> stored
    )
    {
        foreach ((CompletedScenario scenario, StoredResult? before) in completed.Zip(stored))
        {
            if (
                scenario.Report is { } report
                && before?.Compare(report.StoredRuns[0], allowsChange: true) is { } warning
            )
            {
                shell.Say(warning);
            }
        }
    }
}
