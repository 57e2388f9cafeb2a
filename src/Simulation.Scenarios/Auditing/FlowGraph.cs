using Simulation.Components;
using Simulation.Histories;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Auditing;

/// <summary>The components of a run and the flows of writes between them.</summary>
internal sealed class FlowGraph
{
    private readonly List<FlowNode> _nodes = [];
    private readonly List<Relay> _relays = [];
    private readonly Dictionary<string, FlowNode> _nodesByName = new(StringComparer.Ordinal);

    /// <summary>The components, in the order in which they were deployed.</summary>
    public IReadOnlyList<FlowNode> Nodes => _nodes;

    public IReadOnlyList<Relay> Relays => _relays;

    /// <summary>Returns a component by name, or null.</summary>
    public FlowNode? Find(string name) => _nodesByName.GetValueOrDefault(name);

    /// <summary>Adds a component. The components that it writes to must have been added.</summary>
    /// <param name="plan">The component in the scenario.</param>
    /// <param name="deployed">The deployed component.</param>
    /// <param name="truth">The ground truth that was created for it.</param>
    /// <param name="dataSources">The components through which its endpoints reach a store.</param>
    public void Add(
        PlannedComponent plan,
        Component deployed,
        GroundTruth truth,
        IReadOnlyList<string> dataSources
    )
    {
        var node = new FlowNode(plan, deployed, truth);
        _nodes.Add(node);
        _nodesByName[node.Name] = node;
        node.Forwards.AddRange(dataSources.Select(name => (_nodesByName[name], dataSources.Count > 1)));
        foreach (WriteFlow flow in plan.Kind.WriteFlows(plan.Options, plan.Name))
        {
            FlowNode to = flow.To is null ? node : _nodesByName[flow.To];
            if (flow.From is null)
            {
                node.Forwards.Add((to, flow.IsOptional));
            }
            else if (flow.IsAggregation)
            {
                _nodesByName[flow.From].Aggregates.Add(to);
            }
            else
            {
                var relay = new Relay(node, _nodesByName[flow.From], to, flow);
                _relays.Add(relay);
                relay.From.Relays.Add(relay);
            }
        }

        if (plan.Options is ITrafficRouterOptions { Target: [_, _, ..] targets })
        {
            node.Forwards.AddRange(targets.Select(name => (_nodesByName[name], IsOptional: false)));
        }

        if (node.Forwards.Count == 0 && deployed.Truth != truth && OwnerOfData(node) is { } next)
        {
            node.Forwards.Add((next, IsOptional: false));
        }
    }

    /// <summary>Returns a component and all that a write to it can reach, nearest first.</summary>
    /// <param name="start">The component.</param>
    /// <param name="routes">The recorded routes, which include those that no flow declares.</param>
    public IReadOnlyList<FlowNode> ReachableFrom(FlowNode start, IReadOnlyList<WriteRoute> routes)
    {
        ILookup<string, string> targets = routes.ToLookup(route => route.Caller, route => route.Target);
        List<FlowNode> reached = [start];
        HashSet<FlowNode> seen = [start];
        for (int index = 0; index < reached.Count; index++)
        {
            FlowNode node = reached[index];
            IEnumerable<FlowNode> next = node
                .Forwards.Select(forward => forward.To)
                .Concat(
                    node.Relays.Where(relay => !relay.Flow.IsOwnWritesOnly)
                        .SelectMany(relay => new[] { relay.Owner, relay.To })
                )
                .Concat(_relays.Where(relay => relay.Owner == node).Select(relay => relay.To))
                .Concat(node.Aggregates)
                .Concat(targets[node.Name].Select(Find).OfType<FlowNode>());
            reached.AddRange(next.Where(seen.Add));
        }

        return reached;
    }

    /// <summary>Returns the dependency through which a component reaches the data that it serves.</summary>
    private FlowNode? OwnerOfData(FlowNode front) =>
        front.Plan.Uses.Select(Find).LastOrDefault(used => used?.Deployed.Truth == front.Deployed.Truth)
        ?? _nodes.Find(node => node.Truth == front.Deployed.Truth);
}
