using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Traces;

namespace Simulation.Reports.SpaceTime;

/// <summary>An instantaneous event of a node or component.</summary>
/// <param name="Subject">The name of the node or process.</param>
/// <param name="Time">The time of the event.</param>
/// <param name="Words">The event's text in the trace.</param>
internal sealed record Moment(string Subject, SimTime Time, string Words);

/// <summary>Collects the trace records of one scene.</summary>
internal sealed class SceneLog
{
    /// <summary>
    /// How long before the scene recording starts, so that messages arriving in it are known.
    /// </summary>
    private static readonly SimDuration MarginBefore = 500.Milliseconds;

    /// <summary>How long after the scene recording continues, to capture deliveries.</summary>
    private static readonly SimDuration MarginAfter = 1.Seconds;

    /// <summary>
    /// The number of messages after a fault's start at which the scene ends. No diagram shows more.
    /// </summary>
    private const int MessagesMax = 400;

    private readonly Focus _focus;
    private readonly FlightLog _flights;
    private readonly Shortlist<NumberedLine> _componentEvents;
    private readonly Shortlist<NumberedLine> _operations;
    private readonly List<NumberedLine> _stateChanges = [];
    private readonly List<SimTime> _sendTimes = [];
    private readonly HashSet<string> _processes = new(StringComparer.Ordinal);
    private SimTime _lastSent;
    private int _sentCount;
    private long _position;

    /// <summary>Creates an empty log for a scene.</summary>
    public SceneLog(Scene scene)
        : this(new Focus(scene, []), int.MaxValue) { }

    /// <summary>Creates a log that keeps only the most relevant records.</summary>
    /// <param name="focus">The scene, with its operations and keys.</param>
    /// <param name="capacity">The maximum number of messages, operations or component events of one rank.</param>
    internal SceneLog(Focus focus, int capacity)
    {
        _focus = focus;
        _flights = new FlightLog(Admit, capacity);
        _componentEvents = new(capacity);
        _operations = new(capacity);
        Start = new SimTime(Math.Max(Scene.Start.Nanoseconds - MarginBefore.Nanoseconds, 0));
        EndSceneAt(Scene.End);
    }

    /// <summary>The scene that this log covers.</summary>
    public Scene Scene => _focus.Scene;

    /// <summary>The time of the first record needed.</summary>
    public SimTime Start { get; }

    /// <summary>
    /// The time of the last record needed. It moves earlier once enough messages are collected.
    /// </summary>
    public SimTime End { get; private set; }

    /// <summary>The messages sent during the scene, in send order.</summary>
    public IReadOnlyList<Flight> Flights => _flights.Flights;

    /// <summary>The node state changes, including those before the scene.</summary>
    public IReadOnlyList<Moment> Changes =>
        ToMoments(_stateChanges.Where(change => change.Line.Kind == TraceKind.NodeChanged));

    /// <summary>The component events during the scene.</summary>
    public IReadOnlyList<Moment> Happenings => ToMoments(_componentEvents.Items);

    /// <summary>The invocations and completions of client operations.</summary>
    public IReadOnlyList<Moment> Operations => ToMoments(_operations.Items);

    /// <summary>The records of <see cref="Operations"/> that have an operation, unlike the lines of a script.</summary>
    internal IEnumerable<(string Client, int Operation, SimTime Time)> OperationRecords =>
        from record in _operations.Items
        where record.Line.Operation is not null
        orderby record.Position
        select (record.Line.Source!, record.Line.Operation!.Value, record.Line.Time);

    /// <summary>The senders and recipients of the scene's messages, including the messages that are not kept.</summary>
    internal IReadOnlyCollection<string> Processes => _processes;

    /// <summary>The kept records, in no particular order.</summary>
    internal IEnumerable<NumberedLine> Records =>
        [.. _stateChanges, .. _componentEvents.Items, .. _operations.Items, .. _flights.Records];

    /// <summary>Processes the next trace record, in time order.</summary>
    public void Take(TraceLine line)
    {
        _position++;
        if (!Accepts(line.Time, line.Kind))
        {
            return;
        }

        NumberedLine record = new(_position, line);
        switch (line.Kind)
        {
            case TraceKind.NodeChanged or TraceKind.FaultChanged:
                _stateChanges.Add(record);
                break;
            case TraceKind.Operation:
                int rank = line.Operation is { } operation ? _focus.Rank(operation) : Focus.Aside;
                _operations.Add(record, RelevanceOf(rank, line.Time));
                break;
            case TraceKind.Happened:
                _componentEvents.Add(record, RelevanceOf(Focus.Aside, line.Time));
                break;
            default:
                TakeMessage(record);
                break;
        }
    }

    /// <summary>Returns false if <see cref="Take"/> would ignore a record.</summary>
    internal bool Accepts(SimTime time, TraceKind kind) =>
        kind switch
        {
            TraceKind.TimerFired or TraceKind.Synced => false,
            TraceKind.NodeChanged or TraceKind.FaultChanged => time <= _lastSent,
            TraceKind.Happened => IsInside(time),
            _ => time >= Start && time <= End,
        };

    /// <summary>Counts the scene's messages in an inclusive time range, including those that are not kept.</summary>
    internal int CountMessages(SimTime start, SimTime end) =>
        _sendTimes.Count(time => time >= start && time <= end);

    /// <summary>Counts a message, and ends a fault's scene once it has enough of them.</summary>
    internal void CountSentMessage(SimTime time)
    {
        if (Scene.Operations.Count == 0 && time >= Scene.Centre && time <= _lastSent)
        {
            _sentCount++;
            if (_sentCount == MessagesMax)
            {
                EndSceneAt(time);
            }
        }
    }

    private static List<Moment> ToMoments(IEnumerable<NumberedLine> records) =>
        [
            .. records
                .OrderBy(record => record.Position)
                .Select(record => new Moment(record.Line.Source!, record.Line.Time, record.Line.Detail)),
        ];

    private void TakeMessage(NumberedLine record)
    {
        SimTime time = record.Line.Time;
        _flights.Take(record);
        if (record.Line.Kind == TraceKind.Sent)
        {
            CountSentMessage(time);
        }

        // Only duplicates can still arrive, and a busy system sends too many messages to search for them.
        if (time > _lastSent && _flights.IsFullAndSettled)
        {
            End = time;
        }
    }

    /// <summary>Counts a message and returns its relevance. Returns null if it was sent outside the scene.</summary>
    private Relevance? Admit(Flight flight)
    {
        if (!IsInside(flight.Sent))
        {
            return null;
        }

        _sendTimes.Add(flight.Sent);
        _processes.Add(flight.Source);
        _processes.Add(flight.Target);
        return RelevanceOf(_focus.Rank(flight), flight.Sent);
    }

    /// <summary>Ranks the records after a fault first, so that denser traffic before it cannot displace them.</summary>
    private Relevance RelevanceOf(int rank, SimTime time) =>
        new(Scene.Operations.Count == 0 && time >= Scene.Centre ? 0 : rank, _focus.Distance(time));

    private void EndSceneAt(SimTime lastSent) => (_lastSent, End) = (lastSent, lastSent + MarginAfter);

    private bool IsInside(SimTime time) => time >= Scene.Start && time <= _lastSent;
}
