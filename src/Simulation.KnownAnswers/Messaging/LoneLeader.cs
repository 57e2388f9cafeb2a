using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Messaging;

/// <summary>Checks which records are lost when the only in-sync replica of a partition crashes.</summary>
internal static class LoneLeader
{
    private static readonly SimTime PartitionTime = SimTime.Zero + 20.Seconds;
    private static readonly SimTime CrashTime = SimTime.Zero + 90.Seconds;

    /// <summary>The partition whose replicas are on n4 and n5.</summary>
    private const string Partition = "p3";

    public static ControlledRow Row { get; } =
        new(
            "ISR",
            "A partition's leader loses contact with its follower, continues alone and crashes. Either "
                + "unclean election is on, or min.insync.replicas is 2.",
            "Kingsbury, \"Jepsen: Kafka\", 2013: either all records that the leader acknowledged alone are "
                + "lost, or it acknowledges none",
            Measure,
            // The leader restarts, because the last record stays above the high watermark with one in-sync replica.
            new NegativeControl(
                "The follower catches up before the leader crashes.",
                ("death, at: 90s", "death, at: 110s, for: 2s")
            ),
            new NegativeControl(
                "The two settings are swapped.",
                ("unclean-election: true", "min-in-sync: 2"),
                ("min-in-sync: 2", "unclean-election: true")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        (long lost, long alone) = CountLostAndAlone(experiment, "unclean-election: true");
        yield return CompareCount("lost, unclean election", alone, lost);
        yield return new KnownAnswer(
            "acknowledged by the leader alone, unclean election",
            1,
            Estimate.Certain(alone),
            Tolerance.AtLeast
        );
        (lost, alone) = CountLostAndAlone(experiment, "min-in-sync: 2");
        yield return CompareCount("lost, min-in-sync 2", 0, lost);
        yield return CompareCount("acknowledged by the leader alone, min-in-sync 2", 0, alone);
    }

    private static KnownAnswer CompareCount(string setting, long published, long simulated) =>
        new(setting, published, Estimate.Certain(simulated), Tolerance.Exactly);

    private static (long Lost, long Alone) CountLostAndAlone(Experiment experiment, string rule)
    {
        LabRun run = experiment.Run(Yaml(rule), seed: 1);
        LostWritesResult lost = LostWrites.Find(
            run.Records[0].History,
            run.Records[0].Truth!,
            run.Records[0].LiveReplicas
        );
        long alone = run.OperationsOf(Functions.Send)
            .Count(send =>
                send.Key == Partition
                && send.Outcome == Outcome.Succeeded
                && send.Invoked >= PartitionTime
                && send.Completed < CrashTime
            );
        return (lost.Count, alone);
    }

    private static string Yaml(string rule) =>
        $$"""
            scenario: v1
            name: isr
            duration: 120s
            topology:
              regions: {lab: {nodes: [n1, n2, n3, n4, n5]}, users: {} }
              links:
                - {within: [lab, users], latency: 1ms}
                - {between: [lab, users], latency: 1ms}
            components:
              log: {kind: message-broker, partitions: 4, replicas: 2, {{rule}} }
            workload:
              - {name: writer, kind: messages, clients: {users: 1}, target: log, rate: 20/s, arrival: constant}
            faults:
              - {id: cut, at: 20s, for: 70s, inject: partition, groups: [[n4], [n5]]}
              - {id: death, at: 90s, inject: crash, nodes: [n4]}
            """;
}
