using Simulation.Components.Calls;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Surveys;

/// <summary>
/// Finds the dependencies of applications that no request uses. Heartbeats and polling also cause traffic, so the
/// baseline is compared with a run whose load ends when the faults would start.
/// </summary>
internal static class DependencyUse
{
    /// <summary>A periodic call and its reply may fall just inside or outside the window.</summary>
    private const int NoiseTransfers = 2;
    private const double NoiseRatio = 0.05;

    /// <summary>Returns whether a survey needs the run without load.</summary>
    public static bool NeedsIdleRun(ScenarioCell cell) => cell.Workloads.Count > 0 && Candidates(cell).Any();

    /// <summary>Returns the baseline without load in the measured window.</summary>
    public static ScenarioDocument IdleScenario(SurveyPlan plan) =>
        plan
            .Cell.Workloads.Index()
            .Where(workload => !workload.Item.IsJob())
            .Aggregate(plan.ScenarioFor(SingleFault.None, null), (scenario, workload) =>
                plan.Schedule.Start - workload.Item.Starts is var lead && lead > SimDuration.Zero
                    ? scenario.With($"workload.{workload.Index}.lasts", $"{lead + workload.Item.Drain}")
                    : scenario.With($"workload.{workload.Index}.only", $"[{int.MaxValue}]")
            );

    /// <summary>Returns the components to which the load adds no traffic.</summary>
    /// <param name="idle">The run without load, or null if there is none.</param>
    public static HashSet<string> Unused(
        ScenarioCell cell,
        FaultMeasurement? baseline,
        FaultMeasurement? idle
    ) =>
        [
            .. from name in Candidates(cell)
            let background = cell.Workloads.Count == 0 ? 0 : idle?.Transfers?[name].Sum()
            where !(baseline?.Transfers?[name].Sum() > NoiseTransfers + (background * (1 + NoiseRatio)))
            select name,
        ];

    /// <summary>Returns the components that only an application's own connections can reach.</summary>
    private static IEnumerable<string> Candidates(ScenarioCell cell) =>
        from component in cell.HasPrograms ? cell.Components : []
        // Applications and their servers are defined in one assembly. Without workloads, applications are the load.
        where
            cell.Components.Any(one =>
                one.Kind.Programs is not null
                && one.Kind.OptionsType.Assembly == component.Kind.OptionsType.Assembly
            )
        where cell.Workloads.Count > 0 || component.Kind.AcceptedCalls(component.Options) == CallKinds.None
        where !cell.Workloads.Any(workload => WorkloadReach.Includes(cell, workload, component.Name))
        select component.Name;
}
