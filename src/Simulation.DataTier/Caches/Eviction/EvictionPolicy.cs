namespace Simulation.DataTier.Caches.Eviction;

/// <summary>
/// Chooses the entry to evict from a full cache. Entries are identified by slots, which are small reusable
/// indexes, and keys by their hashes. The cache adds an entry before it evicts, so the new entry may itself
/// be evicted.
/// </summary>
internal abstract class EvictionPolicy
{
    /// <summary>Records a new entry.</summary>
    /// <param name="slot">The entry's slot, which must be unused.</param>
    /// <param name="hash">The hash of the entry's key.</param>
    public abstract void Add(int slot, ulong hash);

    /// <summary>Records a cache hit.</summary>
    public abstract void Hit(int slot);

    /// <summary>Evicts an entry and returns its slot. The cache must not be empty.</summary>
    public abstract int Evict();

    /// <summary>Removes an entry that was deleted or has expired.</summary>
    public abstract void Remove(int slot);
}
