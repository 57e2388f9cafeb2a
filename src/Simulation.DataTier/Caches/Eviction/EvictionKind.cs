using Simulation.Kernel.Randomness;

namespace Simulation.DataTier.Caches.Eviction;

/// <summary>The eviction policy of a full cache.</summary>
internal enum EvictionKind
{
    /// <summary>Least recently used.</summary>
    Lru,

    /// <summary>Least frequently used. The counts never decay.</summary>
    Lfu,

    /// <summary>First in, first out.</summary>
    Fifo,

    /// <summary>Evicts a random entry.</summary>
    Random,

    /// <summary>Segmented LRU.</summary>
    Slru,

    /// <summary>S3-FIFO, which uses a small, a main and a ghost FIFO queue.</summary>
    S3Fifo,

    /// <summary>
    /// W-TinyLFU, an LRU window in front of a segmented LRU with frequency-based admission.
    /// </summary>
    WTinyLfu,

    /// <summary>Adaptive replacement cache (ARC).</summary>
    Arc,
}

/// <summary>Creates eviction policies.</summary>
internal static class EvictionPolicies
{
    /// <summary>Creates the eviction policy for one cache.</summary>
    /// <param name="kind">The policy to create.</param>
    /// <param name="random">A random stream reserved for the policy.</param>
    public static EvictionPolicy Create(EvictionKind kind, RandomStream random) =>
        kind switch
        {
            EvictionKind.Lru => new LruPolicy(),
            EvictionKind.Lfu => new LfuPolicy(),
            EvictionKind.Fifo => new FifoPolicy(),
            EvictionKind.Random => new RandomPolicy(random),
            EvictionKind.Slru => new SlruPolicy(),
            EvictionKind.S3Fifo => new S3FifoPolicy(),
            EvictionKind.WTinyLfu => new WTinyLfuPolicy(),
            EvictionKind.Arc => new ArcPolicy(),
        };
}
