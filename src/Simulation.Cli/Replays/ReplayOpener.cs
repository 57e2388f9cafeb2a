using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Events;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Replays;

/// <summary>Decides what a replay reads from a stored run and what it simulates.</summary>
/// <param name="shell">The shell for progress and warnings.</param>
/// <param name="until">The time that the user chose, or null for the first failure.</param>
/// <param name="allowsChange">Whether a repeat that differs replaces the stored run.</param>
internal sealed class ReplayOpener(Shell shell, SimTime? until, bool allowsChange)
{
    /// <summary>Opens a run that is not stored.</summary>
    public ReplayedRun Open(LoadedScenario scenario) => Simulate(scenario, needsEnd: until is null);

    /// <summary>Opens a stored run whose scenario has loaded.</summary>
    /// <exception cref="CommandFailure">The events are damaged and the run does not repeat.</exception>
    public ReplayedRun Open(LoadedScenario scenario, string folder)
    {
        if (StoredResult.In(folder) is not { } stored || RunVerdict.Read(folder) is not { } verdict)
        {
            return Open(scenario) with
            {
                RepeatSource = DataSource.Unverified,
                Stored = allowsChange ? null : TryRead(folder),
                Warning =
                    "warning: the repeat cannot be compared with the stored run, because result.json is damaged.",
            };
        }

        ReplayedRun run;
        try
        {
            // Only a complete run can be compared with the stored one.
            run = Simulate(scenario, needsEnd: until is null || !stored.IsRepeatedBy(scenario.Runs[0]));
        }
        catch (SimulationFailure)
        {
            if (
                OpenWithoutRepeat(folder, $"ends with an error, which {StoredOrigin.AllowOption} shows") is
                { } alone
            )
            {
                return alone;
            }

            throw;
        }

        RunResult? result = run.Verdict?.Run;
        run = run with { Warning = result is null ? null : stored.Compare(result, allowsChange: true) };
        if (result is null || stored.FingerprintDifference(result) is not { } difference)
        {
            // A repeat can continue past the end of the stored events.
            return until > SimTime.Zero + verdict.Run.Duration ? run : run with { Stored = TryRead(folder) };
        }

        run = run with { RepeatSource = DataSource.DifferentRun };
        return allowsChange
            ? run
            : WithStored(run, new StoredReplay(folder), verdict) with
            {
                Warning = stored.ServerWarning(result)
                    ?? $"warning: {StoredResult.ScenarioFile} was simulated again, but this is not the run "
                        + $"that was stored: {difference}. Data from the new run is labelled. "
                        + StoredOrigin.Of(folder).Describe(),
            };
    }

    /// <summary>
    /// Opens a stored run that cannot be simulated. Returns null if it has nothing to show, or if the user
    /// requested the new run.
    /// </summary>
    /// <param name="folder">The run's folder.</param>
    /// <param name="reason">What is wrong with the scenario. The server shows it, so it must not quote a file.</param>
    /// <exception cref="CommandFailure">The events are damaged.</exception>
    public ReplayedRun? OpenWithoutRepeat(string folder, string reason) =>
        !allowsChange
        && RunVerdict.Read(folder) is { } verdict
        && new StoredReplay(folder) is var stored
        && (stored.HasEvents || stored.StatesTime is not null)
            ? WithStored(
                new ReplayedRun(verdict.Run.Scenario, $"seed={verdict.Run.Seed}", null, DataSource.None),
                stored,
                verdict
            ) with
            {
                Warning =
                    $"warning: only stored data is shown, because {StoredResult.ScenarioFile} {reason}. "
                    + (
                        stored.StatesTime is { } time
                            ? $"Node states are stored only at {time}."
                            : "No node states are stored."
                    ),
            }
            : null;

    private static ReplayedRun WithStored(ReplayedRun run, StoredReplay stored, RunVerdict verdict) =>
        run with
        {
            Stored = stored,
            Verdict = verdict with { FailedAt = stored.StatesTime ?? verdict.FailedAt },
        };

    private ReplayedRun Simulate(LoadedScenario scenario, bool needsEnd)
    {
        Replay repeat = new(scenario.Runs[0], shell);
        return new ReplayedRun(scenario.Name, scenario.Runs[0].Label, repeat, DataSource.Repeat)
        {
            Verdict =
                needsEnd && repeat.RunToEnd() is { } result
                    ? new RunVerdict(result, Verdicts.Exit([result]))
                    : null,
        };
    }

    /// <summary>Reads stored data that the repeat can replace, so damage is only a warning.</summary>
    private StoredReplay? TryRead(string folder)
    {
        try
        {
            return new StoredReplay(folder);
        }
        catch (CommandFailure damage)
        {
            shell.Say("warning: " + damage.Message);
            return null;
        }
    }
}
