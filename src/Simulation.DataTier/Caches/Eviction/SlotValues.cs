namespace Simulation.DataTier.Caches.Eviction;

/// <summary>An array of per-slot values that grows on demand.</summary>
internal sealed class SlotValues<T>
{
    private T[] _values = new T[64];

    /// <summary>The value of a slot. A slot must be set before it is read.</summary>
    public T this[int slot]
    {
        get => _values[slot];
        set
        {
            if (slot >= _values.Length)
            {
                Array.Resize(ref _values, Math.Max(slot + 1, _values.Length * 2));
            }

            _values[slot] = value;
        }
    }
}
