using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>
/// Routes a process to a member's replicas using the last configuration from the control plane.
/// </summary>
/// <param name="rules">The process's mesh state.</param>
/// <param name="member">The member's index.</param>
/// <param name="all">All possible replicas.</param>
/// <param name="random">The random stream that splits traffic by weight.</param>
internal sealed class MeshRoute(
    MeshRules rules,
    int member,
    IReadOnlyList<ProcessRef> all,
    RandomStream random
) : Route
{
    /// <inheritdoc/>
    public override bool IsFresh => rules.Config is not null;

    /// <inheritdoc/>
    public override bool HasNoEndpoints => rules.Config?.Endpoints[member].IsEmpty == true;

    /// <inheritdoc/>
    public override IReadOnlyList<ProcessRef>? DiscoveredReplicas =>
        rules.Config?.Endpoints[member].Serving ?? [];

    /// <summary>
    /// The endpoint list version, or 0 while the initial list contains every replica and so restricts
    /// nothing.
    /// </summary>
    public override int Version =>
        rules.Config?.Endpoints[member] is not { } list
        || (list.Version == 1 && list.Serving.Count == all.Count)
            ? 0
            : list.Version;

    /// <inheritdoc/>
    public override IReadOnlyList<ProcessRef>? DrawGroup() =>
        rules.Config?.Endpoints[member].Split is { } split
            ? (split.Weight.Happens(random) ? split.Weighted : split.Others)
            : null;

    /// <inheritdoc/>
    public override bool TryHandle(ProcessRef source, IRoutingUpdate update) => update is MeshConfig;
}
