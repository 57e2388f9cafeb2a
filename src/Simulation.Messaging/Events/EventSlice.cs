using Simulation.Histories;

namespace Simulation.Components.Events;

/// <summary>An event in its stream.</summary>
/// <param name="Id">Its name.</param>
/// <param name="Kind">What it says.</param>
/// <param name="Position">Its place in the order of all events, from 0.</param>
/// <param name="Begin">The first event that the state after it rests on.</param>
/// <param name="BytesBefore">What the events before it take.</param>
internal readonly record struct StoredEvent(
    EventId Id,
    EventKind Kind,
    long Position,
    int Begin,
    long BytesBefore
)
{
    /// <inheritdoc cref="NewEvent.IsOfNewVersion"/>
    public bool IsOfNewVersion { get; init; }

    /// <summary>The highest command among this event and those before it.</summary>
    public int OperationMax { get; init; }
}

/// <summary>
/// Some events of a stream that follow on each other. Streams only grow, so that the slice shares their memory and
/// still never changes.
/// </summary>
/// <param name="events">At least the events up to the end.</param>
/// <param name="payloads">What they carry.</param>
/// <param name="from">The first event.</param>
/// <param name="end">The event behind the last.</param>
internal readonly struct EventSlice(StoredEvent[] events, Value[] payloads, int from, int end)
{
    /// <summary>How many events come before.</summary>
    public int From => from;

    /// <summary>How many events the stream has up to the last one.</summary>
    public int End => end;

    /// <summary>How many there are.</summary>
    public int Count => end - from;

    /// <summary>What the last event carries.</summary>
    public Value Last => payloads[end - 1];

    /// <summary>The command that the last event comes from; <see cref="Applied.Nothing"/> where there is
    /// none.</summary>
    public int LastOperation => end == 0 ? Applied.Nothing : events[end - 1].Id.Operation;

    /// <summary>How many are of the version that applications go over to.</summary>
    public int NewVersionCount
    {
        get
        {
            int count = 0;
            for (int place = from; place < end; place++)
            {
                count += events[place].IsOfNewVersion ? 1 : 0;
            }

            return count;
        }
    }

    /// <summary>What they take of a message, as their stream tells when it hands them out.</summary>
    public long SizeBytes { get; init; }

    /// <summary>The same, up to an event, for whoever has them already.</summary>
    public EventSlice UpTo(int other) => new(events, payloads, from, other);

    /// <summary>The state after them.</summary>
    /// <param name="before">The state before them.</param>
    public Value FoldOnto(Value before)
    {
        if (Count == 0)
        {
            return before;
        }

        StoredEvent last = events[end - 1];
        if (last.Kind == EventKind.Set)
        {
            return payloads[end - 1];
        }

        if (last.Begin == 0 && from == 0)
        {
            return Value.OfFirst(payloads, end);
        }

        ReadOnlySpan<Value> known = last.Begin < from ? before.Items : default;
        int first = Math.Max(last.Begin, from);
        return Value.Of([.. known, .. payloads.AsSpan(first, end - first)]);
    }
}
