using Simulation.Campaigns;
using Simulation.Components;
using Simulation.Experiments.Lab;
using Simulation.Kernel;
using Simulation.Kernel.Determinism;

namespace Simulation.Experiments.Sweeps;

/// <summary>
/// Runs trials on a thread with its own simulator, sharing JIT-compiled code with other threads. It returns a
/// result only if a separate process would give the same one, and leaves other trials to such a process.
/// </summary>
internal sealed class TrialThread(SlotTrials trials, SweepBrief spec, Action<string> warn) : IDisposable
{
    /// <summary>Twice the main thread's stack size, because checkers recurse deeply.</summary>
    private const int StackBytes = 16 << 20;

    private const long PollMilliseconds = 250;

    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(10);

    private static volatile bool _hasAbandoned;

    private readonly object _monitor = new();
    private readonly int _pollMilliseconds = (int)Math.Clamp(spec.TrialMilliseconds, 1, PollMilliseconds);
    private readonly HashSet<int> _cellsNeedingProcess = [];
    private Thread? _thread;
    private Batch? _batch;
    private bool _isClosed;

    /// <summary>
    /// Whether runs on threads are deterministic. That requires fixed hash seeds and no abandoned
    /// trial, which could still be using shared state.
    /// </summary>
    public static bool IsDeterministic =>
        DeterminismLayer.IsInstalled && DeterminismLayer.Problems.Count == 0 && !_hasAbandoned;

    /// <summary>Runs trials in sequence.</summary>
    /// <returns>The outcome of each trial.</returns>
    /// <exception cref="OperationCanceledException">The slot was closed.</exception>
    public ThreadTrial[] Run(IReadOnlyList<int> trialNumbers)
    {
        var batch = new Batch(trialNumbers);
        lock (_monitor)
        {
            _batch = batch;
            if (_thread is null)
            {
                _thread = new Thread(RunWorkerLoop, StackBytes) { IsBackground = true, Name = "worlds" };
                _thread.Start();
            }

            Monitor.PulseAll(_monitor);
            while (!batch.IsOver)
            {
                Monitor.Wait(_monitor, _pollMilliseconds);
                EnforceLimits(batch);
            }

            return _isClosed ? throw new OperationCanceledException("the slot is closed") : batch.Outcomes;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_monitor)
        {
            _isClosed = true;
            _batch?.Simulator?.CallOff();
            Monitor.PulseAll(_monitor);
        }
    }

    /// <summary>
    /// Cancels a trial that exceeds its limits, and abandons its thread if it does not stop. The memory
    /// limit applies to the whole heap. A rerun in a child process shows which trial exceeded it.
    /// </summary>
    private void EnforceLimits(Batch batch)
    {
        long now = Environment.TickCount64;
        bool isTooLong = now - batch.BeganAt > spec.TrialMilliseconds;
        bool isOverMemoryLimit = GC.GetGCMemoryInfo(GCKind.Any).HeapSizeBytes > spec.TrialMebibytes << 20;
        if (batch.IsOver || !(isTooLong || isOverMemoryLimit || _isClosed))
        {
            return;
        }

        if (!batch.IsStopping)
        {
            batch.Simulator?.CallOff();
            batch.Outcomes[batch.Index] = new ThreadTrial(null, isTooLong);
            (batch.IsStopping, batch.StopRequestedAt) = (true, now);
        }
        else if (now - batch.StopRequestedAt > GracePeriod.TotalMilliseconds)
        {
            _hasAbandoned = true;
            batch.IsOver = true;
            _thread = null;
            warn(
                "simlab: a trial did not stop when asked to, and may use a core and memory until this process exits"
            );
        }
    }

    private void RunWorkerLoop()
    {
        while (TakeNextBatch() is { } batch)
        {
            for (int index = 0; TryBeginTrial(batch, index); index++)
            {
                ThreadTrial end = TryRunTrial(batch.Trials[index], () => batch.IsStopping);
                lock (_monitor)
                {
                    if (!batch.IsStopping)
                    {
                        batch.Outcomes[index] = end;
                    }
                }
            }
        }

        Simulator.Current.Dispose();
    }

    private Batch? TakeNextBatch()
    {
        lock (_monitor)
        {
            while (!_isClosed && _batch is null or { IsOver: true })
            {
                Monitor.Wait(_monitor);
            }

            return _isClosed ? null : _batch;
        }
    }

    /// <summary>Advances to a trial. Returns false if the batch is over.</summary>
    private bool TryBeginTrial(Batch batch, int index)
    {
        Simulator simulator = Simulator.Current;
        lock (_monitor)
        {
            if (_isClosed || _hasAbandoned || index == batch.Trials.Count)
            {
                batch.IsOver = true;
                Monitor.PulseAll(_monitor);
                return false;
            }

            batch.Index = index;
            batch.BeganAt = Environment.TickCount64;
            batch.Simulator = simulator;
            batch.IsStopping = false;
            return true;
        }
    }

    private ThreadTrial TryRunTrial(int trial, Func<bool> isCancelled)
    {
        try
        {
            return RunOnThisThread(trial, isCancelled);
        }
#pragma warning disable CA1031 // The trial is rerun in a child process, which reports the exception.
        catch (Exception)
#pragma warning restore CA1031
        {
            return default;
        }
    }

    private ThreadTrial RunOnThisThread(int trial, Func<bool> isCancelled)
    {
        int cell = trials.CellOf(trial);
        if (_cellsNeedingProcess.Contains(cell))
        {
            return default;
        }

        PlannedRun run = trials.PlanTrial(trial);
        if (run.Isolation != Isolation.None)
        {
            _cellsNeedingProcess.Add(cell);
            return default;
        }

        RunWishes options = new()
        {
            IsCancelled = isCancelled,
            RecordsCauses = false,
            RecordsStates = true,
        };
        return run.Run(options) is { Offences.Count: 0 } result
            ? new ThreadTrial(TrialResults.Of(trial, result, spec.IsGuided), false)
            : default;
    }

    /// <summary>A batch of trials and its progress. Access it only under the lock.</summary>
    private sealed class Batch(IReadOnlyList<int> trials)
    {
        public IReadOnlyList<int> Trials { get; } = trials;

        public ThreadTrial[] Outcomes { get; } = new ThreadTrial[trials.Count];

        public int Index { get; set; }

        public long BeganAt { get; set; } = Environment.TickCount64;

        public Simulator? Simulator { get; set; }

        /// <summary>Whether the current trial is cancelled. The trial reads it without the lock.</summary>
        public bool IsStopping
        {
            get => Volatile.Read(ref field);
            set => Volatile.Write(ref field, value);
        }

        public long StopRequestedAt { get; set; }

        public bool IsOver { get; set; }
    }
}

/// <summary>The outcome of a trial on a thread.</summary>
/// <param name="Result">The result, or null if the trial must run in a child process.</param>
/// <param name="HasOverrun">Whether the trial exceeded its time limit.</param>
internal readonly record struct ThreadTrial(TrialResult? Result, bool HasOverrun);
