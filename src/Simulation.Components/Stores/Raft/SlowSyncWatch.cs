using Simulation.Components.Products;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Raft;

/// <summary>Records <see cref="Circumstance.BoundBySyncs"/> after a series of slow syncs with short pauses.</summary>
internal sealed class SlowSyncWatch
{
    private const int SeriesMin = 10;

    private static readonly SimDuration SyncMin = 10.Milliseconds;

    /// <summary>
    /// etcd's <c>backend-batch-interval</c>, so that a write of the series meets each backend commit.
    /// </summary>
    private static readonly SimDuration PauseMax = 100.Milliseconds;

    private SimTime _lastEnd;
    private int _count;

    /// <summary>Observes the disk of a leader that has just requested a sync.</summary>
    public void OnWrite(ProcessRef leader)
    {
        (SimTime now, SimDuration left) = (leader.World.Loop.Now, leader.Node.Device.Backlog);
        if (left < SyncMin || now < _lastEnd)
        {
            return;
        }

        _count = now - _lastEnd <= PauseMax ? _count + 1 : 1;
        _lastEnd = now + left;
        if (_count >= SeriesMin)
        {
            CircumstanceLog.Record(leader, Circumstance.BoundBySyncs);
        }
    }
}
