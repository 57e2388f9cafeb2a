using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>Follows a request from an application to a faulted process that the application was calling.</summary>
/// <remarks>
/// A connection may have served another request, so the fault is only a suspect. <see cref="FaultBlame"/> keeps the
/// direct diagnosis for as many requests as have it without a fault.
/// </remarks>
internal sealed class DependencyFinder(
    ProcessGroups groups,
    ConditionFinder conditions,
    FaultFootprints faults
)
{
    /// <summary>Returns the diagnosis behind a direct one, or the direct one if there is none.</summary>
    /// <param name="direct">The diagnosis from the request's own waits.</param>
    /// <param name="wait">The wait that it names.</param>
    /// <param name="end">The time at which the request ended.</param>
    public Diagnosis Follow(Diagnosis direct, WaitEntry wait, SimTime end)
    {
        if (
            direct is not { Condition: null, Backlog: null }
            || faults.FirstStart is null
            || groups.Links.ApplicationOf(wait.Target) is not { } application
        )
        {
            return direct;
        }

        (SimTime from, SimTime to) = (wait.Start, wait.End < end ? wait.End : end);
        Candidate? best = LinksBehind(application, from, to)
            .Select(link => Examine(link, from, to))
            .OfType<Candidate>()
            .MaxBy(one => (one.IsBlocked, one.IsUsed, one.Condition is not null, one.Fault.Start));
        if (best is null || (direct.Fault is not null && !best.IsBlocked))
        {
            return direct;
        }

        // A delay does not explain an error response, and an application that has exited calls nothing.
        if (!application.IsAlive || (!best.IsBlocked && !direct.IsUnexplained))
        {
            return direct with { Fault = direct.Fault ?? best.Fault };
        }

        return new Diagnosis(
            best.Condition?.IsolatedCaller ?? best.Call.Group.Component,
            best.Call.CauseOf(
                direct.IsUnexplained ? CauseVerb.WaitingFor : CauseVerb.FailedCalling,
                best.Condition?.Detail ?? (best.IsBlocked ? "connection lost" : "slow or no reply")
            ),
            best.Fault
        )
        {
            Condition = best.Condition,
            Entry = direct.Entry,
            Direct = direct,
        };
    }

    /// <summary>Returns the state that kept a called process from using one of its dependencies, or null.</summary>
    public Condition? FindUnusable(GroupCall call) =>
        faults.FirstStart is null
            ? null
            : groups
                .ReachableFrom(call.Group.Component)
                .Where(one => groups.CallersOf(one).Contains(call.Group.Component, StringComparer.Ordinal))
                .SelectMany(groups.GroupsOf)
                .Where(group => group != call.Group)
                .Select(group =>
                    conditions
                        .Find(
                            new(
                                call.Target!,
                                group.Members is [var only] ? only : null,
                                group,
                                Partition: null,
                                call.From,
                                call.To
                            )
                        )
                        .Condition
                )
                .FirstOrDefault(condition => condition is { PreventsReply: true, Fault: not null });

    private static bool Affects(FaultFootprint fault, ObservedLink link) =>
        fault.Affects(link.Target) || fault.Affects(link.Caller, link.Target);

    private static bool IsWaitedFor(ObservedLink link, SimTime from, SimTime to) =>
        link.WaitIn(from, to) > (to - from) / 4;

    /// <summary>Returns the links of an application, and of the applications that it has called.</summary>
    private IEnumerable<ObservedLink> LinksBehind(ProcessRef application, SimTime from, SimTime to)
    {
        List<ProcessRef> callers = [application];
        for (int index = 0; index < callers.Count; index++)
        {
            foreach (
                ObservedLink link in groups.Links.From(callers[index]).Where(one => !IsReplaced(one, from))
            )
            {
                yield return link;
                if (IsWaitedFor(link, from, to) && !callers.Contains(link.Target))
                {
                    callers.Add(link.Target);
                }
            }
        }
    }

    /// <summary>Returns whether the caller had moved to another replica of a server before a time.</summary>
    private bool IsReplaced(ObservedLink link, SimTime time) =>
        link.UsedAt < time
        && groups.Of(link.Target) is { HoldsData: true } group
        && groups
            .Links.From(link.Caller)
            .Any(other =>
                other != link && groups.Of(other.Target) == group && other.AnsweredAt > link.UsedAt
            );

    private Candidate? Examine(ObservedLink link, SimTime from, SimTime to)
    {
        bool isInterrupted = link.Interruption is var (start, end) && start <= to && end > from;
        if (!isInterrupted && !IsWaitedFor(link, from, to))
        {
            return null;
        }

        var call = new GroupCall(link.Caller, link.Target, groups.Of(link.Target), Partition: null, from, to);
        bool isUsed = link.UsedAt >= from;
        (Condition? condition, FaultFootprint? suspect) = conditions.Find(call);

        // A primary that still answers may not need the replicas that are missing.
        if (
            condition is { PreventsReply: true, Fault: { } fault }
            && (isInterrupted || link.AnsweredAt <= from || Affects(fault, link))
        )
        {
            return new(call, fault, condition, IsBlocked: true, isUsed);
        }

        // A client may reconnect long after an outage, or find a broken connection in its pool.
        if (
            isInterrupted
            && conditions
                .Find(call with { From = link.WorkedAt, To = link.Interruption!.Value.Start })
                .Condition
                is { PreventsReply: true, Fault: { } earlier }
        )
        {
            return new(call, earlier, Condition: null, IsBlocked: true, isUsed);
        }

        suspect = faults.Find(from, to, one => Affects(one, link)) ?? suspect;
        return suspect is null ? null : new(call, suspect, Condition: null, IsBlocked: false, isUsed);
    }

    /// <summary>A link that a fault affected during a request.</summary>
    /// <param name="Call">The link during the request.</param>
    /// <param name="Fault">The fault.</param>
    /// <param name="Condition">The state that prevented a reply, or null.</param>
    /// <param name="IsBlocked">Whether calls could not succeed, as opposed to possibly being slower.</param>
    /// <param name="IsUsed">Whether the caller connected or sent data after the request had started.</param>
    private sealed record Candidate(
        GroupCall Call,
        FaultFootprint Fault,
        Condition? Condition,
        bool IsBlocked,
        bool IsUsed
    );
}
