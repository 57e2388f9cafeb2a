using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Reconcilers;

/// <summary>The pods of one version of a deployment.</summary>
internal sealed record ReplicaSet(string Name) : ClusterObject(Name)
{
    public const string KindName = "replica-set";

    /// <inheritdoc/>
    public override string Kind => KindName;

    public required string Deployment { get; init; }

    public required string Version { get; init; }

    /// <summary>The resource requests of each pod.</summary>
    public required PodRequests Requests { get; init; }

    /// <summary>The desired number of pods.</summary>
    public required int Replicas { get; init; }

    /// <summary>The number of pods that must be scheduled together. 1 disables gang scheduling.</summary>
    public int Gang { get; init; } = 1;

    /// <summary>How long a pod must be ready to count as available (minReadySeconds).</summary>
    public SimDuration ReadyFor { get; init; }

    /// <summary>The number of available pods.</summary>
    public int AvailableCount { get; init; }

    /// <summary>The deployment's replica count when this object was last written.</summary>
    public int DesiredReplicas { get; init; }

    /// <summary>The deployment's replica count plus surge when this object was last written.</summary>
    public int MaxReplicas { get; init; }
}

/// <summary>The endpoints of a deployment.</summary>
internal sealed record EndpointSlice(string Name) : ClusterObject(Name)
{
    private const int EndpointBytes = 200;

    public const string KindName = "endpoint-slice";

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The addresses of the ready pods, in ascending order.</summary>
    public IReadOnlyList<int> Addresses { get; init; } = [];

    /// <summary>
    /// The addresses of terminating pods that were ready. Like kube-proxy, clients use them only if no pod is ready, so
    /// the list is empty otherwise.
    /// </summary>
    public IReadOnlyList<int> TerminatingAddresses { get; init; } = [];

    /// <summary>The traffic split between versions, or null to balance evenly over all pods.</summary>
    public TrafficSplit? Split { get; init; }

    /// <summary>The addresses of the pods that run the split's version.</summary>
    public IReadOnlyList<int> SplitAddresses { get; init; } = [];

    /// <inheritdoc/>
    public override long PayloadBytes => EndpointBytes * (1L + Addresses.Count);
}

/// <summary>
/// Sends a fraction of a deployment's requests to one version, and the rest to the others. <c>Since</c> is on
/// the clock of the controller that set the split.
/// </summary>
internal sealed record TrafficSplit(string Version, Ratio Weight, SimTime Since)
{
    /// <summary>Returns whether pods of a version receive any traffic.</summary>
    public bool Reaches(string version) => Weight != (version == Version ? Ratio.Zero : Ratio.One);
}

/// <summary>The vertical autoscaler's recommended requests for new pods of the named deployment.</summary>
internal sealed record VpaRecommendation(string Name, PodRequests Requests) : ClusterObject(Name)
{
    public const string KindName = "request-advice";

    /// <inheritdoc/>
    public override string Kind => KindName;
}

/// <summary>A lease for leader election.</summary>
internal sealed record LeaseObject(string Name) : ClusterObject(Name)
{
    public const string KindName = "lease";

    private const int LeaseBytes = 300;

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The identity of the leader, or empty if there is none.</summary>
    public string Holder { get; init; } = "";

    /// <summary>
    /// The renewal time on the holder's clock. Other candidates only check whether it changes.
    /// </summary>
    public SimTime RenewedAt { get; init; }

    /// <summary>The number of times that the lease has been acquired.</summary>
    public int Term { get; init; }

    /// <inheritdoc/>
    public override long PayloadBytes => LeaseBytes;
}
