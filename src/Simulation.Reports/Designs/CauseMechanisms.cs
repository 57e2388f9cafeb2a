using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Describes what kept the requests of one chain waiting or failing.</summary>
internal static class CauseMechanisms
{
    /// <summary>The factor by which a capacity must have fallen to be mentioned.</summary>
    private const double CapacityLossMin = 1.5;

    /// <summary>The attempts per call from which retries count as a source of load.</summary>
    private const double AttemptsMin = 1.5;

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
        string?[] lines =
        [
            causes[0].Slowdown,
            causes[0].DependencyState,
            OverloadOf(causes) is { } overload ? Describe(overload) : null,
            .. components.Select(component =>
                DescribeBlocked(component, EventsOf(run, component, "transaction-in-doubt", first, last))
            ),
            .. components.Select(component => DescribeRestarts(run, component, first, last)),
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

    /// <summary>
    /// Returns a clause on the restarts that a component's memory limit or probes caused in a period, or null.
    /// </summary>
    public static string? DescribeRestarts(RunResult run, string component, SimTime first, SimTime last)
    {
        string? Of(string probe) =>
            EventsOf(run, component, $"{probe}-probe-failed", first, last) is [var earliest, ..] events
                ? $"failed {probe} probes caused {Figures.Some(events.Length, "restart")} of {component}, "
                    + $"from {CausesView.Time(earliest.Time)}"
                : null;
        return EventsOf(run, component, "out-of-memory", first, last) is [var kill, ..] kills
            ? $"{component} ran out of memory, which killed a replica "
                + $"{(kills.Length == 1 ? "at" : $"{kills.Length} times from")} {CausesView.Time(kill.Time)}"
            : Of("liveness") ?? Of("startup");
    }

    /// <summary>Returns a clause on a load and its source, or null unless it is visibly above the capacity.</summary>
    public static string? Summarize(OverloadOutcome? load)
    {
        if (load is not { Demand: > 1 } || Offered(load) == Capacity(load))
        {
            return null;
        }

        string offered = load.Shared is var (resources, least, most)
            ? $"{resources} was {(Rate(least) == Rate(most) ? "" : Rate(least) + " to ")}{Rate(most)} each"
            : $"{load.Resource} was {Offered(load)}";
        double operations = Math.Round(load.OperationsPerJob, 1);
        double attempts = Math.Round(load.Attempts, 1);
        return $"the load on {offered}, above the capacity of {Capacity(load)}"
            + (operations > 1 ? $" (at {Figures.Number(operations)} I/O operations each)" : "")
            + (
                load.IsRetryStorm ? " (a retry storm: the first attempts alone would fit)"
                : load.Rise is { } rise ? $", after {Describe(rise)}"
                : attempts >= AttemptsMin ? $", with at least {Figures.Number(attempts)} attempts per call"
                : ""
            );
    }

    private static string Describe(LoadRise rise) =>
        $"{rise.Source} rose from {Rate(rise.Before)} to {Rate(rise.During)}";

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
            + retries
            + (load.Shared is { } shared ? $"; the overload affected {shared.Resources}" : "")
            + (load.Rise is { } rise ? $"; {Describe(rise)}" : "");
    }

    private static Happening[] EventsOf(
        RunResult run,
        string component,
        string name,
        SimTime first,
        SimTime last
    ) =>
        [
            .. run.Happened.Where(
                (one, index) =>
                    one.Name == name
                    && one.Time >= first
                    && one.Time <= last
                    && run.EventComponents[index] == component
            ),
        ];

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
}
