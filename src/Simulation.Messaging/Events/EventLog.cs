using Simulation.Components.Transactions.Shards;
using Simulation.Histories;

namespace Simulation.Components.Events;

/// <summary>A replica's copy of all events, which decides by itself what is appended.</summary>
/// <param name="shared">Where it keeps them, until it appends another event than a replica before it did.</param>
internal sealed class EventLog(EventTable shared)
{
    private const string SnapshotMark = "snapshot/";

    private EventTable _table = shared;

    /// <summary>How many events there are.</summary>
    public long Count { get; private set; }

    /// <summary>Each stream but those of snapshots with the command of its last event, in the order of names.</summary>
    public IEnumerable<(string Stream, int Operation)> LastWrites =>
        from stream in _table.Streams
        let version = VersionOf(stream)
        where version > 0 && !stream.IsSnapshot
        select (stream.Name, stream[version - 1].Id.Operation);

    /// <summary>The event at a position in the order of all.</summary>
    public (EventStream Stream, int Place) this[long position] => _table[position];

    /// <summary>The stream that says what another one came to.</summary>
    public static string SnapshotsOf(string stream) => SnapshotMark + stream;

    /// <summary>The events of a stream; null where whoever asks has seen more than are here.</summary>
    /// <param name="name">The stream.</param>
    /// <param name="seen">How many to leave out; null for all but the last.</param>
    public EventSlice? Read(string name, int? seen)
    {
        EventStream? stream = _table.Find(name);
        int version = VersionOf(stream);
        int from = seen ?? Math.Max(0, version - 1);
        return from > version ? null : stream?.Slice(from, version) ?? new EventSlice([], [], 0, 0);
    }

    /// <summary>
    /// What is known of an append without making it: that it was made, or can never be made, since streams only grow.
    /// </summary>
    public EventReply? AnswerOf(AppendEvents append) => AnswerOf(append, out _);

    /// <summary>Appends events, unless they are there or others are where they were expected to be.</summary>
    public EventReply Append(AppendEvents append)
    {
        if (AnswerOf(append, out int version) is { } known)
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
                // Replicas disagree, as they may when disks have lost what they had promised to keep.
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

    /// <summary>What the events from one on have changed, for whoever follows; snapshots change nothing.</summary>
    public ChangesReply Tell(ChangesRequest request)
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

    private EventReply? AnswerOf(AppendEvents append, out int version)
    {
        EventStream? stream = _table.Find(append.Stream);
        version = VersionOf(stream);
        if (stream?.PlaceOf(append.Events[0].Id, version) is { } place)
        {
            long position = stream[place + append.Events.Length - 1].Position;
            return new EventReply.Appended(append.Call, place, position, IsRepeated: true);
        }

        return append.Expected < version ? new EventReply.WrongVersion(append.Call) : null;
    }
}
