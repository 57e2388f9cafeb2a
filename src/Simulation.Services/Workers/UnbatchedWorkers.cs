using Simulation.Components.Services;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;

namespace Simulation.Services.Workers;

/// <summary>Workers that each process one request at a time.</summary>
/// <param name="station">The workers.</param>
internal sealed class UnbatchedWorkers(WorkStation<Job> station, StationOptions options) : IRequestWorkers
{
    /// <inheritdoc/>
    public int QueuedCount => station.QueuedCount;

    /// <inheritdoc/>
    public int BusyCount => station.BusyCount;

    /// <inheritdoc/>
    public int Concurrency => options.Workers;

    /// <inheritdoc/>
    public SimDuration CompletedWorkTime => station.Worked;

    /// <inheritdoc/>
    public SimDuration BusyTime => station.BusyTime;

    /// <inheritdoc/>
    public SimDuration OccupiedTime => station.OccupiedTime;

    /// <inheritdoc/>
    public ContainerCpu? Cpu => station.Cpu;

    /// <inheritdoc/>
    public bool HasIdleWorker => station.BusyCount < options.Workers;

    /// <inheritdoc/>
    public void QueueProbe(Action onServed) => station.QueueProbe(onServed);

    /// <inheritdoc/>
    public bool TryEnter(Job job, out bool hasShed, out Job? shed) =>
        station.TryEnter(job, out hasShed, out shed);

    /// <inheritdoc/>
    public bool Withdraw(Job job) => station.Withdraw(job);

    /// <inheritdoc/>
    public void Release(Job job)
    {
        if (job.WorkerTimer is { } worker)
        {
            station.Release(worker);
        }
    }
}
