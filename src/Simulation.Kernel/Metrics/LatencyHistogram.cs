using HdrHistogram;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Metrics;

/// <summary>A histogram of durations from 1 us to one hour, with three significant digits.</summary>
/// <remarks>Source: Tene, HdrHistogram.</remarks>
public sealed class LatencyHistogram
{
    private const long NanosecondsInUnit = 100;
    private const long MaxUnits = 36_000_000_000;

    /// <summary>The maximum number of samples stored individually before a 250 KB histogram is allocated.</summary>
    private const int MaxRawSamples = 1_024;

    /// <summary>An empty histogram, used only to round a value to its bucket.</summary>
    private static readonly LongHistogram BucketRounding = new(MaxUnits, 3);

    private long[] _rawSamples = new long[16];
    private int _rawCount;
    private bool _isSorted = true;
    private LongHistogram? _histogram;

    /// <summary>The number of recorded durations.</summary>
    public long Count => _histogram?.TotalCount ?? _rawCount;

    /// <summary>Records a duration. Values above one hour are recorded as one hour.</summary>
    public void Record(SimDuration length)
    {
        long units = Math.Clamp(length.Nanoseconds / NanosecondsInUnit, 0, MaxUnits);
        if (_histogram is not null || _rawCount == MaxRawSamples)
        {
            EnsureHistogram().RecordValue(units);
            return;
        }

        if (_rawCount == _rawSamples.Length)
        {
            Array.Resize(ref _rawSamples, _rawSamples.Length * 2);
        }

        _rawSamples[_rawCount++] = units;
        _isSorted = false;
    }

    /// <summary>Returns the duration at a percentile. The histogram must not be empty.</summary>
    /// <param name="percentile">A percentile from 0 to 100.</param>
    public SimDuration Percentile(double percentile)
    {
        Invariant.That(Count > 0);
        long units = _histogram?.GetValueAtPercentile(percentile) ?? PercentileOfRawSamples(percentile);
        return new SimDuration(units * NanosecondsInUnit);
    }

    internal void Reset()
    {
        _histogram = null;
        _rawSamples = new long[16];
        _rawCount = 0;
        _isSorted = true;
    }

    /// <summary>Computes a percentile from the individual samples, rounded as the histogram would round it.</summary>
    private long PercentileOfRawSamples(double percentile)
    {
        if (!_isSorted)
        {
            Array.Sort(_rawSamples, 0, _rawCount);
            _isSorted = true;
        }

        int rank = (int)(Math.Min(percentile, 100) / 100 * _rawCount + 0.5);
        return BucketRounding.HighestEquivalentValue(_rawSamples[Math.Max(rank, 1) - 1]);
    }

    private LongHistogram EnsureHistogram()
    {
        if (_histogram is null)
        {
            _histogram = new LongHistogram(MaxUnits, 3);
            foreach (long units in _rawSamples.AsSpan(0, _rawCount))
            {
                _histogram.RecordValue(units);
            }

            _rawSamples = [];
            _rawCount = 0;
        }

        return _histogram;
    }
}
