using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Recovery;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Finds the faults of a window that took place, but that no request met.</summary>
internal sealed class UnseenFaults(RunEvidence run, MetricQuery query)
{
    /// <summary>A fault is too brief to be met if the load would send fewer requests during it.</summary>
    private const int ExpectedRequestsMin = 5;

    /// <summary>A request that was sent before a fault has met it once it has waited this long.</summary>
    private static readonly SimDuration WaitMin = 1.Seconds;

    /// <summary>Returns whether a period has observations that need no client, as from a consumer's backlog.</summary>
    public Func<Window, bool> HasOtherObservations { get; init; } = _ => false;

    /// <summary>
    /// Returns why the requests do not show how one of the faults affects service, or null. Requests must meet at
    /// least one repetition of a fault. The repetitions that took all clients down are checked separately.
    /// </summary>
    public string? WhyOneIsUnseen() =>
        (
            from fault in RelevantFaults()
            let all = PeriodsOf(fault).ToArray()
            let inWindow = query.Window.Parts.SelectMany(part => part.Overlaps(all)).ToArray()
            from periods in new[] { inWindow, inWindow.Length > 1 ? Silenced(fault, inWindow) : [] }
            where
                periods.Length > 0
                && !IsMet(query, fault, periods)
                && !IsMetByOthers(fault, periods)
                && ExpectsRequests(fault, periods)
            select Explain(fault, periods, "during")
        ).FirstOrDefault();

    /// <summary>Returns why the requests do not show how any fault affects data, which outlasts it, or null.</summary>
    public string? WhyAllAreUnseen()
    {
        FaultOutcome? first = RelevantFaults()
            .Where(fault => query.Window.Overlaps(PeriodsOf(fault)).Any())
            .MinBy(fault => fault.Start);
        Window[] later = [.. query.Window.Overlaps(first is null ? [] : [(first.Start, null)])];
        bool IsTestedLater() =>
            run.RecordsOf(query).Any(record => record.Final is not null)
            || (run.Facts.ChecksLosses && !WereClientsDown(later));
        return
            first is null
            || later is []
            || IsMet(new([], query.Window), first, later)
            || IsTestedLater()
            || !ExpectsRequests(first, later)
            ? null
            : Explain(first, later, "during or after");
    }

    private IEnumerable<FaultOutcome> RelevantFaults() =>
        run.Facts.Faults.Where(fault =>
            !fault.TouchedNothing
            && run.Facts.RequiredFaults.Contains(fault.Id, StringComparer.Ordinal)
            && run.RecordsOf(query).Any(record => run.Facts.CanAffect(fault, record))
        );

    /// <summary>The effect of an action lasts, and a crash ends when its node restarts.</summary>
    private IEnumerable<(SimTime Start, SimTime? End)> PeriodsOf(FaultOutcome fault) =>
        fault.IsOneOff ? [(fault.Start, null)]
        : run.Facts.OutagesOf(fault).Select(outage => (outage.Start, outage.End)).Distinct().ToArray()
            is [_, ..] outages
            ? outages
        : FaultTimeline.ActivationsOf(fault);

    /// <summary>Returns the matching operations of the workloads that a fault can affect.</summary>
    private IEnumerable<TimedRequest> ExposedTo(FaultOutcome fault, MetricQuery senders, Window period) =>
        from record in run.RecordsOf(senders)
        where run.Facts.CanAffect(fault, record)
        from operation in RunEvidence
            .Select(record, new(senders.Filters, period), senders.CountsRequests)
            .Requests
        select operation;

    /// <summary>Returns the periods in which all clients of a workload were down, and no request was sent.</summary>
    private Window[] Silenced(FaultOutcome fault, Window[] periods) =>
        Array.FindAll(periods, period =>
            run.RecordsOf(query).Any(record => record.WereAllClientsDownAt(period.Start))
            && WereClientsDown([period])
            && !ExposedTo(fault, query, period).Any()
        );

    private bool IsMet(MetricQuery senders, FaultOutcome fault, Window[] periods)
    {
        static SimTime OnsetEnd(Window period) =>
            (period.Start + WaitMin).NotAfter(period.Start + (period.Length / 2));
        static bool WaitedIn(Window period, TimedRequest operation) =>
            operation.Invoked < period.Start && operation.Completed >= OnsetEnd(period);

        return periods.Any(period => ExposedTo(fault, senders, period).Any())
            || periods.Any(period => HasOtherObservations(new(OnsetEnd(period), period.End)))
            || ExposedTo(fault, senders, new(SimTime.Zero, periods.Max(period => period.Start)))
                .Any(operation => periods.Any(period => WaitedIn(period, operation)));
    }

    /// <summary>A filter may select one phase of the load. It must not hide that its clients were down.</summary>
    private bool IsMetByOthers(FaultOutcome fault, Window[] periods) =>
        !WereClientsDown(periods) && query.Filters.Count > 0 && IsMet(new([], query.Window), fault, periods);

    private bool WereClientsDown(Window[] periods) =>
        run.RecordsOf(query)
            .Any(record =>
                periods.Any(period =>
                    record.HasClientOutageIn(period.Start, period.End)
                    && period
                        .Overlaps([
                            (run.Facts.LoadPeriodOf(record).Start, run.Facts.LoadPeriodOf(record).End),
                        ])
                        .Any()
                )
            );

    private bool ExpectsRequests(FaultOutcome fault, Window[] periods)
    {
        (long count, SimTime first, SimTime last) = (0, SimTime.MaxValue, SimTime.Zero);
        foreach (TimedRequest operation in ExposedTo(fault, query, new(SimTime.Zero, SimTime.MaxValue)))
        {
            (count, first, last) = (
                count + 1,
                first.NotAfter(operation.Invoked),
                last.NotBefore(operation.Invoked)
            );
        }

        return count > 1
            && count
                / Math.Max(1, (last - first).TotalSeconds)
                * periods.Sum(period => period.Length.TotalSeconds)
                >= ExpectedRequestsMin;
    }

    private string Explain(FaultOutcome fault, Window[] periods, string when) =>
        $"No request was sent {when} fault {fault.Id}, "
        + (
            WereClientsDown(periods)
                ? "because the clients were down. To get a verdict, place clients outside the fault, "
                    + "or set 'clients: spared' on it."
                : "so its effect is unknown. To get a verdict, let the load run through the fault."
        )
        + " To accept this, set 'optional: true' on the fault.";
}
