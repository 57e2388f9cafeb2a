namespace Simulation.Histories.Reading;

/// <summary>
/// Passes events on in chronological order: by index if every event has a unique one, else by time, else in
/// file order. This handles per-client logs that were concatenated. A file that is already in order needs no
/// buffering.
/// </summary>
/// <param name="pairing">Receives the events.</param>
/// <param name="problems">Receives errors about contradictory ordering.</param>
/// <param name="isBuffering">Whether to buffer all events. If false, <see cref="TryFinish"/> may request a second
/// pass.</param>
internal sealed class EventOrder(EventPairing pairing, List<HistoryProblem> problems, bool isBuffering)
{
    private readonly List<HistoryEvent> _bufferedEvents = [];
    private bool _allHaveIndex = true;
    private bool _allHaveTime = true;
    private (long Index, int Line) _lastIndex = (long.MinValue, 0);
    private (long Time, int Line) _lastTime = (long.MinValue, 0);
    private HistoryProblem? _indexOrderError;
    private HistoryProblem? _timeOrderError;

    /// <summary>Adds the next event in file order, if the map is a valid event of a client.</summary>
    public void Add(Datum map)
    {
        if (HistoryEvent.From(map, problems) is { } e)
        {
            pairing.Fields.Add(map, e);
            Add(e);
        }
    }

    /// <summary>Adds the next event in file order.</summary>
    public void Add(in HistoryEvent e)
    {
        _allHaveIndex &= e.Index is not null;
        _allHaveTime &= TimeOf(e) is not null;
        if (e.Index is { } index)
        {
            _indexOrderError ??=
                index > _lastIndex.Index ? null : CreateOrderError(e, "index", _lastIndex.Line);
            _lastIndex = (index, e.Line);
        }

        if (TimeOf(e) is { } time)
        {
            _timeOrderError ??= time >= _lastTime.Time ? null : CreateOrderError(e, "time", _lastTime.Line);
            _lastTime = (time, e.Line);
        }

        if (isBuffering)
        {
            _bufferedEvents.Add(e);
        }
        else
        {
            pairing.Add(e);
        }
    }

    /// <summary>
    /// Finishes the file. Returns false if it is out of order and must be read again with buffering.
    /// </summary>
    public bool TryFinish()
    {
        bool isInOrder =
            _allHaveIndex ? _indexOrderError is null
            : _allHaveTime ? _timeOrderError is null
            : _indexOrderError is null && _timeOrderError is null;
        if (!isInOrder && !isBuffering)
        {
            return false;
        }

        foreach (HistoryEvent e in isInOrder ? _bufferedEvents : SortEvents())
        {
            pairing.Add(e);
        }

        return true;
    }

    private static long? TimeOf(in HistoryEvent e) => e.Time ?? e.Stamp;

    private static HistoryProblem CreateOrderError(in HistoryEvent e, string field, int line) =>
        new(
            e.Line,
            e.Column,
            $"the {field} is out of order after line {line}, and no other field orders all events"
        );

    private List<HistoryEvent> SortEvents()
    {
        if (_allHaveIndex && _bufferedEvents.DistinctBy(e => e.Index).Count() == _bufferedEvents.Count)
        {
            return [.. _bufferedEvents.OrderBy(e => e.Index)];
        }

        if (_allHaveTime)
        {
            return _timeOrderError is null
                ? _bufferedEvents
                :
                [
                    .. _bufferedEvents
                        .GroupBy(e => TimeOf(e))
                        .OrderBy(same => same.Key)
                        .SelectMany(OrderSimultaneous()),
                ];
        }

        // Some tools index operations instead of events, so an invocation and its completion share an index.
        bool numbersOperations = _bufferedEvents
            .GroupBy(e => (e.Index, e.Type == "invoke"))
            .All(same => same.Key.Index is null || same.Count() == 1);
        if (_timeOrderError is not null || !numbersOperations)
        {
            problems.Add((_timeOrderError ?? _indexOrderError)!);
        }

        return _bufferedEvents;
    }

    /// <summary>
    /// Returns a function that orders events with the same timestamp. Invocations come first, so that
    /// operations that touch are concurrent, but each client's operations stay sequential.
    /// </summary>
    private static Func<IEnumerable<HistoryEvent>, IEnumerable<HistoryEvent>> OrderSimultaneous()
    {
        HashSet<string> openClients = new(StringComparer.Ordinal);
        return events =>
        {
            List<HistoryEvent> remaining = [.. events];
            List<HistoryEvent> ordered = [];
            while (remaining.Count > 0)
            {
                int next = remaining.FindIndex(e => IsInvocation(e) && !openClients.Contains(ClientOf(e)));
                next =
                    next >= 0 ? next
                    : remaining.FindIndex(e => !IsInvocation(e) && openClients.Contains(ClientOf(e)))
                        is >= 0
                            and int own
                        ? own
                    : 0;
                if (IsInvocation(remaining[next]))
                {
                    openClients.Add(ClientOf(remaining[next]));
                }
                else
                {
                    openClients.Remove(ClientOf(remaining[next]));
                }

                ordered.Add(remaining[next]);
                remaining.RemoveAt(next);
            }

            return ordered;
        };
    }

    private static bool IsInvocation(in HistoryEvent e) => e.Type == "invoke";

    private static string ClientOf(in HistoryEvent e) => e.Process?.ToName() ?? "";
}
