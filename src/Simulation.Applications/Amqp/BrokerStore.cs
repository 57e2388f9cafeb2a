using Simulation.Applications.Amqp.Routing;
using Simulation.Components.Queues;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;

namespace Simulation.Applications.Amqp;

/// <summary>Keeps a broker's durable definitions and messages in a log on the simulated disk.</summary>
internal sealed class BrokerStore
{
    /// <summary>The log is compacted when it exceeds twice the number of live values by this many records.</summary>
    private const int GarbageMax = 4_096;

    private readonly Disk _disk;
    private readonly DiskLog<(long Id, object? Value)> _log;
    private readonly SortedDictionary<long, object> _live = [];
    private readonly Queue<(long Ticket, Action Action)> _waiting = new();
    private readonly List<(long Id, object? Value)> _buffer = [];
    private readonly List<Action> _unflushed = [];
    private long _lastTicket;

    public BrokerStore(Disk disk, ProcessRef owner)
    {
        _disk = disk;
        _log = disk.OpenLog<(long Id, object? Value)>("broker", size: record =>
            (record.Value as StoredMessage)?.Held.Message.BodyBytes ?? 0
        );
        foreach ((long id, object? value) in _log.Sound())
        {
            Apply(id, value);
        }

        PageCache = PageCache<StoredMessage>.Of(disk, owner);
        foreach ((long id, StoredMessage? before) in PageCache.Undone)
        {
            Buffer(id, before);
        }

        AfterSync(PageCache.Undone.Clear);
    }

    /// <summary>The recent changes to classic queues.</summary>
    public PageCache<StoredMessage> PageCache { get; }

    /// <summary>The stored values in the order of their IDs.</summary>
    public IReadOnlyList<object> Values => [.. _live.Values];

    /// <summary>Whether there are writes for which no sync has been started.</summary>
    public bool IsDirty => _buffer.Count > 0;

    /// <summary>Whether a reply or a quorum queue needs a <see cref="Flush"/> at the end of this event.</summary>
    public bool IsUrgent { get; private set; }

    /// <inheritdoc cref="IBrokerNode.Store"/>
    public void Write(long id, object? value)
    {
        object? before = _live.GetValueOrDefault(id);
        IsUrgent |= (value ?? before) is StoredMessage { Queue.IsQuorum: true };
        if ((value ?? before) is StoredMessage { Queue.IsQuorum: false })
        {
            PageCache.Write(id, (StoredMessage?)before, (StoredMessage?)value);
        }

        Buffer(id, value);
    }

    /// <summary>Appends the buffered writes to the log, and starts a sync.</summary>
    public void Flush()
    {
        if (IsDirty)
        {
            // Deletions go last, so that a torn write cannot lose a message that moves between queues.
            Array.ForEach([.. _buffer.OrderBy(record => record.Value is null)], _log.Append);
            _buffer.Clear();
            Compact();
            _lastTicket = _disk.Sync();
        }

        _unflushed.ForEach(action => _waiting.Enqueue((_lastTicket, action)));
        _unflushed.Clear();
        IsUrgent = false;
        RunSynced();
    }

    /// <inheritdoc cref="IBrokerNode.AfterSync"/>
    public void AfterSync(Action action)
    {
        _unflushed.Add(action);
        IsUrgent = true;
    }

    /// <summary>Calls the actions whose writes have become durable.</summary>
    public void RunSynced()
    {
        while (_waiting.Count > 0 && _waiting.Peek().Ticket <= _disk.SyncedTicket)
        {
            _waiting.Dequeue().Action();
        }
    }

    private void Buffer(long id, object? value)
    {
        if (Apply(id, value))
        {
            _buffer.Add((id, value));
        }
    }

    /// <summary>Updates the live values, and returns whether they have changed.</summary>
    private bool Apply(long id, object? value)
    {
        if (value is null)
        {
            return _live.Remove(id);
        }

        _live[id] = value;
        return true;
    }

    private void Compact()
    {
        long end = _log.End;
        if (end - _log.First > 2 * _live.Count + GarbageMax && _disk.MayCompact)
        {
            foreach ((long id, object value) in _live)
            {
                _log.Append((id, value));
            }

            _log.TrimBefore(end);
        }
    }
}
