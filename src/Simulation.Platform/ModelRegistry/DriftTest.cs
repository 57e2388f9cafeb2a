using Simulation.Kernel.Randomness;

namespace Simulation.Platform.ModelRegistry;

/// <summary>
/// Compares a window of inputs with a model's training data by the population stability index (PSI), over
/// equal-frequency bins, and by the Kolmogorov-Smirnov (KS) statistic.
/// </summary>
/// <remarks>
/// Sources: Siddiqi, "Credit Risk Scorecards", Wiley 2006, chapter 9 (PSI); Smirnov, "Table for Estimating
/// the Goodness of Fit of Empirical Distributions", Annals of Mathematical Statistics 19(2), 1948 (KS).
/// </remarks>
internal sealed class DriftTest
{
    private const int Millionths = 1_000_000;

    /// <summary>The number of quantiles that represent the training data.</summary>
    private const int ReferenceSampleSize = 10_000;

    private readonly long[] _binEdges;
    private readonly long[] _referenceSample;

    /// <summary>
    /// Creates the test for a training distribution. <c>bins</c> is for the PSI and must be at least 2.
    /// </summary>
    public DriftTest(InputDistribution trainedOn, int bins)
    {
        _binEdges = [.. Enumerable.Range(1, bins - 1).Select(bin => trainedOn.Quantile((double)bin / bins))];
        _referenceSample =
        [
            .. Enumerable
                .Range(0, ReferenceSampleSize)
                .Select(index => trainedOn.Quantile((index + 0.5) / ReferenceSampleSize)),
        ];
    }

    /// <summary>Returns the PSI in millionths. Missing (null) inputs have their own bin.</summary>
    public long StabilityIndex(IReadOnlyCollection<long?> inputs)
    {
        int bins = _binEdges.Length + 1;
        int[] counts = new int[bins + 1];
        foreach (long? input in inputs)
        {
            counts[input is { } value ? BinOf(value) : bins]++;
        }

        double sum = 0;
        for (int bin = 0; bin <= bins; bin++)
        {
            // Count an empty bin as half an input, to avoid the logarithm of zero.
            double half = 0.5 / inputs.Count;
            double actual = Math.Max(half, (double)counts[bin] / inputs.Count);
            double expected = bin < bins ? 1.0 / bins : half;
            sum += (actual - expected) * PortableMath.Log(actual / expected);
        }

        return (long)(sum * Millionths);
    }

    /// <summary>Returns the KS statistic in millionths. Missing inputs sort after all others.</summary>
    public long KsStatistic(IReadOnlyCollection<long?> inputs)
    {
        long[] ascending = [.. inputs.Select(input => input ?? long.MaxValue).Order()];
        long largest = 0;
        int below = 0;
        for (int index = 0; index < ascending.Length; index++)
        {
            while (below < ReferenceSampleSize && _referenceSample[below] <= ascending[index])
            {
                below++;
            }

            long trained = (long)below * Millionths / ReferenceSampleSize;
            long before = (long)index * Millionths / ascending.Length;
            long after = (index + 1L) * Millionths / ascending.Length;
            largest = Math.Max(largest, Math.Max(Math.Abs(trained - before), Math.Abs(after - trained)));
        }

        return largest;
    }

    private int BinOf(long value)
    {
        int index = Array.BinarySearch(_binEdges, value);
        return index < 0 ? ~index : index;
    }
}
