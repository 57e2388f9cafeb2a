using Simulation.Kernel.Faults;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Copies what a fault has recorded into its outcome.</summary>
internal static class FaultStatuses
{
    /// <summary>Returns the outcome with the periods and the targets of a fault's activations.</summary>
    public static FaultOutcome WithActivations(this FaultOutcome outcome, ScheduledFault fault) =>
        outcome with
        {
            Activations = [.. fault.Activations],
            Hits =
            [
                .. fault.Hits.Select(hit => new FaultHit(
                    [.. hit.Nodes.Select(node => node.Name)],
                    hit.Sides,
                    hit.Component,
                    hit.Workload
                )
                {
                    EndedBy = hit.EndedBy,
                    RestartedAt = hit.RestartedAt,
                }),
            ],
            Class = fault.Plan.Kind.Class,
            ExceededLimits = DesignLimitReader.ExceededOn(fault.Hits.SelectMany(hit => hit.Nodes)),
            Direction = (fault.Plan.Options as PartitionOptions)?.Direction
                ?? (fault.Plan.Options as NetworkTarget)?.Direction
                ?? Direction.Both,
        };

    /// <summary>Returns the outcome with the status of a shortfall. Null means that the fault was applied.</summary>
    public static FaultOutcome WithStatus(this FaultOutcome outcome, FaultShortfall? shortfall) =>
        outcome with
        {
            Status = shortfall?.Kind switch
            {
                null => FaultStatus.Applied,
                ShortfallKind.Unfinished => FaultStatus.Unfinished,
                ShortfallKind.MissedByChance => FaultStatus.MissedByChance,
                _ => FaultStatus.NotApplied,
            },
            Reason = shortfall?.Reason ?? "",
            Remedy = shortfall?.Remedy ?? "",
        };
}
