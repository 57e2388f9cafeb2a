using Simulation.Kernel;

namespace Simulation.Results.Statistics;

/// <summary>A 95% confidence interval.</summary>
/// <param name="Low">The lower bound.</param>
/// <param name="High">The upper bound, which is at least <paramref name="Low"/>.</param>
internal readonly record struct Interval(double Low, double High);

/// <summary>
/// Computes confidence intervals for means from a few runs that differ only in their seed, using Student's t
/// distribution.
/// </summary>
/// <remarks>
/// The intervals use a nominal level of 96.5%, because most measurements are skewed. For the 99th percentile
/// of a queue, a nominal 95% interval contains the true mean in 93 of 100 experiments, and this one in 95.
/// Only basic arithmetic and square roots are used, which round identically on every machine. Sources:
/// Student, "The Probable Error of a Mean", Biometrika 6, 1908; for differences Welch, "The Generalization of
/// Student's Problem when Several Different Population Variances are Involved", Biometrika 34, 1947; for the
/// quantile Abramowitz and Stegun, "Handbook of Mathematical Functions", 26.7.5.
/// </remarks>
internal static class StudentInterval
{
    /// <summary>The 98.25% quantile of the standard normal distribution.</summary>
    private const double NormalQuantile = 2.1083583991691093;

    /// <summary>
    /// The 98.25% t quantiles for 1 to 4 degrees of freedom, for which the series expansion is too
    /// inaccurate.
    /// </summary>
    private static readonly double[] SmallSampleQuantiles = [18.17081, 5.20388, 3.67000, 3.13547];

    /// <summary>
    /// Returns the confidence interval of the mean, or null for a single value, whose variance is unknown.
    /// </summary>
    /// <param name="values">One value per seed. At least one is required.</param>
    public static Interval? Mean(IReadOnlyList<double> values)
    {
        Invariant.That(values.Count > 0);
        return values.Count == 1 ? null
            : IsConstant(values) ? new Interval(values[0], values[0])
            : IntervalAroundMean(values.Average(), VarianceOfMean(values), values.Count - 1);
    }

    /// <summary>
    /// Returns Welch's confidence interval for the first mean minus the second, or null if either sample has
    /// a single value.
    /// </summary>
    /// <param name="first">The first sample, with at least one value.</param>
    /// <param name="second">The second sample, with at least one value.</param>
    public static Interval? Difference(IReadOnlyList<double> first, IReadOnlyList<double> second)
    {
        Invariant.That(first.Count > 0);
        Invariant.That(second.Count > 0);
        if (first.Count == 1 || second.Count == 1)
        {
            return null;
        }

        double one = VarianceOfMean(first);
        double other = VarianceOfMean(second);
        double both = one + other;
        double degreesOfFreedom =
            both == 0
                ? 1
                : both * both / ((one * one / (first.Count - 1)) + (other * other / (second.Count - 1)));
        return IntervalAroundMean(first.Average() - second.Average(), both, (int)degreesOfFreedom);
    }

    private static Interval IntervalAroundMean(double mean, double variance, int degreesOfFreedom)
    {
        double half = StudentQuantile(Math.Max(degreesOfFreedom, 1)) * Math.Sqrt(variance);
        return new Interval(mean - half, mean + half);
    }

    private static bool IsConstant(IReadOnlyList<double> values) =>
        values.All(value => value.Equals(values[0]));

    private static double VarianceOfMean(IReadOnlyList<double> values)
    {
        // The computed mean of equal values may have a rounding error, but their variance must be exactly
        // zero.
        if (IsConstant(values))
        {
            return 0;
        }

        double mean = values.Average();
        return values.Sum(value => (value - mean) * (value - mean)) / (values.Count - 1) / values.Count;
    }

    /// <summary>Returns the t quantile from its expansion in powers of 1 / degrees of freedom.</summary>
    private static double StudentQuantile(int degreesOfFreedom)
    {
        if (degreesOfFreedom <= SmallSampleQuantiles.Length)
        {
            return SmallSampleQuantiles[degreesOfFreedom - 1];
        }

        const double Z = NormalQuantile;
        const double Z2 = Z * Z;
        double part = 1.0 / degreesOfFreedom;
        double first = Z * (Z2 + 1) / 4;
        double second = Z * ((((5 * Z2) + 16) * Z2) + 3) / 96;
        double third = Z * ((((((3 * Z2) + 19) * Z2) + 17) * Z2) - 15) / 384;
        double fourth = Z * ((((((((79 * Z2) + 776) * Z2) + 1_482) * Z2) - 1_920) * Z2) - 945) / 92_160;
        return Z + (part * (first + (part * (second + (part * (third + (part * fourth)))))));
    }
}
