using System.Globalization;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// A partition of a synthetic source log. Records are computed from the seed, so any position can be replayed
/// without storing the log.
/// </summary>
/// <remarks>
/// A Poisson process with independent delays yields another Poisson process, and each arrival's age has the
/// delay distribution (Doob 1953, the output of an M/G/infinity queue). Records can therefore be drawn in
/// arrival order.
/// </remarks>
internal sealed class GeneratedLog
{
    /// <summary>
    /// The duration of a slice, whose records are drawn together from their own random stream.
    /// </summary>
    private const long SliceNanoseconds = 100_000_000;

    /// <summary>
    /// The low bits of a position, which index into a slice. The high bits are the slice number.
    /// </summary>
    private const int IndexBits = 28;

    private readonly SourceOptions _options;
    private readonly RandomStream _random;
    private readonly Distribution _arrivalGap;
    private readonly QuietTimes _quietTimes;
    private readonly List<(long Come, long Happened, long Key)> _sliceRecords = [];
    private long _currentSliceIndex = -1;

    /// <summary>
    /// Creates a reader for a partition. All readers of a log must get the same random stream.
    /// </summary>
    public GeneratedLog(SourceOptions options, int partition, RandomStream random, QuietTimes quiet)
    {
        _quietTimes = quiet;
        _options = options;
        _random = random.Split("partition/" + partition.ToString(CultureInfo.InvariantCulture));
        _arrivalGap = new Exponential(Math.Max(1, options.Rate.Interval.Nanoseconds * options.Partitions));
    }

    /// <summary>
    /// Passes up to <paramref name="maxCount"/> records that arrived by <c>until</c> to the callback, and advances the
    /// position. Position 0 is the start. Returns the number of records.
    /// </summary>
    public int Read(ref long position, SimTime until, int maxCount, RecordHandler take)
    {
        int count = 0;
        while (count < maxCount)
        {
            long number = position >> IndexBits;
            if (number * SliceNanoseconds > until.Nanoseconds)
            {
                break;
            }

            GenerateSlice(number);
            int index = (int)(position & ((1L << IndexBits) - 1));
            if (index == _sliceRecords.Count)
            {
                position = (number + 1) << IndexBits;
                continue;
            }

            (long arrival, long eventTime, long key) = _sliceRecords[index];
            if (arrival > until.Nanoseconds)
            {
                break;
            }

            if (!_quietTimes.Contains(arrival))
            {
                take(new SourceRecord(position, arrival, eventTime, key, null));
                count++;
            }

            position++;
        }

        return count;
    }

    private void GenerateSlice(long number)
    {
        if (_currentSliceIndex == number)
        {
            return;
        }

        _currentSliceIndex = number;
        _sliceRecords.Clear();
        RandomStream random = _random.Split(number.ToString(CultureInfo.InvariantCulture));
        long end = (number + 1) * SliceNanoseconds;

        // Exponential gaps are memoryless, so each slice can start independently.
        for (
            long arrival = number * SliceNanoseconds + _arrivalGap.Draw(random);
            arrival < end;
            arrival += _arrivalGap.Draw(random)
        )
        {
            long key =
                _options.Hot.Millionths > 0 && random.NextBelow(1_000_000) < _options.Hot.Millionths
                    ? 0
                    : random.NextBelow(_options.Keys);
            _sliceRecords.Add((arrival, arrival - _options.Delay.Draw(random), key));
        }
    }
}
