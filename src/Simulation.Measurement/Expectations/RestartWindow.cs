using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;

namespace Simulation.Measurement.Expectations;

/// <summary>
/// Checks a bound on failed requests against a restart itself. The window <c>during</c> a restart also covers its
/// aftermath, such as the misses of a cold cache, and the requests of that time would hide the outage.
/// </summary>
internal static class RestartWindow
{
    /// <summary>Fewer failures may be the requests that were in flight, and say little about a percentage.</summary>
    private const int FailuresMin = 5;

    /// <summary>Returns the failed evaluation with the time until the nodes were back, or null if none fails.</summary>
    public static (Evaluation Evaluation, Window Window)? FindViolation(
        Expectation expectation,
        RunMeasurements measurements,
        Window window
    )
    {
        if (
            expectation is not Expectation.Compare bound
            || FindOutage(bound, measurements, window) is not var (restart, value)
            || !LimitsOnlyFailures(bound, MetricCatalog.Find(bound.Metric.Metric)!.Nature!)
            || ExpectationEvaluator.Holds(bound.Operator, value.Against(bound.Limit))
        )
        {
            return null;
        }

        Evaluation evaluation = ExpectationEvaluator.Evaluate(bound, measurements, restart);
        string because = $"{evaluation.Because} That is the time of the restart itself.";
        return (evaluation with { Because = because }, restart);
    }

    /// <summary>Returns the time until the nodes were back with its value, or null if few requests failed.</summary>
    public static (Window Restart, Quantity Value)? FindOutage(
        Expectation.Compare bound,
        RunMeasurements measurements,
        Window window
    )
    {
        if (
            bound is not { Divisor: null, Metric: var call }
            || MetricCatalog.Find(call.Metric)?.Nature is not { Basis: Basis.Fractions } nature
            || measurements.Evidence.Facts.Faults.FirstOrDefault(one => one.Id == window.Fault)
                is not { } fault
            || window.Overlaps(measurements.Evidence.Facts.RestartsOf(fault)).ToArray() is not [_, ..] parts
        )
        {
            return null;
        }

        var restart = new Window(parts[0].Start, parts[^1].End)
        {
            Repetitions = parts.Length > 1 ? parts : null,
        };
        (long failures, long all) = CountFailures(measurements.Evidence, new(call.Filters, restart), nature);

        // The verdict rests on the failures alone, because healthy requests in flight also lower 'served'.
        var value = new Quantity(bound.Unit, nature.Better == Better.Higher ? all - failures : failures, all);
        return failures < FailuresMin ? null : (restart, value);
    }

    /// <summary>For <c>served</c>, an unusually slow request that outlasts the restart has failed too.</summary>
    private static (long Failures, long All) CountFailures(
        RunEvidence run,
        MetricQuery query,
        MetricNature nature
    )
    {
        Window restart = query.Window;
        SimDuration usual = run.RecordsOf(query)
            .Select(record => record.UsualLatencyOf(query.CountsRequests).LimitAt(restart.Start))
            .DefaultIfEmpty()
            .Max();
        (long failures, long all) = (0, 0);
        foreach (TimedRequest request in run.InvokedOperations(query))
        {
            bool isLate =
                request.Completed is { } end && !restart.Contains(end) && end - request.Invoked > usual;
            failures += !request.IsAnswered || (nature.NeedsReplyInWindow && isLate) ? 1 : 0;
            all++;
        }

        return (failures, all);
    }

    /// <summary>An equality such as <c>error_rate == 0%</c> allows no failure, so it needs no second check.</summary>
    private static bool LimitsOnlyFailures(Expectation.Compare bound, MetricNature nature) =>
        nature.Better == Better.Higher
            ? bound.Operator is Comparison.Greater or Comparison.GreaterOrEqual
            : bound.Operator is Comparison.Less or Comparison.LessOrEqual;
}
