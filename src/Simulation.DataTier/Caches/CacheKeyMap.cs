using Simulation.Components.Placement;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Caches;

/// <summary>Assigns keys to a fixed set of cache nodes. A point is a virtual node, or a hash's remainder.</summary>
internal sealed class CacheKeyMap(CacheOptions options, IReadOnlyList<ProcessRef> nodes)
{
    private readonly Dictionary<int, ProcessRef[]> _replicasByPoint = [];
    private readonly ReplicaPlacement _placement = new(
        [.. nodes.Select(node => node.Node)],
        options.Placement
    );
    private readonly ConsistentHashRing? _ring =
        options.Partition.By == CachePartitionRule.Hash
            ? new([.. nodes.Select(node => node.Name)], options.VirtualNodes)
            : null;

    public IReadOnlyList<ProcessRef> Nodes => nodes;

    /// <summary>Whether each cache node holds only some of the keys.</summary>
    public bool IsSharded => options.Replicas < nodes.Count;

    /// <summary>The copies of each point's keys, or one group if every node holds every key.</summary>
    public IEnumerable<ReplicaGroup> ReplicaGroups =>
        Enumerable
            .Range(0, IsSharded ? nodes.Count * (_ring?.VirtualNodes ?? 1) : 1)
            .Select(point => new ReplicaGroup([.. ReplicasAt(point).Select(holder => holder.Node)]));

    /// <summary>Returns the cache node that owns a key.</summary>
    public ProcessRef OwnerOf(string key) => nodes[_ring?.PlaceOf(KeyHash.Of(key)) ?? RemainderOf(key)];

    /// <summary>Returns the cache nodes that hold a key, its owner first.</summary>
    public IReadOnlyList<ProcessRef> ReplicasOf(string key) =>
        options.Replicas == 1
            ? [OwnerOf(key)]
            : ReplicasAt(_ring?.FindPointIndex(KeyHash.Of(key)) ?? RemainderOf(key));

    private int RemainderOf(string key) => (int)(KeyHash.Of(key) % (ulong)nodes.Count);

    private ProcessRef[] ReplicasAt(int point)
    {
        if (!_replicasByPoint.TryGetValue(point, out ProcessRef[]? holders))
        {
            int count = options.Replicas == 1 ? 1 : nodes.Count;
            IReadOnlyList<int> walk = _ring?.OwnersFrom(point, count)
                ?? [.. Enumerable.Range(point, count).Select(node => node % nodes.Count)];
            holders = [.. _placement.ChooseGroup(walk, options.Replicas).Select(place => nodes[place])];
            _replicasByPoint.Add(point, holders);
        }

        return holders;
    }
}
