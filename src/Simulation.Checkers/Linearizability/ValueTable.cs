using System.Runtime.InteropServices;
using Simulation.Histories;

namespace Simulation.Checkers.Linearizability;

/// <summary>Interns values, assigning ids from 0 in order of first appearance.</summary>
internal sealed class ValueTable
{
    private const int MaxSmallInteger = 1 << 22;

    private readonly List<Value> _values = [];
    private readonly Dictionary<Value, int> _idByValue = [];
    private int[] _idBySmallInteger = [];

    /// <summary>The number of distinct values.</summary>
    public int Count => _values.Count;

    public Value this[int number] => _values[number];

    /// <summary>Returns a value's id, assigning one if needed.</summary>
    public int Intern(in Value value)
    {
        if (value.IsNumber && value.AsNumber is >= 0 and < MaxSmallInteger)
        {
            return InternSmall(value);
        }

        ref int number = ref CollectionsMarshal.GetValueRefOrAddDefault(_idByValue, value, out bool isKnown);
        if (!isKnown)
        {
            number = _values.Count;
            _values.Add(value);
        }

        return number;
    }

    private int InternSmall(in Value value)
    {
        int index = (int)value.AsNumber;
        if (index >= _idBySmallInteger.Length && index > 64 + 16 * _values.Count)
        {
            return InternSparse(value);
        }

        if (index >= _idBySmallInteger.Length)
        {
            Array.Resize(ref _idBySmallInteger, Math.Max(2 * index, 64));
        }

        if (_idBySmallInteger[index] == 0)
        {
            _idBySmallInteger[index] = 1 + InternSparse(value);
        }

        return _idBySmallInteger[index] - 1;
    }

    private int InternSparse(in Value value)
    {
        if (_idByValue.Count > 0 && _idByValue.TryGetValue(value, out int number))
        {
            return number;
        }

        number = _values.Count;
        _values.Add(value);
        if (value.AsNumber >= _idBySmallInteger.Length)
        {
            _idByValue.Add(value, number);
        }

        return number;
    }
}
