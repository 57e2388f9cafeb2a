using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Messaging;

/// <summary>Checks how many records are processed twice after a consumer crash.</summary>
internal static class DuplicateProcessing
{
    private const int CrashCount = 50;
    private const int RatePerSecond = 100;
    private static readonly SimDuration CommitInterval = 5.Seconds;

    public static ControlledRow Row { get; } =
        new(
            "AGAIN",
            "A consumer of 100 records per second crashes and restarts: the records that are processed "
                + "twice, if it commits every 5 s and if it commits before processing.",
            "Apache Kafka documentation, \"Message Delivery Semantics\": all records since the last commit, "
                + "which is 0 to 5 s old; none if it commits first",
            Measure,
            new NegativeControl(
                "The two commit modes are swapped.",
                ("commit: auto", "commit: before"),
                ("commit: before", "commit: auto")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        int crashes = experiment.Samples(CrashCount);
        double[] auto =
        [
            .. Enumerable
                .Range(0, crashes)
                .Select(crash => CountDuplicates(experiment, "auto", crash, crashes)),
        ];
        yield return new KnownAnswer(
            "mean, commit every 5 s",
            CommitInterval.TotalSeconds * RatePerSecond / 2,
            Estimate.Mean(auto),
            experiment.Widen(Tolerance.Share(0.03))
        );
        yield return new KnownAnswer(
            "maximum, commit every 5 s",
            CommitInterval.TotalSeconds * RatePerSecond,
            Estimate.Quantile([.. auto.Order()], 1),
            // The last of n crashes happens 1/(2n) of the interval before the commit.
            Tolerance.Share(0.01 + 0.5 / crashes)
        );
        yield return new KnownAnswer(
            "maximum, commit before processing",
            0,
            Estimate.Certain(
                Enumerable.Range(0, 10).Max(crash => CountDuplicates(experiment, "before", crash, 10))
            ),
            Tolerance.Exactly
        );
    }

    /// <summary>
    /// Counts the records processed twice after a crash at one of several times spread evenly between two
    /// commits.
    /// </summary>
    private static double CountDuplicates(Experiment experiment, string commit, int crash, int crashes)
    {
        SimTime crashTime = SimTime.Zero + 30.Seconds + CommitInterval * (2 * crash + 1) / (2 * crashes);
        LabRun run = experiment.Run(Yaml(commit), seed: 1, world =>
        {
            world.At(crashTime, () => world.Topology.Find("c1")!.Crash());
            world.At(crashTime + 1.Seconds, () => world.Topology.Find("c1")!.Restart());
        });
        return run.OperationsOf(Functions.Effect)
            .GroupBy(effect => effect.Argument.ToString())
            .Count(record => record.Count() > 1);
    }

    private static string Yaml(string commit) =>
        $$"""
            scenario: v1
            name: again
            duration: 60s
            topology:
              regions: {lab: {nodes: [n1, c1]} }
              links:
                - {within: [lab], latency: 100us}
            components:
              log: {kind: message-broker, runs-on: [n1]}
              group: {kind: consumers, of: log, runs-on: [c1], commit: {{commit}}, session: 10s}
            workload:
              - name: writer
                kind: messages
                clients: {lab: 1}
                target: log
                rate: {{RatePerSecond}}/s
                arrival: constant
            """;
}
