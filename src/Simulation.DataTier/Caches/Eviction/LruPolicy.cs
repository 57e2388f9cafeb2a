namespace Simulation.DataTier.Caches.Eviction;

/// <summary>Evicts the least recently used entry.</summary>
internal sealed class LruPolicy : EvictionPolicy
{
    private readonly SlotLists _lists = new(1);

    /// <inheritdoc/>
    public override void Add(int slot, ulong hash) => _lists.Push(0, slot);

    /// <inheritdoc/>
    public override void Hit(int slot) => _lists.Move(0, slot);

    /// <inheritdoc/>
    public override int Evict() => _lists.Pop(0);

    /// <inheritdoc/>
    public override void Remove(int slot) => _lists.Remove(slot);
}
