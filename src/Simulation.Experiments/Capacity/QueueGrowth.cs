using Simulation.Reports.Capacity;
using Simulation.Results.Running;

namespace Simulation.Experiments.Capacity;

/// <summary>Detects queues that grow throughout a run, which shows overload before any request fails.</summary>
/// <remarks>
/// An overloaded queue grows in proportion to the number of its jobs. A stable queue that is almost saturated
/// moves like a random walk, by about the square root of that number. Growth must exceed both bounds.
/// </remarks>
internal static class QueueGrowth
{
    private const double OverloadMin = 0.01;
    private const double GrowthMin = 10;

    /// <summary>There are many resources, so each needs stronger evidence to keep false alarms rare.</summary>
    private const double ResourceDeviations = 2;

    /// <summary>Describes each growing queue, starting with the most specific.</summary>
    public static IEnumerable<string> Describe(LoadOutcome run) =>
        run
            .Resources.Where(resource => resource.Size > 0 && Grows(resource))
            .OrderByDescending(resource => Math.Round(resource.OwnUtilization, 1))
            .ThenByDescending(resource => resource.Queue.Last)
            .Select(resource => $"the queue of {CapacityText.NameOf(resource)} keeps growing")
            .Concat(
                GrowingBacklogs(run)
                    .Select(backlog => $"the backlog {backlog.Component}.{backlog.Metric} keeps growing")
            )
            .Concat(
                run.Workloads.Where(workload => IsRising(workload.InFlight, workload.Requests))
                    .Select(workload => $"the latency of {workload.Name} keeps growing")
            );

    /// <summary>Describes a backlog that starts well above its level in a baseline run, or returns null.</summary>
    public static string? DescribeUndrained(LoadOutcome run, LoadOutcome baseline) =>
        run
            .Backlogs.Zip(baseline.Backlogs, (now, usual) => (Now: now, Usual: usual))
            .Where(pair => pair.Now.Level.First > (1.5 * pair.Usual.Level.First) + GrowthMin)
            .Select(pair => $"the backlog {pair.Now.Component}.{pair.Now.Metric} has not drained")
            .FirstOrDefault();

    /// <summary>Returns whether the queue of a resource grows.</summary>
    public static bool Grows(ResourceLoad resource) =>
        IsRising(resource.Queue, resource.Jobs, ResourceDeviations);

    /// <summary>Returns the backlogs that grow, such as consumer lag.</summary>
    public static IEnumerable<BacklogLoad> GrowingBacklogs(LoadOutcome run) =>
        run.Backlogs.Where(backlog => IsRising(backlog.Level, JobsOf(backlog, run)));

    /// <summary>If only some consumers are saturated, only their messages contribute to the backlog.</summary>
    private static long JobsOf(BacklogLoad backlog, LoadOutcome run) =>
        run
            .Resources.Where(one => one.Component == backlog.Component && one.Utilization > 0.99)
            .Sum(one => one.Jobs)
            is > 0
                and long jobs
            ? Math.Min(jobs, backlog.Writes)
            : backlog.Writes;

    private static bool IsRising(QueueTrend queue, long jobs, double deviations = 1)
    {
        // The centres of the first and last thirds are two thirds of the run apart.
        double threshold = Math.Max(
            OverloadMin * jobs * 2 / 3,
            Math.Max(deviations * Math.Sqrt(jobs), GrowthMin)
        );
        return queue.First < queue.Middle
            && queue.Middle < queue.Last
            && queue.Last - queue.First > threshold;
    }
}
