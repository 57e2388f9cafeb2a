using Simulation.Kernel.Archives;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures a script's checks, counts and timings.</summary>
internal static class ScriptMeasurement
{
    /// <summary>Returns the measurement in a window. An incomplete check has a value only if it failed.</summary>
    public static MetricReading Of(ScriptSeries series, Window window)
    {
        IEnumerable<long> samples = series.In(series.Samples, window);
        if (series.Unit == MetricUnit.Duration)
        {
            return new MetricReading.Samples(NumberSorter.Sort(samples));
        }

        long count = samples.LongCount();
        long failed = series.In(series.Failures, window).LongCount();
        return (series.IsCheck, window.End < series.LoadEnd ? null : series.WhyIncomplete) switch
        {
            (true, { } reason) when failed == 0 => new MetricReading.Untold(reason),
            (true, _) => new MetricReading.Share(count - failed, count),
            (false, { } reason) => new MetricReading.AtLeast(new MetricReading.Total(count), reason),
            _ => new MetricReading.Total(count),
        };
    }

    /// <summary>Returns why nothing in a window tested a metric and what to change, or null if something did.</summary>
    public static string? WhyUntested(ScriptSeries series, Window window)
    {
        SimTime end = series.EndOf(window);
        bool isTested =
            series.In(series.Samples, window).Any()
            || (
                series.Unit == MetricUnit.Count
                && series.Executions.Any(one => one.SumIn(window.Start, end) > 0)
            );
        return series.WhyUntested
            ?? (
                isTested
                    ? null
                    : $"The script did not reach {series.Name} between {window.Start} and {window.End}. "
                        + "Widen the window, or extend the load."
            );
    }

    /// <summary>Returns the metrics on which no gate may pass.</summary>
    public static IEnumerable<MetricDoubt> DoubtsIn(ScriptRecord? script) =>
        from series in script?.Metrics ?? []
        let reason = series.WhyIncomplete ?? series.WhyUntested
        where reason is not null
        select new MetricDoubt([series.Name.Replace('-', '_')], reason, IsModelGap: false);
}
