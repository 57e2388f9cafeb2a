using Simulation.Histories;

namespace Simulation.Checkers.Sessions;

/// <summary>A read that violates a session guarantee.</summary>
/// <param name="Missed">The oldest write that the guarantee allowed the read to return.</param>
/// <param name="Because">The explanation, phrased to follow the word "because".</param>
internal sealed record GuaranteeBreach(Operation Read, Operation Missed, string Because);

/// <summary>
/// Checks session guarantees and staleness against the true version order, in which replicas applied the
/// writes.
/// </summary>
/// <remarks>
/// Source: Terry et al., "Session guarantees for weakly consistent replicated data", PDIS 1994, using the
/// versions that its servers would compare.
/// </remarks>
internal static class WhiteBox
{
    /// <summary>
    /// The names of the models that <see cref="Breaches"/> checks, in the order of its results.
    /// </summary>
    public static IReadOnlyList<string> Guarantees => WhiteBoxGuarantees.Models;

    /// <summary>
    /// Returns the reads that violate each session guarantee.
    /// </summary>
    /// <param name="history">The operations that clients observed.</param>
    /// <param name="truth">The writes that each replica applied.</param>
    public static IReadOnlyList<IReadOnlyList<GuaranteeBreach>> Breaches(
        History history,
        GroundTruth truth
    ) => new WhiteBoxGuarantees(history, KeyVersions.Of(history, truth)).Find();
}
