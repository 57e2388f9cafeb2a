using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Clusters.Objects;

/// <summary>The lifecycle phase of a pod.</summary>
public enum PodPhase
{
    /// <summary>The pod is waiting to be scheduled, to pull its image or to start.</summary>
    Pending,

    /// <summary>The pod's process is running.</summary>
    Running,

    /// <summary>The pod's process has exited and restarts after a backoff (CrashLoopBackOff).</summary>
    CrashLoop,
}

/// <summary>One replica of a deployment, which the scheduler binds to a node.</summary>
public sealed record Pod(string Name) : ClusterObject(Name)
{
    /// <summary>The name of this object kind.</summary>
    public const string KindName = "pod";

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The name of the deployment that the pod belongs to.</summary>
    public required string Deployment { get; init; }

    /// <summary>The version that the pod runs.</summary>
    public required string Version { get; init; }

    /// <summary>The pod's resource requests.</summary>
    public required PodRequests Requests { get; init; }

    /// <summary>The number of pods that must be scheduled together. 1 disables gang scheduling.</summary>
    public int Gang { get; init; } = 1;

    /// <summary>Whether the pod runs only on spot nodes.</summary>
    public bool IsSpot { get; init; }

    /// <summary>The node that the pod is bound to, or null if it is not yet scheduled.</summary>
    public string? Node { get; init; }

    /// <summary>The phase reported by the kubelet.</summary>
    public PodPhase Phase { get; init; }

    /// <summary>The readiness reported by the kubelet.</summary>
    public bool IsReady { get; init; }

    /// <summary>The time at which the kubelet admitted the pod, on the node's clock.</summary>
    public SimTime StartedAt { get; init; }

    /// <summary>The time of the last readiness change, on the node's clock.</summary>
    public SimTime ReadySince { get; init; }

    /// <summary>
    /// The index of the pod's slot in its deployment, which serves as its IP address. -1 if unassigned.
    /// </summary>
    public int Address { get; init; } = -1;

    /// <summary>The number of container restarts.</summary>
    public int RestartCount { get; init; }

    /// <summary>
    /// Whether the pod is terminating because of an eviction, which must respect the disruption budget.
    /// </summary>
    internal bool IsEvicted { get; init; }

    /// <summary>Whether deletion waits, as it does until the kubelet has stopped a bound pod.</summary>
    internal override bool HasGracefulDeletion => Node is not null || base.HasGracefulDeletion;
}

/// <summary>The resource requests of a pod.</summary>
/// <param name="Cores">The CPU request, in millicores.</param>
/// <param name="Memory">The memory request.</param>
public readonly record struct PodRequests(int Cores, ByteSize Memory);
