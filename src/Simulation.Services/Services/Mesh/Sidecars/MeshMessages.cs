using Simulation.Components.Calls;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Services.Mesh.Sidecars;

/// <summary>What callers go by until they hear of something newer.</summary>
/// <param name="Number">Counts what a replica of the control plane has pushed.</param>
/// <param name="ChangedAt">When the oldest change in it was made.</param>
/// <param name="Endpoints">Who serves for each member, in the order of the options.</param>
/// <param name="Refused">The share of the calls to each member that is refused, which should be none.</param>
internal sealed record MeshConfig(
    int Number,
    SimTime ChangedAt,
    IReadOnlyList<EndpointList> Endpoints,
    IReadOnlyList<Ratio> Refused
) : IDirections { }

/// <summary>A member asks the control plane whether it is there.</summary>
internal sealed record MeshPing;

/// <summary>It is.</summary>
internal sealed record MeshPong;

/// <summary>A member asks for a new certificate.</summary>
internal sealed record CertificateRequest;

/// <summary>A new certificate.</summary>
/// <param name="Life">How long it is good.</param>
internal sealed record Certificate(SimDuration Life);
