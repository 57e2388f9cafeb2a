using Simulation.Kernel.Time;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Recovery;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Slo;

namespace Simulation.Scenarios.Measuring;

/// <summary>Measures the time until an alert or a page. A window selects the incident, as it does for the RTO.</summary>
internal static class AlertDelays
{
    /// <summary>Returns the time from a window's fault until the first matching alert fired.</summary>
    public static Measurement? TimeToAlert(RunEvidence run, MetricQuery question)
    {
        if (FindFaultStart(run, question.Window) is not { } struck)
        {
            return null;
        }

        Window incident = new(struck, FindIncidentEnd(run, question.Window));
        AlertSpan[] spans =
        [
            .. SloMeasurement
                .Alerts(run)
                .Where(alert => question.Matches("alert", alert.Name))
                .SelectMany(alert => alert.Spans),
        ];
        SimTime? fired = spans
            .Select(span => span.Fired)
            .Where(incident.Contains)
            .Min(time => (SimTime?)time);
        return fired is null && Array.Exists(spans, span => span.Fired < struck && !(span.Resolved <= struck))
            ? new Measurement.Untold($"The alert was already firing when the fault began at {struck}.")
            : TimeUntil(fired, incident, run);
    }

    /// <summary>Returns the time from a window's first failed request until the first page.</summary>
    public static Measurement? TimeToPage(RunEvidence run, MetricQuery question)
    {
        if (
            run.InvokedOperations(question).Where(one => !one.IsAnswered).Min(one => (SimTime?)one.Invoked)
                is not { } failed
            || run.Facts.Happenings is null
        )
        {
            return null;
        }

        Window incident = new(failed, FindIncidentEnd(run, question.Window));
        return TimeUntil(SloMeasurement.PagesIn(run, incident).Min(time => (SimTime?)time), incident, run);
    }

    private static Measurement TimeUntil(SimTime? alerted, Window incident, RunEvidence run) =>
        alerted is { } at
            ? new Measurement.Length(at - incident.Start)
            : new Measurement.Endless { Observed = incident.End < EndOf(run) ? null : incident.Length };

    /// <summary>Returns the start of the first fault in a window, or else of the last one before it.</summary>
    private static SimTime? FindFaultStart(RunEvidence run, Window window)
    {
        // A fault of the warm-up belongs to the window that follows the warm-up.
        SimTime from = run.Facts.Records.Any(record => record.Start == window.Start)
            ? SimTime.Zero
            : window.Start;
        SimTime?[] starts =
        [
            .. StrikesOf(run, window.Fault)
                .Select(one => (SimTime?)one.Start)
                .Where(start => start < window.End),
        ];
        return starts.Where(start => start >= from).Min() ?? starts.Max();
    }

    /// <summary>Returns when the next fault begins after a window and after all earlier faults, or the run ends.</summary>
    private static SimTime FindIncidentEnd(RunEvidence run, Window window)
    {
        SimTime busyUntil = window.End;
        foreach (Strike strike in StrikesOf(run, faultId: null).OrderBy(one => one.Start))
        {
            if (strike.Start >= busyUntil)
            {
                return strike.Start;
            }

            busyUntil = busyUntil.NotBefore(strike.End);
        }

        return EndOf(run).NotBefore(window.End);
    }

    private static SimTime EndOf(RunEvidence run) =>
        run.Facts.Records.Max(record => (SimTime?)record.End) ?? run.Facts.WorldEnd;

    private static IEnumerable<Strike> StrikesOf(RunEvidence run, string? faultId) =>
        run
            .Facts.Faults.Where(fault => !fault.IsUnused && (faultId ?? fault.Id) == fault.Id)
            .SelectMany(run.Recoveries.StrikesOf);
}
