using Simulation.Components.Calls;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>Looks up what was wrong with a replica group while a request waited for it.</summary>
internal sealed class ConditionFinder(ProcessGroups groups, RunHistory history, FaultFootprints faults)
{
    /// <summary>How long after its end a fault can still cause an election or a delay.</summary>
    public static readonly SimDuration Aftermath = 1.Seconds;

    /// <summary>
    /// How long after the end of a cut a leader can still step down for missed heartbeats. This covers two of
    /// MongoDB's heartbeat intervals, and applies only if no other fault is suspected.
    /// </summary>
    private static readonly SimDuration StepDownDelayMax = 5.Seconds;

    private readonly CallerNames _callers = new(groups);

    /// <summary>The findings for calls since <see cref="_cachedSince"/>, which do not depend on their times.</summary>
    private readonly Dictionary<(int Caller, int Target, int Group, int Partition), Finding> _findings = [];
    private SimTime _cachedSince;

    /// <summary>The latest time at which a fault, a leader or the state of a process changed.</summary>
    public SimTime LastChange =>
        history.LastChange is var time && time > faults.LastChange ? time : faults.LastChange;

    /// <summary>Returns what is known about why a call was not served.</summary>
    public Finding Find(GroupCall call)
    {
        SimTime lastChange = LastChange;
        if (lastChange != _cachedSince)
        {
            _cachedSince = lastChange;
            _findings.Clear();
        }

        if (call.From - Aftermath <= lastChange)
        {
            return Search(call);
        }

        (int, int, int, int) key = (
            call.Caller.Index,
            call.Target?.Index ?? -1,
            call.Group.Members[0].Index,
            call.Partition ?? -1
        );
        if (!_findings.TryGetValue(key, out Finding finding))
        {
            _findings.Add(key, finding = Search(call));
        }

        return finding;
    }

    /// <summary>Returns a shard's state, if it is one of several and faults had stopped all its replicas.</summary>
    public Condition? FindLoss(ProcessGroup shard, SimTime time)
    {
        Outage? OutageOf(ProcessRef member) => history.OutageOf(member, time, time);
        if (
            !shard.IsShard
            || !shard.Members.TrueForAll(member => OutageOf(member) is { IsPause: false })
            || !groups.GroupsOf(shard.Component).Any(other => other.IsShard && other != shard)
        )
        {
            return null;
        }

        // Without a fault, the shard has been removed.
        ProcessRef last = shard.Members.MaxBy(member => OutageOf(member)!.Start)!;
        Outage outage = OutageOf(last)!;
        return FindFault(outage, last) is { } fault
            ? new("all replicas down", $"all replicas of {shard.Place} were down", outage, fault)
            {
                Leader = LeaderState.Unavailable,
            }
            : null;
    }

    /// <summary>Returns the fault behind the latest crash of a group's members before a call, or null.</summary>
    public FaultFootprint? FindRestart(GroupCall call) =>
        (
            from member in call.Replicas
            let outage = history.OutageOf(member, SimTime.Zero, call.To)
            where outage is { IsPause: false }
            orderby outage.Start
            select FindFault(outage, member)
        ).LastOrDefault();

    /// <summary>Finds the fault behind an outage. Other faults on the process come last.</summary>
    private FaultFootprint? FindFault(Outage outage, ProcessRef process) =>
        faults.Find(outage.Start, outage.Start, one => one.Injects(outage) && one.Affects(process))
        ?? faults.Find(outage.Start, outage.Start, one => one.Affects(process));

    private Finding Search(GroupCall call)
    {
        Condition? condition = FindLoss(call.Group, call.Middle) ?? FindCondition(call);
        return new(
            condition,
            condition is { PreventsReply: true, Fault: { } fault } ? fault : FindSuspect(call)
        )
        {
            LongestDelay = faults.FindLongestDelay(call.From - Aftermath, call.To, one => Applies(one, call)),
        };
    }

