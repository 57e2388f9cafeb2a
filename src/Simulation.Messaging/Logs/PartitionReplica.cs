using Simulation.Components.Logs.Cluster;
using Simulation.Components.Logs.Records;
using Simulation.Kernel;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Components.Logs;

/// <summary>Who waits until records are committed.</summary>
internal interface ICommitWaiter
{
    /// <summary>They are committed, or their fate is in other hands.</summary>
    /// <param name="slot">Which of several it waits for.</param>
    /// <param name="error">Why nobody here can say what becomes of them.</param>
    /// <param name="offset">That of the first record.</param>
    void Done(int slot, LogError error, long offset);
}

/// <summary>A broker's copy of a partition, and its part in the partition's replication.</summary>
internal sealed class PartitionReplica
{
    private readonly DiskCell<long> _checkpoint;
    private readonly ReplicaTruth _truth;
    private readonly Queue<(long End, long Offset, ICommitWaiter Waiter, int Slot)> _waiting = new();

    /// <summary>Under which leader it has copied last: within an epoch the watermark never falls.</summary>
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
        Watermark = Math.Min(checkpoint.Value, Log.End);
        DurableEnd = Log.End;
        truth.Begin(Log);
    }

    public int Partition { get; }

    public PartitionLog Log { get; }

    public ProducerStates Producers { get; } = new();

    /// <summary>Behind the last record that is committed, as far as this broker knows.</summary>
    public long Watermark { get; private set; }

    /// <summary>Up to where the copy counts, since it is as durable as it is to be.</summary>
    public long DurableEnd { get; private set; }

    /// <summary>The broker's view of its followers; null while it does not lead.</summary>
    public Leadership? Leadership { get; private set; }

    /// <summary>Who leads, and since which epoch; null while nobody does, or nobody knows.</summary>
    public PartitionState? Followed { get; private set; }

    /// <summary>Behind the last record that no open transaction keeps back.</summary>
    public long StableEnd => Producers.FirstOpen is { } open ? Math.Min(open, Watermark) : Watermark;

    /// <summary>Whether this broker leads the partition.</summary>
    public bool IsLeading => Leadership is not null;

    /// <summary>This broker leads from now on.</summary>
    public void Lead(PartitionState state, SimTime now)
    {
        Followed = null;
        Leadership = new Leadership(state, Log.End, now);
        _truth.Lead(Log, Watermark);
        Advance();
    }

    /// <summary>Reports the records above the high watermark to the ground truth.</summary>
    public void Salvage()
    {
        if (Watermark < Log.End)
        {
            _truth.Lead(Log, Watermark);
            _truth.Commit(Log.End);
        }
    }

    /// <summary>Another one leads from now on, or nobody.</summary>
    /// <param name="state">Who; null for nobody.</param>
    /// <param name="truncateBy">How the copy is brought into line with the leader's.</param>
    /// <returns>How many records that cut off already.</returns>
    public long Follow(PartitionState? state, TruncateRule truncateBy)
    {
        bool isNew = state is not null && state.LeaderEpoch != (Followed?.LeaderEpoch ?? -1);
        if (IsLeading)
        {
            _truth.Begin(Log);
        }

        Leadership = null;
        Followed = state;
        while (_waiting.TryDequeue(out (long End, long Offset, ICommitWaiter Waiter, int Slot) entry))
        {
            entry.Waiter.Done(entry.Slot, LogError.LostLeadership, entry.Offset);
        }

        return isNew && truncateBy == TruncateRule.Watermark ? CutTo(Watermark) : 0;
    }

    /// <summary>Appends as the leader.</summary>
    public RecordBatch Append(RecordBatch batch, SimTime now)
    {
        RecordBatch appended = batch with
        {
            FirstOffset = Log.End,
            LeaderEpoch = Leadership!.State.LeaderEpoch,
            AppendedAt = now,
        };
        Log.Append(appended);
        Producers.Note(appended);
        _truth.Append(appended);
        return appended;
    }

    /// <summary>Has somebody told when all before an offset is committed.</summary>
    public void Await(long end, long offset, ICommitWaiter waiter, int slot)
    {
        if (Watermark >= end)
        {
            waiter.Done(slot, LogError.None, offset);
        }
        else
        {
            _waiting.Enqueue((end, offset, waiter, slot));
        }
    }

    /// <summary>Does something once all that is here is committed, unless this broker stops leading before.</summary>
    public void WhenCommitted(Action then) => Await(Log.End, -1, new CommittedAction(then), 0);

    /// <summary>Copies what its leader sent.</summary>
    public void Copy(in ReplicaBatches from)
    {
        foreach (RecordBatch batch in from.Batches)
        {
            Log.Append(batch);
            Producers.Note(batch);
            _truth.Copy(batch);
        }

        long watermark = Math.Min(from.Watermark, Log.End);
        Invariant.That(from.LeaderEpoch != _copiedEpoch || watermark >= Watermark);
        _copiedEpoch = from.LeaderEpoch;
        Watermark = watermark;
    }

    /// <summary>Cuts off what its leader does not have; returns how many offsets that were.</summary>
    public long CutTo(long end)
    {
        long before = Log.End;
        if (end < before)
        {
            Log.CutTo(end);
            Producers.Rebuild(Log);
            _truth.Begin(Log);
            DurableEnd = Math.Min(DurableEnd, Log.End);
            Watermark = Math.Min(Watermark, Log.End);
        }

        return before - Log.End;
    }

    /// <summary>Drops all, since the leader's log begins later.</summary>
    public void BeginAt(long offset)
    {
        Log.BeginAt(offset);
        Producers.Rebuild(Log);
        DurableEnd = offset;
        Watermark = offset;
        _truth.Begin(Log);
    }

    /// <summary>What was appended up to now counts.</summary>
    public void Settle(long end) => DurableEnd = Math.Min(Math.Max(DurableEnd, end), Log.End);

    /// <summary>Moves the watermark as far as all in sync have come; true when it moved.</summary>
    public bool Advance()
    {
        long end = Leadership!.CommonEnd(DurableEnd);
        if (end <= Watermark)
        {
            return false;
        }

        Watermark = end;
        _truth.Commit(end);
        return true;
    }

    /// <summary>Tells who waited for what is committed now.</summary>
    /// <param name="minInSync">How many replicas must be in sync then.</param>
    public void AnswerWaiting(int minInSync)
    {
        while (_waiting.TryPeek(out (long End, long Offset, ICommitWaiter Waiter, int Slot) entry))
        {
            if (entry.End > Watermark)
            {
                return;
            }

            _waiting.Dequeue();
            bool areEnough = Leadership!.InSyncCount >= minInSync;
            entry.Waiter.Done(
                entry.Slot,
                areEnough ? LogError.None : LogError.NotEnoughReplicasAfterAppend,
                entry.Offset
            );
        }
    }

    /// <summary>Notes the watermark on the disk.</summary>
    public void Checkpoint()
    {
        if (_checkpoint.Value != Watermark)
        {
            _checkpoint.Value = Watermark;
        }
    }

    /// <summary>Holds a follower's place against the leader's log.</summary>
    /// <returns>Where the records of its last epoch end here, when it has others behind them; null when all that it
    /// has is here.</returns>
    public EpochEnd? Part(in ReplicaPosition position)
    {
        if (position.LastEpoch == Log.LastEpoch && position.Offset <= Log.End)
        {
            return null;
        }

        if (position.LastEpoch < 0)
        {
            return position.Offset > Log.End ? new EpochEnd(-1, Log.Start) : null;
        }

        EpochEnd own = Log.EndOf(position.LastEpoch);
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
