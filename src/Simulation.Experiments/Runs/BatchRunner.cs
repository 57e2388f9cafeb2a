using System.Runtime.ExceptionServices;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Runs;

/// <summary>
/// Executes the runs of an experiment in parallel. A stop cancels the unfinished runs and keeps the finished ones.
/// An experiment may execute several batches, one after another, and choose each from the earlier results.
/// </summary>
/// <param name="stop">Decides when to stop early.</param>
internal sealed class BatchRunner(StopRule stop)
{
    /// <summary>The memory assumed per run when choosing the default number of jobs.</summary>
    private const long MemoryPerRunBytes = 512L << 20;

    private readonly Lock _progressLock = new();
    private readonly SortedDictionary<int, double> _fractionByRun = [];
    private int _plannedCount;
    private int _doneCount;
    private int _activeCount;
    private string? _lastVerdict;

    /// <summary>The number of cores, or fewer if there is not enough memory for that many runs.</summary>
    public static int DefaultJobs =>
        (int)
            Math.Clamp(
                GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / MemoryPerRunBytes,
                1,
                Environment.ProcessorCount
            );

    /// <summary>
    /// The number of runs that fit into memory, if each needs as much as this process has taken so far.
    /// </summary>
    public static int JobsThatFit =>
        (int)
            Math.Clamp(
                GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / Math.Max(1, Environment.WorkingSet) - 1,
                1,
                int.MaxValue
            );

    /// <summary>The rule that stops the runs, and gives the reason.</summary>
    public StopRule Stop => stop;

    /// <summary>The number of parallel runs. No result depends on it.</summary>
    public int Jobs { get; init; } = 1;

    /// <summary>Whether runs are deterministic on any thread. If not, all execute on the calling thread.</summary>
    public bool CanUseThreads { get; init; } = TrialThread.IsDeterministic;

    /// <summary>Receives the progress, from one thread at a time. May be null.</summary>
    public IProgress<BatchProgress>? Progress { get; init; }

    /// <summary>Whether the progress includes the latest verdict, which takes time to compute.</summary>
    public bool ShowsVerdicts { get; init; }

    /// <summary>The expected number of runs in all batches, for the progress.</summary>
    public int ExpectedCount { get; set; }

    /// <summary>The expected number of runs of later experiments, which have not planned theirs yet.</summary>
    public int LaterCount { get; set; }

    /// <summary>Expects a number of runs after those of the batches so far, instead of any earlier guess.</summary>
    public void ExpectMore(int count) => ExpectedCount = _plannedCount + count;

    /// <summary>Executes runs, and returns their measurements in the same order. An unfinished run has null.</summary>
    /// <param name="runs">The runs. They start in this order.</param>
    /// <param name="measure">Reduces a result to what the caller keeps. It is called on the run's thread.</param>
    public IReadOnlyList<T?> Run<T>(IReadOnlyList<PlannedRun> runs, Func<RunResult, T> measure)
        where T : class =>
        Run(runs, (index, options) => runs[index].Run(options) is { } result ? measure(result) : null);

    /// <summary>Calls a function for each run, and returns its values in order. A skipped run has null.</summary>
    /// <param name="runs">The runs, which give the labels and the isolation.</param>
    /// <param name="execute">Executes the run at an index with the given options.</param>
    public IReadOnlyList<T?> Run<T>(IReadOnlyList<PlannedRun> runs, Func<int, RunWishes, T?> execute)
        where T : class
    {
        var values = new T?[runs.Count];
        BatchItem ItemOf(PlannedRun run, int index) =>
            new(run, context => values[index] = execute(index, context.Options));
        Execute([.. runs.Select(ItemOf)])?.Throw();
        return values;
    }

    /// <summary>Executes a batch. An exception cancels all later runs, but earlier ones still finish.</summary>
    /// <param name="items">The runs. They start in this order.</param>
    /// <param name="jobsMax">A limit on <see cref="Jobs"/> for this batch.</param>
    /// <returns>The exception of the first run in plan order that threw one, or null.</returns>
    public ExceptionDispatchInfo? Execute(IReadOnlyList<BatchItem> items, int jobsMax = int.MaxValue)
    {
        stop.DelayExit();
        _plannedCount += items.Count;
        var failures = new ExceptionDispatchInfo?[items.Count];
        RunCutoff cutoff = new();
        bool IsWanted(int index) => !stop.IsStopped && cutoff.Includes(index) && items[index].IsWanted();
        void ExecuteOne(int index, Func<bool> hasIdleCore)
        {
            if (!IsWanted(index))
            {
                return;
            }

            Interlocked.Increment(ref _activeCount);
            RunWishes options = new()
            {
                Progress = fraction => ReportFraction(index, fraction, items[index].Run.Label),
                IsCancelled = () => !IsWanted(index),
            };
            try
            {
                items[index].Execute(new RunContext(options, hasIdleCore));
                CountAsDone(index, items[index]);
            }
            catch (Exception failure)
            {
                failures[index] = ExceptionDispatchInfo.Capture(failure);
                cutoff.StopAfter(index);
            }

            Interlocked.Decrement(ref _activeCount);
        }

        new ParallelRunner([.. items.Select(item => item.Run.Isolation)], ExecuteOne).Run(
            CanUseThreads ? Math.Min(Jobs, jobsMax) : 1
        );
        EndProgress();
        return Array.Find(failures, failure => failure is not null);
    }

    /// <summary>Executes the start of a run on this thread. It shows progress, but is not counted as a run.</summary>
    /// <param name="label">The text that the progress bar shows.</param>
    /// <param name="length">The fraction of a whole run that is executed.</param>
    /// <param name="execute">Executes the run with the given options.</param>
    public T Preview<T>(string label, double length, Func<RunWishes, T> execute)
    {
        try
        {
            return execute(
                new()
                {
                    Progress = fraction => ReportFraction(0, fraction * length, label),
                    IsCancelled = () => stop.IsStopped,
                }
            );
        }
        finally
        {
            EndProgress();
        }
    }

    /// <summary>Gives up one stuck run of a stopped batch, and waits until all others end or are given up.</summary>
    public void AbandonRun()
    {
        Interlocked.Decrement(ref _activeCount);
        SpinWait.SpinUntil(() => Volatile.Read(ref _activeCount) == 0);
        EndProgress();
    }

    private void EndProgress()
    {
        lock (_progressLock)
        {
            _fractionByRun.Clear();
            Progress?.Report(new BatchProgress(_doneCount, 0, _plannedCount, Label: null));
        }
    }

    private void ReportFraction(int index, double fraction, string label)
    {
        if (Progress is null)
        {
            return;
        }

        lock (_progressLock)
        {
            _fractionByRun[index] = fraction;
            int total = Math.Max(ExpectedCount, Math.Max(_plannedCount, 1)) + LaterCount;
            Progress.Report(new(_doneCount, _fractionByRun.Values.Sum(), total, _lastVerdict ?? label));
        }
    }

    private void CountAsDone(int index, BatchItem item)
    {
        string? verdict = ShowsVerdicts ? item.Summarize() : null;
        lock (_progressLock)
        {
            _fractionByRun.Remove(index);
            _doneCount++;
            _lastVerdict = verdict ?? _lastVerdict;
        }
    }
}
