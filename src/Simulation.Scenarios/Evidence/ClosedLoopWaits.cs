using System.Globalization;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Evidence;

/// <summary>Finds the clients that hid an outage, because they sent nothing while they waited for it to end.</summary>
internal static class ClosedLoopWaits
{
    /// <summary>The fraction of the clients' time from which their waits are reported.</summary>
    private const double WaitedMin = 0.02;

    /// <summary>A request is stuck if it takes this many times the median latency, and at least a second.</summary>
    private const int StuckFactor = 10;

    /// <summary>Returns a warning for each workload whose waits are far more than its errors suggest.</summary>
    public static IEnumerable<string> NotesOn(ScenarioCell cell, RunResult run) =>
        from workload in run.Faults.Any(fault => !fault.TouchedNothing) ? run.Workloads : []
        where cell.Workloads.Any(one => one.Name == workload.Name && one.IsClosedLoop)
        let recoveries = run.Recoveries.Where(one => one.Workload == workload.Name).ToList()
        where recoveries is [] || recoveries.Exists(one => one.Time != SimDuration.Zero)
        let whole = workload.Windows[0]
        let failed = (double)(whole.Refused + whole.Lost) / (whole.Succeeded + whole.Refused + whole.Lost)
        let waited = WaitedFraction(workload, whole)
        where waited >= WaitedMin && waited > 2 * failed
        select string.Create(
            CultureInfo.InvariantCulture,
            $"The clients of {workload.Name} waited for stuck requests for {waited * 100:0}% of the time "
        )
            + "and sent no others, so its availability and latency understate the outage. "
            + "Set 'rate', or check 'unavailability'.";

    private static double WaitedFraction(WorkloadOutcome workload, WindowOutcome whole)
    {
        double limit = Math.Max(1, StuckFactor * whole.LatencyP50?.TotalSeconds ?? 0);
        double waited = workload
            .History.Lend()
            .Where(one => one.Invoked >= whole.Start)
            .Select(one => ((one.Completed ?? whole.End).NotAfter(whole.End) - one.Invoked).TotalSeconds)
            .Where(seconds => seconds >= limit)
            .Sum();
        return Math.Min(1, waited / (Math.Max(1, whole.Clients) * (whole.End - whole.Start).TotalSeconds));
    }
}
