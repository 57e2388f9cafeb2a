using System.Text.Json;
using System.Text.Json.Serialization;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simulation.Experiments.Sweeps;

/// <summary>The outcome of running one candidate scenario during shrinking.</summary>
/// <param name="Signature">The failure signature, or null if the run did not fail.</param>
/// <param name="Faults">The number of faults.</param>
/// <param name="Operations">The number of client operations, or null if the run ended in an
/// exception.</param>
/// <param name="Because">The explanation of the failure.</param>
internal sealed record Tried(FailureSignature? Signature, int Faults, int? Operations, string Because)
{
    public static Tried Of(RunResult run) =>
        new(
            FailureSignature.Of(run),
            run.Faults.Count,
            run.Workloads.Sum(workload => workload.History.Operations.Count),
            FailureSignature.BecauseOf(run)
        );

    /// <summary>Runs a scenario. An exception counts as a failure. Returns null if the run was cancelled.</summary>
    public static Tried? Of(PlannedRun run, Func<bool> isCancelled, Action<RunResult>? onResult = null)
    {
        try
        {
            // Only the original failure is repeated in a second process, not each candidate.
            var options = new RunWishes
            {
                IsCancelled = isCancelled,
                SkipsRepeat = onResult is null,
                RecordsCauses = onResult is not null,
                Recovery = RecoveryChecks.All,
            };
            if (run.Run(options) is not { } result)
            {
                return null;
            }

            onResult?.Invoke(result);
            return Of(result);
        }
        catch (Exception bug) when (InternalError.Is(bug))
        {
            return new Tried(
                new FailureSignature(InternalError.SignatureOf(bug), "", "", ""),
                run.Scenario?.Faults.Count ?? 0,
                null,
                InternalError.Describe(bug)
            );
        }
    }

    /// <summary>Runs scenario text. Returns null if it is invalid, cancelled or out of memory.</summary>
    public static Tried? Run(ILaboratory laboratory, string text, Func<bool> isCancelled)
    {
        LoadedScenario scenario = laboratory.Load(
            new ScenarioSource
            {
                Path = "shrunk.yaml",
                Text = text,
                ExtensionsRefused = null,
            }
        );
        try
        {
            return scenario is { ProblemCount: 0, Runs: [PlannedRun run] } ? Of(run, isCancelled) : null;
        }
        catch (Exception failure) when (!InternalError.Is(failure))
        {
            return null;
        }
    }
}

/// <summary>Runs candidate scenarios in parallel child processes.</summary>
internal sealed class CandidatePool : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly int _jobs;
    private readonly List<ChildProcess> _processes = [];
    private readonly Lock _lock = new();
    private readonly Timer _killTimer;

    /// <summary>Creates the pool. Processes start on first use.</summary>
    /// <param name="jobs">The number of parallel processes.</param>
    /// <param name="isOver">Returns true to kill the processes, because a shrunk scenario may never
    /// finish.</param>
    public CandidatePool(int jobs, Func<bool> isOver)
    {
        _jobs = jobs;
        _killTimer = new Timer(_ => KillIf(isOver), null, PollInterval, PollInterval);
    }

    /// <summary>Returns each scenario with its outcome, in order. A crashed candidate has no outcome.</summary>
    /// <param name="texts">The scenarios, enumerated lazily with one per process.</param>
    public IEnumerable<(string Text, Tried? Outcome)> Run(IEnumerable<string> texts) =>
        texts
            .Chunk(_jobs)
            .SelectMany(some =>
            {
                // Read every reply now, so that a stale one is not taken as the reply to the next request.
                List<ChildProcess> pending = [.. some.Select(Send)];
                return some.Zip(pending.ConvertAll(Receive));
            });

    /// <inheritdoc/>
    public void Dispose()
    {
        _killTimer.Dispose();
        lock (_lock)
        {
            _processes.ForEach(process => process.Dispose());
        }
    }

    private static Tried? Receive(ChildProcess process)
    {
        try
        {
            return JsonSerializer.Deserialize(process.ReadLine() ?? "null", TriedJson.Default.Tried);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static ChildProcess Start() => new(SimlabExecutable.CreateStartInfo("try", []));

    private void KillIf(Func<bool> isOver)
    {
        lock (_lock)
        {
            if (isOver())
            {
                _processes.ForEach(process => process.Kill());
            }
        }
    }

    private ChildProcess Send(string text, int index)
    {
        ChildProcess process = GetOrStartProcess(index);
        process.Send(JsonSerializer.Serialize(text, TriedJson.Default.String));
        return process;
    }

    /// <summary>Returns the process with the given index, restarting it if it has exited.</summary>
    private ChildProcess GetOrStartProcess(int index)
    {
        lock (_lock)
        {
            if (index == _processes.Count)
            {
                _processes.Add(Start());
            }
            else if (_processes[index].HasExited)
            {
                _processes[index].Dispose();
                _processes[index] = Start();
            }

            return _processes[index];
        }
    }
}

/// <summary>The JSON format of the requests and replies of <c>simlab try</c>.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(Tried))]
[JsonSerializable(typeof(string))]
internal sealed partial class TriedJson : JsonSerializerContext;
