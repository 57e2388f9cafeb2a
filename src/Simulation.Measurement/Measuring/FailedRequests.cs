using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Finds out where and why the requests of clients failed.</summary>
internal static class FailedRequests
{
    /// <summary>
    /// Returns the first failed request of the worst fault behind a violated bound on availability or errors. Returns
    /// null for other metrics, and if the bound required more failures instead of fewer.
    /// </summary>
    public static FailureExample? FindFirst(RunEvidence run, Expectation.Compare violated, Window window)
    {
        bool isLowerBound =
            violated.Operator is Comparison.Greater or Comparison.GreaterOrEqual or Comparison.Equal;
        bool isUpperBound =
            violated.Operator is Comparison.Less or Comparison.LessOrEqual or Comparison.Equal;
        Func<Operation, bool>? counts = violated.Metric.Metric switch
        {
            "availability" or "served" when isLowerBound => _ => true,
            "error_rate" or "unavailability" when isUpperBound => _ => true,
            "refused" when isUpperBound => operation => operation.Outcome == Outcome.Refused,
            "lost" when isUpperBound => operation => operation.Outcome == Outcome.Lost,
            _ => null,
        };
        if (counts is null)
        {
            return null;
        }

        var query = new MetricQuery(violated.Metric.Filters, window);
        return (
            from pair in run.Facts.Records.Zip(run.Workloads)
            where query.Matches("workload", pair.Second.Name)
            let failures = RunEvidence.CallsOf(pair.First, query).Where(one => !one.IsAnswered && counts(one))
            let first = FailureExample.OfWorstFault(failures, run.Facts.Faults).MinBy(FailedAt)
            where first is not null
            orderby failures.Count() descending
            select ToExample(first, pair.First, pair.Second.Target)
        ).FirstOrDefault();
    }

    private static SimTime FailedAt(Operation operation) => operation.Completed ?? operation.Invoked;

    private static FailureExample ToExample(Operation operation, WorkloadRecord record, string target) =>
        new(
            $"A typical failed {record.Requests.Noun} was operation {operation.Index}, "
                + $"a {operation.Function} sent from "
                + $"{record.RegionOfProcess[operation.Process]} at {operation.Invoked}. It failed at "
                + $"{FailedAt(operation)} ({record.FailedIn.GetValueOrDefault(operation.Index, target)}: "
                + $"{FailureReason.Describe(operation.Error ?? "")}).",
            FailedAt(operation)
        )
        {
            IsFirstOfMany = true,
        };
}
