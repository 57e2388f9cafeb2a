using Simulation.Components.Sharding.Partitioning;
using Simulation.DataTier.Caches.Eviction;
using Simulation.Kernel;
using Simulation.Kernel.Randomness;

namespace Simulation.KnownAnswers.Caching;

/// <summary>A cache of integer keys without values, for testing an eviction policy in isolation.</summary>
internal sealed class NumberCache(EvictionKind kind, int capacity)
{
    private readonly EvictionPolicy _policy = EvictionPolicies.Create(kind, new RandomStream(7));
    private readonly Dictionary<int, int> _slotByKey = [];
    private readonly Dictionary<int, int> _keyBySlot = [];
    private readonly Stack<int> _freeSlots = new();
    private int _slotCount;

    /// <summary>The number of cached keys.</summary>
    public int Count => _slotByKey.Count;

    /// <summary>
    /// Returns true on a hit. On a miss, inserts the key, which the policy may evict immediately.
    /// </summary>
    public bool Access(int key)
    {
        if (_slotByKey.TryGetValue(key, out int held))
        {
            _policy.Hit(held);
            return true;
        }

        int slot = _freeSlots.TryPop(out int free) ? free : _slotCount++;
        _slotByKey.Add(key, slot);
        _keyBySlot.Add(slot, key);
        _policy.Add(slot, KeyHash.Of((ulong)key, 1));
        if (_slotByKey.Count > capacity)
        {
            Free(_policy.Evict());
        }

        return false;
    }

    /// <summary>Removes a key if it is cached.</summary>
    public void Delete(int key)
    {
        if (_slotByKey.TryGetValue(key, out int slot))
        {
            _policy.Remove(slot);
            Free(slot);
        }
    }

    private void Free(int slot)
    {
        bool isHeld = _keyBySlot.Remove(slot, out int key);
        Invariant.That(isHeld);
        _slotByKey.Remove(key);
        _freeSlots.Push(slot);
    }
}
