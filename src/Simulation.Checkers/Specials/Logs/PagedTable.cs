using System.Runtime.InteropServices;
using Simulation.Kernel.Archives;

namespace Simulation.Checkers.Specials.Logs;

/// <summary>
/// What belongs to whole numbers that mostly follow each other, but may begin anywhere and have gaps.
/// </summary>
/// <param name="empty">What a number has that nobody asked for.</param>
internal sealed class PagedTable<T>(T empty)
    where T : unmanaged
{
    /// <summary>So many numbers are looked up one by one, before an array is worth its first page.</summary>
    private const int FewMax = 32;

    /// <summary>The array grows by at most so many elements for each number that is asked for.</summary>
    private const int GapMax = 16;

    private const int MemoryMaxBytes = 2 << 20;

    private readonly Dictionary<long, T> _scattered = [];
    private SpillingArray<T>? _dense;
    private long _first;
    private int _length;
    private long _lengthMax;
    private long _lastScattered = long.MinValue;

    /// <summary>What a number has; to be changed in place, before another number is asked for.</summary>
    public ref T this[long number]
    {
        get
        {
            if (_dense is null && _scattered.Count == FewMax)
            {
                _dense = new SpillingArray<T>(empty, MemoryMaxBytes);
                _first = Math.Max(0, number);
            }

            _lengthMax = Math.Min(int.MaxValue, _lengthMax + GapMax);
            if (_dense is null || number < _first || number - _first >= _lengthMax)
            {
                ref T entry = ref CollectionsMarshal.GetValueRefOrAddDefault(
                    _scattered,
                    number,
                    out bool isThere
                );
                entry = isThere ? entry : empty;
                _lastScattered = Math.Max(_lastScattered, number);
                return ref entry;
            }

            for (; _length <= number - _first; _length++)
            {
                if (_first + _length <= _lastScattered && _scattered.Remove(_first + _length, out T moved))
                {
                    _dense[_length] = moved;
                }
            }

            return ref _dense[(int)(number - _first)];
        }
    }

    /// <summary>All that was asked for and what lies between, in the order of the numbers.</summary>
    public IEnumerable<(long Number, T Entry)> InOrder()
    {
        (long Number, T Entry)[] scattered =
        [
            .. _scattered.OrderBy(one => one.Key).Select(one => (one.Key, one.Value)),
        ];
        long first = _first;
        return scattered
            .Where(one => one.Number < first)
            .Concat(Enumerable.Range(0, _length).Select(index => (first + index, _dense![index])))
            .Concat(scattered.Where(one => one.Number >= first));
    }
}
