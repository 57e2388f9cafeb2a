using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>The requests of a workload that failed or were slow for one cause, after the warm-up.</summary>
/// <param name="Workload">The workload's name.</param>
/// <param name="Fault">The ID of the responsible fault, or null if no fault is known to be responsible.</param>
/// <param name="Component">The component at which the requests waited longest or failed.</param>
/// <param name="Cause">The cause without any counts, so that runs can be compared.</param>
/// <param name="Failed">The number of failed requests.</param>
/// <param name="Slow">The number of requests that succeeded after more than <see cref="SlowAfter"/>.</param>
/// <param name="First">The time at which the first request was invoked.</param>
/// <param name="Last">The time at which the last request ended.</param>
internal sealed record CauseOutcome(
    string Workload,
    string? Fault,
    string Component,
    Cause Cause,
    int Failed,
    int Slow,
    SimTime First,
    SimTime Last
)
{
    /// <summary>The cause with counts, such as <c>queued at api (20 of 20 workers waiting for pg)</c>.</summary>
    public required Cause Description { get; init; }

    /// <summary>The period of the failed requests alone, or null if none failed.</summary>
    public (SimTime First, SimTime Last)? Failures { get; init; }

    /// <summary>The component that contains <see cref="Component"/>, such as its cluster, or null.</summary>
    public string? Parent { get; init; }

    /// <summary>
    /// The latency above which a request is slow. It is twice the 99th percentile before the first fault, and at most
    /// half of the workload's timeout.
    /// </summary>
    public required SimDuration SlowAfter { get; init; }

    /// <summary>The longest latency of the slow requests.</summary>
    public SimDuration Slowest { get; init; }

    /// <summary>The state of the system that made the requests wait, or null if it is not known.</summary>
    public ConditionOutcome? Condition { get; init; }

    /// <summary>The component in whose queue the requests waited, or whose queue was full. Otherwise null.</summary>
    public string? QueueOwner { get; init; }

    /// <summary>The state of a full connection pool that no other component held up, or null.</summary>
    public string? PoolState { get; init; }

    /// <summary>Whether the failures need <see cref="Fault"/>, or null if that was not tested.</summary>
    public BlameVerdict? Blame { get; init; }

    /// <summary>The full resource that the requests waited for, or null if none is known.</summary>
    public OverloadOutcome? Overload { get; init; }

    /// <summary>How the fault held up the component, such as <c>the disk on n1 was stalled</c>, or null.</summary>
    public string? Slowdown { get; init; }

    /// <summary>What was wrong with a dependency while a program returned its own error, or null.</summary>
    public string? DependencyState { get; init; }

    /// <summary>Why a router kept sending the requests to a replica that could not serve them, or null.</summary>
    public string? HealthCheck { get; init; }

    /// <summary>The mean number of retries that the clients' policy made for a request.</summary>
    public double Retries { get; init; }

    /// <summary>The requests by their client's region. Empty if the workload has clients in only one.</summary>
    public IReadOnlyList<RegionCount> Regions { get; init; } = [];

    /// <summary>The waits of one request in the order of a waterfall, starting with the request itself.</summary>
    public IReadOnlyList<WaitOutcome> Example { get; init; } = [];
}

/// <summary>The load on a resource while it was full. Rates are per second.</summary>
/// <param name="Resource">The resource, such as <c>the disk of db on n1</c>.</param>
/// <param name="Offered">The rate at which work arrived, including retries and rejected work.</param>
/// <param name="Capacity">The rate that the resource can serve. Both rates are 0 if it counts no jobs.</param>
/// <param name="Start">The start of the measurement.</param>
/// <param name="End">The end of the measurement.</param>
internal sealed record OverloadOutcome(
    string Resource,
    double Offered,
    double Capacity,
    SimTime Start,
    SimTime End
)
{
    /// <summary>The number of jobs that the resource serves at once.</summary>
    public double Size { get; init; }

    /// <summary>The same load in bytes, or null unless the resource is limited in bytes.</summary>
    public ByteLoad? Bytes { get; init; }

    /// <summary>The workload whose clients left the other replicas with much less load, or null.</summary>
    public string? StickyWorkload { get; init; }

    /// <summary>The source of load that had grown, or null if none is known.</summary>
    public LoadRise? Rise { get; init; }

    /// <summary>All shards or replicas that were overloaded together, or null if this was the only one.</summary>
    public SharedOverload? Shared { get; init; }

    /// <summary>The mean I/O operations of one job on a disk, or 0 for another resource.</summary>
    public double OperationsPerJob { get; init; }

    /// <summary>The longest sampled queue.</summary>
    public double Backlog { get; init; }

    /// <summary>The capacity before the first fault, or null if it is not known.</summary>
    public double? UsualCapacity { get; init; }

    /// <summary>The mean attempts of a request at the overloaded component, until its client gave up.</summary>
    public double Attempts { get; init; }

    /// <summary>The offered load as a multiple of the capacity.</summary>
    public double Demand => Bytes is null ? Offered / Capacity : Bytes.Offered / Bytes.Capacity;

    /// <summary>Whether the first attempts alone would fit, so that retries sustain the overload.</summary>
    /// <remarks>That is not known of bytes, because a repeated write need not be stored or replicated again.</remarks>
    public bool IsRetryStorm => Bytes is null && Attempts >= 1.2 && Demand > 1 && Demand < Attempts;
}

