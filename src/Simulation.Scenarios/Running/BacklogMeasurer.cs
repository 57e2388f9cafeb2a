using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Reads the gauges of the work that components finish after they have replied.</summary>
internal static class BacklogMeasurer
{
    private const int StepsMax = 1_000;

    /// <summary>The resolution of gauges.</summary>
    private const long BucketNanoseconds = 100_000_000;

    /// <summary>Returns the course of every backlog that the run recorded.</summary>
    public static IReadOnlyList<BacklogOutcome> Measure(ScenarioCell cell, RunFacts facts) =>
        [
            .. from component in cell.Components
            from gauge in GaugesOf(component, facts)
            where gauge.Series.Length > 0
            select Measure(component.Name, gauge.Metric, gauge.Series, cell.End),
        ];

    /// <summary>Returns a component's backlog metrics, each with one series per label.</summary>
    public static IEnumerable<(string Metric, LevelSeries[] Series)> GaugesOf(
        PlannedComponent component,
        RunFacts facts
    ) =>
        from metric in component.Kind.Metrics
        where metric.IsBacklog
        select (
            metric.Name,
            facts
                .Series.OfType<LevelSeries>()
                .Where(one => one.Identity.Component == component.Name && one.Identity.Metric == metric.Name)
                .ToArray()
        );

    private static BacklogOutcome Measure(string component, string metric, LevelSeries[] gauges, SimTime end)
    {
        long bucketsPerStep = (end.Nanoseconds / BucketNanoseconds / StepsMax) + 1;
        SimDuration step = new(bucketsPerStep * BucketNanoseconds);
        double[] levels = new double[end.Nanoseconds / step.Nanoseconds];
        foreach (LevelSeries gauge in gauges)
        {
            long bucket = 0;
            foreach (
                (int count, _, Int128 area) in gauge.RunsIn(
                    SimTime.Zero,
                    SimTime.Zero + (step * levels.Length)
                )
            )
            {
                double level = (double)area / step.Nanoseconds;
                for (long after = bucket + count; bucket < after; bucket++)
                {
                    levels[bucket / bucketsPerStep] += level;
                }
            }
        }

        return new BacklogOutcome(component, metric, step, levels);
    }
}
