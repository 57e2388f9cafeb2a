using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Nodes;

/// <summary>
/// Models a node's CPU cores with processor sharing. Jobs run at full speed while there are enough cores.
/// Otherwise they share the cores equally and all slow down.
/// </summary>
/// <param name="loop">Provides the time.</param>
/// <param name="cores">The number of jobs that can run at full speed at once.</param>
/// <remarks>
/// All jobs progress at the same rate, so they finish in order of remaining work. One counter of attained
/// service and one timer for the earliest job are therefore enough. Source: Kleinrock, "Time-shared Systems:
/// A theoretical treatment", JACM 14(2), 1967.
/// </remarks>
public sealed class SharedProcessor(EventLoop loop, int cores)
{
    private const long UnitsPerNanosecond = 1_000;
    private const long MillicoresPerCore = 1_000;

    private readonly long _millicores = cores * MillicoresPerCore;
    private readonly PriorityQueue<ICoreJob, (long End, long Number)> _runningJobs = new();
    private readonly List<(ICoreJob Timer, SimDuration Work)> _frozenJobs = [];
    private ICoreJob? _armedTimer;
    private long _attainedService;
    private long _sequence;
    private SimTime _attainedAt;
    private double _busyNanoseconds;

    /// <summary>Creates a processor whose capacity may be fractional.</summary>
    internal SharedProcessor(EventLoop loop, Quantities.Cores capacity)
        : this(loop, (capacity.Thousandths + 999) / 1_000) => _millicores = capacity.Thousandths;

    /// <summary>The number of cores, rounded up.</summary>
    public int Cores => cores;

    /// <summary>The CPU time that a job would have received if it had been running since the start.</summary>
    internal SimDuration AttainedService
    {
        get
        {
            Advance();
            return new SimDuration(_attainedService / UnitsPerNanosecond);
        }
    }

    /// <summary>Returns <see cref="AttainedService"/> without the rounding that would change the run.</summary>
    internal SimDuration PeekService() => ((SharedProcessor)MemberwiseClone()).AttainedService;

    /// <summary>The number of cores, which may be fractional.</summary>
    internal double Capacity => (double)_millicores / MillicoresPerCore;

    private double BusyCores => Math.Min(_runningJobs.Count, Capacity);

    /// <summary>The capacity that the running jobs ask for, or the whole capacity if that is more.</summary>
    private long Demand => Math.Max(_millicores, _runningJobs.Count * MillicoresPerCore);

    /// <summary>Starts a job. Its timer fires when the job completes.</summary>
    /// <param name="timer">A timer of a process on the node. The caller must not set it while the job
    /// runs.</param>
    /// <param name="work">The job's duration at full speed.</param>
    public void Begin(ProcessTimer timer, SimDuration work) => Begin((ICoreJob)timer, work);

    /// <summary>Removes a completed job. Call this when its timer fires.</summary>
    public void End(ProcessTimer timer) => End((ICoreJob)timer);

    internal void Begin(ICoreJob timer, SimDuration work)
    {
        Advance();
        _runningJobs.Enqueue(timer, (_attainedService + work.Nanoseconds * UnitsPerNanosecond, ++_sequence));
        ScheduleNextCompletion();
    }

    internal void End(ICoreJob timer)
    {
        Advance();
        bool isAny = _runningJobs.TryDequeue(out ICoreJob? first, out (long End, long) due);
        Invariant.That(isAny && ReferenceEquals(first, timer));
        _attainedService = Math.Max(_attainedService, due.End);
        _armedTimer = null;
        ScheduleNextCompletion();
    }

    /// <summary>Takes a running job off the processor, cancels its timer and returns its remaining work.</summary>
    internal SimDuration Suspend(ICoreJob timer)
    {
        Advance();
        bool isRunning = _runningJobs.Remove(timer, out _, out (long End, long) due);
        Invariant.That(isRunning);
        timer.Cancel();
        _armedTimer = ReferenceEquals(_armedTimer, timer) ? null : _armedTimer;
        ScheduleNextCompletion();
        return new SimDuration(Math.Max(0, due.End - _attainedService) / UnitsPerNanosecond);
    }

    /// <summary>Takes the jobs of a paused process off the processor until <see cref="Thaw"/>.</summary>
    internal void Freeze(Process? process)
    {
        ICoreJob[] timers =
        [
            .. _runningJobs
                .UnorderedItems.Where(job => job.Element.BelongsTo(process))
                .OrderBy(job => job.Priority)
                .Select(job => job.Element),
        ];
        Array.ForEach(timers, timer => _frozenJobs.Add((timer, Suspend(timer))));
    }

    /// <summary>Continues the jobs of a process that was paused.</summary>
    internal void Thaw(Process? process)
    {
        _frozenJobs.FindAll(job => job.Timer.BelongsTo(process)).ForEach(job => Begin(job.Timer, job.Work));
        _frozenJobs.RemoveAll(job => job.Timer.BelongsTo(process));
    }

    /// <summary>Returns the totals of the cores. Jobs in excess of the cores count as waiting.</summary>
    internal ResourceReading Read() =>
        new(
            _busyNanoseconds + (BusyCores * (loop.Now - _attainedAt).Nanoseconds),
            _sequence,
            _runningJobs.Count - BusyCores
        );

    /// <summary>Discards all jobs after a node crash.</summary>
    internal void Reset()
    {
        _runningJobs.Clear();
        _frozenJobs.Clear();
        _armedTimer = null;
    }

    /// <summary>Discards the jobs of a process that has exited, which speeds up the remaining jobs.</summary>
    internal void RemoveJobsOf(Process process)
    {
        Advance();
        List<(ICoreJob Timer, (long End, long Number) Due)> remaining =
        [
            .. _runningJobs.UnorderedItems.Where(job => !job.Element.BelongsTo(process)),
        ];
        _runningJobs.Clear();
        _runningJobs.EnqueueRange(remaining);
        _frozenJobs.RemoveAll(job => job.Timer.BelongsTo(process));
        ScheduleNextCompletion();
    }

    /// <summary>Adds the service that each job has received since the last update.</summary>
    private void Advance()
    {
        SimTime now = loop.Now;
        long elapsed = (now - _attainedAt).Nanoseconds;
        _attainedAt = now;
        if (_runningJobs.Count > 0)
        {
            _busyNanoseconds += BusyCores * elapsed;
            _attainedService += (long)((Int128)elapsed * UnitsPerNanosecond * _millicores / Demand);
        }
    }

    /// <summary>Sets the timer of the job that finishes first at the current speed.</summary>
    private void ScheduleNextCompletion()
    {
        if (!_runningJobs.TryPeek(out ICoreJob? first, out (long End, long) due))
        {
            return;
        }

        if (!ReferenceEquals(first, _armedTimer))
        {
            _armedTimer?.Cancel();
            _armedTimer = first;
        }

        var remaining = (Int128)Math.Max(0, due.End - _attainedService);
        long capacity = UnitsPerNanosecond * _millicores;
        first.Set(new SimDuration((long)((remaining * Demand + capacity - 1) / capacity)));
    }
}
