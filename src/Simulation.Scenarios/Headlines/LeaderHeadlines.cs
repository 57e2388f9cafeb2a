using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Headlines;

/// <summary>The headline metrics about leadership.</summary>
internal static class LeaderHeadlines
{
    /// <summary>Returns the time with two primaries if a run has faults and a store in which both can write.</summary>
    public static IEnumerable<HeadlineOutcome> Measure(RunMeasurements run, Window window)
    {
        if (
            run.Evidence.Facts is { Faults.Count: > 0, Records: [var any, ..] }
            && any.Stores.Any(one => one.Truth.PrimaryBackupCopies > 1)
            && window.Start < window.End
        )
        {
            MetricExpression time = new(new(null, TwoPrimaries.Metric.Name, []), MetricUnit.Duration);
            yield return new(time.Text, time.Label, time.Unit)
            {
                Value = time.Evaluate(run, window).Value,
                IsWeakAnomaly = true,
            };
        }
    }
}
