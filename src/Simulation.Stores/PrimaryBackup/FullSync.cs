using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Delays the replication to a Redis replica that cannot continue from its offset. The master waits for further
/// replicas before it sends a full copy. Until then, the replica keeps its data and acknowledges nothing.
/// </summary>
/// <remarks>
/// Only a snapshot stores the replication ID, so a server that restarts from its append-only file shares no history
/// with any other. A replica has at least the snapshot of its first copy, but the first master may have none. A master
/// knows only its own ID and the one before its promotion. Source: <c>loadDataFromDisk</c>,
/// <c>masterTryPartialResynchronization</c> and <c>shouldStartChildReplication</c> in Redis 7.0.
/// </remarks>
internal sealed class FullSync(GroupMember self, SimDuration delay, bool isRestart)
{
    /// <summary>The primary's epoch and the true time of the request for a copy, until the copy is complete.</summary>
    private (long Epoch, SimTime At)? _request;

    /// <summary>The true time at which a restarted former master becomes a replica, or null for any other.</summary>
    private SimTime? _demotedAt;

    /// <summary>Whether the server has restarted, and has not replicated since.</summary>
    private bool _isReturning = isRestart;

    /// <summary>Whether the server has lost its replication ID in a restart, and has not got another yet.</summary>
    public bool LacksHistory { get; private set; } = isRestart && self.Options.Persistence == Persistence.Log;

    /// <summary>The epoch in which this server began a new history as the primary, or 0 if it did not.</summary>
    public long HistoryStart { get; private set; }

    /// <summary>The epoch that this server followed before its promotion, or 0 if it followed none.</summary>
    public long FormerEpoch { get; private set; }

    /// <summary>
    /// Whether this is the first master, and it has restarted before it had saved or received a snapshot.
    /// </summary>
    private bool HadNoSnapshot => _isReturning && self is { Index: 0, Journal.End: 0 };

    /// <summary>
    /// Records that a replaced master has restarted. Its configuration still makes it a master, so it requests nothing
    /// until a Sentinel demotes it. See <c>sentinelRefreshInstanceInfo</c>.
    /// </summary>
    public void AwaitDemotion() => _demotedAt = self.TrueTime + self.Options.DemotedAfter;

    public void OnPromoted()
    {
        HistoryStart = LacksHistory || HadNoSnapshot ? self.Epoch : HistoryStart;
        FormerEpoch = self.Journal.Position.Epoch;
        (LacksHistory, _isReturning, _demotedAt) = (false, false, null);
    }

    /// <summary>Returns whether the primary that sent a batch knows the replication ID of this server's data.</summary>
    public bool SharesHistoryWith(AppendRecords batch)
    {
        // An empty log is the snapshot of the first copy, which has the ID of the first epoch.
        long epoch = Math.Max(1, self.Journal.Position.Epoch);
        return !HadNoSnapshot && epoch >= batch.HistoryStart && (!_isReturning || epoch >= batch.FormerEpoch);
    }

    /// <summary>Requests a copy if one is needed, and returns whether the replica still has to wait for it.</summary>
    /// <param name="canContinue">Whether the primary can continue the replica's log as it is.</param>
    public bool MustWait(bool canContinue)
    {
        if (_request?.Epoch != self.Epoch)
        {
            SimTime at = _demotedAt > self.TrueTime ? _demotedAt.Value : self.TrueTime;
            _request = canContinue && !LacksHistory && _demotedAt is null ? null : Request(at);
        }

        return self.TrueTime - _request?.At < delay;
    }

    /// <summary>Records that the replica has accepted records or a snapshot. A copy can take several batches.</summary>
    public void OnCopied()
    {
        (LacksHistory, _isReturning, _demotedAt) = (false, false, null);
        _request = _request?.Epoch == self.Journal.Position.Epoch ? null : _request;
    }

    /// <summary>
    /// Returns when the wait for a copy began. A restarted replica joins one that the master is preparing.
    /// </summary>
    private (long Epoch, SimTime At) Request(SimTime at)
    {
        if (
            self.Group.PendingCopy is { } pending
            && pending.Epoch == self.Epoch
            && pending.At <= at
            && at - pending.At < delay
        )
        {
            return _isReturning ? pending : (self.Epoch, at);
        }

        self.Group.PendingCopy = (self.Epoch, at);
        return (self.Epoch, at);
    }
}
