using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures the outcomes and latencies of client operations.</summary>
internal static class OperationMeasurement
{
    /// <summary>Counts aborted transactions.</summary>
    public static MetricReading CountAborted(RunEvidence run, MetricQuery question) =>
        new MetricReading.Total(run.Count(question).Aborted);

    /// <summary>Returns the fraction of operations that succeeded.</summary>
    public static MetricReading Availability(RunEvidence run, MetricQuery question) =>
        FractionOf(run.Count(question), tally => tally.Answered);

    /// <summary>Returns the fraction of operations that succeeded before the end of the window.</summary>
    public static MetricReading Served(RunEvidence run, MetricQuery question) =>
        FractionOf(run.Count(question), tally => tally.Served);

    /// <summary>Returns the fraction of operations that failed.</summary>
    public static MetricReading ErrorRate(RunEvidence run, MetricQuery question) =>
        FractionOf(run.Count(question), tally => tally.Failed);

    /// <summary>Returns the latency of each successful operation.</summary>
    public static MetricReading Latency(RunEvidence run, MetricQuery question) =>
        new MetricReading.Samples(RequestSelection.SortLatencies([.. run.Select(question)]))
        {
            AreSorted = true,
        };

    /// <summary>Returns a percentile of some ascending latencies in nanoseconds, or null if there are none.</summary>
    public static SimDuration? PercentileOf(IReadOnlyList<long> sorted, Aggregate percentile) =>
        MeasuredValue
            .Of(
                new MetricReading.Samples(sorted) { AreSorted = true },
                percentile,
                MetricUnit.Duration,
                default
            )
            ?.ToDuration();

    /// <summary>Counts all invoked operations.</summary>
    public static MetricReading CountOperations(RunEvidence run, MetricQuery question) =>
        new MetricReading.Total(run.Count(question).Sent);

    /// <summary>Counts the operations that definitely had no effect.</summary>
    public static MetricReading CountRefused(RunEvidence run, MetricQuery question) =>
        OfCalls(question, run.Count(question).Refused);

    /// <summary>Counts the operations with an unknown outcome.</summary>
    public static MetricReading CountLost(RunEvidence run, MetricQuery question) =>
        OfCalls(question, run.Count(question).Lost);

    private static MetricReading OfCalls(MetricQuery question, int count) =>
        question.CountsRequests
            ? new MetricReading.Untold("Only a single call is refused or lost. Use error_rate for requests.")
            : new MetricReading.Total(count);

    private static MetricReading.Share FractionOf(RequestTally tally, Func<RequestTally, int> part) =>
        new(part(tally), tally.Sent);
}
