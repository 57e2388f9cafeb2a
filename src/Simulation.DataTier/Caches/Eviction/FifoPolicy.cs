namespace Simulation.DataTier.Caches.Eviction;

/// <summary>First in, first out. Evicts the oldest entry, regardless of hits.</summary>
internal sealed class FifoPolicy : EvictionPolicy
{
    private readonly SlotLists _lists = new(1);

    /// <inheritdoc/>
    public override void Add(int slot, ulong hash) => _lists.Push(0, slot);

    /// <inheritdoc/>
    public override void Hit(int slot)
    {
        // Hits do not affect the eviction order.
    }

    /// <inheritdoc/>
    public override int Evict() => _lists.Pop(0);

    /// <inheritdoc/>
    public override void Remove(int slot) => _lists.Remove(slot);
}
