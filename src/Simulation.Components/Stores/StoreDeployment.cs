using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores;

/// <summary>The context in which a store protocol deploys its replicas.</summary>
/// <param name="Name">The component's name; the replica on n1 is called <c>name@n1</c>.</param>
/// <param name="Nodes">The nodes, each of which gets one replica.</param>
/// <param name="Truth">Where replicas report every change of a key's visible value.</param>
internal sealed record StoreDeployment(World World, string Name, IReadOnlyList<Node> Nodes, GroundTruth Truth)
{
    /// <summary>The placement rule for protocols that put some replicas on only a subset of the nodes.</summary>
    public PlacementOptions Placement { get; init; } = new();

    /// <summary>The rules of the store, or of the component of which it is a part.</summary>
    internal KeyRules KeyRules => KeyRules.Of(World, Component ?? Name);

    /// <summary>The changes that the replicas keep.</summary>
    internal ChangeRetention Changes { get; init; }

    /// <summary>The keys that the group owns, or null if they never change.</summary>
    internal KeyOwnership? Ownership { get; init; }

    /// <summary>The name of the component if this is one of its shards, and null otherwise.</summary>
    internal string? Component { get; init; }

    /// <summary>Opens the table of a <see cref="TableReplica"/>. Null if the store has no <c>storage</c>.</summary>
    internal Func<IProcessContext, IReplicaTable>? OpenTable { get; init; }

    /// <summary>
    /// Deploys one replica on each node. The peers, in the order of <see cref="Nodes"/>, are complete when
    /// the first replica starts.
    /// </summary>
    public IReadOnlyList<ProcessRef> DeployReplicas(Func<int, IReadOnlyList<ProcessRef>, Process> create)
    {
        var peers = new List<ProcessRef>(Nodes.Count);
        for (int index = 0; index < Nodes.Count; index++)
        {
            int place = index;
            peers.Add(
                World.Deploy(Nodes[index], $"{Name}@{Nodes[index].Name}", () =>
                    WithTable(create(place, peers))
                )
            );
        }

        return peers;
    }

    private Process WithTable(Process replica)
    {
        (replica as TableReplica)?.OpenTable = OpenTable;
        return replica;
    }
}
