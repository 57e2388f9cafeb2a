using Simulation.Components.Scrapes;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Results.Slo;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures error budgets, alerts and pages.</summary>
internal static class SloMeasurement
{
    private const long Millionths = 1_000_000;

    /// <summary>Returns the highest error budget consumption among the matching SLOs.</summary>
    public static MetricReading? BudgetUsed(RunEvidence run, MetricQuery question) =>
        run
            .Slos.Where(slo => question.Matches("slo", slo.Name))
            .Max(slo => (long?)MillionthsUsed(run, slo, question.Window))
            is { } worst
            ? new MetricReading.Share(worst, Millionths)
            : null;

    /// <summary>Returns the SLOs that a query selects by their own name or by that of an alert.</summary>
    public static IEnumerable<SloOutcome> SlosOf(RunEvidence run, MetricQuery question) =>
        run.Slos.Where(slo =>
            question.Matches("slo", slo.Name)
            && (
                !question.Has("alert")
                || slo.Alerts.Any(alert => alert.Over.Count > 0 && question.Matches("alert", alert.Name))
            )
        );

    /// <summary>Returns the operations of a window that an SLO counts.</summary>
    public static IEnumerable<Operation> EventsOf(RunEvidence run, SloOutcome slo, Window window)
    {
        SloIndicator indicator = IndicatorOf(run, slo);
        return run.Facts.Records.SelectMany(record =>
            RunEvidence.CallsOf(record, new([], window)).Where(one => indicator.IsEligible(record, one))
        );
    }

    public static SloIndicator IndicatorOf(RunEvidence run, SloOutcome slo) =>
        run.Facts.Indicators.First(one => one.Name == slo.Name);

    /// <summary>
    /// Returns the highest budget that some requests would use, among the SLOs that count all calls of their workloads.
    /// </summary>
    public static double? BudgetOfRequests(RunEvidence run, MetricQuery question, RequestCounts requests) =>
        SlosOf(run, question)
            .Where(slo => IndicatorOf(run, slo).CountsAllCalls && slo.AllowedBadCount > 0)
            .Max(slo =>
                (double?)requests.FailedFraction
                * EventsOf(run, slo, question.Window).LongCount()
                / slo.AllowedBadCount
            );

    /// <summary>Returns whether a window covers everything after the warm-up.</summary>
    public static bool IsWholeRun(RunEvidence run, Window window) =>
        window.Repetitions is null
        && run.Facts.Records.All(record => window.Start <= record.Start && window.End >= record.End);

    /// <summary>In a part of the run, only the bad operations of that part use the budget.</summary>
    private static long MillionthsUsed(RunEvidence run, SloOutcome slo, Window window)
    {
        if (IsWholeRun(run, window))
        {
            return slo.BudgetUsed.Millionths;
        }

        (long bad, long all) = (0, 0);
        Func<Operation, bool> isGood = IndicatorOf(run, slo).IsGood;
        foreach (Operation operation in EventsOf(run, slo, window))
        {
            (bad, all) = (bad + (isGood(operation) ? 0 : 1), all + 1);
        }

        return bad == 0
            ? 0
            : (long)(bad * Millionths / Math.Max(slo.AllowedBadCount, all * (1 - slo.Objective.Value)));
    }

    /// <summary>Counts the pages with no failed request or SLO alert in the preceding ten minutes.</summary>
    public static MetricReading? FalsePages(RunEvidence run, MetricQuery question)
    {
        return run.Facts.Happenings is null
            ? null
            : new MetricReading.Total(PagesIn(run, question.Window).Count(page => !IsJustified(page)));

        bool IsJustified(SimTime page)
        {
            var before = new Window(
                new SimTime(Math.Max(0, page.Nanoseconds - 10.Minutes.Nanoseconds)),
                page
            );
            // Only alerts that are computed from every request have windows.
            return run.Count(question with { Window = before }).Failed > 0
                || Alerts(run)
                    .Where(alert => alert.Over.Count > 0)
                    .SelectMany(alert => alert.Spans)
                    .Any(span => span.Fired <= page && (span.Resolved ?? page) >= before.Start);
        }
    }

    /// <summary>When an alert first fired in a window; null when it did not.</summary>
    public static SimTime? FirstFiringTime(RunEvidence run, string alert, Window window) =>
        Alerts(run)
            .Where(one => one.Name == alert)
            .SelectMany(one => one.Spans)
            .Where(span => span.Fired >= window.Start && span.Fired < window.End)
            .Min(span => (SimTime?)span.Fired);

    /// <summary>Returns the times of the pages in a window. The run must have recorded its events.</summary>
    public static IEnumerable<SimTime> PagesIn(RunEvidence run, Window window) =>
        run
            .Facts.Happenings!.Where(one =>
                one.Name == AlertEvents.Paged && one.Time >= window.Start && one.Time < window.End
            )
            .Select(one => one.Time);

    /// <summary>Returns the alerts of all SLOs, or the components' alerts if there is no SLO.</summary>
    public static IEnumerable<AlertOutcome> Alerts(RunEvidence run) =>
        run.Slos.Count == 0
            ? ComponentAlerts.Of(run.Facts.Happenings)
            : run.Slos.SelectMany(slo => slo.Alerts);
}
