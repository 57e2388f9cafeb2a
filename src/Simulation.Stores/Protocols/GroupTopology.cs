using Simulation.Components.Placement;

namespace Simulation.Stores.Protocols;

/// <summary>The nodes that are available to the replica group of a store, or of each of its shards.</summary>
/// <param name="Nodes">The nodes that the store may use.</param>
/// <param name="Replicas">The number of replicas in a group.</param>
/// <param name="Servers">All servers of the topology.</param>
/// <param name="Shards">The number of shards, or null if the store is a single group.</param>
internal sealed record GroupTopology(
    NodeSite[] Nodes,
    int Replicas,
    IReadOnlyList<NodeSite> Servers,
    int? Shards
)
{
    /// <summary>Returns the warning for a group that cannot survive one failure.</summary>
    public static TopologyProblem Fragile(string[] path, string reason, string remedy) =>
        new(path, $"the store cannot survive one failure, because {reason}", remedy) { IsWarning = true };
}
