using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Events;

/// <summary>The configuration and state shared by all processes of an event store.</summary>
internal sealed class EventLayout(EventStoreOptions options, EventMeters meters, GroundTruth truth)
{
    /// <summary>KurrentDB's <c>LeaderElectionTimeoutMs</c>.</summary>
    private static readonly SimDuration ElectionTimeout = 1.Seconds;

    public EventStoreOptions Options => options;

    public EventMeters Meters => meters;

    public GroundTruth Truth => truth;

    /// <summary>The event storage that all replicas share to save memory.</summary>
    public EventTable Events { get; } = new();

    /// <summary>The replicas in index order. The list is complete after deployment.</summary>
    public List<ProcessRef> Replicas { get; } = [];

    /// <summary>
    /// The Raft settings. The leader serves reads under a lease and steps down if it loses its majority. The
    /// log is the data, so it is never compacted.
    /// </summary>
    public RaftOptions Raft { get; } =
        new()
        {
            HeartbeatInterval = options.Heartbeat,
            ElectionTimeoutMin = options.Heartbeat * 2,
            ElectionTimeoutMax = options.Heartbeat * 2 + ElectionTimeout,
            Reads = RaftReads.Lease,
            SnapshotAfter = int.MaxValue,
        };
}
