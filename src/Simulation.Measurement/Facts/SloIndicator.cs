using Simulation.Histories;

namespace Simulation.Measurement.Facts;

/// <summary>The operations that an SLO counts, and those that are good.</summary>
/// <param name="Name">The SLO's name.</param>
/// <param name="Workload">The only workload that it counts, or null for all.</param>
/// <param name="IsEligible">Tests whether it counts an operation of a workload.</param>
internal sealed record SloIndicator(
    string Name,
    string? Workload,
    Func<WorkloadRecord, Operation, bool> IsEligible,
    Func<Operation, bool> IsGood
)
{
    /// <summary>Whether the SLO names no type of operation.</summary>
    public bool CountsAllCalls { get; init; }
}
