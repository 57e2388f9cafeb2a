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

    private static IEnumerable<QueueAtEnd> FindQueues(
        ScenarioCell cell,
        RunFacts facts,
        RunResult run,
        ExpectationOutcome check
    ) =>
        from recovery in run.Recoveries
        where (check.Claim.Workload ?? recovery.Workload) == recovery.Workload
        where recovery.Struck >= check.WindowStart && recovery.Struck < check.WindowEnd
        // After a longer time, the trend of the latency shows an overload.
        where recovery.Time is not null && recovery.Struck + RecoveryTime.OnsetWindow > cell.End
        where CanOverloadAtEnd(facts, recovery.Workload)
        from queue in facts.QueuesAtEnd
        where facts.UsedBy(recovery.Workload).Any(queue.Users.Contains)
        where queue.IsNearlyFullSince(recovery.Struck + recovery.Time!.Value)
        select queue;

    /// <summary>Clients without a rate wait for replies, so they can fill a resource but not overload it.</summary>
    private static bool CanOverloadAtEnd(RunFacts facts, string workload) =>
        facts.Loads[workload] is not { Rate: null, Stages.Count: 0 }
        && facts.Records.Any(one => one.History.Name == workload && facts.LoadPeriodOf(one).End >= one.End);
}
