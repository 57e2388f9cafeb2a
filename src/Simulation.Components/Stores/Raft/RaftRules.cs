using Simulation.Kernel.Networking;

namespace Simulation.Components.Stores.Raft;

/// <summary>A product's rules for its Raft groups. They have no scenario keys.</summary>
/// <param name="Disk">How the leader depends on its own disk.</param>
internal sealed record RaftRules(DiskDependence Disk)
{
    /// <summary>The connections between members, or null if they resume as soon as a cut ends.</summary>
    public PeerLink? Link { get; init; }

    /// <summary>
    /// Whether a follower that forwards a request neither does part of its work nor waits for a leader.
    /// </summary>
    public bool OnlyRelays { get; init; }
}
