using System.Globalization;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Estimates a quantile from histogram buckets.</summary>
/// <remarks>Source: Prometheus 3 documentation, "Query functions", <c>histogram_quantile</c>.</remarks>
internal static class BucketQuantile
{
    /// <summary>The label that holds a bucket's upper bound.</summary>
    public const string BucketLabel = "le";

    /// <summary>Evaluates <c>histogram_quantile</c>. Series without a valid upper bound are ignored.</summary>
    public static IReadOnlyList<QueryValue> Evaluate(QueryEvaluator at, IReadOnlyList<Query> arguments)
    {
        double quantile = at.EvaluateScalar(arguments[0]);
        return
        [
            .. at.Evaluate(arguments[1])
                .Where(one => !double.IsNaN(BoundOf(one)))
                .GroupBy(one => one.Labels.Without(BucketLabel), one => (UpTo: BoundOf(one), one.Value))
                .Select(group => new QueryValue(
                    group.Key,
                    quantile is >= 0 and <= 1
                        ? Estimate(quantile, [.. group.OrderBy(bucket => bucket.UpTo)])
                        : quantile * double.PositiveInfinity
                )),
        ];
    }

    /// <summary>Returns a bucket's upper bound, or NaN if the label is missing or not a number.</summary>
    private static double BoundOf(QueryValue bucket) =>
        bucket.Labels[BucketLabel] == "+Inf" ? double.PositiveInfinity
        : double.TryParse(bucket.Labels[BucketLabel], CultureInfo.InvariantCulture, out double bound) ? bound
        : double.NaN;

    /// <summary>
    /// Returns the quantile (0 to 1) of cumulative buckets in ascending order. Returns NaN if there are no
    /// observations or there is no +Inf bucket.
    /// </summary>
    private static double Estimate(double quantile, IReadOnlyList<(double UpTo, double Count)> buckets)
    {
        if (buckets.Count < 2 || !double.IsPositiveInfinity(buckets[^1].UpTo))
        {
            return double.NaN;
        }

        double[] counts = EnsureMonotonic(buckets);
        if (counts[^1] == 0)
        {
            return double.NaN;
        }

        double rank = quantile * counts[^1];
        int index = 0;
        while (index < counts.Length - 1 && counts[index] < rank)
        {
            index++;
        }

        if (index == counts.Length - 1)
        {
            // The quantile is in the +Inf bucket, so return the highest finite bound.
            return buckets[^2].UpTo;
        }

        double from = index == 0 ? 0 : buckets[index - 1].UpTo;
        double below = index == 0 ? 0 : counts[index - 1];
        return from + ((buckets[index].UpTo - from) * ((rank - below) / (counts[index] - below)));
    }

    /// <summary>
    /// Returns the counts made monotonic, since rate extrapolation can make a count smaller than the previous
    /// one.
    /// </summary>
    private static double[] EnsureMonotonic(IReadOnlyList<(double UpTo, double Count)> buckets)
    {
        double[] counts = [.. buckets.Select(bucket => bucket.Count)];
        for (int index = 1; index < counts.Length; index++)
        {
            counts[index] = Math.Max(counts[index], counts[index - 1]);
        }

        return counts;
    }
}
