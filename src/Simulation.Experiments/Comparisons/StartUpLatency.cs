using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Comparisons;

/// <summary>Finds the latency percentiles that mostly measure the wait for the system to start.</summary>
internal static class StartUpLatency
{
    /// <summary>Returns the percentiles that the start-up at least doubles, with a warm-up that excludes it.</summary>
    public static IEnumerable<(string Workload, Measure Measure, SimDuration Warmup)> Of(RunResult run) =>
        from workload in run.Workloads
        let end = StartUpEnd(workload.Requests.CallTable)
        where end > SimTime.Zero + run.Warmup && run.Faults.All(fault => fault.Start > end)
        let measured = LatenciesFrom(workload.Requests.CallTable, SimTime.Zero + run.Warmup)
        let later = LatenciesFrom(workload.Requests.CallTable, end)
        from one in new[]
        {
            (Measure: Measure.LatencyP50, Rank: Aggregate.P50),
            (Measure: Measure.LatencyP99, Rank: Aggregate.P99),
        }
        where
            OperationMeasurement.PercentileOf(measured, one.Rank)
            > OperationMeasurement.PercentileOf(later, one.Rank) * 2
        select (workload.Name, one.Measure, ((int)Math.Ceiling(end.TotalSeconds)).Seconds);

    /// <summary>Doubles the wait for the first response, to include the clients that were backing off.</summary>
    private static SimTime StartUpEnd(RequestTable calls) =>
        calls
            .InvokedIn(SimTime.Zero, SimTime.MaxValue)
            .Where(one => one.IsAnswered)
            .Select(one => one.Completed)
            .FirstOrDefault()
            is { } answered
            ? answered + (answered - calls.InvokedIn(SimTime.Zero, SimTime.MaxValue).First().Invoked)
            : SimTime.Zero;

    private static IReadOnlyList<long> LatenciesFrom(RequestTable calls, SimTime start) =>
        RequestSelection.SortLatencies(calls.In(start, SimTime.MaxValue));
}
