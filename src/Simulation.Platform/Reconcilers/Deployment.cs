using Simulation.Kernel.Quantities;
using Simulation.Platform.Reconcilers;

namespace Simulation.Components.Clusters.Objects;

/// <summary>The desired state of a service: its version and number of pods.</summary>
public sealed record Deployment(string Name) : ClusterObject(Name)
{
    /// <summary>The name of this object kind.</summary>
    public const string KindName = "deployment";

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The desired number of pods.</summary>
    public required int Replicas { get; init; }

    /// <summary>The desired version. Changing it starts a rollout.</summary>
    public required string Version { get; init; }

    /// <summary>The resource requests of each pod.</summary>
    public required PodRequests Requests { get; init; }

    /// <summary>
    /// The last promoted version if a canary or blue-green controller scales the replica sets, and otherwise null.
    /// </summary>
    internal string? StableVersion { get; init; }

    /// <summary>The rolling update strategy.</summary>
    public RolloutOptions Rollout { get; init; } = new();

    /// <summary>The number of pods that must be scheduled together. 1 disables gang scheduling.</summary>
    public int Gang { get; init; } = 1;

    /// <summary>The minAvailable of the deployment's disruption budget if that is a count, otherwise null.</summary>
    public int? AvailableMin
    {
        get => Budget?.MinAvailable?.Count;
        init => Budget = value is null ? null : new DisruptionBudget(new Portion(value, default), null);
    }

    /// <summary>The deployment's disruption budget, or null if it has none.</summary>
    internal DisruptionBudget? Budget { get; init; }
}
