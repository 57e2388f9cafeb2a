using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Recovery;
using Simulation.Results.Slo;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures the time until an alert or a page, which may follow the window that selects the start.</summary>
internal static class AlertDelays
{
    /// <summary>Returns the time from a window's fault until the first matching alert fired.</summary>
    public static MetricReading? TimeToAlert(RunEvidence run, MetricQuery question)
    {
        if (FindFaultStart(run, question.Window) is not { } struck)
        {
            return null;
        }

        AlertSpan[] spans = SpansOf(run, question);
        return TimeUntil(run, question.Window, struck, spans.Select(span => span.Fired), spans);
    }

    /// <summary>Returns the time from a window's first failed request until the first page.</summary>
    public static MetricReading? TimeToPage(RunEvidence run, MetricQuery question)
    {
        if (
            run.InvokedOperations(question).Where(one => !one.IsAnswered).Min(one => (SimTime?)one.Invoked)
                is not { } failed
            || run.Facts.Happenings is null
        )
        {
            return null;
        }

        SimTime[] pages = [.. SloMeasurement.PagesIn(run, new(SimTime.Zero, SimTime.MaxValue))];
        IEnumerable<AlertSpan> paged = SpansOf(run, question)
            .Where(span => Array.Exists(pages, page => span.Fired <= page && page < failed));
        return TimeUntil(run, question.Window, failed, pages, paged);
    }

    /// <summary>Returns the time from a start until the first notification after it.</summary>
    /// <param name="spans">The alerts that need no new notification while they are firing.</param>
    private static MetricReading TimeUntil(
        RunEvidence run,
        Window window,
        SimTime start,
        IEnumerable<SimTime> notifications,
        IEnumerable<AlertSpan> spans
    )
    {
        Window observed = new(start, window.End > run.Facts.RunEnd ? window.End : run.Facts.RunEnd);
        SimTime? notified = notifications.Where(observed.Contains).Min(time => (SimTime?)time);
        SimTime? nextFault = StartsOf(run, faultId: null).Where(time => time >= window.End).Min();
        if (notified is { } at && !(nextFault <= at))
        {
            return new MetricReading.Length(at - start);
        }

        if (spans.Any(span => span.Fired < start && !(span.Resolved <= start)))
        {
            return new MetricReading.Untold($"The alert was already firing at {start}.");
        }

        // An alert that follows another fault may belong to either.
        return notified is not null && nextFault is { } next
            ? new MetricReading.AtLeast(
                new MetricReading.Length(next - start),
                $"Another fault began at {next}, before the alert. Start it later."
            )
            : new MetricReading.Endless { Observed = observed.Length };
    }

    /// <summary>Returns the start of the first fault in a window, or else of the last one before it.</summary>
    private static SimTime? FindFaultStart(RunEvidence run, Window window)
    {
        // The faults of the warm-up belong to the whole run.
        SimTime from = SloMeasurement.IsWholeRun(run, window) ? SimTime.Zero : window.Start;
        SimTime?[] starts = [.. StartsOf(run, window.Fault).Where(start => start < window.End)];
        return starts.Where(start => start >= from).Min() ?? starts.Max();
    }

    private static IEnumerable<SimTime?> StartsOf(RunEvidence run, string? faultId) =>
        run
            .Facts.Faults.Where(fault => !fault.IsUnused && (faultId ?? fault.Id) == fault.Id)
            .SelectMany(FaultTimeline.ActivationsOf, (_, activation) => (SimTime?)activation.Start);

    private static AlertSpan[] SpansOf(RunEvidence run, MetricQuery question) =>
        [
            .. SloMeasurement
                .Alerts(run)
                .Where(alert => question.Matches("alert", alert.Name))
                .SelectMany(alert => alert.Spans),
        ];
}
