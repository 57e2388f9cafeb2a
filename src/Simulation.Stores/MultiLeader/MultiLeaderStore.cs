using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.MultiLeader;

/// <summary>
/// An always-available, eventually consistent store in which every replica accepts writes and broadcasts
/// them. Among concurrent writes, the latest timestamp wins and the others are silently lost. A
/// compare-and-set checks only the local value and gives no guarantee.
/// </summary>
/// <remarks>
/// Source: Petersen, Spreitzer, Terry, Theimer, Demers, "Flexible Update Propagation for Weakly Consistent
/// Replication", SOSP 1997; Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", PODC
/// 1987, section 1.3 (anti-entropy).
/// </remarks>
internal static class MultiLeaderStore
{
    /// <summary>The event emitted when anti-entropy repairs differences between two replicas.</summary>
    public const string Repaired = "anti-entropy-repair";

    /// <summary>The names of the events that replicas emit.</summary>
    public static IReadOnlyList<string> Happenings { get; } = [Repaired];

    /// <summary>Deploys one replica per node.</summary>
    public static IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, MultiLeaderOptions options)
    {
        if (options.Regional is { } regional)
        {
            return RegionalStore.Deploy(deployment, regional);
        }

        ShownWrites[] shown = [.. deployment.Nodes.Select(node => new ShownWrites(deployment, node))];
        return deployment.DeployReplicas(
            (place, peers) => new MultiLeaderReplica(options, place, peers, shown[place])
        );
    }
}
