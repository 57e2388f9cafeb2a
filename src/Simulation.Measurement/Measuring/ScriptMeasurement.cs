using Simulation.Kernel.Archives;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Facts;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Measuring;

/// <summary>Measures a script's checks, counts and timings.</summary>
internal static class ScriptMeasurement
{
    /// <summary>Returns the measurement in a window. An incomplete check has a value only if it failed.</summary>
    public static Measurement Of(ScriptSeries series, Window window)
    {
        IEnumerable<long> samples = series.In(series.Samples, window);
        if (series.Unit == MetricUnit.Duration)
        {
            return new Measurement.Samples(NumberSorter.Sort(samples));
        }

        long count = samples.LongCount();
        long failed = series.In(series.Failures, window).LongCount();
        return (series.IsCheck, window.End < series.LoadEnd ? null : series.WhyIncomplete) switch
        {
            (true, { } reason) when failed == 0 => new Measurement.Untold(reason),
            (true, _) => new Measurement.Share(count - failed, count),
            (false, { } reason) => new Measurement.AtLeast(new Measurement.Total(count), reason),
            _ => new Measurement.Total(count),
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
