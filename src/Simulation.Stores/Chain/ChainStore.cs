using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Configuration;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Chain;

/// <summary>
/// A linearizable store that uses chain replication. Updates enter at the head and are committed at the tail.
/// It tolerates the failure of all but one replica while a majority of the configuration master is available.
/// </summary>
/// <remarks>
/// Source: van Renesse and Schneider, "Chain Replication for Supporting High Throughput and Availability",
/// OSDI 2004; Terrace and Freedman, "Object Storage on CRAQ", USENIX ATC 2009. The papers assume that a
/// removed replica has stopped. Here it may only be partitioned, so replicas serve under a lease (Gray and
/// Cheriton, SOSP 1989), and the others wait for it to expire.
/// </remarks>
internal static class ChainStore
{
    /// <summary>The event emitted when the chain changes. Its detail is the new configuration.</summary>
    public const string Reconfigured = "chain-reconfigured";

    /// <summary>The event emitted when a replica installs its predecessor's snapshot.</summary>
    public const string StateInstalled = "chain-state-installed";

    /// <summary>The role of the first replica.</summary>
    public const string HeadRole = "head";

    /// <summary>The role of the last replica, even if it is the only one.</summary>
    public const string TailRole = "tail";

    /// <summary>The role of the replicas between head and tail.</summary>
    public const string ReplicaRole = "replica";

    /// <summary>The names of the events that replicas emit.</summary>
    public static IReadOnlyList<string> Happenings { get; } =
    [Reconfigured, StateInstalled, .. RaftStore.Announcements];

    /// <summary>Deploys one replica per node, and the configuration master on some of those nodes.</summary>
    /// <param name="deployment">The deployment, with at least one node.</param>
    /// <param name="options">The validated chain options.</param>
    /// <param name="raft">The validated options of the configuration master.</param>
    /// <param name="isApportioned">True if every replica serves reads, as in CRAQ. False if only the tail
    /// does.</param>
    public static IReadOnlyList<ProcessRef> Deploy(
        StoreDeployment deployment,
        ChainOptions options,
        RaftOptions raft,
        bool isApportioned
    )
    {
        var master = NamedRegisters.Deploy(
            deployment.World,
            deployment.Name + "-master",
            ReplicaPlacement.Choose(deployment.Nodes, options.Masters, deployment.Placement),
            raft,
            clients: deployment.Nodes.Count
        );
        ReplicaTruth[] truths =
        [
            .. deployment.Nodes.Select(node => new ReplicaTruth(
                deployment.Truth,
                deployment.World,
                node,
                deployment.Ownership
            )),
        ];
        return deployment.DeployReplicas(
            (place, peers) => new ChainReplica(options, isApportioned, place, peers, master, truths[place])
        );
    }
}
