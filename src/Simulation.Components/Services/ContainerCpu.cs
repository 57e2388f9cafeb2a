using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Services;

/// <summary>A container's CPU limit, and the metric that counts the nanoseconds for which it is throttled.</summary>
internal sealed record CpuLimit(Cores Cores, CountSeries ThrottledTime);

/// <summary>
/// Runs one container's jobs on its node's processor, measures the CPU time that they receive and enforces a CPU
/// limit. Once the container has used its quota, all its jobs stop until the next period.
/// </summary>
/// <remarks>Models the Linux CFS bandwidth controller, with the kubelet's default period.</remarks>
internal sealed class ContainerCpu
{
    private static readonly SimDuration Period = 100.Milliseconds;

    /// <summary>The quota per job that counts as none. It bounds the number of checks on a contended node.</summary>
    private static readonly SimDuration QuotaResolution = 10.Microseconds;

    private readonly Node _node;
    private readonly SharedProcessor _processor;
    private readonly Quota? _quota;
    private readonly List<ProcessTimer> _runningJobs = [];
    private readonly List<(ProcessTimer Timer, SimDuration Work)> _suspendedJobs = [];
    private SimDuration _accountedService;
    private SimDuration _usedTime;
    private SimDuration _usedTimeMax;
    private SimTime _periodEnd;

    /// <summary>Creates the accounting for a process. The process must forward its timers.</summary>
    /// <param name="node">The container's node.</param>
    /// <param name="limit">The CPU limit, or null for none.</param>
    /// <param name="createTimer">Creates a timer of the process.</param>
    public ContainerCpu(World world, Node node, CpuLimit? limit, TimerFactory createTimer)
    {
        _node = node;
        _processor = node.Processor ?? new SharedProcessor(world.Loop, int.MaxValue);
        _periodEnd = node.Clock.Monotonic;
        _quota = limit is not null
            ? new Quota(
                new SimDuration(Period.Nanoseconds * limit.Cores.Thousandths / 1_000),
                createTimer("quota", BeginPeriod),
                limit.ThrottledTime
            )
            : null;
    }

    /// <summary>The CPU time that the container has received.</summary>
    public SimDuration UsedTime
    {
        get
        {
            Account();
            return _usedTime;
        }
    }

    /// <summary>Returns <see cref="UsedTime"/> without affecting the run.</summary>
    public SimDuration PeekUsedTime() =>
        _usedTime + ((_processor.PeekService() - _accountedService) * _runningJobs.Count);

    /// <summary>Gives a node a processor that all later work on it shares, unless it already has one.</summary>
    public static void LimitNode(World world, Node node, Cores capacity) =>
        node.Processor ??= new SharedProcessor(world.Loop, capacity);

    /// <summary>Starts a job. Its timer fires when the job completes.</summary>
    public void Begin(ProcessTimer timer, SimDuration work)
    {
        Account();
        if (_suspendedJobs.Count > 0)
        {
            _suspendedJobs.Add((timer, work));
            return;
        }

        Run(timer, work);
        EnforceQuota();
    }

    /// <summary>Removes a completed job. Call this when its timer fires.</summary>
    public void End(ProcessTimer timer)
    {
        Account();
        _processor.End(timer);
        _runningJobs.Remove(timer);
    }

    private void BeginPeriod()
    {
        Account();
        _suspendedJobs.ForEach(job => Run(job.Timer, job.Work));
        _suspendedJobs.Clear();
        EnforceQuota();
    }

    private void Run(ProcessTimer timer, SimDuration work)
    {
        _runningJobs.Add(timer);
        _processor.Begin(timer, work);
    }

    private void Account()
    {
        SimDuration service = _processor.AttainedService;
        _usedTime += (service - _accountedService) * _runningJobs.Count;
        _accountedService = service;
    }

    /// <summary>Throttles the container, or sets the timer to the earliest time at which that can happen.</summary>
    private void EnforceQuota()
    {
        if (_quota is null || _runningJobs.Count == 0)
        {
            return;
        }

        SimTime now = _node.Clock.Monotonic;
        if (now >= _periodEnd)
        {
            long elapsed = (now - _periodEnd).Nanoseconds % Period.Nanoseconds;
            _periodEnd = now + Period - new SimDuration(elapsed);
            _usedTimeMax = _usedTime + _quota.PerPeriod;
        }

        SimDuration periodLeft = _periodEnd - now;
        SimDuration quotaLeft = _usedTimeMax - _usedTime;
        var quotaPerJob = new SimDuration(quotaLeft.Nanoseconds / _runningJobs.Count);
        if (quotaPerJob >= QuotaResolution || quotaLeft == _quota.PerPeriod)
        {
            _quota.Timer.Set(quotaPerJob < periodLeft ? quotaPerJob + new SimDuration(1) : periodLeft);
            return;
        }

        _runningJobs.ForEach(timer => _suspendedJobs.Add((timer, _processor.Suspend(timer))));
        _runningJobs.Clear();
        _quota.Throttled.Add(periodLeft.Nanoseconds);
        _quota.Timer.Set(periodLeft);
    }

    private sealed record Quota(SimDuration PerPeriod, ProcessTimer Timer, CountSeries Throttled);
}
