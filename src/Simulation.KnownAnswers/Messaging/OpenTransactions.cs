using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Messaging;

/// <summary>Checks how long an abandoned Kafka transaction blocks read-committed consumers.</summary>
internal static class OpenTransactions
{
    private const int CrashCount = 10;

    public static ControlledRow Row { get; } =
        new(
            "OPEN",
            "One producer crashes during a transaction while another continues: how long a read-committed "
                + "consumer of their partition is blocked.",
            "Apache Kafka documentation, transaction.timeout.ms (60 s) and "
                + "transaction.abort.timed.out.transaction.cleanup.interval.ms (10 s)",
            Measure,
            new NegativeControl(
                "The transaction timeout is 30 s.",
                ("sends: 100", "sends: 100, timeout: 30s")
            ),
            new NegativeControl(
                "The transaction timeout is 75 s.",
                ("sends: 100", "sends: 100, timeout: 75s")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        double[] blocked =
        [
            .. Enumerable.Range(0, CrashCount).Select(starts => BlockedSeconds(experiment, starts)).Order(),
        ];
        yield return new KnownAnswer(
            "shortest block in s",
            60,
            Estimate.Quantile(blocked, 0),
            Tolerance.AtLeast
        );
        yield return new KnownAnswer(
            "longest block in s",
            71,
            Estimate.Quantile(blocked, 1),
            Tolerance.Below
        );
    }

    /// <summary>Returns the seconds from the first uncommitted record until the consumers resume.</summary>
    private static double BlockedSeconds(Experiment experiment, int starts)
    {
        // Each transaction takes 10 s, so the producer crashes in the middle of its third.
        SimTime crashTime = SimTime.Zero + (starts + 25).Seconds;
        LabRun run = experiment.Run(Yaml(starts), seed: 1, world => world.At(crashTime, () =>
            {
                Node[] clients = [.. world.Topology.Nodes.Where(node => node.IsClient)];
                clients[0].Crash();
            }));
        SimTime begun = run.OperationsOf(Functions.Send)
            .First(send => send.Outcome == Outcome.Lost && send.Invoked < crashTime)
            .Invoked;
        SimTime next = run.OperationsOf(Functions.Effect)
            .First(effect => effect.Invoked > crashTime + 10.Seconds)
            .Invoked;
        return (next - begun).TotalSeconds;
    }

    private static string Yaml(int starts) =>
        $$"""
            scenario: v1
            name: open
            duration: 130s
            topology:
              regions: {lab: {nodes: [n1, c1]} }
              links:
                - {within: [lab], latency: 100us}
            components:
              log: {kind: message-broker, runs-on: [n1]}
              group: {kind: consumers, of: log, runs-on: [c1], isolation: read-committed}
            workload:
              - name: writer
                kind: messages
                clients: {lab: 2}
                target: log
                rate: 20/s
                arrival: constant
                starts: {{starts}}s
                producer: {transaction: {sends: 100} }
            """;
}
