using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Tracks the durable end of a replica's log and holds messages until their sync completes.
/// </summary>
/// <param name="disk">The disk that holds the log.</param>
/// <param name="journal">The log.</param>
/// <param name="waitsForDisk">Whether writes wait for a sync.</param>
/// <param name="syncsTwice">Whether a record counts as durable only after a second sync.</param>
internal sealed class SyncQueue(Disk disk, ReplicaJournal journal, bool waitsForDisk, bool syncsTwice)
{
    private readonly Queue<PendingSync> _pendingSyncs = new();
    private long _syncedEnd = journal.End;
    private long _twiceSyncedEnd = journal.End;
    private PendingSync? _latest;

    /// <summary>The end of the synced log, or of the whole log if writes do not wait for a sync.</summary>
    public long DurableEnd =>
        !waitsForDisk ? journal.End
        : syncsTwice ? _twiceSyncedEnd
        : _syncedEnd;

    /// <summary>Whether no sync is pending.</summary>
    public bool IsEmpty => _pendingSyncs.Count == 0;

    /// <summary>Lowers the durable end after the log is truncated.</summary>
    public void OnTruncated(long position)
    {
        _syncedEnd = Math.Min(_syncedEnd, position);
        _twiceSyncedEnd = Math.Min(_twiceSyncedEnd, position);
    }

    /// <summary>Starts a sync and holds a message until it completes.</summary>
    /// <param name="target">The recipient, or null for the replica itself.</param>
    /// <param name="message">The message, or null for none.</param>
    public void Add(ProcessRef? target, object? message) =>
        _pendingSyncs.Enqueue(
            _latest = new PendingSync(disk.Sync(), journal.TruncationCount, journal.End, target, message)
        );

    /// <summary>Like <see cref="Add"/>, but starts no sync if a pending one covers the whole log.</summary>
    public void Join(ProcessRef? target, object? message)
    {
        if (!IsEmpty && (_latest!.TruncationCount, _latest.End) == (journal.TruncationCount, journal.End))
        {
            _pendingSyncs.Enqueue(_latest with { Target = target, Message = message });
        }
        else
        {
            Add(target, message);
        }
    }

    /// <summary>Records that the disk completed a sync. Call <see cref="DequeueCompleted"/> afterwards.</summary>
    /// <remarks>The two logs are synced concurrently, so one batch's second sync is the next batch's first.</remarks>
    public void OnSynced() => _twiceSyncedEnd = _syncedEnd;

    /// <summary>
    /// Removes and returns the oldest sync if the ticket covers it, and returns null otherwise.
    /// </summary>
    public PendingSync? DequeueCompleted(long ticket)
    {
        if (!_pendingSyncs.TryPeek(out PendingSync? sync) || sync.Ticket > ticket)
        {
            return null;
        }

        _pendingSyncs.Dequeue();
        if (sync.TruncationCount == journal.TruncationCount)
        {
            _syncedEnd = Math.Max(_syncedEnd, sync.End);
        }

        if (syncsTwice && IsEmpty && _twiceSyncedEnd < _syncedEnd)
        {
            Add(null, null);
        }

        return sync;
    }
}

/// <summary>A sync in progress and the message to send when it completes.</summary>
/// <param name="Ticket">The sync's ticket.</param>
/// <param name="TruncationCount">The log's truncation count. A later truncation invalidates the end
/// position.</param>
/// <param name="End">The end of the log that will be durable.</param>
/// <param name="Target">The recipient, or null for the replica itself.</param>
/// <param name="Message">The message, or null for none.</param>
internal sealed record PendingSync(
    long Ticket,
    int TruncationCount,
    long End,
    ProcessRef? Target,
    object? Message
);
