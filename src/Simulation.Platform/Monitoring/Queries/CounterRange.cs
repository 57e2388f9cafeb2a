using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Computes the extrapolated increase of a counter over a time range.</summary>
/// <remarks>
/// Source: Prometheus 3 documentation, "Query functions", <c>rate</c> and <c>increase</c>, with the values of
/// its published tests. Only operations that IEEE 754 rounds exactly are used, so that an alert fires at the
/// same time on every machine.
/// </remarks>
internal static class CounterRange
{
    /// <summary>
    /// The largest gap at a range boundary, relative to the mean sample interval, that is fully extrapolated.
    /// </summary>
    private const double ExtrapolationThreshold = 1.1;

    private const double MillisecondsPerSecond = 1_000;

    /// <summary>Returns the extrapolated increase, or null if there are fewer than two samples.</summary>
    /// <param name="series">The counter. A decrease counts as a reset to 0.</param>
    /// <param name="end">The inclusive end of the range, in milliseconds.</param>
    /// <param name="length">The duration of the range in milliseconds. The start is exclusive.</param>
    /// <param name="isCounter">If false, the series is a gauge, which may decrease and be negative.</param>
    public static double? Increase(StoredSeries series, long end, long length, bool isCounter = true)
    {
        (long firstTime, double first) = default((long, double));
        (long lastTime, double last) = default((long, double));
        double beforeResets = 0;
        int count = 0;
        foreach ((long time, double value) in series.SamplesBetween(end - length, end))
        {
            if (count == 0)
            {
                (firstTime, first) = (time, value);
            }
            else if (isCounter && value < last)
            {
                beforeResets += last;
            }

            (lastTime, last) = (time, value);
            count++;
        }

        if (count < 2)
        {
            return null;
        }

        double increase = last - first + beforeResets;
        double sampledSeconds = (lastTime - firstTime) / MillisecondsPerSecond;
        double gap = sampledSeconds / (count - 1);
        double before = ExtrapolateToEdge((firstTime - (end - length)) / MillisecondsPerSecond, gap);
        if (isCounter && increase > 0 && first >= 0)
        {
            // Do not extrapolate the counter below zero.
            before = Math.Min(before, sampledSeconds * (first / increase));
        }

        double after = ExtrapolateToEdge((end - lastTime) / MillisecondsPerSecond, gap);
        return increase * ((sampledSeconds + before + after) / sampledSeconds);
    }

    /// <summary>Returns the increase per second, or null if there are fewer than two samples.</summary>
    public static double? Rate(StoredSeries series, long end, long length) =>
        Increase(series, end, length) / (length / MillisecondsPerSecond);

    /// <summary>
    /// Returns how far to extrapolate into a boundary gap. This is half an interval if the series appears to
    /// start or end inside the range.
    /// </summary>
    private static double ExtrapolateToEdge(double length, double gap) =>
        length >= gap * ExtrapolationThreshold ? gap / 2 : length;
}
