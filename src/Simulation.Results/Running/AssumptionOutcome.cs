using Simulation.Kernel.Topologies;

namespace Simulation.Results.Running;

/// <summary>An entry of <c>assumptions:</c> on which the results of a run depend.</summary>
/// <param name="Id">The id, which several entries may share.</param>
/// <param name="Reason">What is assumed, and why it is not known.</param>
/// <param name="Path">The path of the assumed key, or null.</param>
/// <param name="Value">The assumed value, or null.</param>
/// <param name="Alternative">Another plausible value, or null.</param>
/// <param name="Mark">The value of <c>marks</c>, as it is written in a scenario.</param>
/// <param name="Workloads">The workloads that the entry names.</param>
internal sealed record AssumptionOutcome(
    string Id,
    string Reason,
    string? Path,
    string? Value,
    string? Alternative,
    string Mark,
    IReadOnlyList<string> Workloads
)
{
    /// <summary>The component that the assumption is about, or null if it may concern any.</summary>
    public string? Component { get; init; }

    /// <summary>Whether the assumption deserves a warning only if a fault has hit its component.</summary>
    public bool NeedsFault { get; init; }

    /// <summary>
    /// The number of times that the assumption decided what happened, or zero if that is not counted.
    /// </summary>
    public long Count { get; init; }

    /// <inheritdoc cref="ModelAssumption.Phrase"/>
    public string? Phrase { get; init; }

    /// <summary>Whether clients left their region, which the real ones do not.</summary>
    public bool IsOfOtherRegion => Id == ModelAssumption.OtherRegion;
}