    private Condition? FindCondition(GroupCall call)
    {
        Leadership? leadership = history.LeadershipOf(call.Group.Members[0], call.Partition, call.Middle);
        ProcessRef? leader = leadership?.Leaders is [.., var newest] ? newest : null;

        // During a split brain, the request depends on the leader that it has called.
        leader = leadership?.Leaders.FirstOrDefault(one => one.Node == call.Target?.Node) ?? leader;
        if (leader is not null && FindLeaderCut(call, leader, leadership!) is { } leaderCut)
        {
            return FindLostSuccessor(call, leaderCut.Fault!) ?? leaderCut;
        }

        ProcessRef? target = call.Target ?? leader;
        Condition? condition = target is null ? null : FindCut(call, call.Caller, target);
        if (condition is null && leadership is { Leaders: [] })
        {
            return Leaderless(call, leadership);
        }

        condition ??= target is null ? null : FindOutage(call, target, IsLeader(target, leadership));
        if (condition is null && leader is not null && !IsLeader(target!, leadership))
        {
            condition = FindOutage(call, leader, isLeader: true) ?? FindCut(call, target!, leader);
        }

        condition ??= leader is null ? null : FindStartUp(call, leader, leadership!);
        condition ??= target is null || !call.Group.HoldsData ? null : FindMinority(call, target, leadership);
        return condition ?? (call.Group.HoldsData || target is null ? FindMissing(call, target) : null);
    }

    private FaultFootprint? FindSuspect(GroupCall call) =>
        faults.FindLikeliest(call.From, call.To, fault => Applies(fault, call))
        ?? faults.Find(call.From, call.To, fault => fault.Affects(call.Caller))
        ?? faults.FindLikeliest(call.From - Aftermath, call.To, fault =>
            Applies(fault, call) || fault.Affects(call.Caller)
        )
        ?? faults.Find(call.From, call.To, fault => fault.IsUpstreamOf(call.Group.Component));

    private static bool IsLeader(ProcessRef process, Leadership? leadership) =>
        leadership?.Leaders.Any(leader => ReferenceEquals(leader.Node, process.Node)) == true;

    /// <summary>The servers that applications call have primaries, but no role while they are down.</summary>
    private bool HasPrimary(GroupCall call) =>
        groups.Links.ApplicationOf(call.Caller) is not null
        || call.Group.Members.Exists(member => member.World.Roles.Of(member) is "primary" or "backup");

    private string LeaderWord(GroupCall call) => HasPrimary(call) ? "primary" : "leader";

    private static LeaderState UnavailableIf(bool isLeader) =>
        isLeader ? LeaderState.Unavailable : LeaderState.Uninvolved;

    private static bool Applies(FaultFootprint fault, GroupCall call) =>
        (
            call.Target is { } target
                ? fault.Affects(target) || fault.Affects(call.Caller, target)
                : call.Group.Members.Exists(member =>
                    fault.Affects(member) || fault.Affects(call.Caller, member)
                )
        ) || (call.Group.HoldsData && fault.Affects(call.Group));

    private Condition Leaderless(GroupCall call, Leadership period)
    {
        string word = LeaderWord(call);
        SimTime from = period.Start - Aftermath;
        FaultFootprint? fault = FindDeposing(call, period.Start, period.Start)
            ?? faults.Find(period.Start, period.Start, one => one.Affects(call.Group.Component))
            ?? faults.Find(from, call.Middle, one => one.Affects(call.Group.Component))
            ?? FindDeposing(call, period.Start - StepDownDelayMax, period.Start);
        bool isStartUp = period.Start == SimTime.Zero;
        return isStartUp && fault is null
            ? new($"no {word} yet", $"{call.Place} was electing its first {word}", period, Fault: null)
            {
                Leader = LeaderState.Unavailable,
            }
            : new(
                $"no {word}",
                $"{call.Place} had no {word}",
                isStartUp ? new Overlap(period, fault!) : period,
                fault
            )
            {
                Leader = HasPrimary(call) ? LeaderState.Unavailable : LeaderState.NotElected,
            };
    }

    /// <summary>Finds a fault that stopped the previous leader, or cut it off from other members.</summary>
    private FaultFootprint? FindDeposing(GroupCall call, SimTime since, SimTime lostAt) =>
        lostAt > SimTime.Zero
        && history.LeadershipOf(call.Group.Members[0], call.Partition, lostAt - new SimDuration(1))
            is { Leaders: [.., var former] }
            ? faults.Find(since, lostAt, fault =>
                call.Group.Members.Exists(member => fault.Cuts(former, member))
                || (
                    history.OutageOf(former, lostAt, lostAt) is { } outage
                    && fault.Affects(former)
                    && (
                        FindFault(outage, former) is not { } cause || !cause.Injects(outage) || cause == fault
                    )
                )
            )
            : null;

    private Condition? FindStartUp(GroupCall call, ProcessRef leader, Leadership leadership)
    {
        if (history.StartUpOf(leader) is not { } startUp || !startUp.Overlaps(call.From, call.Middle))
        {
            return null;
        }

        string word = LeaderWord(call);
        return new(
            $"new {word} starting",
            $"the new {word} of {call.Place} was starting",
            new Overlap(startUp, leadership),
            faults.Find(startUp.Start - Aftermath, startUp.Start, one => one.Affects(call.Group.Component))
        )
        {
            Leader = LeaderState.Unavailable,
        };
    }

