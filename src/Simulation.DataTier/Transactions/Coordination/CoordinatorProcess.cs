using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>Runs a <see cref="Coordinator"/> as a process that reaches the shards over the network.</summary>
internal sealed class CoordinatorProcess(int nodeIndex, DatabaseLayout layout, DatabaseOptions options)
    : ComposedProcess
{
    private Coordinator _coordinator = null!;

    /// <summary>Deploys a coordinator on each node and adds it to the layout.</summary>
    public static void Deploy(
        World world,
        string name,
        Node[] nodes,
        DatabaseLayout layout,
        DatabaseOptions options
    )
    {
        foreach ((int index, Node node) in nodes.Index())
        {
            layout.AddCoordinator(
                world.Deploy(node, $"{name}@{node.Name}", () =>
                    new CoordinatorProcess(index, layout, options)
                )
            );
        }
    }

    /// <inheritdoc/>
    public override string Describe() => _coordinator.Describe();

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _coordinator = new Coordinator(this, nodeIndex, layout, options);
        _coordinator.Start();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message) =>
        _coordinator.OnMessage(source, message);

    /// <inheritdoc/>
    protected override void OnSynced(long ticket) => _coordinator.OnSynced(ticket);
}
