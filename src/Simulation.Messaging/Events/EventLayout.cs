using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Events;

/// <summary>What all processes of an event store know from the start.</summary>
/// <param name="options">How it behaves.</param>
/// <param name="meters">What is measured of it.</param>
/// <param name="truth">What only the lab can know.</param>
internal sealed class EventLayout(EventStoreOptions options, EventMeters meters, GroundTruth truth)
{
    /// <summary>KurrentDB's <c>LeaderElectionTimeoutMs</c>.</summary>
    private static readonly SimDuration ElectionTimeout = 1.Seconds;

    public EventStoreOptions Options => options;

    public EventMeters Meters => meters;

    public GroundTruth Truth => truth;

    /// <summary>The memory in which all replicas keep their events.</summary>
    public EventTable Events { get; } = new();

    /// <summary>The replicas, by their places; complete once all are deployed.</summary>
    public List<ProcessRef> Replicas { get; } = [];

    /// <summary>
    /// How replicas agree. A leader answers at once as long as a majority has heard it lately, and resigns when none
    /// does; the log is the data, so that it is never cut short.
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
