using System.Globalization;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Transactions;

/// <summary>
/// Checks how long two-phase commit participants hold their locks if the coordinator crashes between the
/// prepare phase and the delivery of its decision.
/// </summary>
internal static class BlockedParticipants
{
    /// <summary>The one-way message latency.</summary>
    private const double HopSeconds = 0.001;

    /// <summary>The fsync latency.</summary>
    private const double SyncSeconds = 0.1;

    /// <summary>The relative error of a latency histogram, which keeps three significant digits.</summary>
    private const double HistogramError = 0.001;

    /// <summary>The longest time until a prepared shard's status inquiry reaches the coordinator.</summary>
    private const double InquirySeconds = 0.052;

    public static ControlledRow Row { get; } =
        new(
            "2PC",
            "The two-phase commit coordinator crashes between prepare and decision: how long a conflicting "
                + "transaction is blocked.",
            "Skeen, \"Nonblocking Commit Protocols\", SIGMOD 1981, section 2; Gray and Lamport, \"Consensus on "
                + "Transaction Commit\", ACM TODS 31(1), 2006, section 3",
            Measure,
            new NegativeControl(
                "A prepared participant aborts on its own after a timeout.",
                ("planted: none", "planted: unilateral-abort")
            ),
            new NegativeControl(
                "A decision on the coordinator's disk is replicated instead, and the reverse.",
                ("decision-log: disk", "decision-log: raft"),
                ("decision-log: raft", "decision-log: disk"),
                ("commit: paxos-commit", "decision-log: disk")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun baseline = experiment.Run(Yaml("disk", crash: ""), seed: 1);
        Invariant.That(baseline.Metrics.Latency("database.in-doubt").Count == 4);
        foreach (int repair in (int[])[10, 60])
        {
            // Both shards have prepared, and the decision is being written when the node crashes. If the
            // write survives, the coordinator sends the decision after its restart.
            var decided = new Outage("decided", "disk", 11_150, repair, LosesUnsynced: false);
            yield return decided.MeasureBlockedTime(experiment, baseline, Tolerance.Within(1e-9));
            yield return decided.MeasureMinInDoubt(experiment, baseline);
            // If the write is lost, the shards learn the outcome from a status inquiry.
            var undecided = new Outage("undecided", "disk", 11_150, repair, LosesUnsynced: true);
            yield return undecided.MeasureBlockedTime(experiment, baseline, Tolerance.Within(InquirySeconds));
        }

        // If the shards' replicated logs hold the decision, the coordinator has no window between prepare and
        // decision, so it crashes during the prepare phase instead.
        LabRun replicated = experiment.Run(Yaml("raft", crash: ""), seed: 1);
        var outage = new Outage("replicated decision log", "raft", 11_100, 60, LosesUnsynced: true);
        yield return outage.MeasureBlockedTime(experiment, replicated, Tolerance.Within(TakeoverSeconds)) with
        {
            Published = 0,
        };

        // Paxos Commit with three acceptors per vote. One acceptor, possibly a leader, crashes as well. The
        // others elect a new leader and count the votes on the next inquiry.
        LabRun voting = experiment.Run(PaxosCommitYaml(faults: ""), seed: 1);
        LabRun faulty = experiment.Run(
            PaxosCommitYaml(
                "{id: crash, at: 11100ms, for: 60s, inject: crash, nodes: [n5]}, "
                    + "{id: acceptor, at: 11100ms, for: 60s, inject: crash, nodes: [n3]}"
            ),
            seed: 1
        );
        yield return new KnownAnswer(
            "blocked s, Paxos Commit (F=1), repair 60 s",
            0,
            Estimate.Certain(CompletionSeconds(faulty, 1) - CompletionSeconds(voting, 1)),
            Tolerance.Within(TakeoverSeconds)
        );
    }

    /// <summary>
    /// The time for an election, an inquiry and four log writes. None of these waits for the repair.
    /// </summary>
    private const double TakeoverSeconds = 1.5 + 4 * SyncSeconds;

    /// <summary>Returns the completion time in seconds of the first (0) or second (1) transaction.</summary>
    private static double CompletionSeconds(LabRun run, int transaction)
    {
        Operation operation = run.Records[0].History.Operations[transaction];
        return operation.Completed!.Value.Nanoseconds / 1e9;
    }

    /// <summary>
    /// Builds a scenario with shard 0 on n1 and shard 1 on n2. Both clients write to both shards at 11 s. The
    /// first client's coordinator is on n3, and it takes the locks first because the second client is far
    /// away.
    /// </summary>
    private static string Yaml(string log, string crash) =>
        Yaml("[n1, n2]", "n3", "n4", factor: 1, $"decision-log: {log}", crash);

    /// <summary>Builds the same scenario with three replicas per shard and Paxos Commit.</summary>
    private static string PaxosCommitYaml(string faults) =>
        Yaml("[n1, n2, n3, n4]", "n5", "n6", factor: 3, "commit: paxos-commit", faults);

    private static string Yaml(
        string shards,
        string coordinator,
        string far,
        int factor,
        string commit,
        string faults
    ) =>
        $$"""
            scenario: v1
            name: two-phase-commit
            duration: 200s
            topology:
              regions:
                shards: {nodes: {{shards}}, cloud: b}
                coordinator: {nodes: [{{coordinator}}], cloud: a}
                far: {nodes: [{{far}}], cloud: b}
              links:
                - {within: [shards, coordinator], latency: 1ms}
                - {between: [shards, coordinator], latency: 1ms}
                - {between: [shards, far], latency: 30ms}
            components:
              db:
                kind: database
                runs-on: [shards, coordinator]
                shards: 2
                placement: in-order
                replication: {factor: {{factor}} }
                isolation: strict-serializable
                disk: {fsync: 100ms}
                {{commit}}
                lock-timeout: 300s
                lease: 300s
                ask-after: 1ms
                planted: none
            workload:
              - name: writers
                kind: multi-register
                clients: {coordinator: 1, far: 1}
                target: db
                think: 11s
                lasts: 15s
                keys: {count: 3}
                min-txn-length: 3
                max-txn-length: 3
                mix: {write: 100%}
                timeout: 150s
            faults: [{{faults}}]
            """;

    /// <summary>A crash of the first transaction's coordinator.</summary>
    /// <param name="Decision">The name of the case.</param>
    /// <param name="Log">The value of <c>decision-log</c>.</param>
    /// <param name="AtMilliseconds">The time of the crash.</param>
    /// <param name="RepairSeconds">The downtime.</param>
    /// <param name="LosesUnsynced">Whether unsynced writes are lost.</param>
    private sealed record Outage(
        string Decision,
        string Log,
        int AtMilliseconds,
        int RepairSeconds,
        bool LosesUnsynced
    )
    {
        /// <summary>
        /// Compares the second transaction's extra wait with the time from the normal decision to the end of
        /// the repair.
        /// </summary>
        public KnownAnswer MeasureBlockedTime(Experiment experiment, LabRun baseline, Tolerance tolerance) =>
            new(
                FormatCaseName("blocked s"),
                RepairedSeconds - DecisionSentSeconds(baseline),
                Estimate.Certain(CompletionSeconds(Run(experiment), 1) - CompletionSeconds(baseline, 1)),
                tolerance
            );

        /// <summary>
        /// Measures the shorter of the two in-doubt times of the first transaction, from prepare until the
        /// decision is logged. It is the third of four samples, because the second transaction's participants
        /// are not blocked.
        /// </summary>
        public KnownAnswer MeasureMinInDoubt(Experiment experiment, LabRun baseline)
        {
            double prepared = DecisionSentSeconds(baseline) - SyncSeconds - HopSeconds;
            SimDuration third = Run(experiment).Metrics.Latency("database.in-doubt").Percentile(75);
            return new KnownAnswer(
                FormatCaseName("shortest in-doubt s"),
                RepairedSeconds + HopSeconds + SyncSeconds - prepared,
                Estimate.Certain(third.TotalSeconds),
                Tolerance.Share(HistogramError)
            );
        }

        private double RepairedSeconds => AtMilliseconds / 1e3 + RepairSeconds;

        /// <summary>
        /// Returns when the coordinator sends its decision, also to the client, in a run without faults.
        /// </summary>
        private static double DecisionSentSeconds(LabRun baseline) =>
            CompletionSeconds(baseline, 0) - HopSeconds;

        private string FormatCaseName(string what) =>
            string.Create(CultureInfo.InvariantCulture, $"{what}, {Decision}, repair {RepairSeconds} s");

        private LabRun Run(Experiment experiment) =>
            experiment.Run(
                Yaml(
                    Log,
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{{id: crash, at: {AtMilliseconds}ms, for: {RepairSeconds}s, inject: crash, "
                            + $"nodes: [n3], lose-unsynced: {(LosesUnsynced ? "true" : "false")}}}"
                    )
                ),
                seed: 1
            );
    }
}
