using System.Runtime.InteropServices;
using Simulation.Kernel.Storage;

namespace Simulation.Components.Stores.Raft;

/// <summary>
/// A replica's durable term, vote, snapshot and log. It tracks what each sync in flight covers, and holds back the
/// messages that must wait for one.
/// </summary>
internal sealed class ReplicaDisk
{
    private readonly Disk _disk;
    private readonly DiskCell<HardState> _hardState;
    private readonly DiskCell<StoredSnapshot> _snapshot;
    private readonly DiskLog<LogEntry> _log;
    private readonly DiskCell<long> _syncedTo;
    private readonly DiskCell<long> _recoverTo;
    private readonly Queue<(long Ticket, SyncedState Part)> _pendingSyncs = new();
    private readonly Queue<(long Ticket, Outgoing Message)> _messagesAwaitingSync = new();
    private long _hardStateTicket;
    private long _lastTicket;

    /// <summary>Opens the files, creating them on the first start.</summary>
    /// <param name="disk">The process's disk.</param>
    /// <param name="verifies">Whether to verify checksums. Only a planted bug disables this.</param>
    public ReplicaDisk(Disk disk, bool verifies = true)
    {
        _disk = disk;
        _hardState = disk.OpenCell("term-and-vote", HardState.Initial);
        _snapshot = disk.OpenCell("snapshot", new StoredSnapshot(RaftSnapshot.Empty, default), stored =>
            stored.Snapshot.SizeBytes
        );
        _log = disk.OpenLog<LogEntry>("log", LogEntry.Corrupted, size: entry => entry.SizeBytes);
        _syncedTo = disk.OpenCell("synced-to", 0L);
        _recoverTo = disk.OpenCell("recover-to", 0L);
        if (verifies)
        {
            TruncateCorruption();
        }
    }

    /// <summary>The number of entries that were removed because of corruption.</summary>
    public long DamagedCount { get; private set; }

    /// <summary>The index up to which entries that were acknowledged may be missing; 0 for none.</summary>
    public long RecoverTo => _recoverTo.Value;

    /// <summary>Term and vote as last written.</summary>
    public HardState Hard => _hardState.Value;

    /// <summary>The latest snapshot as last written.</summary>
    public RaftSnapshot Snapshot => _snapshot.Value.Snapshot;

    /// <summary>The position just before the log's first entry.</summary>
    public LogPosition LogBase => _snapshot.Value.LogBase;

    public bool IsSyncing => _lastTicket > _disk.SyncedTicket;

    /// <summary>Begins a sync that only tests the disk.</summary>
    public void Probe() => _lastTicket = _disk.Sync();

    /// <summary>Reads the log at startup.</summary>
    public ReadOnlySpan<LogEntry> ReadLog()
    {
        var entries = new List<LogEntry>();
        for (long position = _log.First; position < _log.End; position++)
        {
            entries.Add(_log[position]);
        }

        return CollectionsMarshal.AsSpan(entries);
    }

    /// <summary>Writes what has changed since the last time, and begins a sync when anything has.</summary>
    public void Persist(in PersistentState state)
    {
        bool hasNewHard = state.StateToSync.Hard != _hardState.Value;
        if (hasNewHard)
        {
            _hardState.Value = state.StateToSync.Hard;
        }

        bool hasNewSnapshot = PersistSnapshot(state);
        bool hasNewEntries = PersistLog(state);
        if (_recoverTo.Value != state.RecoverTo)
        {
            _recoverTo.Value = state.RecoverTo;
        }

        if (!hasNewHard && !hasNewSnapshot && !hasNewEntries)
        {
            return;
        }

        long ticket = _lastTicket = _disk.Sync();
        _pendingSyncs.Enqueue((ticket, state.StateToSync));
        if (hasNewHard)
        {
            _hardStateTicket = ticket;
        }
    }

    /// <summary>
    /// Returns whether a message can be sent now. If not, holds it until the required sync completes.
    /// </summary>
    public bool MaySend(in Outgoing message)
    {
        if (!message.NeedsSync || _hardStateTicket <= _disk.SyncedTicket)
        {
            return true;
        }

        _messagesAwaitingSync.Enqueue((_hardStateTicket, message));
        return false;
    }

    /// <summary>Takes the next message whose sync is done.</summary>
    public bool TryTakeReleased(out Outgoing message)
    {
        if (
            _messagesAwaitingSync.TryPeek(out (long Ticket, Outgoing Message) first)
            && first.Ticket <= _disk.SyncedTicket
        )
        {
            message = first.Message;
            _messagesAwaitingSync.Dequeue();
            return true;
        }

        message = default;
        return false;
    }

    /// <summary>
    /// Returns the state that the syncs up to a ticket made durable, or null if it was already reported.
    /// </summary>
    public SyncedState? OnSynced(long ticket)
    {
        SyncedState? covered = null;
        while (_pendingSyncs.TryPeek(out (long Ticket, SyncedState Part) first) && first.Ticket <= ticket)
        {
            covered = first.Part;
            _pendingSyncs.Dequeue();
        }

        return covered;
    }

    private bool PersistSnapshot(in PersistentState state)
    {
        StoredSnapshot stored = _snapshot.Value;
        if (ReferenceEquals(stored.Snapshot, state.Snapshot) && stored.LogBase == state.LogBase)
        {
            return false;
        }

        _snapshot.Value = new StoredSnapshot(state.Snapshot, state.LogBase);
        _log.TrimBefore(state.LogBase.Index);
        return true;
    }

    /// <summary>The entry with index i is the record at position i - 1.</summary>
    private bool PersistLog(in PersistentState state)
    {
        if (state.ChangedEntries.IsEmpty && _log.End == state.StateToSync.LastIndex)
        {
            return false;
        }

        _log.CutFrom(state.ChangedFrom - 1);
        foreach (LogEntry entry in state.ChangedEntries)
        {
            _log.Append(entry);
        }

        _syncedTo.Value = Math.Min(state.DurableIndex, state.StateToSync.LastIndex);
        return true;
    }

    /// <summary>
    /// Truncates the log before its first corrupt entry. A torn write was never acknowledged, but other lost
    /// entries may have been and must be recovered. Corrupt entries that the snapshot covers are simply compacted
    /// away.
    /// </summary>
    private void TruncateCorruption()
    {
        long last = Math.Max(_log.End, _syncedTo.Value);
        bool isTorn = _log.IsOnlyTorn;
        LogPosition covered = Snapshot.Last;
        if (_log.FirstDamaged < covered.Index)
        {
            DamagedCount = covered.Index - _log.First;
            _log.TrimBefore(covered.Index);
            _snapshot.Value = _snapshot.Value with { LogBase = covered };
        }

        DamagedCount += _log.CutDamaged();
        if (last > _log.End && !isTorn)
        {
            _recoverTo.Value = Math.Max(_recoverTo.Value, last);
        }
    }

    /// <summary>A snapshot and the log's base position, which are written atomically.</summary>
    private sealed record StoredSnapshot(RaftSnapshot Snapshot, LogPosition LogBase);
}
