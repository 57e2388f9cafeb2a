using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>A task for a worker, resent until it is reported done.</summary>
/// <param name="Number">The sequence number, or 0 for a ping that carries no work.</param>
/// <param name="Duration">The task's duration on a healthy node.</param>
internal sealed record DagTask(long Number, SimDuration Duration);

/// <summary>A worker's status. <c>Done</c> is the last completed task, or 0 just after a start.</summary>
internal sealed record DagReport(int Worker, int Incarnation, long Done)
{
    /// <summary>
    /// Whether the worker has received no task yet. It then reports every second, so it never times out.
    /// </summary>
    public bool HasNoTask { get; init; }

    /// <summary>
    /// Whether the worker's pod is terminating, for example after a spot interruption notice.
    /// </summary>
    public bool IsEvicted { get; init; }
}

/// <summary>Releases a terminating worker, which does not need to wait for a checkpoint.</summary>
internal sealed record DagWorkerRelease;
