using System.Globalization;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Pipelines;

/// <summary>Checks the latency of an inference server that batches all waiting requests.</summary>
internal static class BatchedInference
{
    private const int WarmupSeconds = 5;

    /// <summary>A batch size limit that is never reached.</summary>
    private const int Unlimited = 100_000;

    /// <summary>The mean latency in milliseconds for each request rate.</summary>
    /// <remarks>
    /// The values come from the stationary distribution of the batch size, a Markov chain. From 400 requests
    /// per second, the paper's closed form is less than 1% higher.
    /// </remarks>
    private static readonly (int PerSecond, double Milliseconds)[] PublishedCases =
    [
        (200, 9.898),
        (400, 13.859),
        (600, 20.779),
        (800, 41.389),
    ];

    public static ControlledRow Row { get; } =
        new(
            "BATCH",
            "Poisson arrivals at a model that batches all waiting requests. A batch takes 5 ms plus 1 ms "
                + "per request.",
            "Inoue, \"Queueing Analysis of GPU-Based Inference Servers with Dynamic Batching: A Closed-Form "
                + "Characterization\", Performance Evaluation 147, 2021, sections 3 and 4",
            Measure,
            new NegativeControl(
                "The batch time does not grow with the batch size.",
                ("each: 1ms", "each: 0s")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        foreach ((int perSecond, double milliseconds) in PublishedCases)
        {
            yield return MeasureLatency(
                experiment,
                perSecond,
                milliseconds,
                experiment.Samples(200),
                experiment.Widen(Tolerance.Share(0.02))
            );
        }
    }

    private static KnownAnswer MeasureLatency(
        Experiment experiment,
        int perSecond,
        double published,
        int seconds,
        Tolerance tolerance
    ) =>
        experiment.RetryOnFailure(attempt =>
        {
            LabRun run = experiment.Run(Yaml(perSecond, seconds * attempt), (ulong)attempt);
            return new KnownAnswer(
                string.Create(CultureInfo.InvariantCulture, $"mean latency in ms at {perSecond}/s"),
                published,
                Estimate.MeanOfBatches([.. run.Latencies()]),
                tolerance
            );
        });

    private static string Yaml(int perSecond, int seconds) =>
        $$"""
            scenario: v1
            name: batched-inference
            duration: {{WarmupSeconds + seconds}}s
            warmup: {{WarmupSeconds}}s
            topology:
              regions: {lab: {nodes: [n1]} }
              links:
                - {within: [lab], latency: 0s}
            components:
              model: {kind: service, batch: {max: {{Unlimited}}, time: {base: 5ms, each: 1ms} } }
            workload:
              - {name: users, target: model, rate: {{perSecond}}/s, mix: {read: 100%}, timeout: 60s}
            """;
}
