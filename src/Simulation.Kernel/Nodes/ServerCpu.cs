using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Nodes;

/// <summary>The limits of each queue of a <see cref="ServerCpu"/>.</summary>
/// <param name="MaxWait">The wait after which a job is refused, or null for no limit.</param>
/// <param name="Length">The maximum number of waiting jobs, or null for no limit.</param>
/// <param name="ShedsOldest">Whether a full queue refuses its oldest job instead of the new one.</param>
internal readonly record struct AdmissionLimits(
    SimDuration? MaxWait,
    int? Length = null,
    bool ShedsOldest = false
);

/// <summary>
/// The threads that one component's processes on a node share. They run on the node's cores, like all other work.
/// </summary>
/// <remarks>
/// Invariant: a job waits only while all threads are busy, or in the instant after a process has exited.
/// </remarks>
internal sealed class ServerCpu(EventLoop loop, Node node, int threads, AdmissionLimits limits) : IEventTarget
{
    private readonly Queue<CpuJob>[] _queues = [new(), new(), new()];
    private long _jobCount;
    private long _offeredJobs;
    private long _startedParts;
    private long _startedJobs;
    private int _busyThreads;
    private double _busyNanoseconds;
    private SimTime _changedAt;

    public int Threads => threads;

    /// <summary>The number of jobs that wait for a thread.</summary>
    public int WaitingCount => _queues[0].Count + _queues[1].Count + _queues[2].Count;

    /// <summary>Whether nothing else has run on the node's cores.</summary>
    public bool IsOnlyUserOfCores => node.Processor?.Read().Jobs == _startedParts;

    public ResourceReading Read() =>
        new(BusyNanoseconds(), _jobCount, WaitingCount) { Offered = _offeredJobs, Started = _startedJobs };

    /// <summary>Starts, queues or refuses a job.</summary>
    public void Submit(CpuJob job)
    {
        _jobCount++;
        _offeredJobs += job.IsOverhead ? 0 : 1;
        job.Parts = Math.Min(job.Demand.Operations, threads);
        if (job.Demand.MayRefuse && limits.MaxWait is { Nanoseconds: var wait })
        {
            // All servers refuse at the same instants, and so refuse the same requests. With independent choices, few
            // requests that need several overloaded servers would get all of them.
            long interval = Math.Max(1, wait / 2);
            job.Deadline = new SimTime((((loop.Now.Nanoseconds + wait) / interval) + 1) * interval);
        }

        Enqueue(job);
    }

    /// <summary>Frees the thread that has run a part of a job.</summary>
    public void Finish(CpuJob job)
    {
        AddBusyThreads(-1);
        if (++job.FinishedParts == job.Parts)
        {
            job.OnEnded(isRefused: false);
        }

        StartWaiting();
    }

    /// <summary>Frees the threads of a process that has exited. The rest of the node may be about to crash.</summary>
    public void Release(int threadCount)
    {
        AddBusyThreads(-threadCount);
        loop.After(SimDuration.Zero, this, null, null, 0);
    }

    /// <summary>Continues after an exit, or with the job of a process that was paused.</summary>
    void IEventTarget.Fire(object? message, object? sender, long tag)
    {
        if (message is CpuJob resumed)
        {
            Enqueue(resumed);
        }
        else
        {
            StartWaiting();
        }
    }

    private void Enqueue(CpuJob job)
    {
        Queue<CpuJob> queue = _queues[(int)job.Demand.Priority];
        bool startsAtOnce = _busyThreads + job.Parts <= threads && WaitingCount == 0 && job.Owner.IsRunning;
        if (!startsAtOnce && job.Demand.MayRefuse && queue.Count >= limits.Length)
        {
            if (!limits.ShedsOldest || !queue.Peek().Demand.MayRefuse)
            {
                job.OnEnded(isRefused: true);
                return;
            }

            Dequeue(queue).OnEnded(isRefused: true);
        }

        if (startsAtOnce)
        {
            StartParts(job);
            return;
        }

        queue.Enqueue(job);
        job.Owner.OnQueueChanged(job, 1);
        StartWaiting();
    }

    private void StartWaiting()
    {
        foreach (Queue<CpuJob> queue in _queues)
        {
            while (queue.TryPeek(out CpuJob? job))
            {
                if (!job.Owner.IsRunning)
                {
                    // The job of a process that has exited is discarded.
                    job.Owner.Address.DeferIfPaused(this, job, null, 0);
                }
                else if (job.Deadline <= loop.Now)
                {
                    job.OnEnded(isRefused: true);
                }
                else if (!StartParts(job))
                {
                    break;
                }

                Dequeue(queue);
            }
        }
    }

    /// <summary>Gives the free threads to a job. Returns whether all its parts have started.</summary>
    private bool StartParts(CpuJob job)
    {
        while (job.StartedParts < job.Parts && _busyThreads < threads)
        {
            _startedJobs += job is { StartedParts: 0, IsOverhead: false } ? 1 : 0;
            job.StartedParts++;
            _startedParts++;
            AddBusyThreads(1);
            job.Owner.Run(job, job.Demand.Time / job.Parts * node.Slowness);
        }

        return job.StartedParts == job.Parts;
    }

    private static CpuJob Dequeue(Queue<CpuJob> queue)
    {
        CpuJob job = queue.Dequeue();
        job.Owner.OnQueueChanged(job, -1);
        return job;
    }

    private double BusyNanoseconds() =>
        _busyNanoseconds + ((double)_busyThreads * (loop.Now - _changedAt).Nanoseconds);

    private void AddBusyThreads(int change)
    {
        (_busyNanoseconds, _changedAt) = (BusyNanoseconds(), loop.Now);
        _busyThreads += change;
    }
}
