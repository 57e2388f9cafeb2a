using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>The replica group of a shard.</summary>
/// <param name="initialNodes">The nodes of the initial replicas.</param>
/// <param name="replicas">The replicas. A moved replica is appended.</param>
/// <param name="servers">The servers on the initial nodes, in the same order.</param>
/// <param name="metrics">The shard's metrics.</param>
/// <param name="raft">The Raft group for membership changes, or null if they are unsupported.</param>
internal sealed class ShardGroup(
    IReadOnlyList<Node> initialNodes,
    IReadOnlyList<ProcessRef> replicas,
    IReadOnlyList<ProcessRef> servers,
    ShardMetrics metrics,
    RaftGroup? raft
)
{
    private readonly Dictionary<int, QueueGauge> _gauges = [];

    /// <summary>The nodes of the initial replicas.</summary>
    public IReadOnlyList<Node> InitialNodes => initialNodes;

    /// <summary>All current and former replicas.</summary>
    public IReadOnlyList<ProcessRef> Replicas => replicas;

    /// <summary>The servers on the initial nodes.</summary>
    public IReadOnlyList<ProcessRef> InitialServers => servers;

    public ShardMetrics Metrics => metrics;

    /// <summary>The Raft group for membership changes, or null if they are unsupported.</summary>
    public RaftGroup? Raft => raft;

    /// <summary>Returns the replica on a node, or null if there is none.</summary>
    public ProcessRef? ReplicaOn(Node node)
    {
        for (int index = 0; index < replicas.Count; index++)
        {
            if (ReferenceEquals(replicas[index].Node, node))
            {
                return replicas[index];
            }
        }

        return null;
    }

    /// <summary>Returns the length gauge of the queue in a server or a replica.</summary>
    public QueueGauge GaugeOf(ProcessRef process)
    {
        if (!_gauges.TryGetValue(process.Index, out QueueGauge? gauge))
        {
            gauge = metrics.NewGauge();
            _gauges.Add(process.Index, gauge);
        }

        return gauge;
    }
}
