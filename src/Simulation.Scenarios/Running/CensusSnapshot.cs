namespace Simulation.Scenarios.Running;

/// <summary>The data of a <see cref="ReplicaCensus"/>, in a form that can be sent to another process.</summary>
/// <param name="Replicas">The running replicas of each component that has processes.</param>
/// <param name="UsedNodes">The names of the nodes that host a process, apart from those of clients.</param>
/// <param name="Hosts">The nodes on which each component has or can start a replica.</param>
/// <param name="Arbitrated">The components that have an arbiter.</param>
internal sealed record CensusSnapshot(
    IReadOnlyDictionary<string, IReadOnlyList<CensusEntry>> Replicas,
    IReadOnlyList<string> UsedNodes,
    IReadOnlyDictionary<string, IReadOnlyList<string>> Hosts,
    IReadOnlyList<string> Arbitrated
);
