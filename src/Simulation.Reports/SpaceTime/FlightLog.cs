using System.Runtime.InteropServices;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Traces;

namespace Simulation.Reports.SpaceTime;

/// <summary>Matches send records with their delivery or drop records.</summary>
/// <remarks>
/// Trace records have no message ids, so identical messages between two processes are matched in FIFO order.
/// Messages sent before the log starts are ignored.
/// </remarks>
internal sealed class FlightLog
{
    private readonly Func<Flight, Relevance?> _admit;
    private readonly Shortlist<Entry> _kept;

    /// <summary>
    /// The messages in flight, including those that are not kept, because their deliveries would otherwise be
    /// attributed to identical messages. A kept message stays after it ends, so that its duplicates are recognized.
    /// </summary>
    private readonly Dictionary<(string Source, string Target, string Words), Queue<Entry>> _inFlight = [];
    private long _position;
    private int _keptInFlight;

    /// <summary>Creates a log that keeps every message.</summary>
    public FlightLog()
        : this(_ => new Relevance(0, 0), int.MaxValue) { }

    /// <summary>Creates a log that keeps only the most relevant messages.</summary>
    /// <param name="admit">Called once for each message. Returns its relevance, or null to omit it.</param>
    /// <param name="capacity">The maximum number of messages of one rank.</param>
    internal FlightLog(Func<Flight, Relevance?> admit, int capacity) =>
        (_admit, _kept) = (admit, new Shortlist<Entry>(capacity));

    /// <summary>The messages, in send order.</summary>
    public IReadOnlyList<Flight> Flights =>
        [.. _kept.Items.OrderBy(entry => entry.First.Position).Select(entry => entry.Flight)];

    /// <summary>The records of the kept messages, in no particular order.</summary>
    internal IEnumerable<NumberedLine> Records =>
        _kept.Items.SelectMany(entry => (NumberedLine[])[entry.First, entry.Last ?? entry.First]);

    /// <summary>Whether the log has overflowed, and every kept message was delivered or dropped.</summary>
    internal bool IsFullAndSettled => _kept.HasOverflowed && _keptInFlight == 0;

    /// <summary>Processes a trace record. Records that are not about messages are ignored.</summary>
    public void Take(TraceLine line) => Take(new NumberedLine(_position++, line));

    /// <inheritdoc cref="Take(TraceLine)"/>
    internal void Take(NumberedLine record)
    {
        if (record.Line is not { Source: { } source, Target: { } target } line)
        {
            return;
        }

        switch (line.Kind)
        {
            case TraceKind.Sent:
                Entry sent = new(new Flight(source, target, line.Detail, line.Time), record);
                (CollectionsMarshal.GetValueRefOrAddDefault(_inFlight, sent.Key, out _) ??= new(1)).Enqueue(
                    sent
                );
                Offer(sent);
                break;
            case TraceKind.Delivered:
                EndFlight((source, target, line.Detail), record, FlightEnd.Delivered, "");
                break;
            case TraceKind.Dropped:
                Drop(source, target, record);
                break;
            default:
                break;
        }
    }

    private void Offer(Entry entry)
    {
        if (_admit(entry.Flight) is not { } relevance)
        {
            return;
        }

        entry.IsKept = true;
        _keptInFlight += entry.Last is null ? 1 : 0;
        if (_kept.Add(entry, relevance) is not { } displaced)
        {
            return;
        }

        displaced.IsKept = false;
        if (displaced.Last is null)
        {
            _keptInFlight--;
        }
        else if (_inFlight.TryGetValue(displaced.Key, out Queue<Entry>? queue))
        {
            RemoveIfUnneeded(queue);
        }
    }

    private void EndFlight((string, string, string) key, NumberedLine record, FlightEnd end, string reason)
    {
        if (!_inFlight.TryGetValue(key, out Queue<Entry>? queue))
        {
            return;
        }

        while (queue.Count > 1 && queue.Peek().Last is not null)
        {
            queue.Dequeue();
        }

        Entry oldest = queue.Peek();
        Flight ended = oldest.Flight with { Ended = record.Line.Time, End = end, Reason = reason };
        if (oldest.Last is null)
        {
            (oldest.Flight, oldest.Last) = (ended, record);
            _keptInFlight -= oldest.IsKept ? 1 : 0;
            RemoveIfUnneeded(queue);
        }
        else
        {
            // The last matching message has already ended, so this is a duplicate made by the network.
            Offer(new Entry(ended, record) { Last = record });
        }
    }

    private void RemoveIfUnneeded(Queue<Entry> queue)
    {
        if (queue.Count == 1 && queue.Peek() is { IsKept: false, Last: not null } ended)
        {
            _inFlight.Remove(ended.Key);
        }
    }

    /// <summary>
    /// Ends the flight of a drop record, whose reason follows the message in parentheses. Keys and the ids of faults
    /// can have parentheses too, so the message is the longest start of the record that is in flight.
    /// </summary>
    private void Drop(string source, string target, NumberedLine record)
    {
        string detail = record.Line.Detail;
        string words = detail;
        while (
            !_inFlight.ContainsKey((source, target, words))
            && words.LastIndexOf(" (", StringComparison.Ordinal) is >= 0 and int end
        )
        {
            words = words[..end];
        }

        string reason = detail[words.Length..] is [' ', '(', .. var inside, ')'] ? inside : "";
        EndFlight((source, target, words), record, FlightEnd.Dropped, reason);
    }

    private sealed class Entry(Flight flight, NumberedLine first)
    {
        public Flight Flight { get; set; } = flight;

        /// <summary>The send record, or the arrival of a duplicate.</summary>
        public NumberedLine First { get; } = first;

        /// <summary>The delivery or drop record, or null while the message is in flight.</summary>
        public NumberedLine? Last { get; set; }

        public bool IsKept { get; set; }

        public (string, string, string) Key => (Flight.Source, Flight.Target, Flight.Words);
    }
}
