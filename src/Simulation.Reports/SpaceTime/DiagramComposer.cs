using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.SpaceTime;

/// <summary>Selects the events of a scene that fit in a diagram.</summary>
internal sealed class DiagramComposer
{
    private const int ArrowsMax = 130;

    /// <summary>Unrelated messages are added for context until the diagram has this many.</summary>
    private const int ArrowsWithContext = 60;

    /// <summary>The maximum number of messages shown before a fault starts.</summary>
    private const int ArrowsBeforeFaultMax = 32;
    private const int BarsMax = 90;
    private const int PinsMax = 16;

    private readonly RunResult _run;
    private readonly SceneLog _sceneLog;
    private readonly Focus _focus;
    private readonly IReadOnlyList<Flight> _flights;
    private readonly IReadOnlyList<Column> _columns;
    private readonly Dictionary<string, int> _columnIndexes = new(StringComparer.Ordinal);

    private DiagramComposer(RunResult run, SceneLog log)
    {
        _run = run;
        _sceneLog = log;
        _focus = new Focus(run, log.Scene);
        _flights = log.Flights;
        _columns = ColumnChoice.Of(run, _flights, _focus);
        for (int place = 0; place < _columns.Count; place++)
        {
            _columnIndexes.Add(_columns[place].Node, place);
        }

        foreach (NodeOutcome node in run.Nodes.Where(node => _columnIndexes.ContainsKey(node.Name)))
        {
            foreach (string process in node.Processes)
            {
                _columnIndexes.TryAdd(process, _columnIndexes[node.Name]);
            }
        }
    }

    /// <summary>Builds a run's diagrams from its event log.</summary>
    /// <param name="eventsPath">The event log. If it does not exist, there are no diagrams.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static IReadOnlyList<SpaceTimeDiagram> Of(RunResult run, string eventsPath)
    {
        if (!File.Exists(eventsPath))
        {
            return [];
        }

        var recorder = SceneRecorder.For(run);
        recorder.Read(eventsPath);
        return recorder.Diagrams(run);
    }

    /// <summary>Builds the diagram of one scene.</summary>
    public static SpaceTimeDiagram Compose(RunResult run, SceneLog log) =>
        new DiagramComposer(run, log).Compose();

    private SpaceTimeDiagram Compose()
    {
        List<Candidate> chosen = ChooseFlights();
        (SimTime start, SimTime end) = TimeRange(chosen);
        List<Mark> marks =
        [
            .. chosen.Select(one => CreateArrow(one.Flight, one.Rank, end)),
            .. BarsIn(chosen, start, end),
            .. OutagesIn(start, end),
            .. PinsIn(start, end),
            .. BandsIn(start, end),
        ];
        return new SpaceTimeDiagram(
            _run,
            _sceneLog.Scene,
            _columns,
            [.. marks.OrderBy(mark => mark.Start)],
            start,
            end,
            _sceneLog.CountMessages(start, end) - chosen.Count,
            _sceneLog.Processes.Count(process => !_columnIndexes.ContainsKey(process))
        );
    }

    private List<Candidate> ChooseFlights()
    {
        List<Candidate> ranked = [];
        foreach (Flight flight in _flights)
        {
            if (_columnIndexes.ContainsKey(flight.Source) && _columnIndexes.ContainsKey(flight.Target))
            {
                ranked.Add(
                    new Candidate(flight, _focus.Rank(flight), _focus.Distance(flight.Sent), ranked.Count)
                );
            }
        }

        ranked.Sort();
        if (_sceneLog.Scene.Operations.Count == 0)
        {
            ranked =
            [
                .. ranked.Where(IsAfterCentre),
                .. ranked.Where(one => !IsAfterCentre(one)).Take(ArrowsBeforeFaultMax),
            ];
            ranked.Sort();
        }

        int focal = ranked.Count(one => one.Rank < Focus.Aside);
        int arrowCount =
            _sceneLog.Scene.Operations.Count == 0
                ? ArrowsMax
                : Math.Clamp(focal, ArrowsWithContext, ArrowsMax);
        List<Candidate> chosen = ranked[..Math.Min(arrowCount, ranked.Count)];
        chosen.Sort((one, other) => one.Place.CompareTo(other.Place));
        return chosen;
    }

    private bool IsAfterCentre(Candidate one) => one.Flight.Sent >= _sceneLog.Scene.Centre;

    /// <summary>Returns the time range from the first drawn event to the last.</summary>
    private (SimTime Start, SimTime End) TimeRange(List<Candidate> chosen)
    {
        List<SimTime> instants =
        [
            .. chosen.SelectMany(one => (SimTime[])[one.Flight.Sent, one.Flight.Ended ?? one.Flight.Sent]),
            .. _sceneLog.Scene.Operations.SelectMany(one =>
                (SimTime[])[one.Invoked, one.Completed ?? one.Invoked]
            ),
        ];
        if (_sceneLog.Scene.Operations.Count == 0)
        {
            instants.Add(_sceneLog.Scene.Centre);
        }

        SimTime end = instants.Max();
        return (instants.Min(), end < _sceneLog.End ? end : _sceneLog.End);
    }

    private Arrow CreateArrow(Flight flight, int rank, SimTime end) =>
        new(
            flight,
            _columnIndexes[flight.Source],
            _columnIndexes[flight.Target],
            rank < Focus.Aside || _sceneLog.Scene.Operations.Count == 0,
            flight.Ended is { } ended && ended <= end ? ended : end
        );

