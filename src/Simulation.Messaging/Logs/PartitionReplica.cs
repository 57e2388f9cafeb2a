using Simulation.Kernel;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Cluster;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Logs;

/// <summary>Waits for appended records to be committed.</summary>
internal interface ICommitWaiter
{
    /// <summary>Called when the records are committed or the append fails.</summary>
    /// <param name="slot">Identifies the request if the waiter has several.</param>
    /// <param name="error">The error code.</param>
    /// <param name="offset">The offset of the first record.</param>
    void Done(int slot, LogError error, long offset);
}

/// <summary>A broker's replica of a partition, with its replication state.</summary>
internal sealed class PartitionReplica
{
    private readonly DiskCell<long> _checkpoint;
    private readonly ReplicaTruth _truth;
    private readonly Queue<(long End, long Offset, ICommitWaiter Waiter, int Slot)> _commitWaiters = new();

    /// <summary>
    /// The leader epoch of the last fetch response. Within an epoch, the high watermark never decreases.
    /// </summary>
    private int _copiedEpoch = -1;

    public PartitionReplica(
        int partition,
        DiskLog<RecordBatch> file,
        DiskCell<long> checkpoint,
        ReplicaTruth truth
    )
    {
        Partition = partition;
        Log = new PartitionLog(file);
        Producers.Rebuild(Log);
        _checkpoint = checkpoint;
        _truth = truth;
        HighWatermark = Math.Clamp(checkpoint.Value, Log.StartOffset, Log.EndOffset);
        DurableEnd = Log.EndOffset;
        FlushedEnd = Log.EndOffset;
        truth.Begin(Log);
    }

    public int Partition { get; }

    public PartitionLog Log { get; }

    public ProducerStates Producers { get; } = new();

    /// <summary>The high watermark: the offset after the last record known to be committed.</summary>
    public long HighWatermark { get; private set; }

    /// <summary>The offset up to which the log satisfies the flush policy.</summary>
    public long DurableEnd { get; private set; }

    /// <summary>The log end offset at the last flush that <c>flush.messages</c> triggered.</summary>
    public long FlushedEnd { get; set; }

    /// <summary>The leader state, or null if this broker is not the leader.</summary>
    public Leadership? Leadership { get; private set; }

    /// <summary>The metadata of the leader being followed, or null if this replica follows none.</summary>
    public PartitionState? FollowedState { get; private set; }

    /// <summary>
    /// The last stable offset: the high watermark, or the start of the oldest open transaction if that is
    /// lower.
    /// </summary>
    public long LastStableOffset =>
        Producers.FirstUnstableOffset is { } open ? Math.Min(open, HighWatermark) : HighWatermark;

    /// <summary>Whether this broker leads the partition.</summary>
    public bool IsLeading => Leadership is not null;

    /// <summary>Whether a write with <c>acks=all</c> is waiting for the high watermark.</summary>
    public bool HasCommitWaiters => _commitWaiters.Count > 0;

    /// <summary>Makes this replica the leader.</summary>
    public void BecomeLeader(PartitionState state, SimTime now, IIsrAdmission admission)
    {
        FollowedState = null;
        Leadership = new Leadership(state, Log.EndOffset, now, admission);
        _truth.OnBecameLeader(Log, HighWatermark);
        AdvanceHighWatermark();
    }

    /// <summary>Reports the records above the high watermark to the ground truth.</summary>
    public void ReportUncommitted()
    {
        if (HighWatermark < Log.EndOffset)
        {
            _truth.Salvage(Log, HighWatermark);
        }
    }

    /// <summary>Makes this replica a follower and fails pending appends.</summary>
    /// <param name="state">The partition's metadata, or null if it has no leader.</param>
    /// <param name="truncateBy">The truncation strategy.</param>
    /// <returns>The number of records truncated immediately.</returns>
    public long BecomeFollower(PartitionState? state, TruncateRule truncateBy)
    {
        bool isNew = state is not null && state.LeaderEpoch != (FollowedState?.LeaderEpoch ?? -1);
        if (IsLeading)
        {
            _truth.Begin(Log);
        }

        Leadership = null;
        FollowedState = state;
        while (_commitWaiters.TryDequeue(out (long End, long Offset, ICommitWaiter Waiter, int Slot) entry))
        {
            entry.Waiter.Done(entry.Slot, LogError.LostLeadership, entry.Offset);
        }

        return isNew && truncateBy == TruncateRule.Watermark ? TruncateTo(HighWatermark) : 0;
    }

    /// <summary>Appends as the leader.</summary>
    public RecordBatch Append(RecordBatch batch, SimTime now)
    {
        RecordBatch appended = batch with
        {
            FirstOffset = Log.EndOffset,
            LeaderEpoch = Leadership!.State.LeaderEpoch,
            AppendedAt = now,
        };
        Log.Append(appended);
        Producers.Record(appended);
        _truth.Append(appended);
        return appended;
    }