/// <summary>The rate per second of a source of load, before and during an overload.</summary>
/// <param name="Source">A plural noun phrase, such as <c>misses in cache</c>.</param>
internal sealed record LoadRise(string Source, double Before, double During)
{
    /// <summary>The cache whose misses are the source, or null.</summary>
    public string? Cache { get; init; }

    public double Added => During - Before;
}

/// <summary>The lowest and the highest load per second among equal resources that were overloaded together.</summary>
/// <param name="Resources">Their name, such as <c>4 shards of db</c>.</param>
internal sealed record SharedOverload(string Resources, double OfferedMin, double OfferedMax);

/// <summary>The load on a link or a disk, in bytes per second.</summary>
internal sealed record ByteLoad(double Offered, double Capacity, bool IsNetwork);

/// <summary>The most common cause among the requests that took longer than an expectation allows.</summary>
/// <param name="Cause">The cause. Its <see cref="CauseOutcome.SlowAfter"/> is the limit, and it counts samples.</param>
/// <param name="Fraction">The estimated fraction of those requests that had the cause.</param>
internal sealed record DelayOutcome(CauseOutcome Cause, double Fraction);

/// <summary>The numbers of failed and of slow requests from the clients in one region.</summary>
internal sealed record RegionCount(string Region, int Failed, int Slow);

/// <summary>The part that a group's leader or primary has in a condition.</summary>
internal enum LeaderState
{
    Uninvolved,

    /// <summary>The current or a former one was absent, down, cut off or starting.</summary>
    Unavailable,

    /// <summary>A group that elects its leader by majority had lost it.</summary>
    NotElected,
}

/// <summary>A state of the system that made requests wait.</summary>
/// <param name="Text">A clause in the past tense, such as <c>pg shard 0 had no primary</c>.</param>
/// <param name="Start">The time at which it first began.</param>
/// <param name="End">The time at which it last ended, or null if it lasted until the end of the run.</param>
/// <param name="IsIntermittent">Whether it ended and began again in between.</param>
internal sealed record ConditionOutcome(string Text, SimTime Start, SimTime? End, bool IsIntermittent)
{
    /// <summary>The rise in load that preceded it, such as <c>workload rush started at 20s</c>, or null.</summary>
    public string? Trigger { get; init; }

    public LeaderState Leader { get; init; }

    /// <summary>Whether the called replica needed a majority, and could not reach one.</summary>
    public bool LacksMajority { get; init; }

    /// <summary>Whether the state is only that some replicas other than a leader were down or paused.</summary>
    public bool IsReplicaOutage { get; init; }
}

/// <summary>One wait on the critical path of a request.</summary>
/// <param name="Depth">The number of enclosing waits.</param>
/// <param name="Label">The called process, or the queue or resource.</param>
/// <param name="Start">The start of the wait.</param>
/// <param name="End">The end of the wait, or the time at which its caller gave up.</param>
/// <param name="Status"><c>ok</c>, <c>still waiting</c> or the error in standard terms.</param>
/// <param name="IsCause">Whether this is the wait that the cause names.</param>
internal sealed record WaitOutcome(
    int Depth,
    string Label,
    SimTime Start,
    SimTime End,
    string Status,
    bool IsCause
)
{
    /// <summary>The component at which the request waited, or null for the request itself.</summary>
    public string? Component { get; init; }

    /// <summary>Whether the wait is an attempt at one process of the component.</summary>
    public bool IsAttempt { get; init; }
}

/// <summary>A period in which an autoscaler or another controller did not act for one reason.</summary>
/// <param name="Component">The component that it controls.</param>
/// <param name="Action">A clause such as <c>api did not scale up</c>.</param>
/// <param name="Reason">A clause such as <c>it was at its maximum of 5 replicas</c>.</param>
/// <param name="IsBlocked">Whether something prevented the action, as opposed to no need for it.</param>
/// <param name="First">The time of the first decision.</param>
/// <param name="Last">The time of the last decision.</param>
internal sealed record InactionOutcome(
    string Component,
    string Action,
    string Reason,
    bool IsBlocked,
    SimTime First,
    SimTime Last
);

/// <summary>An autoscaler's decision to add replicas.</summary>
/// <param name="Component">The component that it controls.</param>
/// <param name="Time">The time of the decision.</param>
/// <param name="From">The desired number of replicas before.</param>
/// <param name="To">The desired number of replicas afterwards.</param>
internal sealed record ScaleUpOutcome(string Component, SimTime Time, int From, int To);
