namespace Simulation.Tests.Architecture;

/// <summary>
/// The accepted violations of architecture rules. Do not add to this list. In these projects, types in different
/// namespaces refer to each other, such as <c>World</c> and <c>Process</c>.
/// </summary>
internal static class KnownViolations
{
    /// <summary>The accepted dependency cycles between folders. An empty name means the project root.</summary>
    public static IReadOnlyList<IReadOnlyList<string>> Cycles { get; } =
    [
        Cycle(
            "Simulation.Checkers",
            "",
            "Causal",
            "Convergence",
            "Linearizability",
            "Sequential",
            "Sessions",
            "Specials",
            "Staleness",
            "Transactions",
            "Transactions/Anomalies",
            "Transactions/Graphs",
            "Transactions/Lists",
            "Transactions/Registers",
            "Transactions/Solving"
        ),
        Cycle(
            "Simulation.Components",
            "",
            "Calls",
            "Services/Policies",
            "Stores",
            "Stores/FollowerReads",
            "Stores/Raft",
            "Transactions",
            "Workloads",
            "Workloads/Generators"
        ),
        Cycle(
            "Simulation.Kernel",
            "",
            "Actors",
            "Archives",
            "Events",
            "Metrics",
            "Networking",
            "Nodes",
            "Quantities",
            "Randomness",
            "Storage",
            "Time",
            "Topologies",
            "Tracing"
        ),
    ];

    private static IReadOnlyList<string> Cycle(string project, params string[] folders) =>
        [.. folders.Select(folder => folder.Length == 0 ? project : $"{project}/{folder}")];
}
