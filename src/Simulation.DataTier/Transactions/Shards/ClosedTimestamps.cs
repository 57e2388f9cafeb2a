using Simulation.Components.Stores.Levels;
using Simulation.Components.Transactions;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// Lets any replica of a Raft shard serve a stale snapshot. The leader periodically closes a timestamp in the log. A
/// replica that has applied that record has every write up to the timestamp, either committed or prepared.
/// </summary>
/// <remarks>This models CockroachDB's closed timestamps and Spanner's safe time.</remarks>
internal sealed class ClosedTimestamps(ShardContext self)
{
    private static readonly SimDuration Interval = 200.Milliseconds;

    /// <summary>The added age of a snapshot of several keys, so that the other shards have closed it too.</summary>
    private static readonly SimDuration Margin = 1.Seconds;

    private SimTime _proposedAt;

    /// <summary>The consistency that transactions on Raft shards may request.</summary>
    public static ConsistencyOffer Offer { get; } =
        new()
        {
            Sources = [ReadFrom.Primary, ReadFrom.Replica, ReadFrom.Nearest],
            HasMaxStaleness = true,
            Check = requested =>
                requested switch
                {
                    { From: ReadFrom.Replica or ReadFrom.Nearest, MaxStaleness: null } => (
                        "reads.from",
                        "a follower serves only stale snapshots to transactions: set 'max-staleness'"
                    ),
                    { From: ReadFrom.Primary, MaxStaleness: not null } => (
                        "reads.max-staleness",
                        "the leader serves the latest data: remove it, or use 'from: nearest'"
                    ),
                    _ => null,
                },
        };

    /// <summary>Closes the current timestamp if that is due. The replica must be the leader.</summary>
    public void Advance()
    {
        SimTime now = self.Context.Now;
        if (self.Layout.HasReplicaReads && (now < _proposedAt || now >= _proposedAt + Interval))
        {
            _proposedAt = now;
            self.Propose(new ShardCommand.Close(self.Clock.Next(now), now));
        }
    }

    /// <summary>Returns the snapshot for a read, or null if this replica may lack one of its writes.</summary>
    public ReplicaSnapshot? Find(ShardRequest.Execute read)
    {
        if (self.State.Closed is not { } closed)
        {
            return null;
        }

        long newest = closed.Timestamp - self.Options.Raft.ClosedTimestampLag.Nanoseconds;
        long complete = self
            .State.Prepared.Where(prepared => prepared.Writes.Any(write => write.Key == read.Step.Key))
            .Aggregate(newest, (limit, prepared) => Math.Min(limit, prepared.Timestamp - 1));
        ReplicaRead request = read.Start.ReplicaRead!;
        long oldest =
            closed.Timestamp
            - (
                closed.Time - request.StartedAt + request.Consistency.MaxStaleness.GetValueOrDefault()
            ).Nanoseconds;
        long preferred = Math.Min(complete, request.IsOfOneKey ? newest : newest - Margin.Nanoseconds);
        ReplicaSnapshot snapshot = read.Snapshot ?? new ReplicaSnapshot(Math.Max(oldest, preferred));
        return snapshot.Timestamp <= complete ? snapshot : null;
    }
}
