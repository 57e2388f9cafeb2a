using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Messaging;

/// <summary>Checks the batch size and the delay that a producer's linger time causes.</summary>
internal static class LingeringBatches
{
    private const int DurationSeconds = 100;

    /// <summary>
    /// The mean number of records that arrive while a batch lingers: 1,000 per second for 5 ms.
    /// </summary>
    private const double ArrivalsPerLinger = 5;

    public static ControlledRow Row { get; } =
        new(
            "LINGER",
            "Poisson arrivals of 1,000 records per second, and a linger time of 5 ms: the batch size and "
                + "the mean wait.",
            "1 + l t records. The wait is t (1 + l t / 2) / (1 + l t), because the first record waits for t "
                + "and the others for t / 2 on average",
            Measure,
            new NegativeControl(
                "The linger time is 10 ms.",
                ("rate: 1000/s", "rate: 1000/s, producer: {linger: 10ms} ")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun run = experiment.Run(Yaml(experiment.Samples(DurationSeconds)), seed: 1);

        // Only lingering takes time, so the records that complete at the same instant form a batch.
        double[] batches =
        [
            .. run.Operations().GroupBy(send => send.Completed).Select(batch => (double)batch.Count()),
        ];
        yield return new KnownAnswer(
            "records per batch",
            1 + ArrivalsPerLinger,
            Estimate.Mean(batches),
            experiment.Widen(Tolerance.Share(0.02))
        );
        yield return new KnownAnswer(
            "mean wait in ms",
            5 * (1 + ArrivalsPerLinger / 2) / (1 + ArrivalsPerLinger),
            Estimate.MeanOfBatches([.. run.Latencies()]),
            experiment.Widen(Tolerance.Share(0.02))
        );
    }

    private static string Yaml(int seconds) =>
        $$"""
            scenario: v1
            name: linger
            duration: {{seconds + 5}}s
            warmup: 5s
            topology:
              regions: {lab: {nodes: [n1]} }
              links:
                - {within: [lab], latency: 0s}
            components:
              log: {kind: message-broker}
            workload:
              - {name: writer, kind: messages, clients: {lab: 1}, target: log, rate: 1000/s}
            """;
}
