using Simulation.Checkers;
using Simulation.Histories;

namespace Simulation.Measurement.Facts;

/// <summary>What the final reads show about a workload's keys in a script's class.</summary>
/// <param name="Losses">The workload's acknowledged writes that no replica returned.</param>
/// <param name="WhyLossesAreUnknown">Why more writes may have been lost, or null if none can have been.</param>
/// <param name="Convergence">Whether the replicas agree on possible values. Null leaves that to the history.</param>
/// <param name="ClientEvidence">The evidence of the history without the final reads.</param>
/// <param name="Stores">The components that were read.</param>
internal sealed record FinalState(
    IReadOnlyList<Operation> Losses,
    string? WhyLossesAreUnknown,
    Verdict? Convergence,
    HistoryEvidence ClientEvidence,
    IReadOnlyList<string> Stores
);
