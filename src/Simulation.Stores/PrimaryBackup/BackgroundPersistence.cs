using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Saves and restores the data of a replica whose writes do not wait for the disk.</summary>
/// <remarks>
/// Without <see cref="Persistence.Log"/>, the journal represents memory, so a restart replaces it. Source: Redis 7.0,
/// <c>serverCron</c> and <c>finishShutdown</c> in server.c, and <c>flushAppendOnlyFile</c> in aof.c.
/// </remarks>
internal sealed class BackgroundPersistence
{
    private static readonly SimDuration SaveCheckInterval = 1.Seconds;

    private readonly IProcessContext _context;
    private readonly PrimaryBackupOptions _options;
    private readonly ReplicaJournal _journal;
    private readonly DiskCell<SavedData> _file;
    private (SimTime Time, long End, int TruncationCount) _lastSave;

    public BackgroundPersistence(GroupMember self)
    {
        (_context, _options, _journal) = (self.Context, self.Options, self.Journal);
        _file = _context.Disk.OpenCell("saved", new SavedData(StateSnapshot.Empty, []), saved =>
            saved.State.SizeBytes
        );
        MarkSaved();
        if (!_options.WaitsForDisk)
        {
            DesignLimits.AssumePower(_context.Address);
        }

        if (_options is { Persistence: Persistence.Log, SyncInterval: { } interval })
        {
            Repeat("sync", interval, SyncLog);
        }
        else if (_options.Persistence == Persistence.Snapshots)
        {
            Repeat("save", SaveCheckInterval, SaveIfDue);
        }
    }

    /// <summary>The number of records since the last snapshot, without the epoch markers.</summary>
    private long UnsavedWrites =>
        _journal.End
        - _lastSave.End
        - _journal.History.ToArray().Count(epoch => epoch.Start >= _lastSave.End);

    /// <summary>Discards the data that was only in memory before a restart.</summary>
    public void Restore()
    {
        if (_options.Persistence != Persistence.Log)
        {
            _journal.Install(_file.Value.State);
            Array.ForEach(_file.Value.Unapplied, _journal.Append);
            MarkSaved();
        }
    }

    /// <summary>Writes a snapshot if the replica uses snapshots. It is durable after the next sync.</summary>
    public void Save()
    {
        if (_options.Persistence == Persistence.Snapshots)
        {
            _file.Value = new SavedData(
                _journal.ToSnapshot(),
                [.. _journal.RecordsBetween(_journal.AppliedCount, _journal.End)]
            );
            MarkSaved();
        }
    }

    private void MarkSaved() => _lastSave = (_context.Now, _journal.End, _journal.TruncationCount);

    private void SaveIfDue()
    {
        // A Redis replica that diverges gets a full copy, which replaces its snapshot file.
        if (
            _journal.TruncationCount != _lastSave.TruncationCount
            || _options.SavePoints.Any(point =>
                _context.Now - _lastSave.Time > point.After && UnsavedWrites >= point.Writes
            )
        )
        {
            Save();
            _context.Disk.Sync();
        }
    }

    private void SyncLog()
    {
        if (_context.Disk.HasRecordsToSync)
        {
            _context.Disk.Sync();
        }
    }

    private void Repeat(string name, SimDuration interval, Action action)
    {
        void OnDue(ProcessTimer timer)
        {
            timer.Set(interval);
            action();
        }

        _context.CreateTimer(name, OnDue).Set(interval);
    }

    /// <summary>A snapshot and the records that the replica had received but not yet applied.</summary>
    private sealed record SavedData(StateSnapshot State, LogRecord[] Unapplied);
}