    /// <summary>
    /// Returns bars for the scene's operations and for those that the drawn messages refer to.
    /// </summary>
    private IEnumerable<Bar> BarsIn(List<Candidate> chosen, SimTime start, SimTime end)
    {
        List<int> focal = [.. _sceneLog.Scene.Operations.Select(operation => operation.Index)];
        HashSet<int> named = [.. chosen.Select(one => Focus.OperationOf(one.Flight.Words)).OfType<int>()];
        IEnumerable<(WorkloadOutcome Workload, Operation Operation)> ofScene =
            from workload in _run.Workloads
            where workload.Name == _sceneLog.Scene.Workload
            from operation in _sceneLog.Scene.Operations
            select (workload, operation);
        return (
            from one in InvocationsOf([.. named, .. focal]).Concat(ofScene)
            let client = one.Workload.ClientOf(one.Operation)?.Node
            where client is not null && _columnIndexes.ContainsKey(client)
            let isOurs = one.Workload.Name == _sceneLog.Scene.Workload || SharesSceneData(one.Workload)
            select new Bar(
                one.Operation,
                _columnIndexes[client],
                isOurs ? focal.IndexOf(one.Operation.Index) + 1 : 0,
                one.Operation.Invoked,
                one.Operation.Completed ?? end
            )
            {
                Client = client,
            }
        )
            .DistinctBy(bar => (bar.Place, bar.Operation.Index))
            .Where(bar => bar.Number > 0 || named.Contains(bar.Operation.Index))
            .Where(bar => bar.Start <= end && bar.End >= start)
            .OrderBy(bar => _focus.Rank(bar.Operation.Index))
            .ThenBy(bar => _focus.Distance(bar.Start))
            .Take(BarsMax)
            .Select(bar => bar with { Start = Later(bar.Start, start), End = Earlier(bar.End, end) });
    }

    /// <summary>
    /// Returns whether a workload shares the scene's data, so that its operations are in the checked history.
    /// </summary>
    private bool SharesSceneData(WorkloadOutcome workload) =>
        workload.Data.Length > 0
        && _run.Workloads.Any(other => other.Name == _sceneLog.Scene.Workload && other.Data == workload.Data);

    /// <summary>Returns the recorded invocations with some indexes, each with the workload of its client.</summary>
    private IEnumerable<(WorkloadOutcome Workload, Operation Operation)> InvocationsOf(
        HashSet<int> indexes
    ) =>
        from record in _sceneLog.OperationRecords
        where indexes.Contains(record.Operation) && _columnIndexes.ContainsKey(record.Client)
        let node = _columns[_columnIndexes[record.Client]].Node
        from workload in _run.Workloads
        where record.Operation < workload.Whole.Operations.Count
        let operation = workload.Whole.Operations[record.Operation]
        where operation.Invoked == record.Time && workload.ClientOf(operation) == (node, workload.Name)
        select (workload, operation);

    private List<Outage> OutagesIn(SimTime start, SimTime end)
    {
        List<Outage> outages = [];
        foreach (
            IGrouping<string, Moment> node in _sceneLog
                .Changes.Where(change => _columnIndexes.ContainsKey(change.Subject))
                .GroupBy(change => change.Subject)
        )
        {
            List<Moment> changes = [.. node];
            for (int index = 0; index < changes.Count; index++)
            {
                bool isPaused = changes[index].Words == "paused";
                SimTime until = index + 1 < changes.Count ? changes[index + 1].Time : end;
                if (
                    (isPaused || changes[index].Words == "crashed")
                    && until > start
                    && changes[index].Time < end
                )
                {
                    outages.Add(
                        new Outage(
                            _columnIndexes[node.Key],
                            node.Key,
                            isPaused,
                            Later(changes[index].Time, start),
                            Earlier(until, end)
                        )
                    );
                }
            }
        }

        return outages;
    }

    private IEnumerable<Pin> PinsIn(SimTime start, SimTime end) =>
        _sceneLog
            .Happenings.Where(moment =>
                _columnIndexes.ContainsKey(moment.Subject) && moment.Time >= start && moment.Time <= end
            )
            .OrderBy(moment => _focus.Distance(moment.Time))
            .Take(PinsMax)
            .Select(moment => new Pin(_columnIndexes[moment.Subject], moment));

    private IEnumerable<Band> BandsIn(SimTime start, SimTime end) =>
        from fault in _run.Faults
        let healed = fault.End ?? SimTime.Zero + _run.Duration
        where fault.Start <= end && healed >= start
        select new Band(
            fault.Id,
            FaultText.KindAndTarget(_run, fault),
            Later(fault.Start, start),
            Earlier(healed, end),
            fault.Start >= start,
            healed <= end
        );

    private static SimTime Later(SimTime one, SimTime other) => one > other ? one : other;

    private static SimTime Earlier(SimTime one, SimTime other) => one < other ? one : other;

    /// <summary>A message that could be drawn. More relevant messages sort first.</summary>
    private sealed record Candidate(Flight Flight, int Rank, long Distance, int Place)
        : IComparable<Candidate>
    {
        public int CompareTo(Candidate? other)
        {
            int order = Rank.CompareTo(other!.Rank);
            order = order == 0 ? Distance.CompareTo(other.Distance) : order;
            return order == 0 ? Place.CompareTo(other.Place) : order;
        }
    }
}
