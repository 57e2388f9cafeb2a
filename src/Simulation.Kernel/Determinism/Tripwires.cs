using System.Collections.Concurrent;

namespace Simulation.Kernel.Determinism;

/// <summary>
/// Detects determinism violations: work that runs outside the simulation's thread or clock. A violation
/// invalidates the run's fingerprint and is reported with the result.
/// </summary>
internal sealed class Tripwires
{
    private readonly ConcurrentQueue<string> _violations = new();
    private readonly int _ownerThreadId;
    private long _baselineWorkItems;
    private long _baselineTimerCount;

    internal Tripwires(int owner) => _ownerThreadId = owner;

    /// <summary>
    /// The determinism violations since the run started, in order of detection. Empty for a clean run.
    /// </summary>
    public IReadOnlyList<string> Offences => [.. _violations];

    /// <summary>Records the thread pool and timer counters at the start of a run.</summary>
    internal void Arm()
    {
        _violations.Clear();
        _baselineWorkItems = ThreadPool.CompletedWorkItemCount;
        _baselineTimerCount = Timer.ActiveCount;
    }

    /// <summary>
    /// Reports thread pool work and timers since <see cref="Arm"/>. Does nothing unless the pool is captured,
    /// because other code may then be using both.
    /// </summary>
    internal void CheckForViolations()
    {
        if (DeterminismLayer.Pump is null)
        {
            return;
        }

        long items = ThreadPool.CompletedWorkItemCount - _baselineWorkItems;
        long timers = Timer.ActiveCount - _baselineTimerCount;
        if (items > 0)
        {
            Report($"stray pool item: {items} ran on the real thread pool");
        }

        if (timers > 0)
        {
            Report($"real timer: {timers} were started on the machine's clock");
        }
    }

    /// <summary>Returns whether the caller is on the simulation thread.</summary>
    internal bool IsOnSimulationThread() => Environment.CurrentManagedThreadId == _ownerThreadId;

    /// <summary>Returns whether the caller is on the simulation thread, and reports a violation if not.</summary>
    internal bool IsOnSimulationThread(string operation)
    {
        if (IsOnSimulationThread())
        {
            return true;
        }

        Report("foreign thread: " + operation);
        return false;
    }

    internal void ReportForeignThread(object work) => Report("foreign thread: queued " + Describe(work));

    internal void ReportRealTimer(object item) => Report("real timer: " + Describe(item) + " fired");

    internal void ReportLeakedEvent(object pendingEvent) =>
        Report("event left at the end: " + Describe(pendingEvent));

    private void Report(string violation)
    {
        if (_violations.Count < 100)
        {
            _violations.Enqueue(violation);
        }
    }

    private static string Describe(object item) => item.ToString() ?? item.GetType().Name;
}
