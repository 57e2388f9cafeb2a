using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>What one activation of a fault hit.</summary>
/// <param name="Nodes">The names of the selected nodes. Empty for links, groups or a whole component.</param>
/// <param name="Sides">
/// The names of the places or nodes on each side of a partition, or at each end of the selected links. A selection of
/// whole nodes is a single side.
/// </param>
/// <param name="Component">The component that the fault acts on, or null.</param>
/// <param name="Workload">The workload that the fault acts on, or null.</param>
internal sealed record FaultHit(
    IReadOnlyList<string> Nodes,
    IReadOnlyList<IReadOnlyList<string>> Sides,
    string? Component,
    string? Workload
)
{
    /// <summary>The trigger that ended the activation before its duration had passed, or null.</summary>
    public string? EndedBy { get; init; }

    /// <summary>When the processes that it crashed were restarted before its end, or null.</summary>
    public SimTime? RestartedAt { get; init; }

    /// <summary>Describes the nodes of a fault that moved between its activations. Null if it did not move.</summary>
    public static string? DescribeMoves(IEnumerable<FaultHit> hits)
    {
        const int TargetsMax = 3;
        IReadOnlyList<string>[] targets =
        [
            .. hits.Select(hit => hit.Nodes)
                .Where(nodes => nodes.Count > 0)
                .DistinctBy(nodes => string.Join('\n', nodes), StringComparer.Ordinal),
        ];
        return targets.Length < 2 ? null
            : targets.Length > TargetsMax || targets.Any(nodes => nodes.Count > 1) ? "on changing nodes"
            : $"on {string.Join(", ", targets.Select(nodes => nodes[0]))} in turn";
    }

    /// <summary>Returns whether the activation selected the named node.</summary>
    public bool Includes(string node) => Nodes.Contains(node, StringComparer.Ordinal);
}
