using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Clusters.Nodes;

/// <summary>How the kubelet runs the pods of a deployment.</summary>
/// <param name="Probe">The readiness probe, or null for none.</param>
/// <param name="Pull">The time to pull an uncached image.</param>
/// <param name="StopGrace">The termination grace period.</param>
/// <param name="PreStop">The part of the grace period before the stop signal.</param>
/// <param name="Create">Creates a pod's process from its address and version.</param>
internal sealed record PodPlan(
    ProbeOptions? Probe,
    SimDuration Pull,
    SimDuration StopGrace,
    SimDuration PreStop,
    Func<int, string, Process> Create
)
{
    /// <summary>The liveness probe, or null for none.</summary>
    public ProbeOptions? Liveness { get; init; }

    /// <summary>The startup probe, or null for none.</summary>
    public ProbeOptions? Startup { get; init; }
}
