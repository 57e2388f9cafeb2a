using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Measurement.Expressions;

/// <summary>An exact fraction with a unit, so that no verdict depends on rounding.</summary>
/// <param name="Unit">
/// The unit. Durations are in nanoseconds, rates are per second, and money is in millionths of a dollar. A
/// ratio of 1 is 100%.
/// </param>
/// <param name="Denominator">The denominator, which must be positive.</param>
public sealed record Quantity(MetricUnit Unit, decimal Numerator, decimal Denominator)
{
    /// <summary>Creates a quantity with a denominator of 1.</summary>
    public static Quantity Of(MetricUnit unit, decimal value) => new(unit, value, 1);

    /// <summary>Compares two quantities exactly, with the sign convention of <c>CompareTo</c>.</summary>
    public int Against(Quantity other)
    {
        Invariant.That(Unit == other.Unit);
        return (Numerator * other.Denominator).CompareTo(other.Numerator * Denominator);
    }

    /// <summary>Returns the quotient as a plain number or a ratio, or null if the divisor is zero.</summary>
    public Quantity? DividedBy(Quantity other, MetricUnit unit)
    {
        Invariant.That(Unit == other.Unit);
        return other.Numerator == 0
            ? null
            : new Quantity(unit, Numerator * other.Denominator, Denominator * other.Numerator);
    }

    /// <summary>Converts a duration quantity, rounding to whole nanoseconds.</summary>
    public SimDuration ToDuration()
    {
        Invariant.That(Unit == MetricUnit.Duration);
        return new SimDuration(decimal.ToInt64(decimal.Round(Numerator / Denominator)));
    }

    /// <summary>
    /// The quantity as a report shows it: <c>6.2s</c>, <c>99.31%</c>, <c>1,284</c>, <c>200/s</c>.
    /// </summary>
    public override string ToString() => ToObserved().ToString();

    internal double ToDouble() => (double)(Numerator / Denominator);

    internal ObservedValue ToObserved() => new(Unit, Numerator / Denominator);
}
