namespace Simulation.Components.Events;

/// <summary>
/// Events in one order, and the same ones by stream. Nothing is ever changed or removed, so that one table serves all
/// replicas that agree: each has so many of its first events.
/// </summary>
internal sealed class EventTable
{
    private readonly Dictionary<string, EventStream> _streams = new(StringComparer.Ordinal);
    private readonly List<(EventStream Stream, int Place)> _order = [];
    private string? _foundName;
    private EventStream? _found;

    /// <summary>How many events there are.</summary>
    public long Count => _order.Count;

    /// <summary>All streams, in the order of their names.</summary>
    public IEnumerable<EventStream> Streams =>
        _streams.Values.OrderBy(stream => stream.Name, StringComparer.Ordinal);

    /// <summary>The event at a position in the order of all.</summary>
    public (EventStream Stream, int Place) this[long position] => _order[(int)position];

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

    /// <summary>Whether this very event stands at a position that is taken.</summary>
    public bool Has(long position, string stream, in NewEvent asked)
    {
        (EventStream there, int place) = this[position];
        return there.Name == stream && there.AsAppended(place) == asked;
    }

    /// <summary>Adds an event behind all others.</summary>
    public void Add(string name, in NewEvent added)
    {
        if (Find(name) is not { } stream)
        {
            stream = new EventStream(name, isSnapshot: added.Kind == EventKind.Snapshot);
            _streams.Add(name, stream);
        }

        _order.Add((stream, stream.Count));
        stream.Add(added, Count - 1);
    }

    /// <summary>A table of its own with the first so many events.</summary>
    public EventTable CopyFirst(long count)
    {
        var copy = new EventTable();
        foreach ((EventStream stream, int place) in _order.Take((int)count))
        {
            copy.Add(stream.Name, stream.AsAppended(place));
        }

        return copy;
    }
}
