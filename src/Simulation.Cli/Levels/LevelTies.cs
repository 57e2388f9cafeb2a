using Simulation.Components.Transactions.Deployment;

namespace Simulation.Cli.Levels;

/// <summary>Finds the levels whose results are equal, and explains why.</summary>
internal static class LevelTies
{
    /// <summary>The relative difference up to which two values tie. It covers one step of the search.</summary>
    private const double Tolerance = 0.05;

    private static readonly string[] SingleReplicaReads =
    [
        "linearizable",
        "sequential",
        "bounded-staleness",
        "consistent-prefix",
        "causal",
        "session",
        "eventual",
        "read-one-write-all",
        "read-one-write-one",
    ];

    /// <summary>Returns why levels do the same work. The first entry that has both levels applies.</summary>
    private static (string[] Levels, string Reason)[] Reasons(bool chargesOperations) =>
        [
            (
                ["causal", "session", "eventual"],
                "Each answers from the nearest replica and sends a write once to every other replica. A client that "
                    + "stays with its replica never waits for dependencies, so the guarantees cost only bytes."
            ),
            (
                ["sequential", "bounded-staleness", "consistent-prefix"],
                "Each writes through the same Raft log and reads from the nearest replica. They differ only when that "
                    + "replica is behind, as in a partition."
            ),
            (
                ["linearizable", "leader-reads"],
                "A read takes the same round trips whether the client or its replica contacts the leader."
            ),
            chargesOperations
                ? (
                    ["linearizable", "sequential", "bounded-staleness", "consistent-prefix"],
                    "The same replicas serve the reads, and a read index costs no CPU time in the model. On real etcd, "
                        + "linearizable reads reach 76% to 90% of the rate of local reads."
                )
                : (
                    ["leader-reads", "quorum"],
                    "A read costs one message at a single leader, or three messages that three replicas share."
                ),
            (["quorum", "local-quorum"], "In one region, the local majority is the majority."),
            (
                ["causal", "session", "eventual", "read-one-write-one"],
                "Each acknowledges a write after one replica has synced it, and reads from one replica."
            ),
            (
                SingleReplicaReads,
                chargesOperations
                    ? "A read costs CPU time on one replica, and every replica applies every write. Waiting for "
                        + "more acknowledgements takes time, but no CPU."
                    : "Most operations are reads, which cost one replica about one message. Under load, many reads "
                        + "share a read index, and many writes share a batch."
            ),
            (
                ["strict-serializable", "repeatable-read"],
                "They differ only in range locks, and the workload has no range reads."
            ),
            (
                [.. Database.IsolationNames],
                chargesOperations
                    ? "Each step of a transaction costs the shard's leader the same at every level. Locks and "
                        + "validation cost no CPU time in the model, and conflicts are rare on this many keys, "
                        + "so the steps decide the capacity."
                    : "Each step of a transaction is a request to the shard's leader at every level. Conflicts are "
                        + "rare on this many keys, so these requests decide the capacity."
            ),
        ];

    /// <summary>Returns a paragraph for each group of levels that tie in all of some values.</summary>
    /// <param name="results">The levels to compare.</param>
    /// <param name="subject">The name of the values.</param>
    /// <param name="valuesOf">Returns the values of a level. A missing value ties with nothing.</param>
    public static IEnumerable<string> Explain(
        IReadOnlyList<LevelResult> results,
        string subject,
        Func<LevelResult, IEnumerable<double?>> valuesOf
    ) =>
        from one in results
        from other in results
        where one != other && valuesOf(one).Zip(valuesOf(other)).All(pair => AreTied(pair.First, pair.Second))
        group one.Setup.Level.Name by ReasonFor(one.Setup, other.Setup.Level) into tie
        select $"Tied in {subject}: {string.Join(", ", tie.Distinct(StringComparer.Ordinal))}. {tie.Key}";

    private static bool AreTied(double? one, double? other) =>
        one > 0 && one <= other * (1 + Tolerance) && other <= one * (1 + Tolerance);

    private static string ReasonFor(LevelSetup one, Level other) =>
        Array
            .Find(
                Reasons(one.ChargesOperations),
                entry => entry.Levels.Contains(one.Level.Name) && entry.Levels.Contains(other.Name)
            )
            .Reason
        ?? "Their protocols differ, so the tie may not hold for another topology or load.";
}
