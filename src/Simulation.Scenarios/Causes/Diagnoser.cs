using Simulation.Components.Calls;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>Why one request failed or was slow.</summary>
/// <param name="Component">The component that is responsible.</param>
/// <param name="Cause">See <see cref="CauseOutcome.Cause"/>.</param>
/// <param name="Fault">The fault that brought the cause about or may have, or null.</param>
internal sealed record Diagnosis(string Component, Cause Cause, FaultFootprint? Fault)
{
    /// <summary>The state that made the request wait, or null if it is not known.</summary>
    public Condition? Condition { get; init; }

    /// <summary>Whether the fault is known to have prevented a reply, as opposed to being a suspect.</summary>
    public bool IsCertain { get; init; }

    /// <summary>Whether nothing is known except which component did not reply.</summary>
    public bool IsUnexplained { get; init; }

    /// <summary>The queue in which the request waited, or null.</summary>
    public QueueBacklog? Backlog { get; init; }

    /// <summary>Whether the request queued at several shards at once, so that the cause names none.</summary>
    public bool SpansShards { get; init; }

    /// <summary>Whether a user's program returned its own error, and no wait of the request explains it.</summary>
    public bool IsProgramError { get; init; }

    /// <summary>The state that kept that program from using one of its dependencies, or null.</summary>
    public Condition? DependencyCondition { get; init; }

    /// <summary>The diagnosis that names only the application, if this one rests on its connections.</summary>
    public Diagnosis? Direct { get; init; }

    /// <summary>The process that waited for a server that could have replied. Null for other causes.</summary>
    public ProcessRef? Caller { get; init; }

    /// <summary>The index of the wait that the cause names.</summary>
    public int Entry { get; init; }
}

/// <summary>Names the cause of a failed or slow request from its critical path.</summary>
internal sealed class Diagnoser(ProcessGroups groups, RunHistory history, FaultFootprints faults)
{
    /// <summary>A queue that has stood for longer when a fault starts was not caused by that fault.</summary>
    private static readonly SimDuration StandingQueueMin = 250.Milliseconds;

    private static readonly HashSet<string> QuorumErrors = ErrorsWhere(one => one.LacksReplicas);
    private static readonly HashSet<string> ErrorsOfAllShards = ErrorsWhere(one => one.ConcernsAllShards);
    private static readonly HashSet<string> QuotaErrors = ErrorsWhere(one => one.IsOfQuota);

    private readonly CriticalPath _path = new(groups, history);
    private readonly ConditionFinder _conditions = new(groups, history, faults);
    private readonly List<(Diagnosis Diagnosis, SimDuration Weight)> _candidates = [];

    /// <inheritdoc cref="ConditionFinder.LastChange"/>
    public SimTime LastChange => _conditions.LastChange;

    private DependencyFinder Dependencies => field ??= new(groups, _conditions, faults);

    /// <summary>Returns the cause of a request that ends at a time.</summary>
    public Diagnosis Diagnose(RequestTimeline timeline, SimTime end, bool hasFailed)
    {
        _path.Load(timeline, end);
        Diagnosis direct = OfPath(hasFailed);
        return Dependencies.Follow(direct, _path.Entries[direct.Entry], end);
    }

    private static HashSet<string> ErrorsWhere(Func<KnownError, bool> filter) =>
        KnownError.All.Where(filter).Select(one => one.Text).ToHashSet(StringComparer.Ordinal);

    private Diagnosis OfPath(bool hasFailed)
    {
        int? origin = _path.Explain(hasFailed);
        if (origin is not { } call)
        {
            return LongestWait();
        }

        if (QuotaErrors.Contains(_path.Entries[call].Failure!))
        {
            return OfQuota(call);
        }

        Diagnosis error = OfError(call);
        if (
            error is not { Condition: null or { PreventsReply: false }, Backlog: null }
            || faults.FirstStart is null
        )
        {
            return error;
        }

        // The error may result from an earlier attempt that got no reply.
        _ = _path.Explain(hasFailed: false);
        return LongestWait() is { IsCertain: true, Fault: { } fault } wait
            ? error with
            {
                Fault = fault,
                Condition = wait.Condition,
            }
            : error;
    }

