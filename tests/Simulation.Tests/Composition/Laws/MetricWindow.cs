namespace Simulation.Tests.Composition.Laws;

/// <summary>The part of a run that <c>during</c> or <c>after</c> selects, as the manual defines it.</summary>
/// <param name="During">The value of <c>during</c>, or null.</param>
/// <param name="After">The value of <c>after</c>, or null.</param>
/// <param name="Periods">The periods whose requests count.</param>
internal sealed record MetricWindow(string? During, string? After, params Period[] Periods)
{
    /// <summary>The fault that <see cref="During"/> names, or null.</summary>
    public PlannedOutage? Fault { get; init; }

    /// <summary>Whether the scenario gives the end, as opposed to leaving it to the end of the run.</summary>
    public bool HasChosenEnd { get; init; }

    public long Length => Periods.Sum(period => period.Length);

    /// <summary>The periods in which calls and replies count. With <c>after</c>, they outlast the duration.</summary>
    public Period[] CountedPeriods => After is null ? Periods : [Periods[0] with { End = long.MaxValue }];

    public bool Contains(long time) => Array.Exists(CountedPeriods, period => period.Contains(time));

    /// <summary>Ends a steady window before the calls that its fault caught in flight.</summary>
    /// <param name="workloads">The calls of each workload, and the requests of each script.</param>
    public MetricWindow BeforeCallsInFlight(List<ExportedCall>[] workloads)
    {
        long fault = Periods[0].End;
        var parts = (
            from calls in workloads
            let sent = calls.FindAll(call => Contains(call.Sent))
            let ended = sent.FindAll(call => call.Ended < fault)
            let slowest = ended.Where(call => call.IsSuccess).MaxBy(call => call.Latency)
            select (
                Kept: ended.Where(call => !call.IsSuccess || ReferenceEquals(call, slowest)),
                Caught: sent.Where(call => call.Ended >= fault && fault - call.Sent <= 2 * slowest?.Latency)
            )
        ).ToList();
        long end = parts
            .SelectMany(part => part.Caught, (_, call) => call.Sent)
            .Where(time => parts.SelectMany(part => part.Kept).All(call => call.Sent < time))
            .Append(fault)
            .Min();
        return this with { Periods = [Periods[0] with { End = end }] };
    }

    /// <summary>Returns a window of each form, without the warm-up and the time after the duration.</summary>
    public static IEnumerable<MetricWindow> AllOf(MetricScenario scenario)
    {
        Period measured = new(scenario.Warmup, scenario.Duration);
        static Period From(long time) => new(time, long.MaxValue);

        // A window that starts at an unknown time is empty, and so is left out.
        long EndOf(PlannedOutage fault) =>
            fault.IsEndApproximate
                ? long.MaxValue
                : fault.Periods.Last(period => period.Start < measured.End).End;
        MetricWindow[] windows =
        [
            new(null, null, measured),
            new("7s..14500ms", null, new Period(7_000_000_000, 14_500_000_000)) { HasChosenEnd = true },
            new("steady", null, new Period(0, scenario.Faults[0].Periods[0].Start)),
            new("recovery", null, From(scenario.Faults.Max(EndOf))),
            .. scenario.Faults.Select(fault => new MetricWindow(null, fault.Id, From(EndOf(fault)))),
            .. scenario.Faults.Select(fault => new MetricWindow(
                fault.Id,
                null,
                fault.IsRestart ? [From(fault.Periods[0].Start)] : fault.Periods
            )
            {
                Fault = fault,
                HasChosenEnd = !fault.IsRestart && EndOf(fault) <= measured.End,
            }),
        ];
        return windows
            .Select(window =>
                window with
                {
                    Periods = [.. window.Periods.Select(measured.Within).Where(one => one.Length > 0)],
                }
            )
            .Where(window => window.Length > 0);
    }
}
