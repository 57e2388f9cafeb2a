using Simulation.Histories;

namespace Simulation.Messaging.Events;

/// <summary>An event stored in a stream.</summary>
/// <param name="Id">The event ID.</param>
/// <param name="Kind">The event type.</param>
/// <param name="Position">The zero-based global position.</param>
/// <param name="Begin">The index of the first event that the resulting state depends on.</param>
/// <param name="BytesBefore">The total size of the earlier events in the stream.</param>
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

    /// <summary>The highest command number in the stream up to and including this event.</summary>
    public int OperationMax { get; init; }
}

/// <summary>
/// A contiguous range of a stream's events. Streams are append-only, so a slice can share their arrays and
/// remain immutable.
/// </summary>
/// <param name="events">The stream's events, at least up to the end of the slice.</param>
/// <param name="payloads">The payloads of those events.</param>
/// <param name="from">The index of the first event.</param>
/// <param name="end">The index after the last event.</param>
internal readonly struct EventSlice(StoredEvent[] events, Value[] payloads, int from, int end)
{
    /// <summary>The index of the first event.</summary>
    public int From => from;

    /// <summary>The stream version after the last event.</summary>
    public int End => end;

    public int Count => end - from;

    /// <summary>The payload of the last event.</summary>
    public Value LastPayload => payloads[end - 1];

    /// <summary>The command of the last event, or <see cref="Applied.Nothing"/> if there is none.</summary>
    public int LastOperation => end == 0 ? Applied.Nothing : events[end - 1].Id.Operation;

    /// <summary>The number of events that use the new schema version.</summary>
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

    /// <summary>The size of the events in a message, set by the stream.</summary>
    public long SizeBytes { get; init; }

    /// <summary>Returns this slice with a different end and no message size.</summary>
    public EventSlice UpTo(int other) => new(events, payloads, from, other);

    /// <summary>Applies the events to a state and returns the result.</summary>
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

    public override string ToString() => end - from == 1 ? "1 event" : $"{end - from} events";
}
