namespace Simulation.Components.Placement;

/// <summary>An option that counts replicas, of which a node holds at most one.</summary>
/// <param name="Key">The option's path from the component, such as <c>replication.factor</c>.</param>
/// <param name="Count">The option's value, or null if it is not set.</param>
public sealed record ReplicaCount(string Key, int? Count)
{
    /// <summary>The option that selects the nodes for these replicas, or null if all nodes are candidates.</summary>
    public ReplicaCount? Within { get; init; }
}
