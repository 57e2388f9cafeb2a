using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Placement;

/// <summary>An option of a component that does not fit the topology.</summary>
/// <param name="Path">The keys that lead from the component to the option.</param>
/// <param name="Message">What is wrong.</param>
/// <param name="Suggestion">How to correct it.</param>
public sealed record TopologyProblem(IReadOnlyList<string> Path, string Message, string Suggestion)
{
    /// <summary>Whether the scenario can still run.</summary>
    internal bool IsWarning { get; init; }

    /// <summary>
    /// Whether the warning is left out if the matrix also has cells without it, as a comparison does.
    /// </summary>
    internal bool NeedsEveryCell { get; init; }
}

/// <summary>A server of the topology, as known before the world is built.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Place">Its cloud, region and zone.</param>
public sealed record NodeSite(string Name, Place Place)
{
    /// <summary>Returns whether a name refers to this node, or to its zone, region or cloud.</summary>
    public bool IsIn(string name) => name == Name || Place.IsIn(name);

    internal static NodeSite Of(Node node) => new(node.Name, node.Place);
}
