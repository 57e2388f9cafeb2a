using Simulation.Components.Sharding.Partitioning;

namespace Simulation.DataTier.Caches.Eviction;

/// <summary>
/// Estimates recent key frequencies with four 4-bit counters per key. All counters are halved periodically,
/// so past popularity decays.
/// </summary>
/// <remarks>
/// Source: Einziger, Friedman and Manes, "TinyLFU: A Highly Efficient Cache Admission Policy", ACM
/// Transactions on Storage 13(4), 2017; Cormode and Muthukrishnan's count-min sketch, with conservative
/// update.
/// </remarks>
internal sealed class FrequencySketch
{
    private const int RowCount = 4;
    private const byte CounterMax = 15;

    private byte[] _counters = new byte[RowCount * 64];
    private int _width = 64;
    private int _additionCount;

    /// <summary>
    /// Sizes the sketch for about <paramref name="keys"/> keys. Growing it resets all counts.
    /// </summary>
    public void Reserve(int keys)
    {
        int width = (int)System.Numerics.BitOperations.RoundUpToPowerOf2((uint)Math.Max(64, keys));
        if (width > _width)
        {
            _width = width;
            _counters = new byte[RowCount * width];
            _additionCount = 0;
        }
    }

    /// <summary>
    /// Returns a key's estimated frequency, from 0 to 15. Below 15, it never underestimates the count since
    /// the last halving.
    /// </summary>
    public int Estimate(ulong hash)
    {
        int least = CounterMax;
        for (int row = 0; row < RowCount; row++)
        {
            least = Math.Min(least, _counters[IndexOf(hash, row)]);
        }

        return least;
    }

    /// <summary>Increments a key's count.</summary>
    public void Add(ulong hash)
    {
        int least = Estimate(hash);
        if (least == CounterMax)
        {
            return;
        }

        for (int row = 0; row < RowCount; row++)
        {
            ref byte counter = ref _counters[IndexOf(hash, row)];
            if (counter == least)
            {
                counter++;
            }
        }

        if (++_additionCount >= 10 * _width)
        {
            HalveCounters();
        }
    }

    private int IndexOf(ulong hash, int row) =>
        (row * _width) + (int)(KeyHash.Of(hash, (ulong)row + 1) & (ulong)(_width - 1));

    private void HalveCounters()
    {
        for (int index = 0; index < _counters.Length; index++)
        {
            _counters[index] >>= 1;
        }

        _additionCount /= 2;
    }
}
