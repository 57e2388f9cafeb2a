using Simulation.Kernel.Options;

namespace Simulation.DataTier.Caches;

/// <summary>The scheme that assigns keys to cache nodes.</summary>
internal enum CachePartitionRule
{
    /// <summary>Consistent hashing, with virtual nodes for each cache node.</summary>
    Hash,

    /// <summary>The key's hash modulo the number of cache nodes.</summary>
    Modulo,
}

/// <summary>How keys are partitioned across cache nodes.</summary>
internal sealed record CachePartitionOptions
{
    [Option(
        "The partitioning scheme: hash (consistent hashing) or modulo. Adding a node to n others with 'add-shard' "
            + "moves about 1/(n+1) of the keys with hash, and n/(n+1) with modulo."
    )]
    [Decision]
    public CachePartitionRule By { get; init; }
}
