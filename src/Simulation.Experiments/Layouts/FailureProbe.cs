using Simulation.Experiments.Capacity;
using Simulation.Experiments.Variations;
using Simulation.Reports.Capacity;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Layouts;

/// <summary>The busiest part of a system in a failed trial.</summary>
/// <param name="Tier">The tier whose servers would relieve it, or null if there is none.</param>
/// <param name="Utilization">The fraction of the time for which it worked, without waiting for others.</param>
internal sealed record BusyPart(string Component, Tier? Tier, double Utilization)
{
    public bool IsSaturated => Utilization >= BottleneckFinder.Saturated;

    /// <summary>Whether some of its running servers are almost idle, because no caller has chosen them.</summary>
    public bool HasIdleServers { get; init; }

    /// <summary>Whether its queue can explain failed or slow requests.</summary>
    public bool IsContended => Utilization >= BottleneckFinder.Contended;
}

/// <summary>Repeats the trial in which a layout's service failed, to find out why.</summary>
internal sealed class FailureProbe(DesignRuns runs, LayoutTester tester, SearchGoal goal)
{
    private const double IdleUtilization = 0.05;

    /// <summary>Returns the bottleneck as <c>simlab capacity</c> finds it, or null if nothing is busy.</summary>
    public BusyPart? FindBusyPart(Proposal proposal, Rejection rejection)
    {
        TrialPlan plan = tester.PlanOf(proposal);
        LoadOutcome? load = runs.MeasureLoad(
            plan.ScenarioOf(rejection.Trial!).Document,
            rejection.Trial!.Condition
        );
        if ((load is null ? null : BottleneckFinder.Find(load)) is not Bottleneck bottleneck)
        {
            return null;
        }

        // The cores of a node belong to no component.
        bool Includes(Tier tier) =>
            bottleneck.Component is { } component
                ? tier.Includes(component)
                : tier.NodesIn(plan.Layout.Run.Scenario!).Any(node => node.Name == bottleneck.Resource?.Node);
        Tier? owner = proposal.Sizes.Select(one => one.Tier).FirstOrDefault(Includes);
        return new(
            bottleneck.Component ?? owner?.Name ?? bottleneck.Name,
            owner,
            bottleneck.Resource is { } resource ? BottleneckFinder.LimitingUtilization(resource) : 0
        )
        {
            HasIdleServers = bottleneck.Resource?.LeastPeerUtilization < IdleUtilization,
        };
    }

    /// <summary>Returns whether the failure goes away if almost no load is left.</summary>
    public bool PassesWithoutLoad(Proposal proposal, Rejection rejection)
    {
        TrialPlan plan = tester.PlanOf(proposal);
        if (!plan.HasMinimalLoad)
        {
            // The load cannot be lowered, but the layout has survived the same loss without the later peak.
            return rejection.Trial!.TestsLoad;
        }

        // The run without a fault follows the screens, so it has run only if another job was idle.
        TrialRecovery? baseline = plan.TrialsOf(TrialDepth.Screens).Contains(rejection.Trial)
            ? null
            : tester.RecordOf(proposal).Baseline;
        TrialChecker checker = new(plan, rejection.Trial! with { Load = TrialLoad.Minimal }, goal.Latency);
        return runs.Plan(checker.Scenario.Document, checker.Trial.Condition, checker.Metrics).Value
                is { } planned
            && runs.Trials.Run([planned], (_, result) => checker.Summarize(result))[0].Value is { } run
            && !checker
                .OutcomeOf(run, baseline)
                .Rejections.Any(one =>
                    one.Cause == RejectionCause.NoRecovery || one.IsAbout(rejection.Expectation)
                );
    }

    /// <summary>Describes a rejection with the component to blame and the command that plays it.</summary>
    public RuledOutLayout Explain(string design, Proposal proposal, Rejection rejection)
    {
        TrialPlan? plan = rejection.Trial is null ? null : tester.PlanOf(proposal);
        bool needsName =
            runs.Original.Scenario!.Components.Count > 1
            && rejection is { Kind: DropKind.Failed, Trial: not null, Component: null }
            && rejection.Check?.Claim.LimitsOutages != false;
        return new(design, proposal.Description, proposal.Candidate.Changes, rejection.Text)
        {
            Component = needsName ? FindComponent(plan!, rejection) : null,
            Repeat = plan?.CommandOf(rejection.Trial!),
        };
    }

    /// <summary>Returns the component at which most requests failed or were slow, or null.</summary>
    private string? FindComponent(TrialPlan plan, Rejection rejection)
    {
        if (
            runs.Plan(plan.ScenarioOf(rejection.Trial!).Document, rejection.Trial!.Condition).Value
            is not { } run
        )
        {
            return null;
        }

        // A failover may fail more requests than the weakness that keeps the outage from ending.
        bool isOutage = rejection.Check is not { } check || Requirements.LimitsOutageLength(check.Claim);
        string[] ComponentsOf(RunResult result) =>
            [
                .. result
                    .Causes.OrderByDescending(one => isOutage && one.Failed > 0 ? one.Last : default)
                    .Select(one => one.Component),
            ];
        return runs
            .Trials.Run(
                [run],
                (_, result) => ComponentsOf(result),
                (_, options) => options with { RecordsCauses = true }
            )[0]
            .Value?.FirstOrDefault(name => run.Scenario!.Components.Any(one => one.Name == name));
    }
}
