using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Variations;

/// <summary>Exposes a layout that only hides from the written faults, or that relies on a node that it lacks.</summary>
internal sealed class PlaceTrial(DesignRuns runs)
{
    private static readonly SimDuration Moment = 1.Milliseconds;

    private DerivedOutcome<PlacedDesign> Written => field ??= Observe(runs.Plan(Candidate.AsWritten));

    /// <summary>Returns the first caveat of a layout, or null.</summary>
    public Caveat? Try(PlannedRun layout)
    {
        (PlacedDesign? placed, string? problem) = Observe(layout);
        if (placed is null || Written.Value is not { } written)
        {
            return Caveat.Untested("for faults in other places", problem ?? Written.Problem!);
        }

        // A product that needs a majority gets the voters that the layout has no nodes for.
        if (placed.AddedNodes.Count() - written.AddedNodes.Count() is > 0 and var added)
        {
            return new(
                CaveatKind.TradeOff,
                $"relies on {Figures.Some(added, "more node")} outside the layout"
            );
        }

        Caveat? moved = new MovedFaults(written, placed)
            .All()
            .Select(one => Try(one.Scenario, one.Condition))
            .FirstOrDefault(one => one is not null);
        IEnumerable<Caveat?> ofReplication =
            from check in runs.Written[0].Checks
            where check.Result.Judgement == Judgement.Failed && DataClaims.ForbidsLoss(check.Claim)
            select GuaranteeChanges.FindAsynchronousStore(layout.Scenario!, check.Claim);
        return moved ?? ofReplication.FirstOrDefault(one => one is not null);
    }

    /// <summary>Requires every expectation to hold, because the design as written fails in some place too.</summary>
    private Caveat? Try(ScenarioDocument scenario, string condition)
    {
        (RunSummary? result, string? problem) = runs.RunTrial(scenario, condition);
        if (result is null)
        {
            return Caveat.Untested(condition, problem!);
        }

        // A fault that finds no target in a place cannot happen there.
        if (result.FindMissingFault(runs.Written[0]) is not null)
        {
            return null;
        }

        // An expectation that requires harm describes the written fault.
        ScoredCheck? broken = result.Checks.FirstOrDefault(one =>
            one.Claim.LimitsHarm && one.Result.Judgement != Judgement.Held
        );
        return broken is null ? null : Caveat.Of(broken.Result, condition);
    }

    /// <summary>Finds the replicas and leaders just before the first fault, or at the end of the warm-up.</summary>
    private DerivedOutcome<PlacedDesign> Observe(PlannedRun run)
    {
        SimTime start = PlacedDesign
            .FaultsOf(run.Scenario!)
            .Select(one => one.At)
            .DefaultIfEmpty(SimTime.Zero + run.Scenario!.Options.Warmup)
            .Min();
        SimTime time = SimTime.Zero + new[] { start - SimTime.Zero - Moment, Moment }.Max();
        (ReplicaCensus? census, string? problem) = runs.TakeCensus(time, run)[0];
        return new(census is null ? null : new(run, census), problem);
    }
}
