using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Transactions;

/// <summary>
/// Checks the completion rate and the number of compensations of sagas whose steps fail independently.
/// </summary>
internal static class SagaCompensations
{
    private const int SagaCount = 60_000;
    private const int RatePerSecond = 500;
    private const int StepCount = 5;

    /// <summary>0.9^5.</summary>
    private const double CompletionRate = 0.59049;

    /// <summary>The sum of k * 0.9^k * 0.1 for k from 1 to 4.</summary>
    private const double CompensationsMean = 0.73314;

    /// <summary>The same sum with k^2, minus the square of the mean.</summary>
    private const double CompensationsVariance = 1.58238;

    /// <summary>The standard normal quantile of a two-sided 99% interval.</summary>
    private const double ZScore99 = 2.5758;

    public static ControlledRow Row { get; } =
        new(
            "SAGA",
            "Sagas of 5 steps that each fail with probability 10%: the completion rate and the "
                + "compensations per saga.",
            "Independent steps (Garcia-Molina and Salem, SIGMOD 1987): 0.9^5, and the sum of k * 0.9^k * "
                + "0.1 for k from 1 to 4",
            Measure,
            new NegativeControl("Each step fails with probability 20%.", ("refuses: 10%", "refuses: 20%"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun run = experiment.Run(Yaml(experiment.Samples(SagaCount) / RatePerSecond), seed: 1);
        long committed = run.Metrics.Counts("checkout", "committed").Total;
        long ended = committed + run.Metrics.Counts("checkout", "undone").Total;
        yield return new KnownAnswer(
            "completion rate",
            CompletionRate,
            Estimate.Proportion(committed, ended),
            experiment.Widen(Tolerance.Share(0.02))
        );

        yield return new KnownAnswer(
            "compensations per saga",
            CompensationsMean,
            new Estimate(
                (double)run.Metrics.Counts("checkout", "undos").Total / ended,
                ZScore99 * Math.Sqrt(CompensationsVariance / ended),
                ended
            ),
            experiment.Widen(Tolerance.Share(0.02))
        );
    }

    private static string Yaml(int seconds) =>
        $$"""
            scenario: v1
            name: saga
            duration: {{seconds}}s
            topology:
              regions: {lab: {nodes: [n1]} }
            components:
              services: {kind: kv-store, protocol: raft}
              checkout:
                kind: saga
                replicas: 1
                audit: off
                steps: [{{string.Join(
                ", ",
                Enumerable.Repeat("{call: services, undo: true, refuses: 10%}", StepCount)
            )}}]
            workload:
              - name: buyers
                target: checkout
                rate: {{RatePerSecond}}/s
                mix: {read: 0%, write: 100%}
            """;
}
