using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>How much a workload suffered in its worst run with faults. Reports order charts by it.</summary>
/// <param name="Workload">The workload's name.</param>
/// <param name="Failed">The fraction of requests that failed.</param>
/// <param name="Slow">The fraction of requests that a fault made slow.</param>
internal sealed record WorkloadHarm(string Workload, double Failed, double Slow)
{
    /// <summary>The fraction of failed requests that deserves a reader's attention.</summary>
    public const double FailedMin = 0.002;

    /// <summary>The fraction of slow requests from which the 99th percentile shows them clearly.</summary>
    public const double SlowMin = 0.02;

    /// <summary>Whether enough requests failed or were slow to deserve a reader's attention.</summary>
    public bool IsHarmed => Failed >= FailedMin || Slow >= SlowMin;

    private bool IsOnlySlowed => IsHarmed && Failed < FailedMin;

    /// <summary>Returns all workloads: those with failures, then the slowed ones, then the others.</summary>
    public static IReadOnlyList<WorkloadHarm> Of(Report report) =>
        [
            .. ClientView
                .Workloads(report)
                .Select(workload => Of(report, workload))
                .OrderByDescending(harm => harm.Failed >= FailedMin ? harm.Failed : 0)
                .ThenByDescending(harm => harm.IsHarmed ? harm.Slow : 0),
        ];

    /// <summary>Returns the row of the harmed metric over the whole run, or null.</summary>
    public HeadlineRow? RowIn(Report report) =>
        IsOnlySlowed
            ? DefaultRows.Find(report, Workload, "latency", 99)
            : DefaultRows.Find(report, Workload, "availability");

    /// <summary>Returns the harmed metric for each second of a run, or null if the run lacks the workload.</summary>
    public SeriesOutcome? SeriesIn(RunResult run)
    {
        if (run.Workloads.FirstOrDefault(one => one.Name == Workload) is not { } outcome)
        {
            return null;
        }

        string title =
            (run.Workloads.Count == 1 ? "" : Workload + ": ")
            + (IsOnlySlowed ? "p99 latency" : "availability");
        return new SeriesOutcome(
            title,
            title,
            IsOnlySlowed ? MetricUnit.Duration : MetricUnit.Ratio,
            1.Seconds,
            [
                .. outcome.Seconds.Select(second =>
                    IsOnlySlowed ? second.LatencyP99?.Nanoseconds : Availability(second)
                ),
            ]
        );
    }

    private static double? Availability(SecondOutcome second) =>
        second.Regions.Sum(region => region.Invoked) is > 0 and var invoked
            ? (double)second.Regions.Sum(region => region.Succeeded) / invoked
            : null;

    private static WorkloadHarm Of(Report report, string workload)
    {
        (double Failed, double Slow)[] runs =
        [
            (0, 0),
            .. from run in report.Runs
            where run.Faults.Count > 0
            from whole in run
                .Workloads.Where(one => one.Name == workload)
                .SelectMany(one => one.Windows.Take(1))
            let requests = Math.Max(1.0, whole.Succeeded + whole.Refused + whole.Lost)
            let slow = run
                .Causes.Where(one => one.Workload == workload && one.Fault is not null)
                .Sum(one => one.Slow)
            select ((whole.Refused + whole.Lost) / requests, slow / requests),
        ];
        return new WorkloadHarm(workload, runs.Max(run => run.Failed), runs.Max(run => run.Slow));
    }
}
