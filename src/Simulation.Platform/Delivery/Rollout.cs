using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Delivery;

/// <summary>
/// The progress of a canary or blue-green rollout. The deployment of the same name holds the desired state.
/// </summary>
internal sealed record Rollout(string Name) : ClusterObject(Name)
{
    public const string KindName = "rollout-by-steps";

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The version being rolled out, or null.</summary>
    public string? CanaryVersion { get; init; }

    /// <summary>The number of completed steps.</summary>
    public int Step { get; init; }

    /// <summary>The time at which the current step began.</summary>
    public SimTime Since { get; init; }

    /// <summary>Whether the current step has waited for pods beyond the progress deadline.</summary>
    public bool IsStuck { get; init; }

    /// <summary>The aborted version, or null. It is cleared when the desired version changes.</summary>
    public string? AbortedVersion { get; init; }
}
