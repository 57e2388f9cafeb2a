using Simulation.Kernel.Time;

namespace Simulation.Kernel.Nodes;

/// <summary>The order in which a server starts waiting work. Each priority has its own FIFO queue.</summary>
internal enum CpuPriority
{
    /// <summary>Replication, which must not wait for clients because heartbeats follow it.</summary>
    Replication,

    /// <summary>Further work for a request that a server has already admitted.</summary>
    Admitted,

    /// <summary>A new request.</summary>
    Request,
}

/// <summary>The CPU time that some operations need.</summary>
/// <param name="Time">The total time on a healthy core.</param>
/// <param name="Priority">The queue in which the operations wait.</param>
/// <param name="MayRefuse">Whether the admission limits apply.</param>
/// <param name="Operations">The number of operations, which is also the most threads that can share them.</param>
internal readonly record struct CpuDemand(
    SimDuration Time,
    CpuPriority Priority,
    bool MayRefuse = false,
    int Operations = 1
);

/// <summary>Work that a process has given to its <see cref="ServerCpu"/>.</summary>
internal class CpuJob(ProcessCpu owner, CpuDemand demand)
{
    public ProcessCpu Owner => owner;

    public CpuDemand Demand { get; set; } = demand;

    /// <summary>Whether the job is a cost of other jobs, such as sending their writes, and not new load.</summary>
    public bool IsOverhead { get; init; }

    /// <summary>The number of equal parts that run on separate threads.</summary>
    public int Parts { get; set; }

    public int StartedParts { get; set; }

    public int FinishedParts { get; set; }

    /// <summary>The time from which the job is refused if it has not started.</summary>
    public SimTime Deadline { get; set; } = SimTime.MaxValue;

    /// <summary>Called once when the job is done or refused. It must only schedule what happens next.</summary>
    public virtual void OnEnded(bool isRefused) { }
}
