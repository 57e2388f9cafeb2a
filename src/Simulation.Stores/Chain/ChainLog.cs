using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel;
using Simulation.Kernel.Storage;

namespace Simulation.Stores.Chain;

/// <summary>
/// A replica's on-disk log of updates and the state produced by the committed ones. The log is always a
/// prefix of the predecessor's log.
/// </summary>
/// <remarks>Source: van Renesse and Schneider 2004, section 3 (update propagation invariant).</remarks>
internal sealed class ChainLog
{
    private const int RetainedCount = 1_000;
    private const int OutOfOrderMax = 1_024;

    private readonly Disk _disk;
    private readonly DiskCell<Image> _snapshotCell;
    private readonly DiskLog<ChainEntry> _log;
    private readonly DiskCell<long> _syncedSequence;
    private readonly Queue<(long Ticket, long Last)> _pendingSyncs = new();
    private readonly Dictionary<string, long> _lastSequenceByKey = new(StringComparer.Ordinal);
    private readonly List<ChainEntry> _entries = [];
    private readonly Dictionary<long, ChainEntry> _outOfOrder = [];

    /// <summary>Opens the files, creating them on first start, and recovers the state.</summary>
    public ChainLog(Disk disk)
    {
        _disk = disk;
        _snapshotCell = disk.OpenCell(
            "image",
            new Image(RaftSnapshot.Empty, Joined: 0, HasState: true, UpTo: 0),
            image => image.Snapshot.SizeBytes
        );
        _log = disk.OpenLog<ChainEntry>("updates", size: entry => entry.SizeBytes);
        _syncedSequence = disk.OpenCell("synced-to", 0L);
        bool isTorn = _log.IsOnlyTorn;
        DamagedCount = _log.CutDamaged();
        StateMachine.Restore(_snapshotCell.Value.Snapshot.State);
        CommittedSequence = _snapshotCell.Value.Snapshot.Last.Index;
        LastSequence = CommittedSequence;
        for (long position = _log.First; position < _log.End; position++)
        {
            AddEntry(_log[position]);
        }

        DurableSequence = LastSequence;
        IsDamaged = LastSequence < _syncedSequence.Value || (DamagedCount > 0 && !isTorn);
    }

    /// <summary>The number of updates that were truncated because one of them was damaged.</summary>
    public long DamagedCount { get; }

    /// <summary>
    /// Whether updates that other replicas rely on were lost. Unsynced updates torn by a crash do not count.
    /// </summary>
    public bool IsDamaged { get; private set; }

    /// <summary>The state machine with all committed updates applied.</summary>
    public KvStateMachine StateMachine { get; } = new();

    /// <summary>The sequence number of the last update, or 0 if there is none.</summary>
    public long LastSequence { get; private set; }

    /// <summary>The sequence number of the last synced update.</summary>
    public long DurableSequence { get; private set; }

    /// <summary>The sequence number of the last update known to be committed.</summary>
    public long CommittedSequence { get; private set; }

    /// <summary>The epoch in which this replica joined the chain.</summary>
    public long JoinEpoch => _snapshotCell.Value.Joined;

    /// <summary>Whether the replica has valid state. False just after joining or after data loss.</summary>
    public bool HasState => _snapshotCell.Value.HasState && !IsDamaged;

    /// <summary>
    /// Whether the replica has everything that was committed before it joined. Until then it cannot serve
    /// requests or take over.
    /// </summary>
    public bool IsComplete => HasState && DurableSequence >= _snapshotCell.Value.UpTo;

    /// <summary>
    /// An upper bound on the committed sequence number. That update may not have arrived yet.
    /// </summary>
    public long CommitUpperBound => Math.Max(LastSequence, _snapshotCell.Value.UpTo);

    /// <summary>Returns whether a key has an update that is not known to be committed.</summary>
    public bool IsDirty(string key) =>
        _lastSequenceByKey.TryGetValue(key, out long sequence) && sequence > CommittedSequence;