    private Condition? FindOutage(GroupCall call, ProcessRef process, bool isLeader)
    {
        if (history.OutageOf(process, call.From, call.To) is not { } outage)
        {
            return null;
        }

        string state = outage.IsPause ? "paused" : "down";
        string word = LeaderWord(call);

        // The members include those that an autoscaler has not started, so their number would mislead.
        bool isAlone = !call.Replicas.Exists(member =>
            !ReferenceEquals(member.Node, process.Node)
            && history.OutageOf(member, outage.Start, outage.Start) is not null
        );
        bool wasLeader =
            outage.Start > SimTime.Zero
            && IsLeader(
                process,
                history.LeadershipOf(process, call.Partition, outage.Start - new SimDuration(1))
            );
        return new(
            $"{(isLeader ? word : wasLeader ? "former " + word : "replica")} {state}",
            isLeader ? $"the {word} of {call.Place} was {state}"
                : wasLeader ? $"the former {word} of {call.Place} was {state}"
                : call.Replicas.TrueForAll(member => ReferenceEquals(member.Node, process.Node))
                    ? $"{call.Place} was {state}"
                : $"{call.Place} had {(isAlone ? "a replica" : "replicas")} {state}"
                    + DescribeDriver(call, process, outage),
            outage,
            FindFault(outage, process)
        )
        {
            Leader = UnavailableIf(isLeader || wasLeader),
        };
    }

    /// <summary>Returns a clause on why a token-aware driver called a silent node, or else an empty string.</summary>
    private static string DescribeDriver(GroupCall call, ProcessRef process, Outage outage) =>
        (outage.IsPause || process.Node.IsMachineDown) && ITokenRing.Of(call.Caller, [process]) is not null
            ? $", which drivers keep choosing for {Phrases.Format(NodeConnections.SilenceMax)} or "
                + $"{NodeConnections.OrphansMax} timeouts,"
            : "";

    /// <summary>Finds a partition that leaves the caller some replicas but not the leader.</summary>
    private Condition? FindLeaderCut(GroupCall call, ProcessRef leader, Leadership leadership)
    {
        if (
            groups.Of(call.Caller).Component == call.Group.Component
            || faults.Find(call.Middle, call.Middle, fault => fault.Cuts(call.Caller, leader)) is not { } cut
        )
        {
            return null;
        }

        List<ProcessRef> members = call.Replicas;
        List<ProcessRef> near = members.FindAll(member => !cut.Cuts(call.Caller, member));
        int reachable = near.Count(member => history.OutageOf(member, call.Middle, call.Middle) is null);
        string replicas = FormattableString.Invariant($"{reachable} of {members.Count} replicas");
        string word = LeaderWord(call);
        return reachable == 0
            ? null
            : new(
                $"{word} unreachable from {_callers.ShortNameOf(call.Caller)}"
                    + (reachable < near.Count ? $", {near.Count - reachable} down" : ""),
                $"{_callers.NameOf(call.Caller)} could reach {replicas} of {call.Place}, but not its {word},",
                new Overlap(cut, leadership),
                cut
            )
            {
                IsolatedCaller = IsolatedCaller(call, cut, leader),
            };
    }

    /// <summary>Finds the outage of a leader that had served the caller's side of a partition.</summary>
    private Condition? FindLostSuccessor(GroupCall call, FaultFootprint cut) =>
        (
            from member in call.Replicas
            let outage = history.OutageOf(member, call.Middle, call.Middle)
            where outage?.Start > cut.Start && !cut.Cuts(call.Caller, member)
            where
                IsLeader(
                    member,
                    history.LeadershipOf(member, call.Partition, outage.Start - new SimDuration(1))
                )
            select FindOutage(call, member, isLeader: false)
        ).FirstOrDefault();

    private string? IsolatedCaller(GroupCall call, FaultFootprint cut, ProcessRef target) =>
        groups.Of(call.Caller).Component is { Length: > 0 } component && cut.Isolates(call.Caller, target)
            ? component
            : null;

    private Condition? FindCut(GroupCall call, ProcessRef one, ProcessRef other)
    {
        if (faults.Find(call.From, call.To, fault => fault.Cuts(one, other)) is not { } cut)
        {
            return null;
        }

        if (groups.Of(one).Component == call.Group.Component)
        {
            return DescribeInnerCut(call, cut, one, other);
        }

        bool isPartial = call.Replicas.Exists(member => !cut.Cuts(one, member));
        return new(
            $"{(isPartial ? "replica " : "")}unreachable from {_callers.ShortNameOf(one)}",
            $"{_callers.NameOf(one)} could not reach {(isPartial ? "some replicas of " : "")}{call.Place}",
            cut,
            cut
        )
        {
            IsolatedCaller = IsolatedCaller(call, cut, other),
        };
    }

