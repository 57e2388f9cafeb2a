using Simulation.KnownAnswers.Measuring;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.KnownAnswers.Monitoring;

/// <summary>Checks the extrapolation of PromQL's <c>increase</c> function.</summary>
internal static class CounterGrowth
{
    private const long ScrapeIntervalMs = 300_000;

    private static readonly NegativeControl LostScrapes = new("The last two scrapes are lost.");

    public static ControlledRow Row { get; } =
        new(
            "RATE",
            "Counters are scraped every 5 min for 50 min, and one resets after 30 min: 'increase' over 50 "
                + "and 100 min.",
            "Prometheus 3, promql/promqltest/testdata/functions.test",
            Measure,
            LostScrapes
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        double[] steady = [.. Enumerable.Range(0, 11).Select(step => 10.0 * step)];
        double[] reset = [0, 18, 36, 54, 72, 90, 0, 18, 36, 54, 72];
        (string Name, double[] Samples, double Within, double Beyond)[] counters =
        [
            ("step 10 from 0", steady, 100, 100),
            ("step 18, reset at 30 min", reset, 160, 162),
            ("step 10 from 10", [.. steady.Select(value => value + 10)], 100, 105),
            ("step 10 from 1", [.. steady.Select(value => value + 1)], 100, 101),
        ];
        foreach ((string name, double[] samples, double within, double beyond) in counters)
        {
            var series = new StoredSeries(new SeriesName("counter", LabelSet.Empty));
            for (int index = 0; index < samples.Length - (experiment.Applies(LostScrapes) ? 2 : 0); index++)
            {
                series.TryAppend(index * ScrapeIntervalMs, samples[index]);
            }

            yield return MeasureIncrease($"{name}, 50 min", within, series, 10 * ScrapeIntervalMs);
            yield return MeasureIncrease($"{name}, 100 min", beyond, series, 20 * ScrapeIntervalMs);
        }
    }

    private static KnownAnswer MeasureIncrease(
        string setting,
        double published,
        StoredSeries series,
        long length
    ) =>
        new(
            setting,
            published,
            Estimate.Certain(CounterRange.Increase(series, 10 * ScrapeIntervalMs, length) ?? double.NaN),
            Tolerance.Exactly
        );
}
