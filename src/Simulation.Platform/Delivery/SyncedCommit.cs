using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Delivery;

/// <summary>The result of the latest sync, written once when each sync ends.</summary>
internal sealed record SyncedCommit(string Name) : ClusterObject(Name)
{
    public const string KindName = "synced-commit";

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The commit of the last sync, numbered from 1. It is 0 before the first sync.</summary>
    public int Number { get; init; }

    /// <summary>The reason why the sync was abandoned, or null if it succeeded.</summary>
    public string? Failure { get; init; }

    /// <summary>The deployments that the sync self-healed, or null if it was for a new commit.</summary>
    public string? Healed { get; init; }

    /// <summary>The number of self-heal syncs since the last new commit.</summary>
    public int HealCount { get; init; }

    /// <summary>The time at which the sync ended, on the GitOps server's clock.</summary>
    public SimTime FinishedAt { get; init; }
}
