using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// Maintains the replicated upper bound on snapshot timestamps. Every later write gets a higher timestamp
/// than any served snapshot, even after a leader change, so snapshots stay repeatable.
/// </summary>
internal sealed class SnapshotCeiling(ShardContext self)
{
    private static readonly SimDuration CeilingIncrement = 1.Seconds;

    private long _proposedCeiling;

    /// <summary>
    /// Advances a new leader's clock past every snapshot that earlier leaders may have served.
    /// </summary>
    public void OnBecameLeader()
    {
        self.Clock.Observe(Math.Max(self.State.MaxSnapshotTimestamp, self.State.LastTimestamp));
        _proposedCeiling = self.State.MaxSnapshotTimestamp;
    }

    /// <summary>
    /// Returns whether a snapshot may be served. Proposes a higher ceiling when snapshots approach it.
    /// </summary>
    public bool Covers(long snapshot)
    {
        // A snapshot ends at the last applied commit, so later writes always follow it.
        if (self.State.IsOrderedByLog)
        {
            return true;
        }

        if (snapshot > _proposedCeiling - CeilingIncrement.Nanoseconds / 2)
        {
            _proposedCeiling = snapshot + CeilingIncrement.Nanoseconds;
            self.Propose(new ShardCommand.RaiseCeiling(_proposedCeiling));
        }

        if (snapshot > self.State.MaxSnapshotTimestamp)
        {
            return false;
        }

        self.Clock.Observe(snapshot);
        return true;
    }
}