    /// <summary>Returns whether a request is in the log but not yet committed.</summary>
    public bool IsPending(KvRequest request)
    {
        for (
            int index = _entries.Count - 1;
            index >= 0 && _entries[index].Sequence > CommittedSequence;
            index--
        )
        {
            KvRequest pending = _entries[index].Request;
            if (pending.Client == request.Client && pending.Sequence == request.Sequence)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Appends updates from the predecessor in order, buffering any that arrive early.</summary>
    public void Receive(ChainEntry[] entries)
    {
        if (!HasState)
        {
            return;
        }

        foreach (ChainEntry entry in entries)
        {
            if (entry.Sequence > LastSequence && _outOfOrder.Count < OutOfOrderMax)
            {
                _outOfOrder[entry.Sequence] = entry;
            }

            while (_outOfOrder.Remove(LastSequence + 1, out ChainEntry? next))
            {
                Append(next);
            }
        }
    }

    /// <summary>Discards the buffered out-of-order updates when the configuration changes.</summary>
    public void DropOutOfOrder() => _outOfOrder.Clear();

    /// <summary>Appends the next update and starts a sync.</summary>
    public void Append(ChainEntry entry)
    {
        Invariant.That(entry.Sequence == LastSequence + 1);
        AddEntry(entry);
        _log.Append(entry);
        _syncedSequence.Value = DurableSequence;
        _pendingSyncs.Enqueue((_disk.Sync(), LastSequence));
    }

    /// <summary>Handles the completion of all syncs up to the given ticket.</summary>
    public void OnSynced(long ticket)
    {
        while (_pendingSyncs.TryPeek(out (long Ticket, long Last) first) && first.Ticket <= ticket)
        {
            DurableSequence = first.Last;
            _pendingSyncs.Dequeue();
        }
    }

    /// <summary>Commits and returns the next update up to a limit. Returns null if there is none.</summary>
    public ChainEntry? CommitNext(long upTo)
    {
        if (CommittedSequence >= Math.Min(upTo, LastSequence))
        {
            return null;
        }

        CommittedSequence++;
        ChainEntry entry = EntryAt(CommittedSequence);
        if (_lastSequenceByKey.GetValueOrDefault(entry.Request.Key) == CommittedSequence)
        {
            _lastSequenceByKey.Remove(entry.Request.Key);
        }

        return entry;
    }

    /// <summary>
    /// Returns the durable updates after a sequence number, or null if they have been compacted.
    /// </summary>
    public ChainEntry[]? DurableEntriesAfter(long sequence, int countMax)
    {
        long first = LastSequence - _entries.Count + 1;
        if (sequence + 1 < first)
        {
            return null;
        }

        long end = Math.Min(DurableSequence, sequence + countMax);
        var entries = new List<ChainEntry>();
        for (long next = sequence + 1; next <= end; next++)
        {
            entries.Add(EntryAt(next));
        }

        return [.. entries];
    }

    /// <summary>Returns a snapshot of the committed state.</summary>
    public RaftSnapshot TakeSnapshot() =>
        new(new LogPosition(CommittedSequence, 0), StateMachine.TakeSnapshot());

    /// <summary>Replaces old updates with a snapshot once the log is long enough.</summary>
    public void Compact(int snapshotAfter)
    {
        if (
            _entries.Count - RetainedCount < snapshotAfter
            || CommittedSequence < LastSequence - RetainedCount
        )
        {
            return;
        }

        _snapshotCell.Value = _snapshotCell.Value with { Snapshot = TakeSnapshot() };
        _syncedSequence.Value = Math.Max(_syncedSequence.Value, CommittedSequence);
        int dropped = _entries.Count - RetainedCount;
        _entries.RemoveRange(0, dropped);
        _log.TrimBefore(_log.First + dropped);
        _pendingSyncs.Enqueue((_disk.Sync(), LastSequence));
    }

    /// <summary>Discards all state because the chain has moved on without this replica.</summary>
    /// <param name="joined">The epoch in which the replica rejoins.</param>
    public void DiscardState(long joined) =>
        ResetTo(new Image(RaftSnapshot.Empty, joined, HasState: false, UpTo: 0));

    /// <summary>Installs the predecessor's committed state.</summary>
    /// <param name="snapshot">The state.</param>
    /// <param name="upTo">The last update that may be committed elsewhere. Updates after the snapshot are
    /// forwarded separately.</param>
    public void Install(RaftSnapshot snapshot, long upTo) =>
        ResetTo(new Image(snapshot, JoinEpoch, HasState: true, upTo));

    private void ResetTo(Image image)
    {
        DropOutOfOrder();
        _snapshotCell.Value = image;
        IsDamaged = false;
        _syncedSequence.Value = 0;
        _log.CutFrom(_log.First);
        _entries.Clear();
        _lastSequenceByKey.Clear();
        StateMachine.Restore(image.Snapshot.State);
        CommittedSequence = image.Snapshot.Last.Index;
        LastSequence = CommittedSequence;
        DurableSequence = 0;
        _pendingSyncs.Clear();
        _pendingSyncs.Enqueue((_disk.Sync(), LastSequence));
    }

    private void AddEntry(ChainEntry entry)
    {
        // A recovered log may start before the snapshot's position.
        _entries.Add(entry);
        LastSequence = entry.Sequence;
        if (entry.Sequence > CommittedSequence)
        {
            _lastSequenceByKey[entry.Request.Key] = entry.Sequence;
        }
    }

    private ChainEntry EntryAt(long sequence) =>
        _entries[(int)(sequence - (LastSequence - _entries.Count + 1))];

    /// <summary>The snapshot and metadata that are stored beside the log.</summary>
    private sealed record Image(RaftSnapshot Snapshot, long Joined, bool HasState, long UpTo);
}
