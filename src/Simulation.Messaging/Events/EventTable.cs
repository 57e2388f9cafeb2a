namespace Simulation.Messaging.Events;

/// <summary>
/// Stores events in global order and by stream. The table is append-only, so replicas that agree can share
/// it, each seeing a prefix.
/// </summary>
internal sealed class EventTable
{
    private readonly Dictionary<string, EventStream> _streams = new(StringComparer.Ordinal);
    private readonly List<(EventStream Stream, int Place)> _globalOrder = [];
    private string? _cachedStreamName;
    private EventStream? _cachedStream;

    public long Count => _globalOrder.Count;

    /// <summary>All streams, ordered by name.</summary>
    public IEnumerable<EventStream> Streams =>
        _streams.Values.OrderBy(stream => stream.Name, StringComparer.Ordinal);

    /// <summary>The event at a global position.</summary>
    public (EventStream Stream, int Place) this[long position] => _globalOrder[(int)position];

    /// <summary>Returns a stream by name, or null if it has no events.</summary>
    public EventStream? Find(string stream)
    {
        // Cache the last lookup, because an append repeats it several times.
        if (!ReferenceEquals(stream, _cachedStreamName) || _cachedStream is null)
        {
            _cachedStreamName = stream;
            _streams.TryGetValue(stream, out _cachedStream);
        }

        return _cachedStream;
    }

    /// <summary>Returns whether an occupied position holds exactly this event.</summary>
    public bool Has(long position, string stream, in NewEvent expected)
    {
        (EventStream there, int place) = this[position];
        return there.Name == stream && there.AsAppended(place) == expected;
    }

    /// <summary>Appends an event.</summary>
    public void Add(string name, in NewEvent added)
    {
        if (Find(name) is not { } stream)
        {
            stream = new EventStream(name, isSnapshot: added.Kind == EventKind.Snapshot);
            _streams.Add(name, stream);
        }

        _globalOrder.Add((stream, stream.Count));
        stream.Add(added, Count - 1);
    }

    /// <summary>Copies a prefix of the events into a new table.</summary>
    public EventTable CopyFirst(long count)
    {
        var copy = new EventTable();
        foreach ((EventStream stream, int place) in _globalOrder.Take((int)count))
        {
            copy.Add(stream.Name, stream.AsAppended(place));
        }

        return copy;
    }
}
