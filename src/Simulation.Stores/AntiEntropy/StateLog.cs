using Simulation.Kernel.Storage;

namespace Simulation.Stores.AntiEntropy;

/// <summary>
/// A replica's on-disk change log. When most entries are obsolete, the log is compacted to the current state.
/// </summary>
/// <typeparam name="T">A key with its value.</typeparam>
/// <param name="disk">The disk that holds the log.</param>
/// <param name="name">The file name.</param>
/// <param name="size">Returns the size of a change in bytes.</param>
internal sealed class StateLog<T>(Disk disk, string name, Func<T, long> size)
{
    private const int CompactionThreshold = 1_024;

    private readonly DiskLog<T> _log = disk.OpenLog(name, size: size);
    private bool _isDirty;

    /// <summary>Returns the undamaged changes in the order they were written.</summary>
    public IEnumerable<T> ReadUndamaged() => _log.Sound();

    public void Append(T change)
    {
        _log.Append(change);
        _isDirty = true;
    }

    /// <summary>Starts a sync of all written changes and returns its ticket.</summary>
    public long Sync()
    {
        _isDirty = false;
        return disk.Sync();
    }

    /// <summary>Compacts the log if it is mostly obsolete, then syncs any unsynced changes.</summary>
    public void SyncInBackground(int count, IEnumerable<T> state)
    {
        Compact(count, state);
        if (_isDirty)
        {
            Sync();
        }
    }

    /// <summary>Replaces the log with the current state if it is mostly obsolete.</summary>
    public void Compact(int count, IEnumerable<T> state)
    {
        if (_log.End - _log.First > CompactionThreshold + 4L * count && disk.MayCompact)
        {
            long end = _log.End;
            foreach (T entry in state)
            {
                _log.Append(entry);
            }

            _log.TrimBefore(end);
            _isDirty = true;
        }
    }
}
