namespace Simulation.Measurement.Expressions;

/// <summary>A reference to a metric in an expectation.</summary>
/// <param name="Aggregate">
/// The function that reduces the samples to one number. Null for a single-value metric.
/// </param>
/// <param name="Metric">The metric's canonical name.</param>
/// <param name="Filters">The filters, sorted by key. Keys are unique.</param>
public sealed record MetricCall(
    Aggregate? Aggregate,
    string Metric,
    IReadOnlyList<(string Key, string Value)> Filters
)
{
    /// <summary>The filter value that selects the series with the highest value in the window.</summary>
    public const string Hottest = "hottest";
}

/// <summary>A function that reduces samples to one number. Percentiles use the nearest-rank method.</summary>
/// <remarks>Each value from 1 to 999 is the percentile of so many thousandths, even if it has no name.</remarks>
public enum Aggregate
{
    /// <summary>The median.</summary>
    P50 = 500,

    /// <summary>The 90th percentile.</summary>
    P90 = 900,

    /// <summary>The 95th percentile.</summary>
    P95 = 950,

    /// <summary>The 99th percentile.</summary>
    P99 = 990,

    /// <summary>The 99.9th percentile.</summary>
    P999 = 999,

    /// <summary>The largest sample.</summary>
    Max,

    /// <summary>The smallest sample.</summary>
    Min,

    /// <summary>The arithmetic mean.</summary>
    Mean,

    /// <summary>The number of samples.</summary>
    Count,

    /// <summary>The number of samples per second.</summary>
    Rate,
}
