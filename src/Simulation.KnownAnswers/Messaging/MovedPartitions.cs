using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Messaging;

/// <summary>Checks how many partitions a rebalance revokes when a consumer joins a group.</summary>
internal static class MovedPartitions
{
    private static readonly SimTime JoinTime = SimTime.Zero + 30.Seconds;

    public static ControlledRow Row { get; } =
        new(
            "MOVED",
            "Three consumers share 12 partitions, and a fourth joins: the partitions that are revoked "
                + "during the rebalance.",
            "KIP-429, \"Kafka Consumer Incremental Rebalance Protocol\": all with the eager protocol, and "
                + "only those that move with the cooperative one",
            experiment => [Measure(experiment, "range", 12), Measure(experiment, "cooperative-sticky", 3)],
            new NegativeControl(
                "The two assignors are swapped.",
                ("assign: range", "assign: cooperative-sticky"),
                ("assign: cooperative-sticky", "assign: range")
            )
        );

    private static KnownAnswer Measure(Experiment experiment, string assign, int published)
    {
        LabRun run = experiment.Run(Yaml(assign), seed: 1, world =>
        {
            world.At(SimTime.Zero + 1.Milliseconds, () => world.Topology.Find("c4")!.Crash());
            world.At(JoinTime, () => world.Topology.Find("c4")!.Restart());
        });
        return new KnownAnswer(
            $"revoked with assignor {assign}",
            published,
            Estimate.Certain(run.FindLevelSeries("group", "ownerless").PeakIn(JoinTime, run.End)),
            Tolerance.Exactly
        );
    }

    private static string Yaml(string assign) =>
        $$"""
            scenario: v1
            name: moved
            duration: 60s
            topology:
              regions: {lab: {nodes: [n1, c1, c2, c3, c4]} }
              links:
                - {within: [lab], latency: 100us}
            components:
              log: {kind: message-broker, runs-on: [n1], partitions: 12}
              group: {kind: consumers, of: log, runs-on: [c1, c2, c3, c4], members: 4, assign: {{assign}} }
            workload:
              - {name: writer, kind: messages, clients: {lab: 1}, target: log, rate: 10/s}
            """;
}
