using Simulation.Components.Sharding;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Language.Swarms;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Lists the changes that a cell's faults can request of a component's shards.</summary>
internal static class PlannedResharding
{
    private const int RepeatsMax = 64;

    /// <summary>The number of calls of an action for which nodes are reserved.</summary>
    private const int CallsMax = 4;

    /// <summary>Returns the changes in the order of their earliest start.</summary>
    /// <remarks>A swarm's draws alone deploy nothing, so that stored swarms keep their runs.</remarks>
    public static IReadOnlyList<ShardCommand> Of(ScenarioCell cell, string component) =>
        [
            .. from fault in cell.Faults
            let options = fault.Options as IReshardingOptions
            where options?.Component == component && HasWrittenChange(cell, component)
            from start in StartsOf(fault, cell.End)
            orderby start
            select options.Command,
        ];

    private static IEnumerable<SimTime> StartsOf(PlannedFault fault, SimTime end) =>
        fault.ShortestInterval is { } every
            ? Enumerable
                .Range(0, RepeatsMax)
                .Select(repeat => fault.At + (every * repeat))
                .TakeWhile(start => start < end && start < fault.Until)
            : Enumerable.Repeat(fault.At, fault.IsCalled ? CallsMax : 1);

    private static bool HasWrittenChange(ScenarioCell cell, string component) =>
        cell.Faults.Any(fault =>
            (fault.Options as IReshardingOptions)?.Component == component
            && !SwarmExpansion.IsDrawn(fault.Id, fault.Kind.Name)
        );
}
