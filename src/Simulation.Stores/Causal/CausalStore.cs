using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Causal;

/// <summary>
/// A causally consistent store in which every replica serves reads and writes. A write becomes visible only
/// after the writes that its client had seen. A client that switches replicas waits until the new one has
/// caught up with its session. Among concurrent writes, the one with the latest hybrid timestamp wins.
/// </summary>
/// <remarks>
/// Source: Ladin, Liskov, Shrira, Ghemawat, "Providing High Availability Using Lazy Replication", ACM TOCS
/// 1992; Lloyd, Freedman, Kaminsky, Andersen, "Don't Settle for Eventual: Scalable Causal Consistency for
/// Wide-Area Storage with COPS", SOSP 2011 (causal+); Terry et al., "Session Guarantees for Weakly Consistent
/// Replicated Data", PDIS 1994. A request that is retried at another replica is logged again with the same
/// value.
/// </remarks>
internal static class CausalStore
{
    /// <summary>The event emitted when anti-entropy finds writes that a peer is missing.</summary>
    public const string Repaired = "writes-fetched";

    /// <summary>The names of the events that replicas emit.</summary>
    public static IReadOnlyList<string> Happenings { get; } = [Repaired];

    /// <summary>
    /// Deploys one replica per node with all four session guarantees, which gives causal consistency.
    /// </summary>
    public static IReadOnlyList<ProcessRef> DeployCausal(StoreDeployment deployment, CausalOptions options) =>
        DeploySessions(deployment, options with { Guarantees = Enum.GetValues<SessionGuarantee>() });

    /// <summary>Deploys one replica per node with the session guarantees in the options.</summary>
    public static IReadOnlyList<ProcessRef> DeploySessions(StoreDeployment deployment, CausalOptions options)
    {
        ShownWrites[] shown = [.. deployment.Nodes.Select(node => new ShownWrites(deployment, node))];
        return deployment.DeployReplicas(
            (place, peers) => new CausalReplica(options, place, peers, shown[place])
        );
    }
}
