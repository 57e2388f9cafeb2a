using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Messaging.Logs.Cluster;

/// <summary>A broker's heartbeat, with its incarnation and metadata version.</summary>
internal sealed record BrokerHeartbeat(int Broker, int Incarnation, long Version)
{
    /// <summary>Whether the broker requests a controlled shutdown.</summary>
    public bool WantsShutdown { get; init; }

    /// <summary>The last incarnation that shut down cleanly, or 0 if none has.</summary>
    public int CleanIncarnation { get; init; }
}

/// <summary>The active controller's response to a heartbeat.</summary>
/// <param name="Image">The current metadata if the broker's is older, and null otherwise.</param>
internal sealed record BrokerHeartbeatResponse(ClusterImage? Image) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Image?.PayloadBytes ?? 0;
}

/// <summary>
/// Rejects a request to a standby controller, and names the active controller if it is known.
/// </summary>
internal sealed record NotActive(ProcessRef? Active);

/// <summary>Rejects an ISR change that is based on stale state or names an ineligible broker.</summary>
internal sealed record AlterRefused(ClusterCommand.AlterInSync Proposal);
