using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Products;

/// <summary>Records a read that a real replica might serve before it has replayed its latest write.</summary>
internal sealed class ReplayWatch
{
    /// <summary>The time after which no read was stale in results/validation/commit-order.md.</summary>
    private static readonly SimDuration ReplayTimeMax = 25.Milliseconds;

    private SimTime? _appliedAt;

    public void OnApplied(ProcessRef replica) => _appliedAt = replica.World.Loop.Now;

    public void OnRead(ProcessRef replica)
    {
        if (replica.World.Loop.Now - _appliedAt < ReplayTimeMax)
        {
            CircumstanceLog.Record(replica, Circumstance.ReadDuringReplay);
        }
    }
}
