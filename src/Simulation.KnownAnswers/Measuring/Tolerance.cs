using System.Globalization;

namespace Simulation.KnownAnswers.Measuring;

/// <summary>The allowed difference between a simulated value and the published one.</summary>
internal closed record Tolerance
{
    private Tolerance() { }

    /// <summary>Requires equality.</summary>
    public static Tolerance Exactly { get; } = new Exact();

    /// <summary>
    /// Requires the published value to lie in the simulated value's 99% confidence interval.
    /// </summary>
    public static Tolerance InInterval { get; } = new Interval();

    /// <summary>
    /// Returns a tolerance like <see cref="InInterval"/> that also limits the interval's half-width to a
    /// fraction of the published value, so that too few samples cannot pass.
    /// </summary>
    public static Tolerance InIntervalOf(double share) => new NarrowInterval(share);

    /// <summary>
    /// Widens a tolerance to accept an estimate if any value in its 99% confidence interval would pass.
    /// </summary>
    public static Tolerance ForFewSamples(Tolerance tolerance) => new Widened(tolerance);

    /// <summary>Treats the published value as an exclusive upper bound.</summary>
    public static Tolerance Below { get; } = new Bound();

    /// <summary>Treats the published value as an inclusive lower bound.</summary>
    public static Tolerance AtLeast { get; } = new LowerBound();

    /// <summary>Returns a tolerance relative to the published value, such as 0.02 for 2%.</summary>
    public static Tolerance Share(double share) => new Relative(share);

    /// <summary>Returns an absolute tolerance, in the unit of the value.</summary>
    public static Tolerance Within(double distance) => new Absolute(distance);

    /// <summary>Whether the published value is a bound instead of a value to match.</summary>
    internal bool IsBound => this is Bound or LowerBound or Widened(Bound or LowerBound);

    /// <summary>Tests whether a simulated value is within the tolerance.</summary>
    public bool Allows(double published, Estimate simulated)
    {
        double distance = Math.Abs(simulated.Value - published);
        return this switch
        {
            Exact => distance == 0,
            Interval => simulated.SampleCount > 1 && distance <= simulated.HalfWidth,
            NarrowInterval(var share) => simulated.HalfWidth <= share * published
                && InInterval.Allows(published, simulated),
            Widened(Interval or NarrowInterval) => InInterval.Allows(published, simulated),
            Widened(Bound) => simulated.Value - simulated.HalfWidth < published
                || Below.Allows(published, simulated),
            Widened(var tolerance) => tolerance.Allows(published, simulated)
                || tolerance.Allows(published, Nearest(published, simulated)),
            Bound => simulated.Value < published,
            LowerBound => simulated.Value >= published,
            Relative(var share) => distance <= share * published,
            Absolute(var limit) => distance <= limit,
        };
    }

    /// <inheritdoc/>
    public sealed override string ToString() =>
        this switch
        {
            Exact => "exact",
            Interval => "99% interval",
            NarrowInterval(var share) => string.Create(
                CultureInfo.InvariantCulture,
                $"99% interval, half-width <= {share * 100:0.##}%"
            ),
            Widened(Interval or NarrowInterval) => "99% interval",
            Widened(var tolerance) => $"{tolerance}, widened by the 99% interval",
            Bound => "below",
            LowerBound => "at least",
            Relative(var share) => string.Create(CultureInfo.InvariantCulture, $"{share * 100:0.##}%"),
            Absolute(var limit) => string.Create(CultureInfo.InvariantCulture, $"{limit:G3}"),
        };

    /// <summary>Returns the value in the confidence interval that is closest to the published one.</summary>
    private static Estimate Nearest(double published, Estimate simulated)
    {
        double low = simulated.Value - simulated.HalfWidth;
        double high = simulated.Value + simulated.HalfWidth;
        return simulated with { Value = double.IsNaN(low) ? double.NaN : Math.Clamp(published, low, high) };
    }

    private sealed record Exact : Tolerance;

    private sealed record Interval : Tolerance;

    private sealed record NarrowInterval(double WidestShare) : Tolerance;

    private sealed record Widened(Tolerance Inner) : Tolerance;

    private sealed record Bound : Tolerance;

    private sealed record LowerBound : Tolerance;

    private sealed record Relative(double ShareOfPublished) : Tolerance;

    private sealed record Absolute(double Distance) : Tolerance;
}
