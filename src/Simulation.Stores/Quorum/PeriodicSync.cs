using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Syncs a replica's disk periodically, and records the writes that Cassandra would have blocked.</summary>
/// <remarks>
/// Source: Cassandra's PeriodicCommitLogService, which blocks while the last completed sync began over 1.5 periods ago.
/// That is when the next one has taken half a period.
/// </remarks>
internal sealed class PeriodicSync
{
    private readonly IProcessContext _context;
    private readonly SimDuration _interval;
    private readonly Queue<(long Ticket, SimTime Start)> _pending = [];

    /// <summary>Starts the timer.</summary>
    public PeriodicSync(IProcessContext context, SimDuration interval)
    {
        (_context, _interval) = (context, interval);

        // Replicas start at different times in practice, so their syncs are out of phase.
        context
            .CreateTimer("sync", Sync)
            .Set(new SimDuration(context.Random.NextBelow(interval.Nanoseconds) + 1));
    }

    private SimTime Now => _context.World.Loop.Now;

    public void OnSynced(long ticket)
    {
        while (_pending.TryPeek(out (long Ticket, SimTime Start) first) && first.Ticket <= ticket)
        {
            _pending.Dequeue();
        }
    }

    public void OnAcknowledged()
    {
        if (_pending.Count > 0 && Now - _pending.Peek().Start > _interval / 2)
        {
            CircumstanceLog.Record(_context.Address, Circumstance.SyncOverdue);
        }
    }

    private void Sync(ProcessTimer timer)
    {
        _pending.Enqueue((_context.Disk.Sync(), Now));
        timer.Set(_interval);
    }
}
