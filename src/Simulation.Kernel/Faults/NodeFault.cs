using Simulation.Kernel.Nodes;

namespace Simulation.Kernel.Faults;

/// <summary>A fault that is done to each of some nodes, and undone by the heal.</summary>
/// <param name="options">Which nodes.</param>
/// <param name="one">What the effect line says of one of them, such as <c>node paused</c>.</param>
/// <param name="many">What it says of several.</param>
/// <param name="isTouch">Whether that alone is an effect; not where it lies in wait for something.</param>
public abstract class NodeFault(NodeTarget options, string one, string many, bool isTouch = true) : Fault
{
    private readonly List<Node> _stopped = [];
    private IReadOnlyList<Node> _nodes = [];

    /// <inheritdoc/>
    public sealed override IReadOnlyList<Node> NodesDownUntilHealed => _stopped;

    /// <inheritdoc/>
    public sealed override string Target => string.Join(" ", _nodes.Select(node => node.Name));

    /// <inheritdoc/>
    public sealed override void Inject(FaultContext context)
    {
        _nodes = options.Select(context.World, context.Random);
        foreach (Node node in _nodes)
        {
            int stops = node.StopCount;
            Hurt(node, context);
            if (node.StopCount > stops)
            {
                _stopped.Add(node);
            }
        }

        (isTouch ? context.Effect.Of(one, many) : context.Effect.InWaitFor(one, many)).Add(_nodes.Count);
    }

    /// <inheritdoc/>
    public sealed override void Heal(FaultContext context)
    {
        _stopped.Clear();
        foreach (Node node in _nodes)
        {
            Mend(node, context);
        }
    }

    /// <summary>Does it to a node.</summary>
    protected abstract void Hurt(Node node, FaultContext context);

    /// <summary>Undoes it.</summary>
    protected abstract void Mend(Node node, FaultContext context);
}
