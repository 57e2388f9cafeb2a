using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Language.Slo;

/// <summary>
/// Counts total and bad operations per second. The time before the run is assumed to resemble the warm-up, or
/// to be error-free at the run's rate if there is no warm-up. Counts are scaled so that they stay integers.
/// </summary>
internal sealed class EventCounts
{
    private readonly long[] _cumulativeAll;
    private readonly long[] _cumulativeBad;
    private readonly long _baselineAll;
    private readonly long _baselineBad;
    private readonly long _baselineSeconds;

    private EventCounts(long[] all, long[] bad, int warmup)
    {
        _cumulativeAll = PrefixSums(all);
        _cumulativeBad = PrefixSums(bad);
        Seconds = all.Length;
        bool hasWarmup = warmup > 0 && _cumulativeAll[warmup] > 0;
        _baselineSeconds = hasWarmup ? warmup : Math.Max(1, Seconds);
        _baselineAll = _cumulativeAll[hasWarmup ? warmup : Seconds];
        _baselineBad = hasWarmup ? _cumulativeBad[warmup] : 0;
    }

    /// <summary>The run's duration in seconds.</summary>
    public int Seconds { get; }

    /// <summary>Counts the operations of a run.</summary>
    /// <param name="operations">The clients' operations.</param>
    /// <param name="good">The definition of eligible and good operations.</param>
    /// <param name="seconds">The length of the run.</param>
    /// <param name="warmup">The length of its warm-up.</param>
    public static EventCounts Of(IEnumerable<Operation> operations, GoodEvent good, int seconds, int warmup)
    {
        long[] all = new long[seconds];
        long[] bad = new long[seconds];
        foreach (Operation operation in operations)
        {
            if (good.IsEligible(operation) && good.KnownAt(operation) is { } known)
            {
                long second = known.Nanoseconds / 1.Seconds.Nanoseconds;
                if (second < seconds)
                {
                    all[second]++;
                    bad[second] += good.IsGood(operation) ? 0 : 1;
                }
            }
        }

        return new EventCounts(all, bad, Math.Min(warmup, seconds));
    }

    /// <summary>Returns the bad and total counts in a window, both scaled by the same factor.</summary>
    /// <param name="end">The exclusive end of the window, in seconds, up to <see cref="Seconds"/>.</param>
    /// <param name="length">The window's length in seconds. The part before the run is extrapolated.</param>
    public (Int128 Bad, Int128 All) CountsInWindow(int end, long length)
    {
        long past = Math.Max(0, length - end);
        int begin = (int)Math.Max(0, end - length);
        return (
            ((Int128)(_cumulativeBad[end] - _cumulativeBad[begin]) * _baselineSeconds)
                + ((Int128)_baselineBad * past),
            ((Int128)(_cumulativeAll[end] - _cumulativeAll[begin]) * _baselineSeconds)
                + ((Int128)_baselineAll * past)
        );
    }

    /// <summary>Returns the unscaled total count in a window that ends with the run.</summary>
    public double TotalInWindow(long length) =>
        (double)CountsInWindow(Seconds, length).All / _baselineSeconds;

    /// <summary>Returns the unscaled bad and total counts between two seconds.</summary>
    public (long Bad, long All) CountsBetween(int begin, int end) =>
        (_cumulativeBad[end] - _cumulativeBad[begin], _cumulativeAll[end] - _cumulativeAll[begin]);

    private static long[] PrefixSums(long[] counts)
    {
        long[] sums = new long[counts.Length + 1];
        for (int second = 0; second < counts.Length; second++)
        {
            sums[second + 1] = sums[second] + counts[second];
        }

        return sums;
    }
}
