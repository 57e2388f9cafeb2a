using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Capacity;

/// <summary>The part of a run's result that a capacity search needs.</summary>
internal sealed record LoadSample(LoadOutcome Load, double EventsPerSecond, bool HasIdleFault)
{
    /// <summary>Why none of the run's faults was applied, or null.</summary>
    public string? WhyNotApplied { get; private init; }

    /// <summary>The known gap because of which the real product may serve the load worse, or null.</summary>
    public string? Gap { get; private init; }

    /// <summary>The reasons of all gaps that the run met, including those that make the capacity too low.</summary>
    public IReadOnlyList<string> GapReasons { get; private init; } = [];

    /// <summary>What the models assumed in the run.</summary>
    public IReadOnlyList<AssumptionOutcome> Assumptions { get; private init; } = [];

    /// <summary>Extracts the sample from a run that measured its load.</summary>
    public static LoadSample Of(RunResult run) =>
        new(
            run.Load!,
            run.EventCount / run.Duration.TotalSeconds,
            run.Faults is [.., { TouchedNothing: true, IsAutomation: false }]
        )
        {
            Assumptions = run.Assumptions,
            GapReasons = [.. run.MetricDoubts.Select(one => one.Because)],
            WhyNotApplied = EvidenceRule.WhyNoFaultWasApplied(run),
            Gap = ClaimJudge.FindGap(Claim.GoodService, run.MetricDoubts)?.Because,
        };
}
