using Simulation.Kernel;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Quantities;

namespace Simulation.Measurement.Expressions;

/// <summary>Reduces a measurement to one exact number.</summary>
internal static class MeasuredValue
{
    private const decimal NanosecondsPerSecond = 1_000_000_000;

    /// <summary>Returns the value in the unit of the limit, or null if there are no samples.</summary>
    public static Quantity? Of(
        MetricReading measurement,
        Aggregate? aggregate,
        MetricUnit unit,
        Window window
    )
    {
        switch (measurement)
        {
            case MetricReading.Samples samples:
                Invariant.That(aggregate is not null);
                return FromMillionths(OfSamples(samples, aggregate.Value, unit, window));
            case MetricReading.Levels levels when aggregate == Aggregate.Mean:
                return levels.Highest.Count == 0
                    ? null
                    : FromMillionths(
                        new Quantity(unit, (decimal)levels.Area, window.ActiveLength.Nanoseconds)
                    );
            case MetricReading.Levels levels:
                Invariant.That(aggregate is not null);
                return FromMillionths(OfSamples(new(levels.Highest), aggregate.Value, unit, window));
            case MetricReading.Total total when unit == MetricUnit.Rate:
                return PerSecond(total.Value, window);
            case MetricReading.Total total:
                return Quantity.Of(unit, total.Value);
            case MetricReading.Share share:
                Invariant.That(unit == MetricUnit.Ratio);
                return share.Whole > 0 ? new Quantity(unit, share.Part, share.Whole) : null;
            case MetricReading.Length length:
                Invariant.That(unit == MetricUnit.Duration);
                return Quantity.Of(unit, length.Value.Nanoseconds);
            case MetricReading.AtLeast least:
                return Of(least.Known, aggregate, unit, window);
            default:
                throw new InvalidOperationException($"measurement {measurement.GetType().Name}");
        }
    }

    /// <summary>Rescales a ratio, which components record in millionths.</summary>
    private static Quantity? FromMillionths(Quantity? measured) =>
        measured is { Unit: MetricUnit.Ratio }
            ? measured with
            {
                Denominator = measured.Denominator * Ratio.One.Millionths,
            }
            : measured;

    private static Quantity? OfSamples(
        MetricReading.Samples measured,
        Aggregate aggregate,
        MetricUnit unit,
        Window window
    )
    {
        IReadOnlyList<long> samples = measured.Values;
        var peaks = samples as PooledPeaks;
        long count = peaks?.BucketCount ?? samples.Count;
        if (aggregate == Aggregate.Rate)
        {
            return PerSecond(count, window);
        }
        if (count == 0)
        {
            return null;
        }
        return aggregate switch
        {
            Aggregate.Max => Quantity.Of(
                unit,
                peaks?.At(count - 1) ?? (measured.AreSorted ? samples[^1] : samples.Max())
            ),
            Aggregate.Min => Quantity.Of(unit, peaks?.At(0) ?? samples.Min()),
            Aggregate.Mean => new Quantity(unit, samples.Sum(sample => (decimal)sample), samples.Count),
            Aggregate.Count => Quantity.Of(unit, count),
            _ => Percentile(measured, (int)aggregate, unit),
        };
    }

    // Nearest-rank percentile: the smallest sample that at least perMille thousandths of the samples do not
    // exceed.
    private static Quantity Percentile(MetricReading.Samples measured, int perMille, MetricUnit unit)
    {
        IReadOnlyList<long> samples = measured.Values;
        var peaks = samples as PooledPeaks;
        long rank = ((peaks?.BucketCount ?? samples.Count) * perMille + 999) / 1_000;
        return Quantity.Of(
            unit,
            peaks?.At(rank - 1) ?? (measured.AreSorted ? samples : NumberSorter.Sort(samples))[(int)rank - 1]
        );
    }

    private static Quantity? PerSecond(long count, Window window) =>
        window.ActiveLength.Nanoseconds <= 0
            ? null
            : new Quantity(MetricUnit.Rate, count * NanosecondsPerSecond, window.ActiveLength.Nanoseconds);
}