    /// <summary>Returns the waterfall of the request that was diagnosed last.</summary>
    public List<WaitOutcome> Describe(Diagnosis diagnosis)
    {
        List<WaitOutcome> waits = [];
        foreach ((int index, int depth, SimTime from, SimTime to) in _path.Waterfall(diagnosis.Entry))
        {
            WaitEntry entry = _path.Entries[index];
            if (
                index > diagnosis.Entry
                && ReferenceEquals(entry.Detail, diagnosis.Backlog)
                && entry.Detail is not null
            )
            {
                // The queue rejected the request.
                continue;
            }

            string place = groups.Of(entry.Target).Place;
            string label = entry.Kind switch
            {
                WaitKind.Attempt => $"{place} on {entry.Target.Node.Name}",
                WaitKind.Call => entry.Detail is string what ? $"{what} at {place}" : $"call to {place}",
                WaitKind.Queue => $"queue of {place}",
                _ => (string)entry.Detail!,
            };
            string status =
                entry.End > to ? "still waiting"
                : entry.Failure is { } error ? FailureReason.Describe(error)
                : "ok";
            waits.Add(
                new WaitOutcome(depth + 1, label, from, to, status, index == diagnosis.Entry)
                {
                    Component = groups.Of(entry.Target).Component,
                    IsAttempt = entry.Kind == WaitKind.Attempt,
                }
            );
        }

        return waits;
    }

    /// <summary>Returns the cause that took most of the time. Short waits cannot be it, and are skipped.</summary>
    private Diagnosis LongestWait()
    {
        ReadOnlySpan<PathSegment> segments = _path.Segments;
        SimDuration longest = SimDuration.Zero;
        foreach (PathSegment segment in segments)
        {
            longest = segment.Weight > longest ? segment.Weight : longest;
        }

        _candidates.Clear();
        int best = 0;
        foreach (PathSegment segment in segments)
        {
            if (segment.Weight >= longest / 16)
            {
                int index = AddCandidate(OfWait(segment), segment.Weight);
                best = _candidates[index].Weight > _candidates[best].Weight ? index : best;
            }
        }

        return _candidates[best].Diagnosis is { Fault: null, Condition: null, Backlog: null }
            ? FindQueue(_candidates[best].Weight / 2) ?? _candidates[best].Diagnosis
            : _candidates[best].Diagnosis;
    }

    /// <summary>Finds a long wait in a queue, which explains more than the work that all requests do.</summary>
    private Diagnosis? FindQueue(SimDuration waitMin) =>
        _candidates.Find(one => one.Diagnosis.Backlog is not null && one.Weight >= waitMin).Diagnosis;

    /// <summary>Adds a time to the candidate with the same cause, and returns the candidate's index.</summary>
    private int AddCandidate(Diagnosis diagnosis, SimDuration weight)
    {
        for (int index = 0; index < _candidates.Count; index++)
        {
            if (_candidates[index].Diagnosis.Cause == diagnosis.Cause)
            {
                _candidates[index] = (_candidates[index].Diagnosis, _candidates[index].Weight + weight);
                return index;
            }
        }

        _candidates.Add((diagnosis, weight));
        return _candidates.Count - 1;
    }

    private Diagnosis OfWait(PathSegment segment)
    {
        WaitEntry entry = _path.Entries[segment.Entry];
        if (entry.Detail is QueueBacklog backlog)
        {
            return OfQueue(segment.Entry, backlog, CauseVerb.QueuedAt, error: null, segment.From, segment.To);
        }

        var call = GroupCall.Of(entry, GroupBehind(entry), segment.From, segment.To);
        Finding finding = _conditions.Find(call);
        Condition? condition = finding.Condition;
        Cause CauseOf(string? state) =>
            entry.Detail is string what
                ? call.CauseOf(
                    what == RequestWaits.Lock ? CauseVerb.WaitingForLock : CauseVerb.WaitingFor,
                    state
                ) with
                {
                    Resource = what,
                }
                : call.CauseOf(CauseVerb.WaitingFor, state);
        if (condition is null || (entry.Kind == WaitKind.Named && !condition.PreventsReply))
        {
            return new(
                call.Group.Component,
                CauseOf(state: null),
                finding.SuspectOf(segment.To - segment.From)
            )
            {
                Caller = entry.At,
                IsUnexplained = entry.Detail is null,
                Entry = segment.Entry,
            };
        }

        return new(
            condition.IsolatedCaller ?? call.Group.Component,
            CauseOf(condition.Detail),
            condition.Fault
        )
        {
            Caller = condition.IsOfPeers ? entry.At : null,
            Condition = condition,
            IsCertain = condition.PreventsReply,
            Entry = segment.Entry,
        };
    }

    /// <summary>Explains a throttled call. A fault can have added load, but a lost replica lowers no quota.</summary>
    private Diagnosis OfQuota(int index)
    {
        WaitEntry entry = _path.Entries[index];
        var call = GroupCall.Of(entry, GroupBehind(entry), entry.Start, entry.End);
        Cause cause = call.CauseOf(CauseVerb.FailedAt, state: null, FailureReason.Of(entry.Failure!));
        return new(call.Group.Component, cause, _conditions.Find(call).Suspect) { Entry = index };
    }

