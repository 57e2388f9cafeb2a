using Simulation.Kernel.Archives;
using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Metrics;

/// <summary>A gauge that records its peak and time-weighted mean by simulated time.</summary>
public sealed class LevelSeries : MetricSeries
{
    /// <summary>
    /// Runs of identical buckets end at multiples of this, which limits how far back a query must read.
    /// </summary>
    private const int MaxRunLength = 1_024;

    /// <summary>The number of values stored for each run of buckets.</summary>
    private const int ValuesPerRun = 4;

    /// <summary>
    /// The completed buckets, run-length encoded. The timestamp of each run is the index of its first bucket.
    /// </summary>
    private readonly SampleLog _completedBuckets;

    private SimTime _accumulatedUntil;
    private int _currentBucket;
    private long _bucketPeak;
    private Int128 _bucketIntegral;

    /// <summary>Whether the gauge has been set or settled, so that a current bucket exists.</summary>
    private bool _hasData;

    internal LevelSeries(EventLoop loop, SeriesIdentity identity, Archive archive)
        : base(loop, identity) => _completedBuckets = new SampleLog(archive);

    /// <summary>The current value.</summary>
    public long Value { get; private set; }

    /// <summary>Adds a positive or negative amount to the value.</summary>
    public void Add(long change) => Set(Value + change);

    /// <summary>Sets the value.</summary>
    public void Set(long value)
    {
        Settle();
        Value = value;
        _bucketPeak = IsClosed ? _bucketPeak : Math.Max(_bucketPeak, value);
    }

    /// <summary>Extends the recorded series to the current time. Queries see data only up to the last update.</summary>
    public void Settle()
    {
        if (IsClosed)
        {
            return;
        }

        int bucket = CurrentBucket;
        if (_currentBucket < bucket)
        {
            AdvanceToBucket(bucket);
        }

        AccumulateUntil(Loop.Now);
        _hasData = true;
    }

    /// <summary>Returns the peak value in a time window, or 0 if the window has no data.</summary>
    public long PeakIn(SimTime start, SimTime end) =>
        RunsIn(start, end).Select(run => run.Highest).DefaultIfEmpty(0).Max();

    /// <summary>Returns the peak value of each bucket in a time window.</summary>
    public IReadOnlyList<long> HighestIn(SimTime start, SimTime end)
    {
        (int Count, long Highest, Int128 Area)[] runs = [.. RunsIn(start, end)];
        List<long> peaks = new(runs.Sum(run => run.Count));
        foreach ((int count, long highest, _) in runs)
        {
            peaks.AddRange(Enumerable.Repeat(highest, count));
        }

        return peaks;
    }

    /// <summary>Returns the integral of the value over a time window, in value times nanoseconds.</summary>
    public Int128 AreaIn(SimTime start, SimTime end) =>
        RunsIn(start, end).Aggregate((Int128)0, (sum, run) => sum + run.Area * run.Count);

    /// <summary>
    /// Returns the runs of identical buckets in a window, each with its length and per-bucket values.
    /// </summary>
    internal IEnumerable<(int Count, long Highest, Int128 Area)> RunsIn(SimTime start, SimTime end)
    {
        (int first, int last) = BucketRange(start, end);
        int at = first - (first % MaxRunLength);
        long[] run = new long[ValuesPerRun];
        int length = 0;
        foreach (long value in _completedBuckets.ValuesBetween(new SimTime(at), new SimTime(last)))
        {
            run[length++] = value;
            if (length < ValuesPerRun)
            {
                continue;
            }

            int after = at + (int)run[0];
            int count = Math.Min(after, last) - Math.Max(at, first);
            if (count > 0)
            {
                var area = new Int128(unchecked((ulong)run[2]), unchecked((ulong)run[3]));
                yield return (count, run[1], area);
            }

            (at, length) = (after, 0);
        }

        if (_hasData && first <= _currentBucket && _currentBucket < last)
        {
            yield return (1, _bucketPeak, _bucketIntegral);
        }
    }

    /// <summary>Accumulates the current value up to a time in the current bucket, including its end.</summary>
    private void AccumulateUntil(SimTime until)
    {
        _bucketIntegral += Math.BigMul(Value, (until - _accumulatedUntil).Nanoseconds);
        _accumulatedUntil = until;
    }

    /// <summary>Completes all buckets before the given one, using the current value.</summary>
    private void AdvanceToBucket(int bucket)
    {
        AccumulateUntil(StartOf(_currentBucket + 1));
        AppendRun(_currentBucket, 1, _bucketPeak, _bucketIntegral);
        int next = _currentBucket + 1;
        while (next < bucket)
        {
            int after = Math.Min(bucket, next - (next % MaxRunLength) + MaxRunLength);
            AppendRun(next, after - next, Value, Math.BigMul(Value, BucketNanoseconds));
            next = after;
        }

        _currentBucket = bucket;
        _accumulatedUntil = StartOf(bucket);
        _bucketPeak = Value;
        _bucketIntegral = 0;
    }

    private void AppendRun(int bucket, int count, long highest, Int128 area)
    {
        var first = new SimTime(bucket);
        _completedBuckets.Add(first, count);
        _completedBuckets.Add(first, highest);
        _completedBuckets.Add(first, unchecked((long)(area >> 64)));
        _completedBuckets.Add(first, unchecked((long)area));
    }

    private static SimTime StartOf(int bucket) => new(bucket * BucketNanoseconds);
}
