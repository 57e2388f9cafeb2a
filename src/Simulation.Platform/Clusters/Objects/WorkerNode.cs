using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Clusters.Objects;

/// <summary>A node on which pods run.</summary>
internal sealed record WorkerNode(string Name) : ClusterObject(Name)
{
    /// <summary>What the kind is called.</summary>
    public const string KindName = "node";

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The zone in which it stands, or its region where that has none.</summary>
    public required string Zone { get; init; }

    /// <summary>The node's cloud, region and zone, across which the scheduler spreads pods.</summary>
    public Place Place { get; init; } = new("", "", "");

    /// <summary>What pods may ask for there, all together.</summary>
    public required PodRequests Room { get; init; }

    /// <summary>How many pods it takes.</summary>
    public required int PodsMax { get; init; }

    /// <summary>Whether it is a spot node, which takes only pods that ask for one.</summary>
    public bool IsSpot { get; init; }

    /// <summary>Whether it has been heard of lately.</summary>
    public bool IsReady { get; init; } = true;

    /// <summary>Since when pods are to leave it, by the clock of who said so; null where they may stay.</summary>
    public SimTime? TaintedSince { get; init; }

    /// <summary>Whether it is given back once its pods have left.</summary>
    public bool IsUnneeded { get; init; }

    /// <summary>Whether no new pod may come.</summary>
    public bool IsCordoned { get; init; }

    /// <summary>Whether its pods are to leave, as far as the budgets of their deployments allow.</summary>
    public bool IsDraining { get; init; }
}

/// <summary>Says that a node lives; renewed by the node again and again.</summary>
internal sealed record Heartbeat(string Name) : ClusterObject(Name)
{
    /// <summary>What the kind is called.</summary>
    public const string KindName = "heartbeat";

    private const int LeaseBytes = 300;

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>When it was renewed, by the node's clock.</summary>
    public SimTime RenewedAt { get; init; }

    /// <inheritdoc/>
    public override long PayloadBytes => LeaseBytes;
}
