using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Pipelines;

/// <summary>Checks the fraction of records that arrive behind the watermark.</summary>
internal static class LateRecords
{
    private const int DurationSeconds = 40_000;

    /// <summary>
    /// The late fraction for each bound b in seconds: e^-b times the integral of e^-x (1 - exp(-l (x - 1 +
    /// e^-x))) over all x. The integral is the probability that a record more than b newer has already
    /// arrived. l is 100, the number of records per mean delay.
    /// </summary>
    private static readonly (int Bound, double Late)[] PublishedCases =
    [
        (1, 0.32419),
        (2, 0.11926),
        (5, 0.0059377),
    ];

    public static ControlledRow Row { get; } =
        new(
            "LATE",
            "100 records per second arrive after exponential delays with a mean of 1 s. The watermark "
                + "trails the newest record by 1, 2 or 5 s: the fraction of late records.",
            "e^-b times the probability that a record more than b newer has already arrived, derived from "
                + "the Poisson process of arrivals",
            Measure,
            new NegativeControl(
                "Delays are uniform with the same mean.",
                ("exponential(1s)", "'uniform(0s, 2s)'")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        foreach ((int bound, double late) in PublishedCases)
        {
            LabRun run = experiment.Run(Yaml(experiment.Samples(DurationSeconds), bound), seed: 1);
            yield return new KnownAnswer(
                string.Create(CultureInfo.InvariantCulture, $"late fraction, bound {bound} s"),
                late,
                Estimate.Proportion(ReadMetricTotal(run, "behind"), ReadMetricTotal(run, "records")),
                experiment.Widen(Tolerance.Share(0.02))
            );
        }
    }

    private static long ReadMetricTotal(LabRun run, string metric) =>
        run
            .Series.OfType<CountSeries>()
            .Single(series => series.Identity.ToString() == $"clicks.{metric}")
            .Total;

    private static string Yaml(int seconds, int bound) =>
        $$"""
            scenario: v1
            name: late
            duration: {{seconds}}s
            topology:
              regions: {lab: {nodes: [n1]} }
            components:
              clicks:
                kind: pipeline
                parallel: 1
                source: {rate: 100/s, partitions: 1, delay: exponential(1s)}
                watermark: {bound: {{bound}}s, every: 0s}
            workload: []
            """;
}
