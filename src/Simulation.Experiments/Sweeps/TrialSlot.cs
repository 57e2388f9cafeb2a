using Simulation.Campaigns;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;

namespace Simulation.Experiments.Sweeps;

/// <summary>
/// Runs trials on a thread if they are deterministic there, and otherwise in a child process. The results are
/// the same.
/// </summary>
internal sealed class TrialSlot : ITrialRunner
{
    private readonly TrialThread? _thread;
    private readonly TrialProcess _process;

    private TrialSlot(SweepBrief spec, ILaboratory? laboratory, Action<string> warn)
    {
        // User code may block in ways that only killing its process can stop.
        _thread =
            laboratory is null || spec.ExtensionHashes is not null
                ? null
                : new TrialThread(new SlotTrials(laboratory, spec), spec, warn);
        _process = new TrialProcess(spec, warn);
    }

    /// <summary>
    /// Creates a runner for a campaign. Returns null if the version differs or user code is not allowed.
    /// </summary>
    /// <param name="text">The sweep specification as JSON.</param>
    /// <param name="warn">Receives the reason if the campaign is skipped.</param>
    /// <param name="laboratory">The scenario loader for threads, or null to always use a child
    /// process.</param>
    /// <param name="allowsPrograms">Whether trials may load the assemblies that the scenario names.</param>
    public static TrialSlot? Open(
        string text,
        Action<string> warn,
        ILaboratory? laboratory,
        bool allowsPrograms
    )
    {
        SweepBrief? spec = SweepBrief.Read(text);
        if (spec is null)
        {
            warn(
                $"skipping a sweep from another version of simlab; this worker runs {SimlabExecutable.Version}"
            );
        }
        else if (spec.ExtensionHashes is not null && !allowsPrograms)
        {
            warn(
                $"skipping the sweep of {spec.File}, which loads user code; "
                    + "to run it, start this worker with --allow-programs"
            );
            return null;
        }

        return spec is null ? null : new TrialSlot(spec, laboratory, warn);
    }

    /// <inheritdoc/>
    public TrialResult[] Run(IReadOnlyList<int> trials, bool isSuspect)
    {
        ThreadTrial[] threadResults =
            _thread is null || isSuspect || !TrialThread.IsDeterministic
                ? new ThreadTrial[trials.Count]
                : _thread.Run(trials);
        (int Trial, int Tries)[] others =
        [
            .. trials
                .Zip(threadResults)
                .Where(pair => pair.Second.Result is null)
                .Select(pair => (pair.First, TrialProcess.AttemptsMax - (pair.Second.HasOverrun ? 1 : 0))),
        ];
        var processResults = new Queue<TrialResult>(others.Length == 0 ? [] : _process.Run(others));
        return [.. threadResults.Select(trial => trial.Result ?? processResults.Dequeue())];
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _thread?.Dispose();
        _process.Dispose();
    }
}
