using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Describes what kept the requests of one chain waiting or failing.</summary>
internal static class CauseMechanisms
{
    /// <summary>The factor by which a capacity must have fallen to be mentioned.</summary>
    private const double CapacityLossMin = 1.5;

    /// <summary>Returns the overload behind at least a quarter of the requests, or null.</summary>
    public static OverloadOutcome? OverloadOf(List<CauseOutcome> causes) =>
        causes.FindAll(cause => cause.Overload is not null) is [var main, ..] all
        && 4L * all.Sum(one => one.Failed + one.Slow) >= causes.Sum(one => one.Failed + one.Slow)
            ? main.Overload
            : null;

    /// <summary>Returns a line for each mechanism that applied in a period.</summary>
    public static IEnumerable<string> Lines(
        RunResult run,
        List<CauseOutcome> causes,
        SimTime first,
        SimTime last
    )
    {
        string[] components =
        [
            .. causes
                .SelectMany(one => new[] { one.Component, one.QueueOwner })
                .OfType<string>()
                .Distinct(StringComparer.Ordinal),
        ];
        Happening[] events =
        [
            .. run.Happened.Where(one =>
                one.Name is "transaction-in-doubt" or "liveness-probe-failed"
                && one.Time >= first
                && one.Time <= last
            ),
        ];
        string?[] lines =
        [
            OverloadOf(causes) is { } overload ? Describe(overload) : null,
            .. components.Select(component => DescribeBlocked(component, events)),
            .. components.Select(component => DescribeRestarts(component, events)),
            causes[0].HealthCheck,
        ];
        return lines.OfType<string>();
    }

    private static string Describe(OverloadOutcome load)
    {
        if (load.Offered == 0)
        {
            return $"{load.Resource}: fully used";
        }

        string each = load is { Size: > 1, Capacity: > 0 }
            ? $" ({Figures.Number(load.Size)} at a time, "
                + $"{Figures.Length(new SimDuration((long)(1e9 * load.Size / load.Capacity)))} each)"
            : "";
        string before =
            load.UsualCapacity > CapacityLossMin * load.Capacity
                ? $", down from {Rate(load.UsualCapacity.Value)}"
                : "";
        string backlog =
            load.Offered <= load.Capacity && load.Backlog >= 1
                ? $", with a backlog of {Figures.Count((long)load.Backlog)}"
                : "";
        double attempts = Math.Round(load.Attempts, 1);
        string retries =
            load.IsRetryStorm
                ? $"; a retry storm of at least {Figures.Number(attempts)} attempts per call, "
                    + "without which the load would fit"
            : attempts > 1 ? $"; at least {Figures.Number(attempts)} attempts per call"
            : "";
        return $"{load.Resource}: offered {Rate(load.Offered)}, capacity {Rate(load.Capacity)}"
            + each
            + before
            + backlog
            + retries;
    }

    private static string Rate(double perSecond) =>
        Figures.Number(Math.Round(perSecond, perSecond < 10 ? 1 : 0)) + "/s";

    /// <summary>A shard emits the event each time that it asks for an overdue decision.</summary>
    private static string? DescribeBlocked(string component, Happening[] events) =>
        Array.FindAll(events, one => one.Name == "transaction-in-doubt" && OwnerOf(one) == component)
            is [.., var last] all
            ? $"{component} had "
                + Figures.Some(
                    all.DistinctBy(one => one.Detail, StringComparer.Ordinal).Count(),
                    "prepared transaction"
                )
                + $" blocked with locks held, waiting for a commit decision until at least {CausesView.Time(last.Time)}"
            : null;

    /// <summary>The event's detail is the pod's name, which starts with that of its deployment.</summary>
    private static string? DescribeRestarts(string component, Happening[] events) =>
        Array.FindAll(
            events,
            one =>
                one.Name == "liveness-probe-failed"
                && $"{OwnerOf(one)}.{one.Detail}".StartsWith(component + "-", StringComparison.Ordinal)
        )
            is [var first, ..] all
            ? $"failed liveness probes caused {Figures.Some(all.Length, "restart")} of {component}, "
                + $"from {CausesView.Time(first.Time)}"
            : null;

    private static string OwnerOf(Happening happening) => happening.Process.Split('.', '@')[0];
}
