using Simulation.Components.Calls;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>The configuration that the control plane pushes to callers.</summary>
/// <param name="Number">The push count of the control plane replica.</param>
/// <param name="ChangedAt">The time of the oldest change that it contains.</param>
/// <param name="Endpoints">The endpoints of each member, in configured order.</param>
/// <param name="Refused">The fraction of calls to each member that a faulty rule rejects.</param>
internal sealed record MeshConfig(
    int Number,
    SimTime ChangedAt,
    IReadOnlyList<EndpointList> Endpoints,
    IReadOnlyList<Ratio> Refused
) : IRoutingUpdate { }

/// <summary>A member's liveness check of the control plane.</summary>
internal sealed record MeshPing;

/// <summary>The control plane's reply to <c>MeshPing</c>.</summary>
internal sealed record MeshPong;

/// <summary>A member's request for a new certificate.</summary>
internal sealed record CertificateRequest;

/// <summary>A new certificate.</summary>
/// <param name="Life">The certificate's lifetime.</param>
internal sealed record Certificate(SimDuration Life);
