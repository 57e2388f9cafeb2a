using Simulation.Checkers.Durability;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Messaging;

/// <summary>
/// Checks that truncation to the high watermark loses an acknowledged record, and leader epochs do not.
/// </summary>
internal static class TruncatedRecords
{
    private static readonly SimTime CrashTime = SimTime.Zero + 20.Seconds;

    public static ControlledRow Row { get; } =
        new(
            "EPOCH",
            "A partition's leader crashes before its followers learn that the last record is committed, and "
                + "the next leader crashes right after its election: the acknowledged records that are lost.",
            "KIP-101, \"Alter Replication Protocol to use Leader Epoch rather than High Watermark for Truncation\", "
                + "scenario 1",
            experiment => [Measure(experiment, "watermark", 1), Measure(experiment, "leader-epoch", 0)],
            new NegativeControl(
                "The two truncation rules are swapped.",
                ("truncate-by: watermark", "truncate-by: leader-epoch"),
                ("truncate-by: leader-epoch", "truncate-by: watermark")
            )
        );

    private static KnownAnswer Measure(Experiment experiment, string truncateBy, int published)
    {
        LabRun run = experiment.Run(Yaml(truncateBy), seed: 1, Prepare);
        LostWritesResult lost = LostWrites.Find(
            run.Records[0].History,
            run.Records[0].Truth!,
            run.Records[0].LiveReplicas
        );
        return new KnownAnswer(
            $"lost with truncation by {truncateBy}",
            published,
            new Estimate(lost.Count, 0, lost.Acknowledged),
            Tolerance.Exactly
        );
    }

    private static void Prepare(World world)
    {
        world.At(CrashTime, () => world.Topology.Find("n1")!.Crash());
        for (SimTime time = CrashTime; time < CrashTime + 15.Seconds; time += 10.Milliseconds)
        {
            world.At(time, () => KillNext(world));
        }
    }

    /// <summary>Crashes the second leader before the distant third broker has fetched from it.</summary>
    private static void KillNext(World world)
    {
        bool isElected = world.Happenings.All.Any(one => one is { Node: "n2", Detail: "p0 epoch 1" });
        if (isElected && world.Topology.Find("n2")!.State == NodeState.Up)
        {
            world.Topology.Find("n2")!.Crash();
        }
    }

    private static string Yaml(string truncateBy) =>
        $$"""
            scenario: v1
            name: epoch
            duration: 60s
            topology:
              regions: {lab: {zones: [a, b, c, d, e], nodes: [n1, n2, n3, n4, n5]} }
              links:
                - {within: [lab], latency: 1ms}
                - {between: [b, c], latency: 1s}
            components:
              log: {kind: message-broker, replicas: 3, masters: 5, truncate-by: {{truncateBy}} }
            workload:
              - {name: writer, kind: messages, clients: {lab: 1}, target: log, rate: 10/s, arrival: constant}
            """;
}
