using Simulation.Components.Transactions.Shards;
using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Components.Events;

/// <summary>
/// All events in one order, and the same ones by stream: what replicas agree on. Nothing is ever changed or removed.
/// </summary>
internal sealed class EventLog
{
    private const string SnapshotMark = "snapshot/";

    private readonly Dictionary<string, EventStream> _streams = new(StringComparer.Ordinal);
    private readonly List<(EventStream Stream, int Place)> _order = [];
    private string? _foundName;
    private EventStream? _found;

    /// <summary>How many events there are.</summary>
    public long Count => _order.Count;

    /// <summary>The stream that says what another one came to.</summary>
    public static string SnapshotsOf(string stream) => SnapshotMark + stream;

    /// <summary>The stream of a name; null before its first event.</summary>
    public EventStream? Find(string stream)
    {
        // An append asks for its stream several times in a row.
        if (!ReferenceEquals(stream, _foundName) || _found is null)
        {
            _foundName = stream;
            _streams.TryGetValue(stream, out _found);
        }

        return _found;
    }

    /// <summary>The events of a stream that an application asks for; null where it has seen more than are
    /// here.</summary>
    public EventSlice? Read(ReadStream read)
    {
        EventStream? stream = Find(read.Stream);
        int count = stream?.Count ?? 0;
        int from = read.From ?? Math.Max(0, count - 1);
        return from > count ? null : stream?.From(from) ?? new EventSlice([], [], 0, 0);
    }

    /// <summary>
    /// What is known of an append without making it: that it was made, or can never be made, since streams only grow.
    /// </summary>
    public EventReply? AnswerOf(AppendEvents append)
    {
        EventStream? stream = Find(append.Stream);
        if (stream?.PlaceOf(append.Events[0].Id) is { } place)
        {
            long position = stream[place + append.Events.Length - 1].Position;
            return new EventReply.Appended(append.Call, place, position, IsRepeated: true);
        }

        return append.Expected < (stream?.Count ?? 0) ? new EventReply.WrongVersion(append.Call) : null;
    }

    /// <summary>Appends events, unless they are there or others are where they were expected to be.</summary>
    public EventReply Append(AppendEvents append)
    {
        if (AnswerOf(append) is { } known)
        {
            return known;
        }

        EventStream? stream = Find(append.Stream);
        if (stream is null)
        {
            stream = new EventStream(append.Stream, isSnapshot: append.Events[0].Kind == EventKind.Snapshot);
            _streams.Add(append.Stream, stream);
        }

        int before = stream.Count;
        if (append.Expected > before)
        {
            return new EventReply.WrongVersion(append.Call);
        }

        foreach (NewEvent one in append.Events)
        {
            _order.Add((stream, stream.Count));
            stream.Add(one, Count - 1);
        }

        return new EventReply.Appended(append.Call, before, Count - 1, IsRepeated: false);
    }

    /// <summary>What the events from one on have changed, for whoever follows; snapshots change nothing.</summary>
    public ChangesReply Tell(ChangesRequest request)
    {
        List<Change> changes = [];
        long next = Math.Min(request.From, Count);
        for (; next < Count && changes.Count < request.Limit; next++)
        {
            (EventStream stream, int place) = _order[(int)next];
            if (!stream.IsSnapshot)
            {
                Value state = stream.From(0).UpTo(place + 1).FoldOnto(Value.Nil);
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
}

/// <summary>The events of one stream.</summary>
internal sealed class EventStream(string name, bool isSnapshot)
{
    private StoredEvent[] _events = new StoredEvent[4];
    private Value[] _payloads = new Value[4];
    private int _operationMin = int.MaxValue;
    private int _operationMax = int.MinValue;
    private StoredEvent _last;
    private long _sizeBytes;

    /// <summary>What it is called.</summary>
    public string Name { get; } = name;

    /// <summary>Whether it says what another stream came to.</summary>
    public bool IsSnapshot { get; } = isSnapshot;

    /// <summary>How many events it has: its version.</summary>
    public int Count { get; private set; }

    private int Grown => Math.Max(32, Count * 2);

    /// <summary>The event at a place, from 0.</summary>
    public StoredEvent this[int place] => _events[place];

    /// <summary>Where an event is; null when it is not there.</summary>
    /// <remarks>Commands come roughly in the order of their numbers, so that the search is short.</remarks>
    public int? PlaceOf(EventId id)
    {
        if (id.Operation < _operationMin || id.Operation > _operationMax)
        {
            return null;
        }

        for (int place = Count - 1; place >= 0 && _events[place].OperationMax >= id.Operation; place--)
        {
            if (_events[place].Id == id)
            {
                return place;
            }
        }

        return null;
    }

    /// <summary>All from one on.</summary>
    /// <param name="place">At most how many there are.</param>
    public EventSlice From(int place) =>
        new(_events, _payloads, place, Count)
        {
            SizeBytes = place == Count ? 0 : _sizeBytes - (place == 0 ? 0 : _events[place].BytesBefore),
        };

    /// <summary>Adds an event that is not there.</summary>
    public void Add(in NewEvent added, long position)
    {
        if (Count == _events.Length)
        {
            // Slices keep the arrays that they have.
            Array.Resize(ref _events, Grown);
            Array.Resize(ref _payloads, Grown);
        }

        StoredEvent last = _last;
        bool isFollowing = Count > 0 && added.Kind == EventKind.Added && last.Kind == EventKind.Added;
        _operationMin = Math.Min(_operationMin, added.Id.Operation);
        _operationMax = Math.Max(_operationMax, added.Id.Operation);
        Invariant.That(Count == 0 || position > last.Position);
        _payloads[Count] = added.Payload;
        _events[Count] = _last = new StoredEvent(
            added.Id,
            added.Kind,
            position,
            isFollowing ? last.Begin : Count,
            _sizeBytes
        )
        {
            IsOfNewVersion = added.IsOfNewVersion,
            OperationMax = _operationMax,
        };
        _sizeBytes += added.SizeBytes;
        Count++;
    }
}