    /// <summary>
    /// Notifies the waiter when the high watermark reaches <c>end</c>, immediately if it already has.
    /// </summary>
    public void AwaitCommit(long end, long offset, ICommitWaiter waiter, int slot)
    {
        if (HighWatermark >= end)
        {
            waiter.Done(slot, LogError.None, offset);
        }
        else
        {
            _commitWaiters.Enqueue((end, offset, waiter, slot));
        }
    }

    /// <summary>
    /// Runs an action once the whole current log is committed, unless leadership is lost first.
    /// </summary>
    public void WhenCommitted(Action then) => AwaitCommit(Log.EndOffset, -1, new CommittedAction(then), 0);

    /// <summary>Appends batches fetched from the leader and updates the high watermark.</summary>
    public void AppendAsFollower(in ReplicaBatches from)
    {
        foreach (RecordBatch batch in from.Batches)
        {
            Log.Append(batch);
            Producers.Record(batch);
            _truth.RecordReplicated(batch);
        }

        long watermark = Math.Min(from.Watermark, Log.EndOffset);
        Invariant.That(from.LeaderEpoch != _copiedEpoch || watermark >= HighWatermark);
        _copiedEpoch = from.LeaderEpoch;
        HighWatermark = watermark;
    }

    /// <summary>Truncates the log and returns the number of offsets removed.</summary>
    public long TruncateTo(long end)
    {
        long before = Log.EndOffset;
        if (end < before)
        {
            Log.TruncateTo(end);
            Producers.Rebuild(Log);
            _truth.Begin(Log);
            DurableEnd = Math.Min(DurableEnd, Log.EndOffset);
            FlushedEnd = Math.Min(FlushedEnd, Log.EndOffset);
            HighWatermark = Math.Min(HighWatermark, Log.EndOffset);
        }

        return before - Log.EndOffset;
    }

    /// <summary>Discards the whole log and restarts it at the leader's log start offset.</summary>
    public void RestartAtOffset(long offset)
    {
        Log.RestartAtOffset(offset);
        Producers.Rebuild(Log);
        DurableEnd = offset;
        HighWatermark = offset;
        _truth.Begin(Log);
    }

    /// <summary>Marks the log as durable up to an offset.</summary>
    public void MarkDurable(long end) => DurableEnd = Math.Min(Math.Max(DurableEnd, end), Log.EndOffset);

    /// <summary>
    /// Advances the high watermark to the smallest log end offset in the ISR, unless the ISR is below its
    /// minimum size. Returns true if it moved.
    /// </summary>
    /// <remarks>Source: KIP-966, the strict min ISR rule.</remarks>
    public bool AdvanceHighWatermark()
    {
        long end = Leadership!.MinInSyncEndOffset(DurableEnd);
        if (end <= HighWatermark || Leadership.IsUnderMinIsr)
        {
            return false;
        }

        HighWatermark = end;
        _truth.Commit(end);
        return true;
    }

    /// <summary>Returns the follower that uncommitted records wait for, if it has not fetched since a time.</summary>
    public SilentFollower FindStall(SimTime since) =>
        HighWatermark < Log.EndOffset && Leadership is { } leadership
            ? leadership.FindSilentFollower(since)
            : SilentFollower.None;

    /// <summary>Completes the waiters whose records are now committed.</summary>
    public void CompleteWaiters()
    {
        while (_commitWaiters.TryPeek(out (long End, long Offset, ICommitWaiter Waiter, int Slot) entry))
        {
            if (entry.End > HighWatermark)
            {
                return;
            }

            _commitWaiters.Dequeue();
            entry.Waiter.Done(entry.Slot, LogError.None, entry.Offset);
        }
    }

    /// <summary>Writes the high watermark to disk.</summary>
    public void Checkpoint()
    {
        if (_checkpoint.Value != HighWatermark)
        {
            _checkpoint.Value = HighWatermark;
        }
    }

    /// <summary>Compares a follower's position with this log.</summary>
    /// <returns>The end of the follower's last epoch in this log if the logs diverge, and null
    /// otherwise.</returns>
    public EpochEnd? FindDivergence(in ReplicaPosition position)
    {
        if (position.LastEpoch == Log.LastEpoch && position.Offset <= Log.EndOffset)
        {
            return null;
        }

        if (position.LastEpoch < 0)
        {
            return position.Offset > Log.EndOffset ? new EpochEnd(-1, Log.StartOffset) : null;
        }

        EpochEnd own = Log.EndOfEpoch(position.LastEpoch);
        return own.Epoch < position.LastEpoch || own.End < position.Offset ? own : null;
    }

    private sealed class CommittedAction(Action then) : ICommitWaiter
    {
        public void Done(int slot, LogError error, long offset)
        {
            if (error != LogError.LostLeadership)
            {
                then();
            }
        }
    }
}
