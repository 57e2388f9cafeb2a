using Simulation.Components.Services;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;

namespace Simulation.Services.Workers;

/// <summary>A replica's workers and their request queue.</summary>
internal interface IRequestWorkers
{
    /// <summary>The number of queued requests.</summary>
    int QueuedCount { get; }

    /// <summary>The number of requests being processed.</summary>
    int BusyCount { get; }

    /// <summary>The number of workers or model instances.</summary>
    int Concurrency { get; }

    /// <summary>The total time that all workers spent on completed work.</summary>
    SimDuration CompletedWorkTime { get; }

    /// <summary>The total busy time of all workers, including work in progress.</summary>
    SimDuration BusyTime { get; }

    /// <summary>The busy time plus the time that workers were held during downstream calls.</summary>
    SimDuration OccupiedTime { get; }

    /// <summary>The container's CPU accounting, or null if its CPU time is the busy time.</summary>
    ContainerCpu? Cpu { get; }

    /// <summary>Whether a worker or model instance is idle.</summary>
    bool HasIdleWorker { get; }

    /// <summary>Queues a probe while all workers are busy.</summary>
    void QueueProbe(Action onServed);

    /// <summary>Submits a request. Returns false if it is rejected because the queue is full.</summary>
    /// <param name="job">The request.</param>
    /// <param name="hasShed">Whether <paramref name="shed"/> was dropped to make room.</param>
    /// <param name="shed">The oldest queued request.</param>
    bool TryEnter(Job job, out bool hasShed, out Job? shed);

    /// <summary>Removes an abandoned request from the queue. Returns false if it is not queued.</summary>
    bool Withdraw(Job job);

    /// <summary>Releases any worker that a request held during its downstream calls.</summary>
    void Release(Job job);
}
