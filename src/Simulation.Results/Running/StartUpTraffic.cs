using Simulation.Histories;
using Simulation.Scenarios.Running;

namespace Simulation.Results.Running;

/// <summary>Recognizes a run whose servers may have seen only start-up traffic, such as a schema migration.</summary>
internal static class StartUpTraffic
{
    /// <summary>Returns whether there are workloads and none of their operations succeeded.</summary>
    public static bool IsAll(IEnumerable<WorkloadOutcome> workloads) =>
        workloads.Any()
        && !workloads.Any(workload => workload.History.Lend().Any(one => one.Outcome == Outcome.Succeeded));

    /// <summary>Returns an invariant's pass, or unknown after only start-up traffic or a gap of a model.</summary>
    public static ExpectationOutcome Weigh(ExpectationOutcome held, RunResult run) =>
        IsAll(run.Workloads)
            ? held.WithoutData(
                "No operation of a workload succeeded, so the invariant may have seen only start-up traffic. "
                    + "Fix the cause of the failures, or run longer."
            )
            : ClaimJudge.Apply(held, run, Claim.OfProgram);
}
