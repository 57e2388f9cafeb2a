using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>What resharding needs from a database of any shape. Shards have the numbers of the shard map.</summary>
internal interface IShardSet
{
    /// <summary>The processes that keep a copy of the map, and route requests with it.</summary>
    IReadOnlyList<ProcessRef> Routers { get; }

    /// <summary>The servers of the group that coordinates all transactions. Empty if there is no such group.</summary>
    IReadOnlyList<ProcessRef> CoordinatorGroup => [];

    /// <summary>The number of shards so far, including removed ones.</summary>
    int ShardCount { get; }

    IReadOnlyList<ProcessRef> ReplicasOf(int shard);

    /// <summary>Returns the number of requests for a shard so far.</summary>
    long RequestsOf(int shard);

    /// <summary>Deploys the next shard, which is empty.</summary>
    /// <param name="beside">The shard whose nodes it shares, or null to place it like any other.</param>
    void DeployShard(int? beside);
}
