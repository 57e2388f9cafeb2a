using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;

namespace Simulation.Scenarios.Headlines;

/// <summary>Finds an availability that comes mostly from requests that outlasted its window.</summary>
internal static class LateSuccesses
{
    public const string Availability = "availability";
    public const string Served = "served";

    /// <summary>Returns a note for the report, or null if the value does not mislead.</summary>
    public static string? Describe(
        MetricExpression expression,
        string label,
        Window window,
        IMeasurements measurements
    )
    {
        double? ValueOf(string metric) =>
            new MetricExpression(new MetricCall(null, metric, expression.Call.Filters), MetricUnit.Ratio)
                .Evaluate(measurements, window)
                .Value;
        return
            expression is { Divisor: null, Call.Metric: Availability }
            && ValueOf(Availability) - ValueOf(Served) > 0.5
            ? $"Most of the requests that '{label}' counts succeeded only after that period. "
                + $"The metric '{Served}' excludes them."
            : null;
    }
}
