using Simulation.Kernel.Randomness;

namespace Simulation.DataTier.Caches.Eviction;

/// <summary>Evicts a random entry.</summary>
/// <param name="random">The random stream that selects the entry.</param>
internal sealed class RandomPolicy(RandomStream random) : EvictionPolicy
{
    private readonly List<int> _slots = [];
    private readonly SlotValues<int> _indexBySlot = new();

    /// <inheritdoc/>
    public override void Add(int slot, ulong hash)
    {
        _indexBySlot[slot] = _slots.Count;
        _slots.Add(slot);
    }

    /// <inheritdoc/>
    public override void Hit(int slot)
    {
        // Hits do not affect eviction.
    }

    /// <inheritdoc/>
    public override int Evict()
    {
        int slot = _slots[random.NextBelow(_slots.Count)];
        Remove(slot);
        return slot;
    }

    /// <inheritdoc/>
    public override void Remove(int slot)
    {
        int last = _slots[^1];
        _slots[_indexBySlot[slot]] = last;
        _indexBySlot[last] = _indexBySlot[slot];
        _slots.RemoveAt(_slots.Count - 1);
    }
}
