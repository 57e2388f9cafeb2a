using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Routing;

/// <summary>A client's query to a name server.</summary>
/// <param name="Number">The query ID, which the answer echoes.</param>
/// <param name="Client">The client's index within its workload.</param>
internal sealed record DnsQuery(long Number, int Client);

/// <summary>A name server's answer.</summary>
/// <param name="Number">The query ID, or 0 for a pushed anycast route.</param>
/// <param name="Endpoint">The endpoint's name.</param>
/// <param name="Replicas">The endpoint's replicas. Never empty.</param>
/// <param name="TimeToLive">How long the client may cache the answer, or null for indefinitely.</param>
/// <param name="ChangedAt">The time of the server's last health or routing change.</param>
internal sealed record DnsAnswer(
    long Number,
    string Endpoint,
    IReadOnlyList<ProcessRef> Replicas,
    SimDuration? TimeToLive,
    SimTime ChangedAt
) : IRoutingUpdate, ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Endpoint.Length + (Payload.Number * Replicas.Count);
}

/// <summary>A shallow health check.</summary>
/// <param name="Number">The probe ID, which the reply echoes.</param>
internal sealed record HealthProbe(int Number) : IProbeMessage
{
    /// <summary>Whether the probe is an HTTP request, which a server with a thread per request must queue.</summary>
    internal bool IsHttp { get; init; }
}

/// <summary>The reply to a health check.</summary>
/// <param name="Number">The probe ID.</param>
/// <param name="IsHealthy">False if the replica is draining and should receive no new requests.</param>
internal sealed record HealthAnswer(int Number, bool IsHealthy = true) : IProbeMessage;