    /// <summary>Describes a cut within a component by the role of the more isolated of its two ends.</summary>
    private Condition DescribeInnerCut(GroupCall call, FaultFootprint cut, ProcessRef one, ProcessRef other)
    {
        ProcessRef? isolated =
            cut.Isolates(one, other) ? one
            : cut.Isolates(other, one) ? other
            : null;
        if (isolated is null || !call.Replicas.Exists(member => member.Node == isolated.Node))
        {
            return new(
                "nodes cut off from each other",
                $"{call.Group.Component} had to forward requests between nodes that were cut off from each other",
                cut,
                cut
            );
        }

        bool LedAt(SimTime time) =>
            IsLeader(isolated, history.LeadershipOf(call.Group.Members[0], call.Partition, time));
        (string article, string role) =
            LedAt(call.Middle) ? ("the", LeaderWord(call))
            : LedAt(cut.Start) ? ("the", $"former {LeaderWord(call)}")
            : ("a", "replica");
        return new(
            $"{role} cut off",
            $"{article} {role} of {call.Place} was cut off from other nodes",
            cut,
            cut
        )
        {
            Leader = UnavailableIf(LedAt(call.Middle) || LedAt(cut.Start)),
        };
    }

    /// <summary>Finds a partition that leaves the serving replica without a majority.</summary>
    private Condition? FindMinority(GroupCall call, ProcessRef server, Leadership? leadership)
    {
        List<ProcessRef> members = call.Replicas;
        int CountCut(FaultFootprint fault) => members.Count(member => fault.Cuts(server, member));
        if (
            !members.Exists(member => member.Node == server.Node)
            || faults.Find(call.Middle, call.Middle, fault => 2 * CountCut(fault) >= members.Count)
                is not { } cut
        )
        {
            return null;
        }

        string who = IsLeader(server, leadership) ? "the " + LeaderWord(call) : "a replica";
        string others =
            CountCut(cut) == members.Count - 1
                ? "all other"
                : FormattableString.Invariant($"{CountCut(cut)} of the {members.Count}");

        // A log's partition needs its in-sync replicas, not a majority.
        return new(
            call.Partition is null ? "cut off without a majority" : "cut off from other replicas",
            $"{who} of {call.Place} was cut off from {others} replicas",
            cut,
            cut
        )
        {
            IsMinority = true,
            LacksMajority = call.Partition is null && !HasPrimary(call),
            Leader = UnavailableIf(IsLeader(server, leadership)),
        };
    }

    /// <summary>Finds the members that are stopped, or that the serving process or the caller cannot reach.</summary>
    private Condition? FindMissing(GroupCall call, ProcessRef? server)
    {
        SimTime time = call.Middle;
        ProcessRef viewer = server ?? call.Caller;
        Condition? first = null;
        List<string> states = [];
        foreach (ProcessRef member in call.Replicas)
        {
            Outage? outage = history.OutageOf(member, time, time);
            FaultFootprint? cut = outage is null
                ? faults.Find(time, time, one => one.Cuts(viewer, member))
                : null;
            if (outage is not null || cut is not null)
            {
                states.Add(
                    cut is not null ? "unreachable"
                    : outage!.IsPause ? "paused"
                    : "down"
                );
                first ??= new("", "", (Period?)outage ?? cut!, cut ?? FindFault(outage!, member))
                {
                    IsolatedCaller =
                        cut is not null && server is null ? IsolatedCaller(call, cut, member) : null,
                };
            }
        }

        if (first is null)
        {
            return null;
        }

        (int count, int size) = (states.Count, call.Replicas.Count);
        string noun = call.Group.IsRing ? "nodes" : "replicas";
        string state = string.Join(" or ", states.Distinct().Order(StringComparer.Ordinal));
        string detail =
            count == size ? $"all {noun} {state}"
            : call.Group.HoldsData ? FormattableString.Invariant($"{count} of {size} {noun} {state}")
            : $"replicas {state}";
        return first with
        {
            Detail = detail,
            Text = $"{call.Place} had {detail}",
            IsOfPeers = server is not null && count < size,
            PreventsReply = call.Group.HoldsData ? count * 2 >= size : count == size,
        };
    }
}
