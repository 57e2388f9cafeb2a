namespace Simulation.Histories;

/// <summary>
/// Allocates short, long-lived lists as slices of larger arrays. This reduces the number of objects for the
/// garbage collector and improves memory locality for checkers.
/// </summary>
internal sealed class ListSlab
{
    private const int MinLength = 16;
    private const int MaxLength = 4_096;

    private Value[] _items = [];
    private int _count;

    /// <summary>Returns a list that holds a copy of the given values.</summary>
    public Value Of(params ReadOnlySpan<Value> items)
    {
        Value list = Add(items.Length, out Span<Value> slice);
        for (int index = 0; index < slice.Length; index++)
        {
            slice[index] = items[index];
        }

        return list;
    }

    /// <summary>Allocates a list whose items the caller must fill in.</summary>
    internal Value Add(int count, out Span<Value> items)
    {
        if (count > _items.Length - _count)
        {
            int length = Math.Clamp(2 * _items.Length, MinLength, MaxLength);
            _items = new Value[Math.Max(length, count)];
            _count = 0;
        }

        items = _items.AsSpan(_count, count);
        _count += count;
        return Value.OfSlice(_items, _count - count, count);
    }

    /// <summary>Invalidates all lists allocated so far, and reuses their memory.</summary>
    internal void Clear() => _count = 0;
}
