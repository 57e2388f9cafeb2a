using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.Results.Statistics;

/// <summary>The periods in which a gauge missed its target, such as ready pods below desired pods.</summary>
/// <param name="Longest">The duration of the longest period, or zero if there was none.</param>
/// <param name="End">The end of the last period, or null if there was none.</param>
/// <param name="IsOpen">Whether the gauge still missed its target at the end of the window.</param>
internal sealed record Shortfall(SimDuration Longest, SimTime? End, bool IsOpen)
{
    /// <summary>The resolution of a gauge.</summary>
    private static readonly SimDuration Bucket = 100.Milliseconds;

    /// <summary>Compares each target with the gauge that has its labels. Returns null if there is no target.</summary>
    public static Shortfall? Of(
        IEnumerable<MetricSeries> gauges,
        IEnumerable<MetricSeries> targets,
        (SimTime Start, SimTime End) window
    ) =>
        Combine(
            from target in targets.OfType<LevelSeries>()
            from gauge in gauges.OfType<LevelSeries>()
            where gauge.Identity.Labels.SequenceEqual(target.Identity.Labels)
            select Scan(
                ValuesOf(gauge, window).Zip(ValuesOf(target, window), (actual, wanted) => actual < wanted),
                window
            )
        );

    /// <summary>Finds the periods in which gauges missed a target of zero. Returns null if there is no gauge.</summary>
    public static Shortfall? AboveZero(
        IEnumerable<MetricSeries> gauges,
        (SimTime Start, SimTime End) window
    ) =>
        Combine(
            gauges
                .OfType<LevelSeries>()
                .Select(gauge => Scan(ValuesOf(gauge, window).Select(value => value > 0), window))
        );

    private static IReadOnlyList<long> ValuesOf(LevelSeries gauge, (SimTime Start, SimTime End) window) =>
        gauge.HighestIn(window.Start, window.End);

    private static Shortfall? Combine(IEnumerable<Shortfall> parts) =>
        parts.ToArray() is [_, ..] all
            ? new Shortfall(all.Max(one => one.Longest), all.Max(one => one.End), all.Any(one => one.IsOpen))
            : null;

    private static Shortfall Scan(IEnumerable<bool> isMissedByBucket, (SimTime Start, SimTime End) window)
    {
        (long current, long longest, long end) = (0, 0, 0);
        foreach ((int index, bool isMissed) in isMissedByBucket.Index())
        {
            current = isMissed ? current + 1 : 0;
            longest = Math.Max(longest, current);
            end = isMissed ? index + 1 : end;
        }

        return new Shortfall(Bucket * longest, end == 0 ? null : window.Start + (Bucket * end), current > 0);
    }
}
