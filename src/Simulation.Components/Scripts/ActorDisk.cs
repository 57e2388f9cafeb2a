using Simulation.Histories;
using Simulation.Kernel.Storage;

namespace Simulation.Components.Scripts;

/// <summary>A call of <c>disk.put</c>, or of <c>disk.delete</c> if the value is nil.</summary>
/// <param name="Position">The position of its record in the log.</param>
internal sealed record DiskWrite(long Position, string Key, Value Value, ScriptSite Site, ActorOrigin Origin)
{
    public override string ToString() =>
        Value.IsNil
            ? $"disk.delete({ScriptCallText.Quote(Key)})"
            : $"disk.put({ScriptCallText.Quote(Key)}, {ScriptCallText.DescribeData(Value)})";
}

/// <summary>The keys and values of one replica, in a log on its disk. A crash keeps a prefix of the writes.</summary>
internal sealed class ActorDisk
{
    private const int CompactionSlackBytes = 64_000;
    private const int UnsyncedMax = 256;

    private readonly Disk _disk;
    private readonly DiskLog<(string Key, Value Value)> _log;
    private readonly Dictionary<string, Value> _values = new(StringComparer.Ordinal);
    private readonly Queue<(long Ticket, long End, Action Resume)> _syncs = [];
    private readonly Queue<DiskWrite> _unsynced;
    private long _logBytes;
    private long _liveBytes;

    /// <summary>Recovers the values from the disk.</summary>
    /// <param name="unsynced">The latest writes that no sync has covered. It outlives a crash, for reports.</param>
    public ActorDisk(Disk disk, Queue<DiskWrite> unsynced)
    {
        (_disk, _unsynced) = (disk, unsynced);
        _log = disk.OpenLog<(string Key, Value Value)>("values", size: one => SizeOf(one.Key, one.Value));
        _log.CutDamaged();
        foreach ((string key, Value value) in _log.Sound())
        {
            Apply(key, value);
        }

        Lost = [.. unsynced.Where(one => one.Position >= _log.End)];
        unsynced.Clear();
    }

    /// <summary>The latest of the unsynced writes that the last crash destroyed.</summary>
    public IReadOnlyList<DiskWrite> Lost { get; }

    public IEnumerable<string> Keys => _values.Keys.Order(StringComparer.Ordinal);

    public Value Get(string key) => _values.GetValueOrDefault(key);

    /// <summary>Writes a value, or deletes the key if the value is nil.</summary>
    public DiskWrite Put(string key, Value value, ScriptSite site, ActorOrigin origin)
    {
        var write = new DiskWrite(_log.End, key, value, site, origin);
        _unsynced.Enqueue(write);
        if (_unsynced.Count > UnsyncedMax)
        {
            _unsynced.Dequeue();
        }

        _log.Append((key, value));
        Apply(key, value);
        if (_logBytes > (2 * _liveBytes) + CompactionSlackBytes && _disk.MayCompact)
        {
            Compact();
        }

        return write;
    }

    /// <summary>Calls an action when all earlier writes are durable.</summary>
    public void Sync(Action resume) => _syncs.Enqueue((_disk.Sync(), _log.End, resume));

    public void OnSynced(long ticket)
    {
        while (_syncs.TryPeek(out var sync) && sync.Ticket <= ticket)
        {
            while (_unsynced.TryPeek(out DiskWrite? write) && write.Position < sync.End)
            {
                _unsynced.Dequeue();
            }

            _syncs.Dequeue().Resume();
        }
    }

    private static long SizeOf(string key, Value value) => Payload.Mark + Payload.Of(key, value);

    private void Compact()
    {
        long start = _log.End;
        foreach (string key in Keys)
        {
            _log.Append((key, _values[key]));
        }

        _log.TrimBefore(start);
        _logBytes = _liveBytes;
    }

    private void Apply(string key, Value value)
    {
        _logBytes += SizeOf(key, value);
        _liveBytes -= _values.Remove(key, out Value old) ? SizeOf(key, old) : 0;
        if (!value.IsNil)
        {
            _values[key] = value;
            _liveBytes += SizeOf(key, value);
        }
    }
}
