namespace Simulation.Platform.Monitoring.Queries;

/// <summary>The statistics that PromQL has both as aggregation operators and as <c>*_over_time</c> functions.</summary>
internal static class Statistics
{
    /// <summary>The statistics of a non-empty list, by name. The minimum and maximum ignore NaN.</summary>
    public static IReadOnlyDictionary<string, Func<double[], double>> ByName { get; } =
        new SortedDictionary<string, Func<double[], double>>(StringComparer.Ordinal)
        {
            ["avg"] = values => Sum(values) / values.Length,
            ["count"] = values => values.Length,
            ["max"] = values => values.Aggregate(double.MaxNumber),
            ["min"] = values => values.Aggregate(double.MinNumber),
            ["stddev"] = values => Math.Sqrt(Variance(values)),
            ["stdvar"] = Variance,
            ["sum"] = Sum,
        };

    /// <summary>Returns a quantile of a non-empty list, interpolated linearly between the nearest ranks.</summary>
    public static double Quantile(double quantile, double[] values)
    {
        if (quantile is not (>= 0 and <= 1))
        {
            return quantile * double.PositiveInfinity;
        }

        double[] sorted = [.. values.Order()];
        double rank = quantile * (sorted.Length - 1);
        int lower = (int)rank;
        double weight = rank - lower;
        return (sorted[lower] * (1 - weight)) + (sorted[Math.Min(lower + 1, sorted.Length - 1)] * weight);
    }

    /// <summary>Adds from left to right, so that the rounding is the same on every machine.</summary>
    private static double Sum(double[] values) => values.Aggregate((sum, next) => sum + next);

    /// <summary>Returns the population variance, by Welford's method.</summary>
    private static double Variance(double[] values)
    {
        (double mean, double squares) = (0, 0);
        foreach ((int index, double value) in values.Index())
        {
            double difference = value - mean;
            mean += difference / (index + 1);
            squares += difference * (value - mean);
        }

        return squares / values.Length;
    }
}
