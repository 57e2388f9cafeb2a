using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Histories;
using Simulation.Kernel.Tracing;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Stored;

/// <summary>Simulates a stored run again, to obtain data that its results folder does not contain.</summary>
/// <param name="shell">The shell that shows progress and warnings, and whose Ctrl+C cancels the run.</param>
/// <param name="laboratory">Loads the stored scenario.</param>
/// <param name="sourceOf">Returns the source of the scenario in a folder, with the user's options.</param>
/// <param name="allowsChange">Whether a different run gives a warning instead of an error.</param>
internal sealed class StoredRunRepeater(
    Shell shell,
    ILaboratory laboratory,
    Func<string, ScenarioSource> sourceOf,
    bool allowsChange
)
{
    /// <summary>Repeats the run, and requires the stored fingerprint.</summary>
    /// <exception cref="CommandFailure">The run cannot be repeated exactly.</exception>
    public RunResult Recreate(StoredRun run, ITraceSink? sink)
    {
        RunResult result = Run(run.Folder, sink);
        Require(run, DifferenceOf(run, result));
        return result;
    }

    /// <summary>
    /// Repeats the run for its histories, which are accepted by their own hashes if the run recorded them. The result
    /// has only the histories and what <see cref="StoredRun.With"/> returns.
    /// </summary>
    /// <exception cref="CommandFailure">A history cannot be recreated exactly.</exception>
    public RunResult RecreateHistories(StoredRun run)
    {
        RunResult result = Run(run.Folder, sink: null);
        string? difference = HistoryDifferenceOf(run, result);
        Require(run, difference);
        return difference is null ? run.With(result.Workloads) ?? result : result;
    }

    /// <summary>Returns how a repeat's fingerprint differs from the stored one, or null if it does not.</summary>
    public static string? DifferenceOf(StoredRun run, RunResult result) =>
        StoredResult.In(run.Folder) is { } stored
            ? stored.FingerprintDifference(result)
            : "its result.json is missing or damaged, so it has no fingerprint";

    /// <summary>Returns why a repeat's histories are not those of the stored run, or null if they are.</summary>
    public static string? HistoryDifferenceOf(StoredRun run, RunResult result) =>
        run.Manifest is not { HasEvents: true, Histories: [{ Sha256: not null }, ..] histories }
            ? DifferenceOf(run, result)
        : histories
            .Select(history => (history.Workload, history.Sha256))
            .SequenceEqual(
                result.Workloads.Select(one => (one.Name, (string?)HistoryFiles.Write(one.Told, Stream.Null)))
            )
            ? null
        : DifferenceOf(run, result) ?? $"its history no longer has the hash in {StorageManifest.Name}";

    /// <summary>Calls a function with a sink that writes an event log.</summary>
    /// <exception cref="IOException">The log cannot be written.</exception>
    public static RunResult WithEventLog(string path, Func<ITraceSink, RunResult> run)
    {
        RunResult result;
        BackgroundEventWriter events = new(path, () => Environment.ProcessorCount > 1);
        using (events)
        {
            result = run(events);
        }

        return events.Failure is { } failure ? throw failure : result;
    }

    /// <summary>Simulates the scenario in a run's folder, without comparing the result.</summary>
    /// <exception cref="CommandFailure">The stored scenario is invalid, or the user interrupted the run.</exception>
    public RunResult Run(string folder, ITraceSink? sink)
    {
        LoadedScenario scenario = laboratory.Load(sourceOf(folder));
        if (scenario.ProblemCount > 0)
        {
            scenario.PrintProblems(shell);
            throw StoredResult.CannotLoad(folder, scenario);
        }

        PlannedRun run = scenario.Runs[0];
        ProgressBar bar = new(shell, shell.HasProgress, 1);
        RunResult? result = run.Run(
            new RunWishes
            {
                Sink = sink,
                Recovery = RecoveryChecks.All,
                Progress = fraction => bar.Draw(0, fraction, run.Label),
                IsCancelled = () => shell.IsInterrupted,
            }
        );
        bar.Clear();
        return AsStored(result ?? throw new CommandFailure(ExitCode.Interrupted, "interrupted"), folder);
    }

    /// <summary>Removes from each history the fields that the release which stored it did not write.</summary>
    private static RunResult AsStored(RunResult result, string folder)
    {
        // Every release that writes sessions also writes a manifest.
        bool isEarly = !File.Exists(Path.Combine(folder, StorageManifest.Name));
        var manifest = StorageManifest.Read(folder);
        History AsStored(WorkloadOutcome workload) =>
            manifest?.Histories.FirstOrDefault(one => one.Workload == workload.Name)?.Sha256 is { } hash
                ? EarlierForms(workload.Told)
                    .FirstOrDefault(form => HistoryFiles.Write(form, Stream.Null) == hash)
                    ?? workload.Told
            : isEarly ? WithoutSessions(workload.Told)
            : workload.Told;
        return result with
        {
            Workloads = [.. result.Workloads.Select(one => one with { Told = AsStored(one) })],
        };
    }

    /// <summary>
    /// Returns a history as earlier releases wrote it: without sessions, and also without a script's mark.
    /// </summary>
    private static IEnumerable<History> EarlierForms(History history)
    {
        History plain = WithoutSessions(history);
        if (!ReferenceEquals(plain, history))
        {
            yield return plain;
        }

        if (history.WhyUncheckable is not null)
        {
            yield return plain with
            {
                WhyUncheckable = null,
            };
        }
    }

    private static History WithoutSessions(History history) =>
        history.Lend().Any(one => one.Session != one.Process)
            ? history with
            {
                Operations = [.. history.Operations.Select(one => one with { Session = one.Process })],
            }
            : history;

    private void Require(StoredRun run, string? difference)
    {
        if (difference is null)
        {
            return;
        }

        var origin = StoredOrigin.Of(run.Folder);
        shell.Say(allowsChange ? origin.Warning(difference) : throw origin.Refusal(difference));
    }
}
