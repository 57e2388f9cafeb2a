using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;
using Simulation.Measurement.Facts;

namespace Simulation.KnownAnswers.Replication;

/// <summary>
/// Checks which acknowledged writes a failover loses, with asynchronous replication and with Raft.
/// </summary>
internal static class FailoverLosses
{
    private static readonly SimTime PartitionTime = SimTime.Zero + 20.Seconds;
    private static readonly SimTime HealTime = SimTime.Zero + 60.Seconds;

    public static ControlledRow Row { get; } =
        new(
            "LOSSES",
            "Five replicas. A partition separates the primary and one backup from the majority, which "
                + "elects a new primary: the acknowledged writes that are lost.",
            "Kingsbury, \"Jepsen: Redis\", 2013: all writes acknowledged by the minority are lost (56% in "
                + "that test). Ongaro and Ousterhout, \"In Search of an Understandable Consensus Algorithm\", "
                + "USENIX ATC 2014: Raft loses none",
            Measure,
            new NegativeControl(
                "The backups never take over.",
                ("mode: async", "mode: async, election-timeout: 100s")
            ),
            new NegativeControl(
                "The primary replicates synchronously, and the Raft store asynchronously.",
                ("mode: async", "mode: sync"),
                ("protocol: raft", "protocol: primary-backup, primary-backup: {mode: async}")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        Tally store = TallyRuns(
            experiment,
            experiment.Samples(20),
            "protocol: primary-backup, primary-backup: {mode: async}"
        );
        yield return new KnownAnswer(
            "fraction of acknowledged writes lost, primary-backup",
            (double)store.AcknowledgedByMinority / store.Acknowledged,
            new Estimate((double)store.Lost / store.Acknowledged, double.NaN, store.Acknowledged),
            Tolerance.Share(0.02)
        );
        yield return MinorityAcknowledged("primary-backup", store, 1, Tolerance.Share(0.02));
        Tally raft = TallyRuns(experiment, experiment.Samples(20), "protocol: raft");
        yield return new KnownAnswer(
            "acknowledged writes lost, raft",
            0,
            new Estimate(raft.Lost, 0, raft.Acknowledged),
            Tolerance.Exactly
        );
        yield return MinorityAcknowledged("raft", raft, 0, Tolerance.Exactly);
    }

    private static KnownAnswer MinorityAcknowledged(
        string protocol,
        Tally tally,
        double published,
        Tolerance tolerance
    ) =>
        new(
            $"fraction of the minority's writes acknowledged, {protocol}",
            published,
            Estimate.Proportion(tally.AcknowledgedByMinority, tally.SentByMinority),
            tolerance
        );

    private static Tally TallyRuns(Experiment experiment, int runs, string protocol)
    {
        var sum = new Tally(0, 0, 0, 0);
        for (int seed = 1; seed <= runs; seed++)
        {
            WorkloadRecord record = experiment.Run(Yaml(protocol), (ulong)seed).Records[0];
            LostWritesResult lost = LostWrites.Find(record.History, record.Truth!, record.LiveReplicas);
            Operation[] fromMinority =
            [
                .. record.History.Operations.Where(operation => IsFromMinority(record, operation)),
            ];
            sum = new Tally(
                sum.Acknowledged + lost.Acknowledged,
                sum.Lost + lost.Count,
                sum.SentByMinority + fromMinority.Length,
                sum.AcknowledgedByMinority
                    + fromMinority.Count(operation => operation.Outcome == Outcome.Succeeded)
            );
        }

        return sum;
    }

    /// <summary>
    /// Tests whether a minority-side client started and completed the operation during the partition. An
    /// earlier operation may have been replicated in time.
    /// </summary>
    private static bool IsFromMinority(WorkloadRecord record, Operation operation) =>
        operation.Invoked >= PartitionTime
        && operation.Completed < HealTime
        && record.RegionOfProcess[operation.Process] == "minority";

    private static string Yaml(string protocol) =>
        $$"""
            scenario: v1
            name: losses
            duration: 80s
            topology:
              regions:
                minority: {nodes: [n1, n2]}
                majority: {nodes: [n3, n4, n5]}
              links:
                - {within: [minority, majority], latency: 200us}
                - {between: [minority, majority], latency: 1ms}
            components:
              store: {kind: kv-store, {{protocol}} }
            workload:
              - name: writers
                clients: {minority: 5, majority: 5}
                target: store
                rate: 200/s
                keys: {count: 100}
                mix: {write: 100%}
            faults:
              - {id: cut, at: 20s, for: 40s, inject: partition, groups: [[minority], [majority]]}
            """;

    /// <summary>
    /// Write counts over several runs: in total, and from the minority side during the partition.
    /// </summary>
    private readonly record struct Tally(
        long Acknowledged,
        long Lost,
        long SentByMinority,
        long AcknowledgedByMinority
    );
}
