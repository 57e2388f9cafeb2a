using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>The storage engine of a ring that has <c>storage</c>, as a move uses it.</summary>
internal interface IRingStorage
{
    /// <summary>The size of one copy of all data.</summary>
    long DataBytes { get; }

    /// <summary>Queues sequential I/O on a node's data disk, and returns the time until it is complete.</summary>
    SimDuration Transfer(Node node, long bytes);

    /// <summary>Divides the data among the nodes, given the replicas of each key range.</summary>
    void Spread(IReadOnlyList<Node> nodes, IReadOnlyList<ReplicaGroup> ranges);
}
