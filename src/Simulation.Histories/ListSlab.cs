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
        if (items.Length > _items.Length - _count)
        {
            int length = Math.Clamp(2 * _items.Length, LengthMin, LengthMax);
            _items = new Value[Math.Max(length, items.Length)];
            _count = 0;
        }

        int start = _count;
        foreach (Value item in items)
        {
            _items[_count++] = item;
        }

        return Value.OfPart(_items, start, items.Length);
    }
}
