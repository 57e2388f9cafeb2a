using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Kernel.Events;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Causes;

/// <summary>Diagnoses the failed and slow requests of one workload as they end, and counts them by cause.</summary>
internal sealed class WorkloadCauses
{
    private const int TalliesMax = 200;

    /// <summary>How many times as often a cause must occur with a fault as without one to be rare without.</summary>
    private const int RarityMin = 10;

    /// <summary>
    /// The number of requests before the first fault from which their latency counts as the usual one.
    /// </summary>
    private const int UsualSamplesMin = 20;

    /// <summary>The least delay that makes a request slow if there are fewer samples.</summary>
    private static readonly SimDuration RoughExcessMin = 2.Seconds;

    /// <summary>A request is slow only if it takes this much longer than usual.</summary>
    private static readonly SimDuration ExcessMin = 10.Milliseconds;

    /// <summary>The break after which a cause that returns is no longer traced to a one-off action.</summary>
    private static readonly SimDuration ActionBreakMax = 120.Seconds;

    private readonly RepeatedCauses _repeated = new();
    private readonly WorkloadOptions _options;
    private readonly EventLoop _loop;
    private readonly Diagnoser _diagnoser;
    private readonly FaultFootprints _faults;
    private readonly WaitLog _log;
    private readonly string[] _regions;
    private readonly List<CauseTally> _tallies = [];
    private readonly Dictionary<(Cause Cause, string? Fault), CauseTally> _talliesByKey = [];

    /// <summary>The last blamed tally of each cause that is rare without a fault.</summary>
    private readonly Dictionary<Cause, CauseTally> _lastBlamed = [];

    /// <summary>The latest counted requests, of which an early stop excludes some.</summary>
    private readonly Queue<(SimTime Start, SimTime End, CauseTally Tally, bool HasFailed)> _latest = new();
    private readonly SimDuration _stopDelayMax;
    private readonly SimTime _warmupEnd;
    private SimTime _lastChange;
    private LatencyHistogram? _usualLatency;
    private SimTime? _firstSuccess;
    private SimDuration _slowAfter;
    private long _requestCount;
    private bool _isStopped;

    public WorkloadCauses(
        ScenarioCell cell,
        WorkloadOptions options,
        Workload workload,
        EventLoop loop,
        Diagnoser diagnoser,
        FaultFootprints faults
    )
    {
        (_options, _loop, _diagnoser, _faults) = (options, loop, diagnoser, faults);
        _warmupEnd = SimTime.Zero + cell.Options.Warmup;
        StickyTargets = workload.Plan.StickyTargets;
        _regions =
        [
            .. workload.Clients.Select(client => client.Node.Place.Region).Distinct(StringComparer.Ordinal),
        ];
        _usualLatency = cell.Faults.Count > 0 ? new LatencyHistogram() : null;
        _slowAfter = workload.Plan.Timeout / 2;
        _stopDelayMax =
            SimDuration.Max(workload.Plan.Timeout, cell.Workloads.Max(one => one.Timeout)) + 2.Seconds;
        workload.Waits = _log = new WaitLog(OnEnded);
    }

    public WorkloadOptions Options => _options;

    /// <inheritdoc cref="WorkloadPlan.StickyTargets"/>
    public IReadOnlyList<string> StickyTargets { get; }

    public required ResourceHistory Resources { private get; init; }

    public required LatencyLimit[] Limits { private get; init; }

    public required AttemptCounts Attempts { get; init; }

    /// <summary>Stops counting, and returns the causes of the requests that were invoked before a time.</summary>
    public IEnumerable<CauseOutcome> Finish(
        SimTime end,
        ProcessGroups groups,
        Func<CauseOutcome, CauseTally, CauseOutcome> explain
    )
    {
        foreach (RequestTimeline timeline in _log.InFlight)
        {
            Count(timeline, error: "");
        }

        _isStopped = true;
        foreach ((_, _, CauseTally tally, bool hasFailed) in _latest.Where(request => request.Start >= end))
        {
            tally.Failed -= hasFailed ? 1 : 0;
            tally.Slow -= hasFailed ? 0 : 1;
        }

        double load = Math.Max(1e-3, (end - (_firstSuccess ?? SimTime.Zero)).TotalSeconds);
        var blame = new FaultBlame(_tallies, load, _requestCount, _faults.FirstStart ?? SimTime.Zero);
        return blame.Divide(
            tally => explain(tally.ToOutcome(_options.Name, _slowAfter, groups), tally),
            _faults
        );
    }

    private void OnEnded(RequestTimeline timeline, string? error)
    {
        _requestCount++;
        Attempts.Add(timeline);
        Resources.Poll();
        _faults.Poll(_loop.Now);
        SimDuration latency = _loop.Now - timeline.Start;
        if (error is null)
        {
            _firstSuccess ??= _loop.Now;
            foreach (LatencyLimit limit in Limits)
            {
                limit.Observe(_options.Name, _options.Op, timeline, _loop.Now, _diagnoser);
            }
        }

        if (_usualLatency is not null)
        {
            LearnUsualLatency(_usualLatency, latency, error is null && timeline.Start >= _firstSuccess);
        }

        if ((error is not null || latency > _slowAfter) && !_isStopped)
        {
            Count(timeline, error);
        }
    }

