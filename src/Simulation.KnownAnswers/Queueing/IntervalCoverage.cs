using System.Globalization;
using Simulation.Kernel.Randomness;
using Simulation.KnownAnswers.Measuring;
using Simulation.Results.Statistics;

namespace Simulation.KnownAnswers.Queueing;

/// <summary>
/// Checks the coverage of the confidence interval that <c>simlab compare</c> computes from a few seeds. Each
/// of 1,000 experiments samples a few runs of an M/M/1 queue.
/// </summary>
internal static class IntervalCoverage
{
    private const int Experiments = 1_000;
    private const int RunCount = 2_000;
    private const double ServiceMilliseconds = 10;
    private const double Utilization = 0.5;

    /// <summary>The nominal coverage of 95%, minus a margin for sampling error.</summary>
    private const double CoverageMin = 0.94;

    private static readonly int[] SeedCounts = [3, 5, 10, 30];

    private static readonly NegativeControl OneStandardError = new(
        "The interval is one standard error wide instead of using Student's quantile."
    );

    public static ControlledRow Row { get; } =
        new(
            "SEEDS",
            "The 95% confidence interval of a comparison over seeds, for the mean response time of an M/M/1 "
                + "queue at load 0.5: how often it contains the true mean of 2 service times.",
            "Student, \"The Probable Error of a Mean\", Biometrika 6, 1908; Kleinrock, \"Queueing "
                + "Systems\", volume 1, 1975, section 3.2",
            Measure,
            new NegativeControl("The service time is constant.", ("exponential(10ms)", "10ms")),
            OneStandardError
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        double[] means =
        [
            .. Enumerable
                .Range(1, experiment.Samples(RunCount))
                .Select(seed => MeanResponse(experiment, (ulong)seed)),
        ];
        yield return new KnownAnswer(
            "mean response time of all runs",
            1 / (1 - Utilization),
            Estimate.Mean(means),
            Tolerance.InInterval
        );
        foreach (int seeds in SeedCounts)
        {
            yield return new KnownAnswer(
                string.Create(CultureInfo.InvariantCulture, $"coverage, {seeds} seeds"),
                CoverageMin,
                Estimate.Proportion(CountCovering(experiment, means, seeds), Experiments),
                Tolerance.AtLeast
            );
        }
    }

    /// <summary>
    /// Counts the experiments whose interval, from randomly drawn runs, contains the mean of all runs.
    /// </summary>
    private static int CountCovering(Experiment experiment, double[] means, int seeds)
    {
        RandomStream random = new((ulong)seeds);
        double truth = means.Average();
        int covered = 0;
        for (int trial = 0; trial < Experiments; trial++)
        {
            double[] drawn =
            [
                .. Enumerable.Range(0, seeds).Select(_ => means[random.NextBelow(means.Length)]),
            ];
            Interval? interval = experiment.Applies(OneStandardError)
                ? StandardErrorInterval(drawn)
                : StudentInterval.Mean(drawn);
            covered += interval?.Low <= truth && truth <= interval?.High ? 1 : 0;
        }

        return covered;
    }

    private static Interval StandardErrorInterval(double[] values)
    {
        double mean = values.Average();
        double error = Math.Sqrt(
            values.Sum(value => (value - mean) * (value - mean)) / (values.Length - 1) / values.Length
        );
        return new Interval(mean - error, mean + error);
    }

    private static double MeanResponse(Experiment experiment, ulong seed) =>
        experiment.Run(Yaml, seed).Latencies().Average() / ServiceMilliseconds;

    private const string Yaml = """
        scenario: v1
        name: seeds
        duration: 22s
        warmup: 2s
        topology:
          regions: {lab: {nodes: [n1]} }
          links:
            - {within: [lab], latency: 0s}
        components:
          server: {kind: service, runs-on: [n1], replicas: 1, workers: 1, service-time: exponential(10ms)}
        workload:
          - {name: users, target: server, rate: 50/s, mix: {read: 100%}, timeout: 60s}
        """;
}
