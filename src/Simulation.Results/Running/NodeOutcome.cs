using Simulation.Kernel.Topologies;

namespace Simulation.Results.Running;

/// <summary>A node of a run and its processes.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Place">The node's cloud, region and zone.</param>
/// <param name="IsClient">Whether the node hosts a workload's clients instead of components.</param>
/// <param name="Processes">The names of its processes, as they appear in the trace.</param>
public sealed record NodeOutcome(string Name, Place Place, bool IsClient, IReadOnlyList<string> Processes)
{
    /// <summary>The components that have a process on the node, and their parents.</summary>
    internal IReadOnlyList<string> Components { get; init; } = [];
}
