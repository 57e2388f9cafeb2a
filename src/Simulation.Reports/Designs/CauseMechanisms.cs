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
        Happening[] EventsOf(string component, string name) =>
            [
                .. run.Happened.Where(
                    (one, index) =>
                        one.Name == name
                        && one.Time >= first
                        && one.Time <= last
                        && run.EventComponents[index] == component
                ),
            ];
        string?[] lines =
        [
            OverloadOf(causes) is { } overload ? Describe(overload) : null,
            .. components.Select(component =>
                DescribeBlocked(component, EventsOf(component, "transaction-in-doubt"))
            ),
            .. components.Select(component =>
                DescribeRestarts(component, EventsOf(component, "liveness-probe-failed"))
            ),
            causes[0].HealthCheck,
        ];
        return lines.OfType<string>();
    }

    /// <summary>Formats the load on a resource in the unit of its limit.</summary>
    public static string Offered(OverloadOutcome load) =>
        load.Bytes is { } bytes ? ByteRate(bytes.Offered, bytes.IsNetwork) : Rate(load.Offered);

    /// <summary>Formats the capacity of a resource in the unit of its limit.</summary>
    public static string Capacity(OverloadOutcome load) =>
        load.Bytes is { } bytes ? ByteRate(bytes.Capacity, bytes.IsNetwork) : Rate(load.Capacity);

    private static string Describe(OverloadOutcome load)
    {
        if (load is { Offered: 0, Bytes: null })
        {
            return $"{load.Resource}: fully used";
        }

        string each = load is { Size: > 1, Capacity: > 0 }
            ? $" ({Figures.Number(load.Size)} at a time, "
                + $"{Figures.Length(new SimDuration((long)(1e9 * load.Size / load.Capacity)))} each)"
            : "";
        string before =
            load.Bytes is null && load.UsualCapacity > CapacityLossMin * load.Capacity
                ? $", down from {Rate(load.UsualCapacity.Value)}"
                : "";
        string backlog =
            load.Demand <= 1 && load.Backlog >= 1
                ? $", with a backlog of {Figures.Count((long)load.Backlog)}"
                : "";
        double attempts = Math.Round(load.Attempts, 1);
        string retries =
            load.IsRetryStorm
                ? $"; a retry storm of at least {Figures.Number(attempts)} attempts per call, "
                    + "without which the load would fit"
            : attempts > 1 ? $"; at least {Figures.Number(attempts)} attempts per call"
            : "";
        return $"{load.Resource}: offered {Offered(load)}, capacity {Capacity(load)}"
            + each
            + before
            + backlog
            + retries;
    }

    private static string ByteRate(double perSecond, bool isNetwork) =>
        isNetwork
            ? $"{Figures.Approximate(perSecond * 8 / 1e6, digits: 3)} Mbit/s"
            : $"{Figures.Size((long)perSecond)}/s";

    private static string Rate(double perSecond) =>
        Figures.Number(Math.Round(perSecond, perSecond < 10 ? 1 : 0)) + "/s";

    /// <summary>A shard emits the event each time that it asks for an overdue decision.</summary>
    private static string? DescribeBlocked(string component, Happening[] events) =>
        events is [.., var last]
            ? $"{component} had "
                + Figures.Some(
                    events.DistinctBy(one => one.Detail, StringComparer.Ordinal).Count(),
                    "prepared transaction"
                )
                + $" blocked with locks held, waiting for a commit decision until at least {CausesView.Time(last.Time)}"
            : null;

    private static string? DescribeRestarts(string component, Happening[] events) =>
        events is [var first, ..]
            ? $"failed liveness probes caused {Figures.Some(events.Length, "restart")} of {component}, "
                + $"from {CausesView.Time(first.Time)}"
            : null;
}