    /// <summary>Explains the error of a call.</summary>
    private Diagnosis OfError(int index)
    {
        WaitEntry entry = _path.Entries[index];
        var reason = FailureReason.Of(entry.Failure!);
        if (reason.Class == ErrorClass.Overload)
        {
            for (int queue = _path.Entries.Length - 1; queue > index; queue--)
            {
                if (_path.Entries[queue].Detail is QueueBacklog backlog)
                {
                    return OfQueue(index, backlog, CauseVerb.RejectedBy, reason, entry.Start, entry.End);
                }
            }
        }

        Diagnosis longest = LongestWait();
        if (longest.IsCertain && longest.Entry != index)
        {
            return longest;
        }

        var call = GroupCall.Of(entry, GroupBehind(entry), entry.Start, entry.End);
        Finding finding = _conditions.Find(call);
        Condition? condition = finding.Condition is { PreventsReply: true } ? finding.Condition : null;
        Cause cause =
            entry.Kind == WaitKind.Attempt
                ? call.CauseOf(
                    CauseVerb.FailedAt,
                    condition is { IsMinority: false } ? condition.Detail : null,
                    reason
                )
                : call.CauseOf(CauseVerb.FailedCalling, state: null, reason);
        if (condition is null && ErrorsOfAllShards.Contains(entry.Failure!))
        {
            cause = cause.WithoutShard();
            condition = ConditionsOfShards(call with { Target = null })
                .FirstOrDefault(one => one.Leader != LeaderState.Uninvolved);
        }

        bool isProgramError =
            condition is null && entry.Kind == WaitKind.Attempt && FailureReason.Find(entry.Failure!) is null;

        // A restarted node refuses its drivers for longer than the aftermath of a fault.
        FaultFootprint? restart =
            entry.Failure == TokenAwarePolicy.NoNode ? _conditions.FindRestart(call) : null;
        return new(
            condition?.IsolatedCaller ?? call.Group.Component,
            cause,
            condition?.Fault ?? restart ?? finding.Suspect
        )
        {
            Condition = QuorumErrors.Contains(entry.Failure!) ? finding.Condition : condition,
            IsCertain = condition?.Fault is not null,
            IsProgramError = isProgramError,
            DependencyCondition = isProgramError ? Dependencies.FindUnusable(call) : null,
            Entry = index,
        };
    }

    private Diagnosis OfQueue(
        int index,
        QueueBacklog backlog,
        CauseVerb verb,
        FailureReason? error,
        SimTime from,
        SimTime to
    )
    {
        ProcessGroup owner = groups.Of(backlog.Owner);
        GroupCall? blocked = backlog.BlockedOn is { } callee
            ? new GroupCall(backlog.Owner, Target: null, groups.Of(callee), Partition: null, from, to)
            : null;
        string? state =
            (blocked?.Group.Component ?? backlog.BlockingResource) is { } blocker
                ? $"{backlog.WorkersName} waiting for {blocker}"
            : error is not null ? null
            : backlog.Workers > 0 ? $"{backlog.WorkersName} busy"
            : "at capacity";
        Cause cause = owner.CauseOf(verb, state, error);
        bool spansShards =
            owner.IsShard && _path.QueuesAtOtherShard(owner, backlog.Since + StandingQueueMin, to);
        var diagnosis = new Diagnosis(
            owner.Component,
            spansShards ? cause.WithoutShard() : cause,
            Fault: null
        )
        {
            SpansShards = spansShards,
            Backlog = backlog,
            Entry = index,
        };
        return faults.FirstStart is null ? diagnosis : Blame(diagnosis, owner, blocked);
    }

    /// <summary>Adds to the diagnosis of a queue the fault that made it grow, if there is one.</summary>
    private Diagnosis Blame(Diagnosis diagnosis, ProcessGroup owner, GroupCall? blocked)
    {
        if (blocked is { } call && ConditionsOfShards(call).FirstOrDefault() is { } blocker)
        {
            return diagnosis with
            {
                Component = blocker.IsolatedCaller ?? call.Group.Component,
                Fault = blocker.Fault,
                Condition = blocker,
                IsCertain = true,
            };
        }

        // A fault can have caused the queue only if it was active when the queue formed, or started just after.
        SimTime since = diagnosis.Backlog!.Since;
        (SimTime first, SimTime last) = (since - ConditionFinder.Aftermath, since + StandingQueueMin);
        if (blocked is { } slow && faults.FindLikeliest(first, last, one => Delays(one, slow)) is { } delay)
        {
            return diagnosis with { Component = slow.Group.Component, Fault = delay };
        }

        // A fault elsewhere can add load through retries, if the queue has formed just after its start.
        FaultFootprint? load = faults.FindLikeliest(first, last, one => AddsLoad(one, owner, diagnosis.Entry))
            ?? faults.FindOnly(first, since, one => one.Start >= first && one.AffectsUsersOf(owner.Component))
            ?? faults.Find(first, last, one => one.End <= last && IsOnPathTo(one, owner))
            ?? FindDuringBusyPeriod(diagnosis.Backlog);
        return load is null ? diagnosis : diagnosis with { Fault = load };
    }

