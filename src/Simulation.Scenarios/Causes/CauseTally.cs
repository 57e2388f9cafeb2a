using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>Counts the requests of one workload that have the same cause and fault.</summary>
/// <param name="first">The diagnosis of the first request.</param>
/// <param name="regions">The regions of the workload's clients.</param>
internal sealed class CauseTally(Diagnosis first, string[] regions)
{
    /// <summary>The number of mean intervals between the requests after which a cause has stopped.</summary>
    private const int IntervalsMax = 8;

    /// <summary>The time without a request from which an overload counts as intermittent.</summary>
    private static readonly SimDuration BreakMin = 3.Seconds;

    private readonly (int Failed, int Slow)[] _countsByRegion = new (int, int)[regions.Length];
    private readonly FaultFootprint? _fault = first.Fault;
    private Diagnosis _shown = first;
    private Condition? _firstCondition = first.Condition;
    private Period? _lastPeriod = first.Condition?.Period;
    private SimTime? _backlogSince = first.Backlog?.Since;
    private (int Failed, int Slow) _countsAtExample;
    private (SimTime First, SimTime Last) _failures = (SimTime.MaxValue, SimTime.Zero);
    private SimDuration _slowest;
    private long _retryCount;
    private bool _hasBreak;
    private string? _healthCheck;

    public Cause Cause { get; } = first.Cause;

    /// <summary>The cause without its shard or partition.</summary>
    public Cause Family { get; } = (first.Direct ?? first).Cause.WithoutShard();

    /// <inheritdoc cref="Diagnosis.Direct"/>
    public Diagnosis? Direct { get; } = first.Direct;

    /// <summary>The ID of the fault, or null.</summary>
    public string? Fault => _fault?.Id;

    /// <summary>Whether there is a fault and it has had an effect.</summary>
    public bool HasSuspect => _fault is { IsHarmless: false };

    /// <summary>Whether the state that made the requests wait is known.</summary>
    public bool HasCondition => _firstCondition is not null;

    /// <summary>The time at which the fault started, or null.</summary>
    public SimTime? FaultStart => _fault?.Start;

    /// <inheritdoc cref="Diagnosis.IsUnexplained"/>
    public bool IsUnexplained { get; } = first.IsUnexplained;

    /// <inheritdoc cref="Diagnosis.SpansShards"/>
    public bool SpansShards => _shown.SpansShards;

    /// <inheritdoc cref="Diagnosis.IsProgramError"/>
    public bool IsProgramError => _shown.IsProgramError && !HasCondition;

    /// <summary>The queue in which the requests waited, or null.</summary>
    public QueueBacklog? Backlog => _shown.Backlog;

    /// <summary>The process that waited for a reply, or that owns the queue. Null for other causes.</summary>
    public ProcessRef? Caller => Backlog?.Owner ?? _shown.Caller;

    public int Failed { get; set; }

    public int Slow { get; set; }

    /// <summary>The number of failed requests that were invoked during the warm-up, which are not reported.</summary>
    public int FailedInWarmup { get; set; }

    /// <summary>Whether the fault is known to have prevented the reply to a request.</summary>
    public bool IsCertain { get; private set; }

    /// <summary>The time at which the first request was invoked.</summary>
    public SimTime First { get; private set; } = SimTime.MaxValue;

    /// <summary>The time at which the last request ended.</summary>
    public SimTime Last { get; private set; }

    /// <summary>The waterfall of a typical request.</summary>
    public IReadOnlyList<WaitOutcome> Example { get; set; } = [];

    /// <summary>Returns whether a request that was invoked at a time follows the others without a break.</summary>
    public bool IsContinuedAt(SimTime start) =>
        start - Last <= ConditionFinder.Aftermath
        || (Failed + Slow >= IntervalsMax && start - Last <= (Last - First) * IntervalsMax / (Failed + Slow));

    /// <summary>Counts a request after the warm-up.</summary>
    /// <param name="start">The time at which it was invoked.</param>
    /// <param name="region">The index of its client's region.</param>
    /// <param name="end">The time at which it ended.</param>
    /// <param name="hasFailed">Whether it failed, as opposed to being slow.</param>
    public void Add(SimTime start, int region, SimTime end, bool hasFailed, int retryCount)
    {
        (int failed, int slow) = hasFailed ? (1, 0) : (0, 1);
        _hasBreak |= Failed + Slow > 0 && start - Last > BreakMin;
        Failed += failed;
        Slow += slow;
        _countsByRegion[region].Failed += failed;
        _countsByRegion[region].Slow += slow;
        _retryCount += retryCount;
        _slowest = hasFailed ? _slowest : SimDuration.Max(_slowest, end - start);
        First = start < First ? start : First;
        Last = end > Last ? end : Last;
        if (hasFailed)
        {
            _failures.First = start < _failures.First ? start : _failures.First;
            _failures.Last = end > _failures.Last ? end : _failures.Last;
        }
    }

    /// <summary>
    /// Returns whether the request that was counted last should become the example. That is so whenever the count has
    /// doubled, so the example comes from the later half of the requests. A failed request is preferred.
    /// </summary>
    public bool TakesExample(bool hasFailed)
    {
        bool isDue = hasFailed
            ? Failed > 2L * _countsAtExample.Failed
            : Failed == 0 && Slow > 2L * _countsAtExample.Slow;
        _countsAtExample = isDue ? (Failed, Slow) : _countsAtExample;
        return isDue;
    }

