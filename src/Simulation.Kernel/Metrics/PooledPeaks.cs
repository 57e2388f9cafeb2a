using System.Collections;
using System.Runtime.InteropServices;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Metrics;

/// <summary>
/// The peak of each bucket of several gauges, in ascending order. Equal values are stored once, because one day of
/// 200 gauges has 170 million buckets.
/// </summary>
internal sealed class PooledPeaks : IReadOnlyList<long>
{
    private readonly long[] _values;

    /// <summary>For each distinct value, the number of buckets with that value or a lower one.</summary>
    private readonly long[] _cumulativeCounts;

    /// <summary>Pools the buckets of the gauges between two times.</summary>
    public PooledPeaks(IEnumerable<LevelSeries> gauges, SimTime start, SimTime end)
    {
        Dictionary<long, long> counts = [];
        foreach ((int count, long peak, Int128 area) in gauges.SelectMany(gauge => gauge.RunsIn(start, end)))
        {
            CollectionsMarshal.GetValueRefOrAddDefault(counts, peak, out _) += count;
            Area += area * count;
        }

        _values = [.. counts.Keys.Order()];
        _cumulativeCounts = Array.ConvertAll(_values, value => BucketCount += counts[value]);
    }

    /// <summary>The sum of the gauges' integrals, in value times nanoseconds.</summary>
    public Int128 Area { get; }

    /// <summary>The number of buckets.</summary>
    public long BucketCount { get; private set; }

    /// <summary>The number of buckets, limited to <see cref="int.MaxValue"/>.</summary>
    public int Count => int.CreateSaturating(BucketCount);

    /// <inheritdoc/>
    public long this[int index] => At(index);

    /// <summary>Returns the peak at a zero-based index in ascending order.</summary>
    public long At(long index)
    {
        int found = Array.BinarySearch(_cumulativeCounts, index + 1);
        return _values[found < 0 ? ~found : found];
    }

    /// <inheritdoc/>
    public IEnumerator<long> GetEnumerator() =>
        Enumerable.Range(0, Count).Select(index => At(index)).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
