using Simulation.Components.Faults;
using Simulation.Components.Workloads;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>An expectation that can no longer pass, whatever happens in the rest of its run.</summary>
/// <param name="That">The expectation as written.</param>
/// <param name="By">The time before which the requests that decide it were sent.</param>
internal sealed record CertainFailure(string That, SimTime By);

/// <summary>
/// Counts the requests that harm each bound on the whole run, until they exceed what the bound allows for all the
/// requests that the run can still send.
/// </summary>
internal sealed class CertainFailures
{
    private const int StepCount = 30;

    /// <summary>A Poisson count exceeds its mean by this many deviations in about one of a billion runs.</summary>
    private const int Deviations = 6;

    private readonly ScenarioCell _cell;
    private readonly OperationTotals _totals;
    private readonly Action<CertainFailure> _report;
    private readonly List<Budget> _open;
    private SimTime _countedUntil;
    private long _sent;

    /// <summary>Prepares to follow a run.</summary>
    /// <param name="report">Called once for each expectation whose failure is certain.</param>
    public CertainFailures(ScenarioCell cell, IEnumerable<Workload> workloads, Action<CertainFailure> report)
    {
        (_cell, _totals, _report) = (cell, new(cell), report);
        _countedUntil = SimTime.Zero + cell.Options.Warmup;
        _open =
        [
            .. from planned in HasKnownLoad(cell, workloads) ? cell.Expectations : []
            where planned is { During: null, After: null, IsWarning: false }
            let bound = planned.Expectation as Expectation.Compare
            where bound is { Divisor: null } && Allowance(bound, requests: 0) is not null
            select new Budget(planned.Text, bound),
        ];
    }

    /// <summary>Counts the requests that were sent before a time, by which all of them have timed out.</summary>
    public void Advance(SimTime settled, Func<Window, RunMeasurements> measure)
    {
        Window step = new(_countedUntil, settled);
        if (_open.Count == 0 || settled > _cell.End || step.Length < _cell.Options.Duration / StepCount)
        {
            return;
        }

        RunMeasurements run = measure(step);

        // A paused client may still get its reply.
        if (run.Evidence.Facts.Records.Any(one => one.History.Operations.Any(sent => sent.Completed is null)))
        {
            _open.Clear();
            return;
        }

        _countedUntil = settled;
        _sent += run.Evidence.Facts.Records.Sum(one => one.History.Operations.Count);
        double expected = _totals.CountUntil(_cell.End) - _totals.CountUntil(settled);
        double requestsMax = _sent + expected + (Deviations * (Math.Sqrt(expected) + Deviations));
        foreach (Budget budget in _open.ToArray())
        {
            MetricCall call = budget.Bound.Metric;
            budget.Used += HarmIn(run.Measure(call.Metric, call.Filters, step), budget.Bound);
            if (budget.Used > Allowance(budget.Bound, requestsMax))
            {
                _open.Remove(budget);
                _report(new(budget.That, settled));
            }
        }
    }

    /// <summary>Returns whether each planned arrival is one request, and nothing adds any or ends the run.</summary>
    private static bool HasKnownLoad(ScenarioCell cell, IEnumerable<Workload> workloads) =>
        cell is { Script: null, Stops.Count: 0 }
        && cell.Workloads.All(one => one is { ReadAfter: null, Lease: null })
        && workloads.All(one =>
            one.Plan is { Arrival: Arrival.Open, Kind.Language: not ClientLanguage.Messages }
        )
        && !cell.Faults.Any(one => one is { Options: LoadSpikeOptions, Upon: not null });

    /// <summary>Returns how many harmful requests a bound allows, or null if it has no such number.</summary>
    private static double? Allowance(Expectation.Compare bound, double requests) =>
        Claims.Of(bound) switch
        {
            { Metric: "availability", Bounds: Bounds.Lower, Limit: var limit } => (1 - limit) * requests,
            { Metric: "error_rate", Bounds: Bounds.Upper, Limit: var limit } => limit * requests,
            { Metric: "latency", Bounds: Bounds.Upper, Percentile: { } rank } => (100 - rank)
                / 100
                * requests,
            { Metric: "latency", Bounds: Bounds.Upper } when bound.Metric.Aggregate == Aggregate.Max => 0,
            { Metric: "refused" or "lost" or "aborted", Bounds: Bounds.Upper, Limit: var limit }
                when bound.Metric.Aggregate is null => limit,
            _ => null,
        };

    private static long HarmIn(MetricReading? reading, Expectation.Compare bound) =>
        reading switch
        {
            MetricReading.Share share => bound.Metric.Metric == "availability"
                ? share.Whole - share.Part
                : share.Part,
            MetricReading.Samples samples => samples.Values.Count(one => one > bound.Limit.ToDouble()),
            MetricReading.Total total => total.Value,
            _ => 0,
        };

    private sealed record Budget(string That, Expectation.Compare Bound)
    {
        /// <summary>The number of harmful requests so far.</summary>
        public long Used { get; set; }
    }
}
