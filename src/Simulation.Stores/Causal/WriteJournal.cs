using Simulation.Kernel.Storage;
using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Causal;

/// <summary>
/// A causal replica's on-disk log. Local and remote writes are stored in order, so every write that survives
/// a crash has all its dependencies. A prefix that is durable on all replicas is replaced by a snapshot.
/// </summary>
internal sealed class WriteJournal
{
    private const int CompactionThreshold = 1_024;

    private readonly Disk _disk;
    private readonly int _replicaIndex;
    private readonly DiskCell<BaseImage> _snapshot;
    private readonly DiskLog<LoggedWrite> _log;
    private readonly VersionVector[] _durableByReplica;
    private readonly Queue<(long Ticket, VersionVector Covered)> _pendingSyncs = new();
    private VersionVector _writtenVector;
    private bool _isDirty;

    /// <summary>Opens the files, creating them on first start.</summary>
    public WriteJournal(Disk disk, int index, int size)
    {
        _disk = disk;
        _replicaIndex = index;
        _writtenVector = VersionVector.Empty(size);
        _snapshot = disk.OpenCell("base", new BaseImage(_writtenVector, []), image => image.PayloadBytes);
        _log = disk.OpenLog<LoggedWrite>("writes", isMirrored: true, size: write => write.PayloadBytes);
        _durableByReplica = [.. Enumerable.Repeat(VersionVector.Empty(size), size)];
    }

    /// <summary>The writes that would survive a crash.</summary>
    public VersionVector DurableVector => _durableByReplica[_replicaIndex];

    /// <summary>Restores the registers and write logs from disk.</summary>
    public void Recover(LastWriterWins registers, WriteLogs logs)
    {
        logs.Restore(_snapshot.Value.Applied);
        foreach (StampedWrite winner in _snapshot.Value.Winners)
        {
            registers.Merge(winner);
        }

        for (long position = _log.First; position < _log.End; position++)
        {
            logs.Receive(_log[position]);
            while (logs.TryTakeNext(out LoggedWrite logged))
            {
                registers.Merge(logged.Write);
            }
        }

        _writtenVector = logs.Visible;
        _durableByReplica[_replicaIndex] = _writtenVector;
    }

    /// <summary>Appends a local write, starts a sync and returns its ticket.</summary>
    public long Write(LoggedWrite write)
    {
        Append(write);
        return Sync();
    }

    /// <summary>Appends a write, which becomes durable with the next sync.</summary>
    public void Append(LoggedWrite write)
    {
        _log.Append(write);
        _writtenVector = _writtenVector.With(write.Origin, write.Count);
        _isDirty = true;
    }

    /// <summary>Replaces the snapshot with an image of all visible writes. The next sync makes it durable.</summary>
    public void Install(BaseImage image)
    {
        _snapshot.Value = image;
        _writtenVector = _writtenVector.Union(image.Applied);
        _isDirty = true;
    }

    /// <summary>Starts a sync if there are unsynced writes.</summary>
    public void SyncInBackground()
    {
        if (_isDirty)
        {
            Sync();
        }
    }

    /// <summary>Handles the completion of all syncs up to the given ticket.</summary>
    public void OnSynced(long ticket)
    {
        while (
            _pendingSyncs.TryPeek(out (long Ticket, VersionVector Covered) first) && first.Ticket <= ticket
        )
        {
            _durableByReplica[_replicaIndex] = first.Covered;
            _pendingSyncs.Dequeue();
        }
    }

    /// <summary>Records which writes are durable on another replica.</summary>
    public void SetPeerDurable(int index, VersionVector durable) => _durableByReplica[index] = durable;

    /// <summary>
    /// Replaces the log prefix that all replicas have with a snapshot, if the prefix is long enough.
    /// </summary>
    public void Compact(WriteLogs logs)
    {
        VersionVector everywhere = _durableByReplica.Aggregate((left, right) => left.Intersect(right));
        logs.Trim(everywhere);
        long end = _log.First;
        while (end < _log.End && _log[end].Count <= everywhere[_log[end].Origin])
        {
            end++;
        }

        if (end - _log.First < CompactionThreshold || !_disk.MayCompact)
        {
            return;
        }

        var image = new LastWriterWins();
        foreach (StampedWrite winner in _snapshot.Value.Winners)
        {
            image.Merge(winner);
        }

        VersionVector applied = _snapshot.Value.Applied;
        for (long position = _log.First; position < end; position++)
        {
            image.Merge(_log[position].Write);
            applied = applied.With(_log[position].Origin, _log[position].Count);
        }

        _snapshot.Value = new BaseImage(applied, [.. image.All]);
        _log.TrimBefore(end);
        _isDirty = true;
    }

    private long Sync()
    {
        _isDirty = false;
        long ticket = _disk.Sync();
        _pendingSyncs.Enqueue((ticket, _writtenVector));
        return ticket;
    }
}
