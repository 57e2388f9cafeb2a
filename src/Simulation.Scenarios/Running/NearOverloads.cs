using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Measurement.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Finds an RTO that may pass only because chance hid a slight overload until the run ended.</summary>
internal static class NearOverloads
{
    /// <summary>Returns a note for each such pass.</summary>
    public static IEnumerable<string> NotesOn(ScenarioCell cell, RunEvidence evidence, RunResult run) =>
        from check in run.Expectations
        where check is { Judgement: Judgement.Held, Claim: { Metric: "rto", Bounds: Bounds.Upper } }
        from queue in FindQueues(cell, evidence, check).Take(1)
        select $"'{check.That}' passed, but the run is too short to rule out an overload of {queue.Name}. "
            + "Raise 'duration'.";

    private static IEnumerable<QueueAtEnd> FindQueues(
        ScenarioCell cell,
        RunEvidence evidence,
        ExpectationOutcome check
    ) =>
        from queue in evidence.Facts.QueuesAtEnd
        let window = new Window(check.WindowStart!.Value, check.WindowEnd!.Value)
        from recovery in RecoveryMeasurement.RecoveriesOf(evidence, new([], window))
        where (check.Claim.Workload ?? recovery.Workload) == recovery.Workload
        // After a longer time, the trend of the latency shows an overload.
        where recovery.Time is not null && recovery.Struck + RecoveryTime.OnsetWindow > cell.End
        where CanOverloadAtEnd(evidence.Facts, recovery.Workload)
        where evidence.Facts.UsedBy(recovery.Workload).Any(queue.Users.Contains)
        where queue.IsNearlyFullSince(recovery.Struck + recovery.Time!.Value)
        select queue;

    /// <summary>Clients without a rate wait for replies, so they can fill a resource but not overload it.</summary>
    private static bool CanOverloadAtEnd(RunFacts facts, string workload) =>
        facts.Loads[workload] is not { Rate: null, Stages.Count: 0 }
        && facts.Records.Any(one => one.History.Name == workload && facts.LoadPeriodOf(one).End >= one.End);
}
