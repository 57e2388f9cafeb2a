namespace Simulation.Histories;

/// <summary>
/// Makes short lists that are kept for long, side by side in larger arrays: the garbage collector takes its time for
/// each object, and a judge for each that lies elsewhere.
/// </summary>
public sealed class ListSlab
{
    private const int LengthMin = 16;
    private const int LengthMax = 4_096;

    private Value[] _items = [];
    private int _count;

    /// <summary>A list of a copy of some values.</summary>
    public Value Of(params ReadOnlySpan<Value> items)
    {
        Value list = Add(items.Length, out Span<Value> room);
        for (int place = 0; place < room.Length; place++)
        {
            room[place] = items[place];
        }

        return list;
    }

    /// <summary>A list whose items have yet to be written.</summary>
    internal Value Add(int count, out Span<Value> items)
    {
        if (count > _items.Length - _count)
        {
            int length = Math.Clamp(2 * _items.Length, LengthMin, LengthMax);
            _items = new Value[Math.Max(length, count)];
            _count = 0;
        }

        items = _items.AsSpan(_count, count);
        _count += count;
        return Value.OfPart(_items, _count - count, count);
    }

    /// <summary>Nobody needs the lists so far any more: the next ones take their room.</summary>
    internal void Clear() => _count = 0;
}
