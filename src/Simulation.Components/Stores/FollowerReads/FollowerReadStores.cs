using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores.FollowerReads;

/// <summary>Deploys stores that write through a Raft log and serve reads from any replica.</summary>
internal static class FollowerReadStores
{
    /// <summary>
    /// Deploys a sequentially consistent store. A replica delays a read until it has applied the log up to the
    /// index in the client's session token.
    /// </summary>
    /// <remarks>
    /// Source: Attiya and Welch, "Sequential Consistency versus Linearizability", ACM TOCS 1994, section 4; Hunt et
    /// al., "ZooKeeper", USENIX ATC 2010, section 4.4.
    /// </remarks>
    public static IReadOnlyList<ProcessRef> DeploySequential(
        StoreDeployment deployment,
        RaftOptions options
    ) => RaftStore.Deploy(deployment, options with { Reads = RaftReads.Session });

    /// <summary>
    /// Deploys a consistent-prefix store. A replica serves a read from its applied log, once that is at least as
    /// long as at the client's previous read. A client may miss its own writes.
    /// </summary>
    /// <remarks>
    /// Source: Terry, "Replicated Data Consistency Explained Through Baseball", CACM 2013. Reads are also
    /// monotonic, because a single-key read cannot reveal a prefix.
    /// </remarks>
    public static IReadOnlyList<ProcessRef> DeployPrefix(StoreDeployment deployment, RaftOptions options) =>
        RaftStore.Deploy(deployment, options with { Reads = RaftReads.Prefix });

    /// <summary>
    /// Deploys a bounded-staleness store. A follower serves reads while timestamps from the leader prove that its
    /// state is fresh enough. Otherwise it redirects clients to the leader.
    /// </summary>
    /// <remarks>
    /// Source: Terry 2013; Corbett et al., "Spanner", OSDI 2012, section 4.2.2 (reads at a bounded staleness).
    /// </remarks>
    public static IReadOnlyList<ProcessRef> DeployBounded(
        StoreDeployment deployment,
        RaftOptions options,
        BoundedStalenessOptions bound
    ) => RaftStore.Deploy(deployment, options with { Reads = RaftReads.ReadIndex }, bound);
}
