using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Waits;

/// <summary>The state of a queue at the time that a request joins it.</summary>
/// <param name="Owner">The replica whose workers serve the queue.</param>
/// <param name="Since">The true simulated time since which the queue has not been empty.</param>
/// <param name="Workers">The number of workers, all of them busy, or 0 if something else limits the queue.</param>
internal sealed record QueueBacklog(ProcessRef Owner, SimTime Since, int Workers)
{
    /// <summary>A process of the component that at least half of the workers wait for, or null.</summary>
    public ProcessRef? BlockedOn { get; init; }

    /// <summary>What else at least half of the workers wait for, such as <c>the disk</c>, or null.</summary>
    public string? BlockingResource { get; init; }

    /// <summary>The workers that wait for <see cref="BlockedOn"/> or <see cref="BlockingResource"/>.</summary>
    public int BlockedWorkers { get; init; }

    /// <summary>What reports call the <see cref="Workers"/>, such as <c>connections to db</c>.</summary>
    public string WorkersName { get; init; } = "workers";

    /// <summary>The store whose connections the workers are, or null if this is no connection pool.</summary>
    public string? PooledStore { get; init; }
}

/// <summary>Tracks since when a queue has not been empty.</summary>
/// <param name="owner">The replica whose workers serve the queue.</param>
/// <param name="workers">See <see cref="QueueBacklog.Workers"/>.</param>
internal sealed class BacklogTracker(ProcessRef owner, int workers)
{
    private QueueBacklog? _backlog;

    /// <summary>Returns the backlog that an arriving request has met, or null if it is served immediately.</summary>
    /// <param name="queuedBefore">The length of the queue before the request arrived.</param>
    /// <param name="isServed">Whether the request was neither queued nor rejected.</param>
    public QueueBacklog? OnArrival(int queuedBefore, bool isServed) =>
        _backlog =
            isServed ? null
            : queuedBefore > 0 && _backlog is not null ? _backlog
            : new QueueBacklog(owner, owner.World.Loop.Now, workers);
}