    /// <summary>Finds a fault at a replica whose queue had formed already, as a busy one often has by chance.</summary>
    /// <remarks>A queue that has lasted for most of the run so far shows an independent overload.</remarks>
    private FaultFootprint? FindDuringBusyPeriod(QueueBacklog queue) =>
        faults.FindLikeliest(
            queue.Since,
            queue.Since + ConditionFinder.Aftermath + ((queue.Since - SimTime.Zero) / 2),
            fault => fault.Affects(queue.Owner)
        );

    /// <summary>Returns whether a fault applies to the calls to a group, which pile up until it ends.</summary>
    private bool IsOnPathTo(FaultFootprint fault, ProcessGroup owner)
    {
        foreach (WaitEntry call in _path.Entries)
        {
            if (groups.Of(call.Target).Component == owner.Component && fault.Affects(call.At, call.Target))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the states that keep a component, or one of its shards, from replying to a caller.</summary>
    private IEnumerable<Condition> ConditionsOfShards(GroupCall call) =>
        groups
            .GroupsOf(call.Group.Component)
            .Where(group => ReferenceEquals(group, call.Group) || group.IsShard)
            .Select(group => _conditions.Find(call with { Group = group }).Condition)
            .OfType<Condition>()
            .Where(condition => condition is { PreventsReply: true, Fault: not null });

    private bool Delays(FaultFootprint fault, GroupCall call) =>
        groups.ReachableFrom(call.Group.Component).Any(fault.Affects)
        || call.Group.Members.Exists(member => fault.Affects(call.Caller, member));

    /// <summary>Returns whether a fault takes capacity from a group, or makes its callers send it more.</summary>
    private bool AddsLoad(FaultFootprint fault, ProcessGroup owner, int entry) =>
        fault.Affects(owner)
        || fault.IsUpstreamOf(owner.Component)
        || (!owner.HoldsData && owner.Members.Exists(member => fault.Affects(_path.Entries[0].At, member)))
        || AffectsStoreBefore(fault, owner, entry);

    /// <summary>Returns whether a fault applies to another store on the request's path, such as a cache.</summary>
    private bool AffectsStoreBefore(FaultFootprint fault, ProcessGroup owner, int entry)
    {
        foreach (WaitEntry earlier in _path.Entries[..entry])
        {
            ProcessGroup group = groups.Of(earlier.Target);
            if (group.HoldsData && group.Component != owner.Component && fault.Affects(group))
            {
                return true;
            }
        }

        return false;
    }

    private bool IsCut(WaitEntry call) =>
        faults.Find(call.Start, call.End, fault => fault.Cuts(call.At, call.Target)) is not null;

    /// <summary>Returns the shard that the request has reached behind a called server, or the server's group.</summary>
    private ProcessGroup GroupBehind(WaitEntry entry)
    {
        ProcessGroup own = groups.Of(entry.Target);
        if (entry.Kind == WaitKind.Attempt && own.HoldsData && IsCut(entry))
        {
            // Under a one-way cut the request reaches a shard, but that shard is not why the reply is lost.
            return own;
        }

        if (!own.HoldsData || own.IsShard)
        {
            return own;
        }

        // A stopped server says nothing about the shards on other nodes, which other calls may have reached.
        bool isStopped =
            entry.Kind == WaitKind.Attempt
            && history.OutageOf(entry.Target, entry.Start, entry.Start) is { IsPause: false };
        for (int index = _path.Entries.Length - 1; index >= 0; index--)
        {
            WaitEntry other = _path.Entries[index];
            ProcessGroup group = groups.Of(other.Target);

            // A shard that has answered the same caller, as in a scatter-gather, is beside this call.
            bool isBeside = other is { IsOpen: false, Failure: null } && ReferenceEquals(other.At, entry.At);
            if (
                group.IsShard
                && group.Component == own.Component
                && !isBeside
                && (!isStopped || group.HasMemberOn(entry.Target.Node))
            )
            {
                return group;
            }
        }

        return FindLostShard(entry, own.Component) ?? own;
    }

    /// <summary>Finds the shard that has lost all its replicas, if a stopped server held only one such shard.</summary>
    private ProcessGroup? FindLostShard(WaitEntry entry, string component) =>
        entry.Kind == WaitKind.Attempt
        && history.OutageOf(entry.Target, entry.Start, entry.Start) is not null
        && groups
            .GroupsOf(component)
            .Where(shard => shard.HasMemberOn(entry.Target.Node))
            .Where(shard => _conditions.FindLoss(shard, entry.Start) is not null)
            .ToArray()
            is [var only]
            ? only
            : null;
}
