using System.Globalization;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Queueing;

/// <summary>Checks the response time of power-of-d-choices load balancing.</summary>
internal static class TwoChoices
{
    private const double ServiceMilliseconds = 10;
    private const int Runs = 4;
    private const int BatchesPerRun = 10;

    private static readonly NegativeControl WrongChoices = new(
        "The balancer compares two queues instead of one, and one instead of several."
    );

    public static ControlledRow Row { get; } =
        new(
            "CHOICES",
            "Single-worker replicas at load 0.9 behind a balancer that picks the shortest of d random "
                + "queues: the mean response time in service times.",
            "Mitzenmacher, \"The Power of Two Choices in Randomized Load Balancing\", IEEE TPDS 12(10), 2001, "
                + "section 2",
            Measure,
            WrongChoices
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        // With one choice the replicas are independent queues, so four are enough. Their mean converges
        // slowly.
        yield return MeasureResponseTime(
            experiment,
            new Trial(1, 4, experiment.Samples(300_000)),
            10,
            Tolerance.InInterval
        );
        Tolerance tolerance = experiment.Widen(Tolerance.Share(0.02));
        yield return MeasureResponseTime(
            experiment,
            new Trial(2, 1_000, experiment.Samples(300_000)),
            2.61406,
            tolerance
        );
        yield return MeasureResponseTime(
            experiment,
            new Trial(3, 1_000, experiment.Samples(300_000)),
            2.02786,
            tolerance
        );
    }

    /// <summary>
    /// Measures the mean response time in service times. The total load drifts slowly, so the confidence
    /// interval comes from a few long batches in each of several runs.
    /// </summary>
    private static KnownAnswer MeasureResponseTime(
        Experiment experiment,
        Trial trial,
        double published,
        Tolerance tolerance
    ) =>
        experiment.RetryOnFailure(attempt =>
        {
            // The control needs few replicas, which makes it much cheaper to run.
            Trial configured = experiment.Applies(WrongChoices)
                ? new Trial(trial.Choices == 1 ? 2 : 1, 4, trial.Operations)
                : trial with
                {
                    Operations = trial.Operations * attempt,
                };
            var batches = new List<double>();
            long count = 0;
            for (int run = 1; run <= Runs; run++)
            {
                double[] responseTimes =
                [
                    .. experiment
                        .Run(configured.Yaml(), (ulong)(attempt * 100 + run))
                        .Latencies()
                        .Select(latency => latency / ServiceMilliseconds),
                ];
                batches.AddRange(Estimate.Batches(responseTimes, BatchesPerRun));
                count += responseTimes.Length;
            }

            return new KnownAnswer(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"mean response time, d={trial.Choices}, {trial.Replicas} replicas"
                ),
                published,
                Estimate.Mean(batches) with
                {
                    SampleCount = count,
                },
                tolerance
            );
        });

    /// <summary>A load balancer in front of identical replicas.</summary>
    /// <param name="Choices">The number of replicas that it compares for each request.</param>
    /// <param name="Replicas">The number of replicas.</param>
    /// <param name="Operations">The number of measured requests per run.</param>
    internal sealed record Trial(int Choices, int Replicas, int Operations)
    {
        private int RatePerSecond => Replicas * 90;

        /// <summary>
        /// The warm-up. A single queue needs thousands of 10 ms service times to reach steady state, and
        /// balanced queues far fewer.
        /// </summary>
        private int WarmupMilliseconds => Choices == 1 ? 20_000 : 2_000;

        /// <summary>
        /// Builds a scenario without network or balancer delay, so that the balancer sees exact queue
        /// lengths.
        /// </summary>
        public string Yaml() =>
            $$"""
                scenario: v1
                name: choices
                duration: {{WarmupMilliseconds + Operations * 1_000L / RatePerSecond}}ms
                warmup: {{WarmupMilliseconds}}ms
                topology:
                  regions: {lab: {nodes: [n1, n2]} }
                  links:
                    - {within: [lab], latency: 0s}
                components:
                  servers: {kind: service, runs-on: [n1], replicas: {{Replicas}}, service-time: exponential(10ms)}
                  front:
                    kind: service
                    runs-on: [n2]
                    workers: 1000000
                    service-time: 0s
                    calls: [servers]
                    call-timeout: 60s
                    balance: {by: choices, choices: {{Choices}}}
                workload:
                  - {name: users, target: front, rate: {{RatePerSecond}}/s, mix: {read: 100%}, timeout: 60s}
                """;
    }
}
