using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>A server's copy of the shard map.</summary>
/// <param name="store">The sharded store.</param>
/// <param name="node">The server's node.</param>
internal sealed class MapView(ShardedStore store, Node node)
{
    /// <summary>The newest map that the server knows. Null while a wiped server waits for one.</summary>
    public ShardMap? Map { get; set; }

    /// <summary>Returns whether a shard has a replica on this server's node.</summary>
    public bool IsLocal(int shard) => store.HasReplicaOn(Map!, shard, node);

    /// <summary>
    /// Returns whether this server may serve a request: the shard is local and owns the keys.
    /// </summary>
    public bool CanServe(KvRequest request, int shard) => IsOwned(request, Map!, shard) && IsLocal(shard);

    /// <summary>
    /// Returns whether a shard owns all of a request's keys according to <paramref name="map"/>.
    /// </summary>
    public static bool IsOwned(KvRequest request, ShardMap map, int shard) =>
        PartitionQuery.PartsOf(request)?.IsOwned(map, shard) ?? map.OwnerOf(request.Key) == shard;
}
