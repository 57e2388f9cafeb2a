using Simulation.Kernel.Nodes;

namespace Simulation.Kernel.Faults;

/// <summary>The base class of faults that are applied to each selected node and reverted when healed.</summary>
/// <param name="options">Selects the nodes.</param>
/// <param name="one">The singular label in the effect summary, such as <c>node paused</c>.</param>
/// <param name="many">The plural label in the effect summary.</param>
/// <param name="isTouch">Whether applying the fault counts as an effect. False if it only arms the node for a
/// later failure.</param>
public abstract class NodeFault(NodeTarget options, string one, string many, bool isTouch = true) : Fault
{
    private readonly List<Node> _stoppedNodes = [];
    private IReadOnlyList<Node> _nodes = [];

    /// <inheritdoc/>
    public sealed override IReadOnlyList<Node> NodesDownUntilHealed => _stoppedNodes;

    /// <inheritdoc/>
    public sealed override string Target => string.Join(" ", _nodes.Select(node => node.Name));

    /// <summary>What a selected node must have to feel the fault.</summary>
    private protected virtual NodeRequirement Requirement => NodeRequirement.Process;

    /// <inheritdoc/>
    public sealed override void Inject(FaultContext context)
    {
        _nodes = options.SelectNodes(context, Requirement);
        foreach (Node node in _nodes)
        {
            int stops = node.StopCount;
            Hurt(node, context);
            if (node.StopCount > stops)
            {
                _stoppedNodes.Add(node);
            }
        }

        context.Effect.AddNodes(
            isTouch ? context.Effect.Of(one, many) : context.Effect.InWaitFor(one, many),
            _nodes
        );
    }

    /// <inheritdoc/>
    public sealed override void Heal(FaultContext context)
    {
        _stoppedNodes.Clear();
        foreach (Node node in _nodes)
        {
            Mend(node, context);
        }
    }

    /// <summary>Injects the fault into one node.</summary>
    protected abstract void Hurt(Node node, FaultContext context);

    /// <summary>Reverts the fault on one node.</summary>
    protected abstract void Mend(Node node, FaultContext context);
}
