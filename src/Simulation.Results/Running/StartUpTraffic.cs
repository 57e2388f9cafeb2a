using Simulation.Histories;

namespace Simulation.Scenarios.Running;

/// <summary>Recognizes a run whose servers may have seen only start-up traffic, such as a schema migration.</summary>
internal static class StartUpTraffic
{
    /// <summary>Returns whether there are workloads and none of their operations succeeded.</summary>
    public static bool IsAll(IEnumerable<WorkloadOutcome> workloads) =>
        workloads.Any()
        && !workloads.Any(workload => workload.History.Lend().Any(one => one.Outcome == Outcome.Succeeded));
}
