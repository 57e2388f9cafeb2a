using Simulation.Kernel.Time;
using Simulation.Scenarios.Facts;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Recovery;

namespace Simulation.Scenarios.Running;

/// <summary>Finds an RTO that may pass only because chance hid a slight overload until the run ended.</summary>
internal static class NearOverloads
{
    /// <summary>Returns a note for each such pass.</summary>
    public static IEnumerable<string> NotesOn(ScenarioCell cell, RunFacts facts, RunResult run) =>
        from check in run.Expectations
        where check is { Judgement: Judgement.Held, Claim: { Metric: "rto", Bounds: Bounds.Upper } }
        from queue in FindQueues(cell, facts, run, check).Take(1)
        select $"'{check.That}' passed, but the run is too short to rule out an overload of {queue.Name}. "
            + "Raise 'duration'.";

    /// <summary>Clients without a rate wait for their replies, so they can fill a resource but not overload it.</summary>
    private static IEnumerable<QueueAtEnd> FindQueues(
        ScenarioCell cell,
        RunFacts facts,
        RunResult run,
        ExpectationOutcome check
    ) =>
        from workload in cell.Workloads
        where (check.Claim.Workload ?? workload.Name) == workload.Name
        where workload.Rate is not null || workload.Stages.Count > 0
        let since = FindLateRecovery(run, check, workload.Name)
        where since is not null
        from queue in facts.QueuesAtEnd
        where facts.UsedBy(workload.Name).Any(queue.Users.Contains) && queue.IsNearlyFullSince(since.Value)
        select queue;

    /// <summary>Returns when a workload last recovered from a fault that could still begin an outage, or null.</summary>
    private static SimTime? FindLateRecovery(RunResult run, ExpectationOutcome check, string workload) =>
        run
            .Recoveries.Where(one => one.Workload == workload)
            .Where(one => one.Struck >= check.WindowStart && one.Struck < check.WindowEnd)
            .Where(one => one.Struck + RecoveryTime.OnsetWindow > SimTime.Zero + run.Duration)
            .Max(one => one.Struck + one.Time);
}
