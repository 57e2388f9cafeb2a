using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Scaling;

/// <summary>
/// An exponentially decaying histogram of resource usage. Each bucket is 5% wider than the previous one.
/// </summary>
/// <param name="firstWidth">The width of the lowest bucket, in the unit of the samples.</param>
/// <param name="highest">The value at which the last bucket starts.</param>
/// <param name="halfLife">The time in which a sample loses half its weight.</param>
/// <remarks>
/// Source: Kubernetes, vertical pod autoscaler, decaying_histogram.go and histogram_options.go.
/// </remarks>
internal sealed class UsageHistogram(long firstWidth, long highest, SimDuration halfLife)
{
    private const double BucketGrowthRatio = 1.05;
    private const double MinWeight = 0.0001;
    private const double Ln2 = 0.693147180559945309;
    private const int MaxDecayExponent = 100;

    private readonly double[] _bucketStarts = [.. ComputeBucketStarts(firstWidth, highest)];
    private readonly double[] _weights = new double[ComputeBucketStarts(firstWidth, highest).Count()];
    private SimTime _referenceTime;

    /// <summary>Adds a sample.</summary>
    /// <param name="value">The usage.</param>
    /// <param name="weight">The positive weight, relative to other samples of the same time.</param>
    /// <param name="at">The sample's time. Samples may be added in any order.</param>
    public void Add(long value, double weight, SimTime at) =>
        _weights[BucketOf(value)] += weight * WeightFactorAt(at);

    /// <summary>Removes a sample that was added with the same weight and time.</summary>
    public void Remove(long value, double weight, SimTime at)
    {
        int bucket = BucketOf(value);
        double left = _weights[bucket] - weight * WeightFactorAt(at);
        _weights[bucket] = left < MinWeight ? 0 : left;
    }

    /// <summary>
    /// Returns the upper bound of the bucket that contains a percentile, or 0 if there are no samples.
    /// </summary>
    public long Percentile(Ratio share)
    {
        double wanted = _weights.Sum() * share.Millionths / Ratio.One.Millionths;
        double below = 0;
        int bucket = Array.FindIndex(_weights, weight => weight >= MinWeight);
        int last = Array.FindLastIndex(_weights, weight => weight >= MinWeight);
        if (bucket < 0)
        {
            return 0;
        }

        for (; bucket < last; bucket++)
        {
            below += _weights[bucket];
            if (below >= wanted)
            {
                break;
            }
        }

        return (long)_bucketStarts[Math.Min(bucket + 1, _bucketStarts.Length - 1)];
    }

    private static IEnumerable<double> ComputeBucketStarts(long firstWidth, long highest)
    {
        double width = firstWidth;
        double start = 0;
        while (start < highest)
        {
            yield return start;
            start += width;
            width *= BucketGrowthRatio;
        }

        yield return start;
    }

    private int BucketOf(long value)
    {
        int found = Array.BinarySearch(_bucketStarts, value);
        return found >= 0 ? found : ~found - 1;
    }

    /// <summary>
    /// Returns the weight factor for a time. New samples are scaled up instead of decaying old ones, and the
    /// reference time is advanced before the factor grows too large.
    /// </summary>
    private double WeightFactorAt(SimTime at)
    {
        if (at > _referenceTime + halfLife * MaxDecayExponent)
        {
            long halves = (at - _referenceTime).Nanoseconds / halfLife.Nanoseconds;
            double faded = PortableMath.Exp(-Ln2 * Math.Min(halves, 1_000));
            for (int bucket = 0; bucket < _weights.Length; bucket++)
            {
                _weights[bucket] *= faded;
            }

            _referenceTime += halfLife * halves;
        }

        return PortableMath.Exp(Ln2 * ((at - _referenceTime).Nanoseconds / (double)halfLife.Nanoseconds));
    }
}
