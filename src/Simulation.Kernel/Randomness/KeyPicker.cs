using System.Numerics;
using Simulation.Kernel.Quantities;

namespace Simulation.Kernel.Randomness;

/// <summary>Picks random key indexes from a weighted distribution.</summary>
internal sealed class KeyPicker
{
    private const int GuideBitsMax = 16;

    /// <summary>The largest key count for which each key has its own weight. Larger counts use ranges.</summary>
    private const int SingleKeysMax = 1_000_000;

    /// <summary>A range of Zipf keys is this many times shorter than its first rank.</summary>
    private const int RangesPerRank = 1_024;

    /// <summary>The first key of each range of equally likely keys, and the key count. Null for single keys.</summary>
    private readonly int[]? _rangeStarts;

    /// <summary>The cumulative weight up to and including each key or range, scaled to integers.</summary>
    private readonly ulong[] _cumulativeWeights;

    /// <summary>
    /// A guide table that narrows the binary search. Holds the key at each boundary of equal weight ranges.
    /// </summary>
    private readonly int[] _guideTable;
    private readonly int _partBits;

    private KeyPicker(double[] weights, int[]? rangeStarts = null)
    {
        _rangeStarts = rangeStarts;
        double total = weights.Sum();
        _cumulativeWeights = new ulong[weights.Length];
        double sum = 0;
        for (int key = 0; key < weights.Length; key++)
        {
            sum += weights[key];
            _cumulativeWeights[key] = (ulong)(sum / total * (1UL << 53));
        }

        _cumulativeWeights[^1] = 1UL << 53;
        _partBits = 53 - Math.Min(BitOperations.Log2((uint)weights.Length) + 1, GuideBitsMax);
        _guideTable = new int[(1L << (53 - _partBits)) + 1];
        for (int part = 0, key = 0; part < _guideTable.Length; part++)
        {
            while (key < weights.Length - 1 && _cumulativeWeights[key] <= (ulong)part << _partBits)
            {
                key++;
            }

            _guideTable[part] = key;
        }
    }

    /// <summary>Creates a picker in which all keys are equally likely.</summary>
    public static KeyPicker Uniform(int count) =>
        count > SingleKeysMax ? new([1.0], [0, count]) : new([.. Enumerable.Repeat(1.0, count)]);

    /// <summary>
    /// Creates a Zipf picker, in which the key of rank i has weight i^-exponent. The first key is the
    /// hottest.
    /// </summary>
    /// <param name="count">The number of keys, at least 1.</param>
    /// <param name="exponent">The Zipf exponent. Must be positive.</param>
    public static KeyPicker Zipf(int count, double exponent)
    {
        double WeightOf(double rank) => PortableMath.Exp(-exponent * PortableMath.Log(rank));
        if (count <= SingleKeysMax)
        {
            return new([.. Enumerable.Range(1, count).Select(rank => WeightOf(rank))]);
        }

        List<int> starts = [0];
        List<double> weights = [];
        while (starts[^1] < count)
        {
            int length = Math.Clamp(starts[^1] / RangesPerRank, 1, count - starts[^1]);
            weights.Add(length * WeightOf(starts[^1] + ((length + 1) / 2.0)));
            starts.Add(starts[^1] + length);
        }

        return new([.. weights], [.. starts]);
    }

    /// <summary>Creates a hotspot picker, in which the first keys receive a fixed fraction of all picks.</summary>
    /// <param name="count">The number of keys.</param>
    /// <param name="hotCount">The number of hot keys. Must be at least 1 and less than the number of
    /// keys.</param>
    /// <param name="share">The fraction of picks that go to the hot keys.</param>
    public static KeyPicker Hot(int count, int hotCount, Ratio share)
    {
        Invariant.That(hotCount >= 1 && hotCount < count);
        if (count > SingleKeysMax)
        {
            return new([share.Millionths, Ratio.One.Millionths - share.Millionths], [0, hotCount, count]);
        }

        double hot = (double)share.Millionths / hotCount;
        double cold = (double)(Ratio.One.Millionths - share.Millionths) / (count - hotCount);
        return new([.. Enumerable.Range(0, count).Select(key => key < hotCount ? hot : cold)]);
    }

    /// <summary>Returns a random zero-based key index.</summary>
    public int Pick(RandomStream random)
    {
        ulong sample = random.NextBits() >> 11;
        int low = _guideTable[sample >> _partBits];
        int high = _guideTable[(sample >> _partBits) + 1];
        while (low < high)
        {
            int middle = (low + high) / 2;
            if (_cumulativeWeights[middle] > sample)
            {
                high = middle;
            }
            else
            {
                low = middle + 1;
            }
        }

        return _rangeStarts is null
            ? low
            : _rangeStarts[low] + random.NextBelow(_rangeStarts[low + 1] - _rangeStarts[low]);
    }

    /// <summary>Returns the probability that <see cref="Pick"/> returns a key.</summary>
    internal double ProbabilityOf(int key)
    {
        int found = _rangeStarts is null ? key : Array.BinarySearch(_rangeStarts, key);
        int index = found < 0 ? ~found - 1 : found;
        ulong weight = _cumulativeWeights[index] - (index == 0 ? 0 : _cumulativeWeights[index - 1]);
        int length = _rangeStarts is null ? 1 : _rangeStarts[index + 1] - _rangeStarts[index];
        return (double)weight / (1UL << 53) / length;
    }
}
