namespace Simulation.Import.Requests;

/// <summary>Measured values in ascending order.</summary>
internal sealed class Samples
{
    private const int QuantilesMax = 200;

    private readonly long[] _values;

    public Samples(IEnumerable<long> values)
    {
        _values = [.. values];
        Array.Sort(_values);
    }

    public int Count => _values.Length;

    /// <summary>The median. There must be a value.</summary>
    public long Median => _values[(Count - 1) / 2] + ((_values[Count / 2] - _values[(Count - 1) / 2]) / 2);

    /// <summary>Returns a nearest-rank percentile, or null if there are no values.</summary>
    public long? Percentile(int percent) =>
        Count == 0 ? null : _values[Math.Max((((long)Count * percent) + 99) / 100, 1) - 1];

    /// <summary>Returns up to 200 equally likely values that represent the distribution.</summary>
    public long[] Quantiles()
    {
        int count = Math.Min(Count, QuantilesMax);
        return
        [
            .. Enumerable.Range(0, count).Select(index => _values[((2L * index) + 1) * Count / (2 * count)]),
        ];
    }

    /// <summary>Returns the number of values that are less than a limit.</summary>
    public int CountBelow(long limit)
    {
        (int low, int high) = (0, Count);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = _values[middle] < limit ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    /// <summary>
    /// Returns the largest number of intervals that overlap, and when they last do. Intervals that only touch do not.
    /// </summary>
    public static (int Count, long Time) PeakOverlap(IReadOnlyCollection<(long Start, long End)> intervals)
    {
        Samples starts = new(intervals.Select(interval => interval.Start));
        Samples ends = new(intervals.Select(interval => interval.End));
        return starts
            ._values.Select((start, index) => (Math.Max(1, index + 1 - ends.CountBelow(start + 1)), start))
            .DefaultIfEmpty((1, 0))
            .Max();
    }
}
