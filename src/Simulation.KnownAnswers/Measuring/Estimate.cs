namespace Simulation.KnownAnswers.Measuring;

/// <summary>A simulated value with its uncertainty.</summary>
/// <param name="Value">The point estimate.</param>
/// <param name="HalfWidth">Half the width of the 99% confidence interval: 0 for a deterministic value, NaN if
/// no interval was computed.</param>
/// <param name="SampleCount">The number of samples.</param>
internal readonly record struct Estimate(double Value, double HalfWidth, long SampleCount)
{
    /// <summary>The standard normal quantile of a two-sided 99% interval.</summary>
    private const double ZScore99 = 2.5758;

    /// <summary>Returns the estimate of a deterministic value.</summary>
    public static Estimate Certain(double value) => new(value, 0, 1);

    /// <summary>Returns a sample quantile without a confidence interval.</summary>
    /// <param name="ascending">At least one sample, in ascending order.</param>
    /// <param name="share">The quantile, from 0 to 1.</param>
    public static Estimate Quantile(IReadOnlyList<double> ascending, double share) =>
        new(
            ascending[Math.Min((int)(ascending.Count * share), ascending.Count - 1)],
            double.NaN,
            ascending.Count
        );

    /// <summary>
    /// Returns a quantile of independent samples, with a confidence interval from order statistics.
    /// </summary>
    /// <inheritdoc cref="Quantile"/>
    public static Estimate IndependentQuantile(IReadOnlyList<double> ascending, double share)
    {
        double spread = ZScore99 * Math.Sqrt(share * (1 - share) / ascending.Count);
        double below = Quantile(ascending, Math.Max(0, share - spread)).Value;
        double above = Quantile(ascending, Math.Min(1, share + spread)).Value;
        return Quantile(ascending, share) with { HalfWidth = (above - below) / 2 };
    }

    /// <summary>
    /// Returns the success rate of independent trials, with a normal-approximation interval.
    /// </summary>
    public static Estimate Proportion(long successes, long trials)
    {
        double share = (double)successes / trials;
        return new Estimate(share, ZScore99 * Math.Sqrt(share * (1 - share) / trials), trials);
    }

    /// <summary>Returns the mean of at least two independent samples.</summary>
    public static Estimate Mean(IReadOnlyCollection<double> samples)
    {
        double mean = samples.Average();
        double variance = samples.Sum(sample => (sample - mean) * (sample - mean)) / (samples.Count - 1);
        return new Estimate(mean, ZScore99 * Math.Sqrt(variance / samples.Count), samples.Count);
    }

    /// <summary>
    /// Returns the mean of autocorrelated samples, with a confidence interval from 50 batch means.
    /// </summary>
    public static Estimate MeanOfBatches(IReadOnlyList<double> samples) =>
        Mean([.. Batches(samples, 50)]) with
        {
            SampleCount = samples.Count,
        };

    /// <summary>Returns the means of equally long batches. Leftover samples at the end are ignored.</summary>
    public static IEnumerable<double> Batches(IReadOnlyList<double> samples, int count)
    {
        int length = samples.Count / count;
        return Enumerable
            .Range(0, count)
            .Select(batch => samples.Skip(batch * length).Take(length).Average());
    }
}
