namespace Simulation.Services;

/// <summary>A kubelet's startup, readiness or liveness probe of a container.</summary>
internal sealed record ProbeRequest;

/// <summary>A container's response to a <see cref="ProbeRequest"/>.</summary>
internal sealed record ProbeResponse(ProbeRequest Request, bool IsHealthy);
