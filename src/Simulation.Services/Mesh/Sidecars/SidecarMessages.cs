using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>A call from a replica to another member, sent to the replica's sidecar.</summary>
/// <param name="Number">A globally unique ID, which a <see cref="Cancel"/> and the reply carry.</param>
/// <param name="Dependency">The member's index among the replica's dependencies.</param>
internal sealed record OutboundCall(int Number, int Dependency, KvRequest Request)
{
    /// <summary>The timeout of the call, or null to use the service's call timeout.</summary>
    internal SimDuration? Timeout { get; init; }
}

/// <summary>The final result of an <see cref="OutboundCall"/>, after all retries.</summary>
internal sealed record OutboundReply(int Number, KvReply Reply);

/// <summary>
/// A message of an incoming call, passed in either direction between a replica and its sidecar.
/// </summary>
/// <param name="Peer">The caller's sidecar.</param>
/// <param name="Message">The request, cancellation or reply.</param>
internal sealed record Inbound(ProcessRef Peer, object Message);

/// <summary>Reports that a sidecar has died and its connections were reset.</summary>
/// <param name="NumberMin">Call IDs decrease, so calls with a lower ID started after the reset.</param>
internal sealed record SidecarReset(int NumberMin);
