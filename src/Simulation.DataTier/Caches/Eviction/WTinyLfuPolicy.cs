namespace Simulation.DataTier.Caches.Eviction;

/// <summary>
/// Window TinyLFU. New entries start in a small LRU window. An entry that leaves the window is admitted to
/// the main segmented LRU only if its recent frequency exceeds that of the entry it would replace.
/// </summary>
/// <remarks>
/// Source: Einziger, Friedman and Manes, "TinyLFU: A Highly Efficient Cache Admission Policy", ACM
/// Transactions on Storage 13(4), 2017, section 4. The window holds 1% of the entries.
/// </remarks>
internal sealed class WTinyLfuPolicy : EvictionPolicy
{
    private readonly SlotLists _window = new(1);
    private readonly SlruPolicy _mainCache = new();
    private readonly FrequencySketch _sketch = new();
    private readonly SlotValues<ulong> _hashes = new();
    private readonly SlotValues<bool> _isInWindow = new();

    private int Count => _window.Count(0) + _mainCache.Count;

    /// <inheritdoc/>
    public override void Add(int slot, ulong hash)
    {
        _hashes[slot] = hash;
        _isInWindow[slot] = true;
        _window.Push(0, slot);
        _sketch.Reserve(Count);
        _sketch.Add(hash);
    }

    /// <inheritdoc/>
    public override void Hit(int slot)
    {
        _sketch.Add(_hashes[slot]);
        if (_isInWindow[slot])
        {
            _window.Move(0, slot);
        }
        else
        {
            _mainCache.Hit(slot);
        }
    }

    /// <inheritdoc/>
    public override int Evict()
    {
        int windowMax = Math.Max(1, Count / 100);
        while (_window.Count(0) > windowMax + 1)
        {
            // These entries arrived before the cache was full, so they skip the admission test.
            Admit(_window.Pop(0));
        }

        if (_window.Count(0) <= windowMax || _mainCache.Count == 0)
        {
            return _mainCache.Count > 0 ? _mainCache.Evict() : _window.Pop(0);
        }

        int candidate = _window.Pop(0);
        if (_sketch.Estimate(_hashes[candidate]) <= _sketch.Estimate(_hashes[_mainCache.NextVictim]))
        {
            return candidate;
        }

        int victim = _mainCache.Evict();
        Admit(candidate);
        return victim;
    }

    /// <inheritdoc/>
    public override void Remove(int slot)
    {
        if (_isInWindow[slot])
        {
            _window.Remove(slot);
        }
        else
        {
            _mainCache.Remove(slot);
        }
    }

    private void Admit(int slot)
    {
        _isInWindow[slot] = false;
        _mainCache.Add(slot, _hashes[slot]);
    }
}
