using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>The samples of one series in the range of <c>Length</c> milliseconds that ends at <c>End</c>.</summary>
/// <remarks>Source: Prometheus 3 documentation, "Query functions".</remarks>
internal readonly record struct RangeWindow(StoredSeries Series, long End, long Length)
{
    private IEnumerable<(long Time, double Value)> Samples => Series.SamplesBetween(End - Length, End);

    /// <summary>Applies a function to the values. Returns null if there are none.</summary>
    public double? Reduce(Func<double[], double> reduce) =>
        Samples.Select(sample => sample.Value).ToArray() is [_, ..] values ? reduce(values) : null;

    /// <summary>Counts the pairs of consecutive values that satisfy a condition.</summary>
    public double? CountSteps(Func<double, double, bool> condition) =>
        Reduce(values => values.Zip(values.Skip(1), condition).Count(holds => holds));

    /// <summary>Returns the change between the last two samples, per second for a counter.</summary>
    public double? LastChange(bool isCounter)
    {
        if (Samples.TakeLast(2).ToArray() is not [var before, var last])
        {
            return null;
        }

        double change = isCounter && last.Value < before.Value ? last.Value : last.Value - before.Value;
        return isCounter ? change / ((last.Time - before.Time) / 1_000.0) : change;
    }

    /// <summary>
    /// Returns the least-squares line as its slope per second and its value at a time in milliseconds, or null if
    /// there are fewer than two samples.
    /// </summary>
    public (double Slope, double Intercept)? FitLine(long origin)
    {
        (long Time, double Value)[] samples = [.. Samples];
        if (samples.Length < 2)
        {
            return null;
        }

        // Relative to the first value, a constant series has a slope of exactly zero.
        (double sumX, double sumY, double sumXy, double sumXx) = (0, 0, 0, 0);
        foreach ((long time, double value) in samples)
        {
            (double x, double y) = ((time - origin) / 1_000.0, value - samples[0].Value);
            (sumX, sumY, sumXy, sumXx) = (sumX + x, sumY + y, sumXy + (x * y), sumXx + (x * x));
        }

        int count = samples.Length;
        double slope = (sumXy - (sumX * sumY / count)) / (sumXx - (sumX * sumX / count));
        return (slope, samples[0].Value + ((sumY - (slope * sumX)) / count));
    }
}
