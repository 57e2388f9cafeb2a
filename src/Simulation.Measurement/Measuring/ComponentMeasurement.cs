using Simulation.Kernel;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Aggregates a component's own metrics over a window.</summary>
internal static class ComponentMeasurement
{
    /// <summary>Returns the measurement, or null if there is no data. No data is not the same as zero.</summary>
    /// <param name="facts">The run's recorded data.</param>
    /// <param name="metric">The component and its metric: <c>products-db.reads</c>.</param>
    /// <param name="filters">The label filters.</param>
    /// <param name="window">The window, widened to whole buckets.</param>
    public static MetricReading? Of(
        RunFacts facts,
        string metric,
        IReadOnlyList<(string Key, string Value)> filters,
        Window window
    )
    {
        List<MetricSeries> matching =
        [
            .. facts.Series.Where(series =>
                $"{series.Identity.Component}.{series.Identity.Metric}" == metric
            ),
        ];
        if (matching.Count == 0 && filters.Count == 0 && facts.Counts.Contains(metric))
        {
            return new MetricReading.Total(0);
        }

        foreach ((string key, string value) in filters)
        {
            string? wanted = value == MetricCall.Hottest ? HottestOf(matching, key, window) : value;
            matching.RemoveAll(series => series.Identity.Label(key) != wanted);
        }

        return matching.Count == 0 ? null : Sum(matching, window);
    }

    /// <summary>Returns the sum of a counter over all components, or null if none has it.</summary>
    public static MetricReading.Total? Total(IReadOnlyList<MetricSeries> all, string metric, Window window)
    {
        List<CountSeries> matching =
        [
            .. all.OfType<CountSeries>().Where(series => series.Identity.Metric == metric),
        ];
        return matching.Count == 0
            ? null
            : new MetricReading.Total(matching.Sum(series => SumOf(series, window)));
    }

    /// <summary>
    /// Returns the fraction of keys that moved in a window, or since the start of the filtered fault.
    /// </summary>
    public static MetricReading.Share? KeysMoved(
        RunFacts facts,
        IReadOnlyList<(string Key, string Value)> filters,
        Window window
    )
    {
        FaultOutcome? fault = facts.Faults.FirstOrDefault(one => filters.Contains(("fault", one.Id)));
        Window since = new(fault?.Start ?? window.Start, window.End);

        // Most written keys are among the preloaded ones, if there are any.
        long keys = facts
            .Series.Where(series => series.Identity.Metric is "keys" or "keys-moved")
            .GroupBy(series => series.Identity.Component, StringComparer.Ordinal)
            .Sum(store =>
                Math.Max(
                    facts.PreloadedSizeOf(store.Key).Keys,
                    store.OfType<LevelSeries>().Sum(series => series.PeakIn(window.Start, window.End))
                )
            );
        return Total(facts.Series, "keys-moved", since) is { } moved && keys > 0
            ? new MetricReading.Share(moved.Value, keys)
            : null;
    }

    /// <summary>
    /// Returns the time from the start of a window until every <c>astray</c> gauge stayed at zero.
    /// </summary>
    public static Convergence ConvergedAfter(RunFacts facts, Window window)
    {
        List<long>[] levels =
        [
            .. facts
                .Series.OfType<LevelSeries>()
                .Where(series => series.Identity.Metric == "astray")
                .Select(series => series.HighestIn(window.Start, window.End).ToList())
                .Where(buckets => buckets.Count > 0),
        ];
        return levels.Length == 0 ? new Convergence.Unmeasured()
            : levels.Any(buckets => buckets[^1] > 0) ? new Convergence.Never()
            : new Convergence.After(
                new SimDuration(
                    levels.Max(buckets =>
                        window.Length.Nanoseconds
                        / buckets.Count
                        * (buckets.FindLastIndex(level => level > 0) + 1)
                    )
                )
            );
    }

    private static MetricReading Sum(List<MetricSeries> series, Window window) =>
        series[0] switch
        {
            CountSeries => new MetricReading.Total(
                series.Cast<CountSeries>().Sum(count => SumOf(count, window))
            ),
            LevelSeries => SumOfLevels([.. series.Cast<LevelSeries>()], window),
            SampleSeries => new MetricReading.Samples(
                NumberSorter.Sort(
                    from samples in series.Cast<SampleSeries>()
                    from part in window.Parts
                    from sample in samples.In(part.Start, part.End)
                    select sample
                )
            ),
            _ => throw new InvariantViolation("every series has a case"),
        };

    /// <summary>Combines gauges by pooling their per-interval maxima and adding their areas.</summary>
    private static MetricReading.Levels SumOfLevels(List<LevelSeries> levels, Window window)
    {
        PooledPeaks[] parts = [.. window.Parts.Select(part => new PooledPeaks(levels, part.Start, part.End))];
        return parts is [var only]
            ? new(only, only.Area)
            : new(
                [.. parts.SelectMany(peaks => peaks)],
                parts.Aggregate(Int128.Zero, (area, peaks) => area + peaks.Area)
            );
    }

    private static long SumOf(CountSeries series, Window window) =>
        window.Parts.Sum(part => series.SumIn(part.Start, part.End));

    /// <summary>
    /// Returns the label value with the highest series. Ties go to the series that was created first.
    /// </summary>
    private static string? HottestOf(List<MetricSeries> series, string key, Window window) =>
        series
            .GroupBy(one => one.Identity.Label(key))
            .OrderByDescending(group => group.Max(one => LoadOf(one, window)))
            .Select(group => group.Key)
            .FirstOrDefault();

    private static long LoadOf(MetricSeries series, Window window) =>
        series switch
        {
            CountSeries count => count.SumIn(window.Start, window.End),
            LevelSeries level => level.PeakIn(window.Start, window.End),
            SampleSeries samples => samples.In(window.Start, window.End).DefaultIfEmpty(0).Max(),
            _ => throw new InvariantViolation("every series has a case"),
        };
}