    /// <summary>Adds what the diagnosis of a counted request has found.</summary>
    public void Learn(Diagnosis diagnosis)
    {
        IsCertain |= diagnosis.IsCertain;
        _firstCondition ??= diagnosis.Condition;
        _backlogSince ??= diagnosis.Backlog?.Since;
        if (diagnosis.Condition is { } condition && condition.Text == _firstCondition!.Text)
        {
            bool isLater = _lastPeriod is null || condition.Period.Start > _lastPeriod.Start;
            _lastPeriod = isLater ? condition.Period : _lastPeriod;
        }

        if (diagnosis.Backlog?.BlockedWorkers > _shown.Backlog?.BlockedWorkers || diagnosis.IsCertain)
        {
            _shown = diagnosis.Backlog?.BlockedWorkers < _shown.Backlog?.BlockedWorkers ? _shown : diagnosis;
        }
    }

    /// <summary>Notes a replica that passes its health check although its calls cannot succeed.</summary>
    public void LearnHealthCheck(RequestTimeline request, Diagnosis diagnosis)
    {
        if (
            _healthCheck is null
            && diagnosis.IsCertain
            && request.Entries[diagnosis.Entry].At is var caller
            && Inactions.Of(caller.World).ShallowChecks.TryGetValue(caller, out var check)
            && check.Time > First
        )
        {
            _healthCheck =
                $"{check.Router} still rated {check.Endpoint} healthy: a shallow health check calls no dependency";
        }
    }

    /// <summary>Returns the tally for the report.</summary>
    /// <param name="workload">The workload's name.</param>
    /// <param name="slowAfter">See <see cref="CauseOutcome.SlowAfter"/>.</param>
    /// <param name="groups">Names the owner of a queue.</param>
    public CauseOutcome ToOutcome(string workload, SimDuration slowAfter, ProcessGroups groups) =>
        new(workload, Fault, _shown.Component, Cause, Failed, Slow, First, Last)
        {
            Description = _shown.Backlog is { } backlog ? WithCounts(backlog) : Cause,
            Failures = Failed > 0 ? _failures : null,
            Parent = groups.ParentOf(_shown.Component),
            SlowAfter = slowAfter,
            Slowest = _slowest,
            Condition =
                _firstCondition is { Period: var period } condition
                    ? new(condition.Text, period.Start, _lastPeriod!.End, _lastPeriod.Start > period.End)
                    {
                        Leader = condition.Leader,
                        LacksMajority = condition.LacksMajority,
                        IsReplicaOutage = period is Outage && condition.Leader == LeaderState.Uninvolved,
                    }
                : _shown.Backlog is { } queue
                    ? new(Describe(queue, groups), _backlogSince!.Value, Last, _hasBreak)
                : null,
            QueueOwner = _shown.Backlog is { Owner: var owner } ? groups.Of(owner).Component : null,
            PoolState =
                Backlog is { BlockedOn: { } callee } pool && groups.Of(callee).Component == pool.PooledStore
                    ? $"all {pool.Workers} {pool.WorkersName} in use"
                    : null,
            Retries = (double)_retryCount / (Failed + Slow),
            Regions =
                regions.Length > 1
                    ?
                    [
                        .. regions.Zip(_countsByRegion, (region, counts) =>
                            new RegionCount(region, counts.Failed, counts.Slow)
                        ),
                    ]
                    : [],
            Example = Example,
            HealthCheck = _healthCheck,
            Slowdown = HasCondition ? null : DescribeSlowdown(),
            DependencyState =
                _shown.DependencyCondition is { } state
                && state.Period.Overlaps(First + ((Last - First) / 2), Last)
                    ? state.Text.TrimEnd(',')
                    : null,
        };

    /// <summary>Returns how the fault prolonged a wait, or the commits for whose locks the requests waited.</summary>
    private string? DescribeSlowdown() =>
        Cause.Verb switch
        {
            CauseVerb.WaitingFor or CauseVerb.QueuedAt or CauseVerb.RejectedBy => _fault?.DescribeDisks(
                _shown.Component
            ),
            CauseVerb.WaitingForLock => _fault?.DescribeDisks(_shown.Component)
                ?? (
                    _fault?.Delay is { } delay
                        ? $"a fault added delays of up to {Phrases.Format(delay)}"
                        : null
                ),
            _ => null,
        };

    private string Describe(QueueBacklog backlog, ProcessGroups groups) =>
        backlog.BlockedOn is { } callee
            ? $"calls to {groups.Of(callee).Component} held the "
                + (backlog.WorkersName == "workers" ? "workers" : "connections")
                + $" of {groups.Of(backlog.Owner).Place}"
            : $"{(SpansShards ? Cause.Group : groups.Of(backlog.Owner).Place)} was overloaded";

    /// <summary>Adds the number of workers to a state that describes them.</summary>
    private Cause WithCounts(QueueBacklog backlog)
    {
        bool isBlocked = backlog is not { BlockedOn: null, BlockingResource: null };
        int count = isBlocked ? backlog.BlockedWorkers : backlog.Workers;
        return Cause.State is { } state && (isBlocked || count > 0)
            ? Cause with
            {
                State = FormattableString.Invariant($"{count} of {backlog.Workers} {state}"),
            }
            : Cause;
    }
}
