using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expectations;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Measures the number behind an expectation, so that two runs can be compared.</summary>
internal static class ExpectationAmount
{
    /// <summary>Returns the number, or null if the expectation has none.</summary>
    public static NoisyValue? Of(Expectation expectation, RunMeasurements run, Window window) =>
        expectation switch
        {
            Expectation.Compare compare => OfMetric(compare, run, window),
            Expectation.Never never when run.HappeningCount(never.EventName, window) is { } count =>
                NoisyValue.OfCount(count),
            Expectation.ConvergedWithin => run.ConvergedAfter(window) switch
            {
                Convergence.After after => NoisyValue.OfMagnitude(after.Delay.Nanoseconds),
                Convergence.Never => NoisyValue.Endless,
                _ => null,
            },
            _ => null,
        };

    private static NoisyValue? OfMetric(Expectation.Compare compare, RunMeasurements run, Window window)
    {
        MetricReading? measured = run.Measure(compare.Metric.Metric, compare.Metric.Filters, window);
        return (measured is MetricReading.AtLeast least ? least.Known : measured, compare.Divisor) switch
        {
            (MetricReading.Endless, _) => NoisyValue.Endless,
            (MetricReading.Length length, null) => NoisyValue.OfMagnitude(length.Value.Nanoseconds),
            (MetricReading.Total total, null) when compare.Unit is MetricUnit.Count or MetricUnit.Rate =>
                NoisyValue.OfCount(total.Value),
            (MetricReading.Share { Whole: > 0 } share, null) => new(
                (double)share.Part / share.Whole,
                NoisyValue.OfCount(Math.Min(share.Part, share.Whole - share.Part)).Margin / share.Whole
            ),
            _ => ExpectationEvaluator.ValueOf(compare, run, window).Value is { } value
                ? NoisyValue.OfMagnitude(value)
                : null,
        };
    }
}
