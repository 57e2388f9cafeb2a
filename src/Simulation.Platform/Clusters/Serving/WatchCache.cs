using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Serving;

/// <summary>
/// Serves lists and watches for an API server. Holds the objects, the watchers, and the changes since the
/// second most recent compaction.
/// </summary>
internal sealed class WatchCache(SimDuration compaction)
{
    private readonly Queue<ObjectChange> _history = new();
    private readonly Dictionary<Selection, List<Watcher>> _watchers = [];
    private readonly Dictionary<Connection, Watcher> _watcherByConnection = [];
    private readonly List<Watcher> _watchersToFlush = [];
    private SimTime _compactAt = SimTime.Zero + compaction;
    private long _nextCompactionRevision;
    private long _compactedRevision;
    private int _lastWatcherId;

    public ObjectTable Objects { get; } = new();

    /// <summary>The revision that the cache has reached.</summary>
    public long Revision { get; private set; }

    /// <summary>Replaces the cache with a snapshot. There must be no watchers.</summary>
    public void Restore(ObjectSnapshot snapshot)
    {
        Objects.Clear();
        _history.Clear();
        Revision = _nextCompactionRevision = _compactedRevision = snapshot.Revision;
        foreach (ClusterObject one in snapshot.Objects)
        {
            Objects.Put(one);
        }
    }

    /// <summary>Applies a change and buffers it for watchers until <see cref="Flush"/> is called.</summary>
    public void Apply(ObjectChange change, SimTime now)
    {
        Compact(now);
        Objects.Apply(change);
        Revision = change.Revision;
        _history.Enqueue(change);
        ClusterObject one = change.Object;
        Buffer(new Selection(one.Kind), change);
        if (one is Pod { Node: { } node })
        {
            Buffer(new Selection(one.Kind, node), change);
        }
    }

    /// <summary>Sends the buffered changes to their watchers.</summary>
    public void Flush()
    {
        foreach (Watcher watcher in _watchersToFlush)
        {
            watcher.Connection.Send(new WatchEvents([.. watcher.BufferedChanges]));
            watcher.BufferedChanges.Clear();
        }

        _watchersToFlush.Clear();
    }

    /// <summary>Sends the selected objects and starts a watch.</summary>
    public void SendList(Connection connection, IReadOnlyList<Selection> selections)
    {
        connection.Send(new ListResponse(Revision, Select(selections)));
        AddWatcher(connection, selections);
    }

    /// <summary>Resumes a watch from a revision. Returns false if that revision has been compacted.</summary>
    public bool TryResume(Connection connection, IReadOnlyList<Selection> selections, long since)
    {
        if (since < _compactedRevision)
        {
            return false;
        }

        ObjectChange[] missed =
        [
            .. _history.Where(change =>
                change.Revision > since && selections.Any(selection => selection.Matches(change.Object))
            ),
        ];
        if (missed.Length > 0)
        {
            connection.Send(new WatchEvents(missed));
        }

        AddWatcher(connection, selections);
        return true;
    }

    /// <summary>Returns the number of objects that a list has to scan.</summary>
    public int CountObjects(IReadOnlyList<Selection> selections) =>
        selections.Sum(selection => Objects.OfKind(selection.Kind).Count);

    /// <summary>Removes a client's watch.</summary>
    public void RemoveWatcher(Connection connection)
    {
        if (_watcherByConnection.Remove(connection, out Watcher? watcher))
        {
            _watchersToFlush.Remove(watcher);
            foreach (Selection selection in watcher.Selections)
            {
                _watchers[selection].Remove(watcher);
            }
        }
    }

    /// <summary>Closes all watch connections, oldest first, and returns their number.</summary>
    public int CloseWatches()
    {
        Connection[] open =
        [
            .. _watcherByConnection.Values.OrderBy(one => one.Number).Select(one => one.Connection),
        ];
        foreach (Connection connection in open)
        {
            RemoveWatcher(connection);
            connection.Close();
        }

        return open.Length;
    }

    private ClusterObject[] Select(IReadOnlyList<Selection> selections) =>
        [.. selections.SelectMany(selection => Objects.OfKind(selection.Kind).Where(selection.Matches))];

    private void AddWatcher(Connection connection, IReadOnlyList<Selection> selections)
    {
        RemoveWatcher(connection);
        var watcher = new Watcher(connection, selections, ++_lastWatcherId);
        _watcherByConnection.Add(connection, watcher);
        foreach (Selection selection in selections)
        {
            if (!_watchers.TryGetValue(selection, out List<Watcher>? watchers))
            {
                _watchers.Add(selection, watchers = []);
            }

            watchers.Add(watcher);
        }
    }

    private void Buffer(Selection selection, ObjectChange change)
    {
        if (!_watchers.TryGetValue(selection, out List<Watcher>? watchers))
        {
            return;
        }

        foreach (Watcher watcher in watchers)
        {
            if (watcher.BufferedChanges.Count == 0)
            {
                _watchersToFlush.Add(watcher);
            }

            watcher.BufferedChanges.Add(change);
        }
    }

    /// <summary>Discards the changes from before the previous compaction.</summary>
    private void Compact(SimTime now)
    {
        if (now < _compactAt)
        {
            return;
        }

        while (_history.TryPeek(out ObjectChange? oldest) && oldest.Revision <= _nextCompactionRevision)
        {
            _history.Dequeue();
        }

        _compactedRevision = _nextCompactionRevision;
        _nextCompactionRevision = Revision;
        _compactAt = now + compaction;
    }

    private sealed class Watcher(Connection connection, IReadOnlyList<Selection> selections, int number)
    {
        public Connection Connection => connection;

        public IReadOnlyList<Selection> Selections => selections;

        public int Number => number;

        public List<ObjectChange> BufferedChanges { get; } = [];
    }
}
