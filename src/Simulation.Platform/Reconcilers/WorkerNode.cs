using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Platform.Reconcilers;

/// <summary>The API object of a node that runs pods.</summary>
internal sealed record WorkerNode(string Name) : ClusterObject(Name)
{
    public const string KindName = "node";

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The node's zone, or its region if the region has no zones.</summary>
    public required string Zone { get; init; }

    /// <summary>The node's cloud, region and zone, across which the scheduler spreads pods.</summary>
    public Place Place { get; init; } = new("", "", "");

    /// <summary>The CPU and memory available to pods.</summary>
    public required PodRequests Allocatable { get; init; }

    /// <summary>The maximum number of pods.</summary>
    public required int PodsMax { get; init; }

    /// <summary>Whether this is a spot node, which runs only spot pods.</summary>
    public bool IsSpot { get; init; }

    /// <summary>Whether the node has sent a recent heartbeat.</summary>
    public bool IsReady { get; init; } = true;

    /// <summary>
    /// When the node was tainted as unreachable, on the controller's clock. Null if it is not tainted.
    /// </summary>
    public SimTime? TaintedSince { get; init; }

    /// <summary>Whether the autoscaler removes the node once it is empty.</summary>
    public bool IsUnneeded { get; init; }

    /// <summary>Whether the node is closed to new pods.</summary>
    public bool IsCordoned { get; init; }

    /// <summary>Whether the node's pods are being evicted, subject to disruption budgets.</summary>
    public bool IsDraining { get; init; }
}

/// <summary>A node lease, which the kubelet renews periodically.</summary>
internal sealed record Heartbeat(string Name) : ClusterObject(Name)
{
    public const string KindName = "heartbeat";

    private const int LeaseBytes = 300;

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The time of the last renewal, on the node's clock.</summary>
    public SimTime RenewedAt { get; init; }

    /// <inheritdoc/>
    public override long PayloadBytes => LeaseBytes;
}
