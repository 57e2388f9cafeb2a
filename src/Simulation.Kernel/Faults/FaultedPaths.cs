using Simulation.Kernel.Nodes;

namespace Simulation.Kernel.Faults;

/// <summary>The messages that one activation of a network fault affects.</summary>
/// <param name="Includes">Tests whether the fault affects messages from the first node to the second.</param>
/// <param name="IsCut">Whether none of these messages is delivered.</param>
internal sealed record FaultedPaths(Func<Node, Node, bool> Includes, bool IsCut = false);
