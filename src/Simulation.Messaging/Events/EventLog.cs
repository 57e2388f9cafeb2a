using Simulation.Components.Stores;
using Simulation.Histories;

namespace Simulation.Messaging.Events;

/// <summary>A replica's copy of all events, which checks and applies appends.</summary>
/// <param name="shared">The table shared with other replicas. It is copied if this replica diverges.</param>
internal sealed class EventLog(EventTable shared)
{
    private const string SnapshotPrefix = "snapshot/";

    private EventTable _table = shared;

    /// <summary>The number of events.</summary>
    public long Count { get; private set; }

    /// <summary>The last command of each stream except snapshot streams, ordered by stream name.</summary>
    public IEnumerable<(string Stream, int Operation)> LastWrites =>
        from stream in _table.Streams
        let version = VersionOf(stream)
        where version > 0 && !stream.IsSnapshot
        select (stream.Name, stream[version - 1].Id.Operation);

    /// <summary>The event at a global position.</summary>
    public (EventStream Stream, int Place) this[long position] => _table[position];

    /// <summary>Returns the name of a stream's snapshot stream.</summary>
    public static string SnapshotStreamOf(string stream) => SnapshotPrefix + stream;

    /// <summary>
    /// Returns a stream's events, or null if the caller has seen more than this replica has.
    /// </summary>
    /// <param name="name">The stream name.</param>
    /// <param name="seen">The number of events to skip, or null to return only the last event.</param>
    public EventSlice? Read(string name, int? seen)
    {
        EventStream? stream = _table.Find(name);
        int version = VersionOf(stream);
        int from = seen ?? Math.Max(0, version - 1);
        return from > version ? null : stream?.Slice(from, version) ?? new EventSlice([], [], 0, 0);
    }

    /// <summary>
    /// Returns the reply to an append that is a duplicate or can never succeed, and null for any other.
    /// </summary>
    public EventReply? FindKnownReply(AppendEvents append) => FindKnownReply(append, out _);

    /// <summary>Appends events unless they are duplicates or the expected version does not match.</summary>
    public EventReply Append(AppendEvents append)
    {
        if (FindKnownReply(append, out int version) is { } known)
        {
            return known;
        }

        if (append.Expected > version)
        {
            return new EventReply.WrongVersion(append.Call);
        }

        foreach (ref readonly NewEvent one in append.Events.AsSpan())
        {
            if (Count < _table.Count && !_table.Has(Count, append.Stream, one))
            {
                // The replicas have diverged, which can happen if disks lose synced writes.
                _table = _table.CopyFirst(Count);
            }

            if (Count == _table.Count)
            {
                _table.Add(append.Stream, one);
            }

            Count++;
        }

        return new EventReply.Appended(append.Call, version, Count - 1, IsRepeated: false);
    }

    /// <summary>Returns the change feed from a position, without snapshots.</summary>
    public ChangesReply ReadChanges(ChangesRequest request)
    {
        List<Change> changes = [];
        long next = Math.Min(request.From, Count);
        for (; next < Count && changes.Count < request.Limit; next++)
        {
            (EventStream stream, int place) = _table[next];
            if (!stream.IsSnapshot)
            {
                Value state = stream.Slice(0, place + 1).FoldOnto(Value.Nil);
                changes.Add(
                    new Change(next, stream.Name, state, stream[place].Id.Operation)
                    {
                        IsOfNewVersion = stream[place].IsOfNewVersion,
                    }
                );
            }
        }

        return new ChangesReply(request.Call, changes, Math.Max(next, request.From), Count, IsWhole: false);
    }

    private int VersionOf(EventStream? stream) => stream?.CountBefore(Count) ?? 0;

    private EventReply? FindKnownReply(AppendEvents append, out int version)
    {
        EventStream? stream = _table.Find(append.Stream);
        version = VersionOf(stream);
        if (stream?.IndexOf(append.Events[0].Id, version) is { } place)
        {
            long position = stream[place + append.Events.Length - 1].Position;
            return new EventReply.Appended(append.Call, place, position, IsRepeated: true);
        }

        return append.Expected < version ? new EventReply.WrongVersion(append.Call) : null;
    }
}