    /// <summary>Collects latencies from the first success to the first fault, and then sets the threshold.</summary>
    private void LearnUsualLatency(LatencyHistogram usual, SimDuration latency, bool isSample)
    {
        if (_faults.FirstStart is null)
        {
            if (isSample)
            {
                usual.Record(latency);
            }

            return;
        }

        _usualLatency = null;
        if (usual.Count > 0)
        {
            SimDuration p99 = usual.Percentile(99);
            SimDuration threshold =
                p99 + SimDuration.Max(p99, usual.Count < UsualSamplesMin ? RoughExcessMin : ExcessMin);
            _slowAfter = threshold < _slowAfter ? threshold : _slowAfter;
        }
    }

    private void Count(RequestTimeline timeline, string? error)
    {
        SimTime now = _loop.Now;
        ProcessRef client = timeline.Client!;
        bool hasFailed = error is not null;
        bool isAbandoned = !client.IsAlive || client.Incarnation != timeline.ClientIncarnation;
        int region = _regions.Length > 1 ? Math.Max(0, Array.IndexOf(_regions, client.Node.Place.Region)) : 0;
        ulong? shape =
            !isAbandoned && IsSteadySince(timeline.Start)
                ? RepeatedCauses.ShapeOf(timeline, region, error)
                : null;
        Diagnosis? diagnosis = null;
        if (shape is null || _repeated.Find(shape.Value) is not { } tally)
        {
            diagnosis = isAbandoned ? OfCrashedClient(client, timeline.Start) : Diagnose(timeline, hasFailed);
            tally = TallyOf(diagnosis, timeline.Start);
            if (shape is not null)
            {
                _repeated.Add(shape.Value, tally);
            }
        }

        if (timeline.Start < _warmupEnd)
        {
            tally.FailedInWarmup += hasFailed ? 1 : 0;
            return;
        }

        tally.Add(timeline.Start, region, isAbandoned ? timeline.Start : now, hasFailed, timeline.RetryCount);
        _latest.Enqueue((timeline.Start, now, tally, hasFailed));
        while (now - _latest.Peek().End > _stopDelayMax)
        {
            _latest.Dequeue();
        }

        if (diagnosis is not null)
        {
            tally.Learn(diagnosis);
            tally.LearnHealthCheck(timeline, diagnosis);
            if (!isAbandoned && tally.TakesExample(hasFailed))
            {
                string status = hasFailed ? FailureReason.Describe(error!) : "ok";
                tally.Example =
                [
                    new(0, _options.Name, timeline.Start, now, status, IsCause: false),
                    .. _diagnoser.Describe(diagnosis),
                ];
            }
        }
    }

    /// <summary>Returns whether a request began after the warm-up, and well after the last change.</summary>
    private bool IsSteadySince(SimTime start)
    {
        SimTime lastChange = _diagnoser.LastChange;
        if (lastChange != _lastChange)
        {
            _lastChange = lastChange;
            _repeated.Clear();
        }

        return start >= _warmupEnd && start - ConditionFinder.Aftermath > lastChange;
    }

    private Diagnosis OfCrashedClient(ProcessRef client, SimTime start) =>
        new(
            _options.Target,
            new Cause(CauseVerb.LostWithClient),
            _faults.Find(start, _loop.Now, fault => fault.Affects(client))
        );

    /// <summary>
    /// Diagnoses a request. A wait that nothing explains may be behind other requests, so its suspect is the only fault
    /// that affects anything that the workload uses.
    /// </summary>
    private Diagnosis Diagnose(RequestTimeline timeline, bool hasFailed)
    {
        Diagnosis diagnosis = _diagnoser.Diagnose(timeline, _loop.Now, hasFailed);
        return
            diagnosis is { Fault: null, Condition: null, Backlog: null }
            && _faults.FindOnly(timeline.Start, _loop.Now, one =>
                _options.Callees.Any(one.AffectsDependencyOf)
            )
                is { } fault
            ? diagnosis with
            {
                Fault = fault,
            }
            : diagnosis;
    }

    /// <summary>
    /// Returns the tally of a diagnosis. A cause that began with a fault and has gone on without a break still counts
    /// towards that fault, because an open circuit breaker or a cold cache outlasts it.
    /// </summary>
    private CauseTally TallyOf(Diagnosis diagnosis, SimTime start)
    {
        if (
            !diagnosis.IsCertain
            && _lastBlamed.TryGetValue(diagnosis.Cause, out CauseTally? previous)
            && (diagnosis.Fault is null || diagnosis.Fault.Start < previous.FaultStart)
            && previous.IsContinuedAt(start)
        )
        {
            return previous;
        }

        if (
            diagnosis is { IsCertain: false, Fault: { IsOneOff: true } action }
            && _talliesByKey.GetValueOrDefault((diagnosis.Cause, action.Id)) is { } earlier
            && earlier.Last >= action.Start
            && start - earlier.Last > ActionBreakMax
        )
        {
            diagnosis = diagnosis with { Fault = null };
        }

        if (
            _tallies.Count >= TalliesMax
            && !_talliesByKey.ContainsKey((diagnosis.Cause, diagnosis.Fault?.Id))
        )
        {
            diagnosis = new Diagnosis(_options.Target, new Cause(CauseVerb.Other), Fault: null);
        }

        (Cause Cause, string? Fault) key = (diagnosis.Cause, diagnosis.Fault?.Id);
        if (!_talliesByKey.TryGetValue(key, out CauseTally? tally))
        {
            _talliesByKey.Add(key, tally = new CauseTally(diagnosis, _regions));
            _tallies.Add(tally);
        }

        CauseTally? usual = _talliesByKey.GetValueOrDefault((key.Cause, null));
        if (
            key.Fault is not null
            && (usual is null || (usual.Failed + usual.Slow) * (long)RarityMin < tally.Failed + tally.Slow)
        )
        {
            _lastBlamed[key.Cause] = tally;
        }

        return tally;
    }
}
