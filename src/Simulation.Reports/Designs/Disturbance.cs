using Simulation.Kernel.Metrics;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Detects the metrics that faults changed, so that reports show them before the others.</summary>
internal static class Disturbance
{
    /// <summary>The factor by which a metric must leave the range that it had before the first fault.</summary>
    private const int Factor = 2;

    /// <summary>Returns whether the faults changed a series in the first run of any design.</summary>
    /// <param name="seriesKey">The key of the series.</param>
    public static bool Affects(Report report, string seriesKey) =>
        report
            .Designs.Select(design => design.Runs[0])
            .Any(run =>
                run.Faults.Count > 0 && run.Series.Any(one => one.Key == seriesKey && Affects(run, one))
            );

    /// <summary>Returns whether the faults changed a series of a run that has faults.</summary>
    public static bool Affects(RunResult run, SeriesOutcome series)
    {
        int start = (int)(run.Faults.Min(fault => fault.Start.TotalSeconds) / series.Step.TotalSeconds);
        double?[] values = series.IsCumulative
            ? [null, .. series.Values.Skip(1).Zip(series.Values, (next, previous) => next - previous)]
            : [.. series.Values];
        double?[] before = [.. values.Take(start)];
        double?[] after = [.. values.Skip(start)];

        // A count varies by one by chance, as a nearly empty queue does.
        double noise = series.Unit == MetricUnit.Count ? 1 : 0;
        return after.Max() > Factor * (before.Max() + noise) || (Factor * after.Min()) + noise < before.Min();
    }
}
