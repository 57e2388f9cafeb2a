using Simulation.Kernel.Faults;

namespace Simulation.Scenarios.Running;

/// <summary>Converts what the target of a fault has reported to the status in a result.</summary>
internal static class FaultStatuses
{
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
