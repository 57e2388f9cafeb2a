using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Logs.Cluster;

/// <summary>The configuration shared by the controllers of a cluster.</summary>
internal sealed class LogCluster(IReadOnlyList<ProcessRef> brokers, ClusterMeters meters)
{
    /// <summary>The brokers in index order. The list is complete after deployment.</summary>
    public IReadOnlyList<ProcessRef> Brokers => brokers;

    /// <summary>The brokers' heartbeat interval.</summary>
    public required SimDuration HeartbeatInterval { get; init; }

    /// <summary>How long a broker can go without a heartbeat before it is fenced.</summary>
    public required SimDuration SessionTimeout { get; init; }

    /// <inheritdoc cref="ClusterChanges"/>
    public required bool AllowsUncleanElection { get; init; }

    /// <summary>Whether eligible leader replicas are enabled.</summary>
    public required bool TracksEligibleLeaders { get; init; }

    /// <summary>The true time at which the topic grows and its new partition count, or null.</summary>
    public required (SimTime At, int Total)? Growth { get; init; }

    /// <summary>Updates the metrics if this controller is the first to apply the change.</summary>
    public void RecordChange(ClusterImage before, ClusterImage after) => meters.Record(before, after);
}
