using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expectations;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Headlines;

/// <summary>The left side of a comparison: a metric, or the quotient of two.</summary>
/// <param name="Unit">The unit of the metric and its divisor, after aggregation.</param>
internal sealed record MetricExpression(MetricCall Call, MetricUnit Unit)
{
    /// <summary>The metric to divide by, or null.</summary>
    public MetricCall? Divisor { get; init; }

    /// <summary>The unit of the expression's value.</summary>
    public MetricUnit ResultUnit { get; init; } = Unit;

    /// <summary>The expression in the syntax of expectations.</summary>
    public string Text =>
        ExpectationEvaluator.Describe(Call)
        + (Divisor is null ? "" : " / " + ExpectationEvaluator.Describe(Divisor));

    /// <summary>Whether the value only grows with the window, like a counter.</summary>
    public bool IsTotal =>
        Divisor is null
        && (
            Call.Aggregate == Aggregate.Count
            || (
                Call.Aggregate is null
                && (
                    Unit is MetricUnit.Count or MetricUnit.Bytes
                    || (MetricCatalog.Find(Call.Metric) is null && !IsCheck)
                )
            )
        );

    private bool IsCheck => Unit == MetricUnit.Ratio && ScriptOutcome.IsMetric(Call.Metric);

    /// <summary>A readable name, such as <c>p99 latency (region=us)</c>. Component metrics keep their text.</summary>
    public string Label
    {
        get
        {
            if (Divisor is not null || MetricCatalog.Find(Call.Metric) is null)
            {
                return Text;
            }

            string name = Call.Metric.Replace('_', ' ').Replace("rto", "RTO").Replace("rpo", "RPO");
            string aggregate = Call.Aggregate is { } known ? known.Name + " " : "";
            return aggregate + name + FilterSuffix;
        }
    }

    /// <summary>The filters in parentheses after a space, or an empty string if there are none.</summary>
    public string FilterSuffix =>
        Call.Filters.Count == 0
            ? ""
            : $" ({string.Join(", ", Call.Filters.Select(filter => $"{filter.Key}={filter.Value}"))})";

    /// <summary>Returns the left side of a comparison.</summary>
    public static MetricExpression Of(Expectation.Compare compare) =>
        new(compare.Metric, compare.Unit) { Divisor = compare.Divisor, ResultUnit = compare.Limit.Unit };

    /// <summary>Returns the expressions that reports show for a script's metric.</summary>
    public static IEnumerable<MetricExpression> SummariesOf(ScriptSeries series)
    {
        Aggregate?[] aggregates =
            series.Unit == MetricUnit.Duration ? [Aggregate.P50, Aggregate.P99] : [null];
        return aggregates.Select(one => new MetricExpression(new(one, series.Name, []), series.Unit));
    }

    /// <summary>Returns the same expression without one filter.</summary>
    public MetricExpression Without(string filterKey)
    {
        MetricCall Remove(MetricCall call) =>
            call with
            {
                Filters = [.. call.Filters.Where(filter => filter.Key != filterKey)],
            };
        return this with { Call = Remove(Call), Divisor = Divisor is null ? null : Remove(Divisor) };
    }

    /// <summary>Returns the value in a window, or null if there is no data, and the underlying measurement.</summary>
    public (double? Value, MetricReading? Measured) Evaluate(IMeasurements measurements, Window window)
    {
        (Quantity? Quantity, MetricReading? Measured) Measure(MetricCall call) =>
            measurements.Measure(call.Metric, call.Filters, window) is var measured
            && measured is null or MetricReading.Untold or MetricReading.Endless
                ? (null, measured)
                : (MeasuredValue.Of(measured!, call.Aggregate, Unit, window), measured);

        (Quantity? value, MetricReading? source) = Measure(Call);
        if (value is not null && Divisor is not null)
        {
            value = Measure(Divisor).Quantity is { } whole ? value.DividedBy(whole, ResultUnit) : null;
        }

        return (value is null ? null : value.ToDouble(), source);
    }
}
