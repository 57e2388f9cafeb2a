using Simulation.DataTier.Transactions.Deployment;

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

    /// <summary>Why levels do the same work. The first entry that has both levels applies.</summary>
    private static readonly (string[] Levels, string Reason)[] Reasons =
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
        (
            ["linearizable", "sequential", "bounded-staleness", "consistent-prefix"],
            "The same replicas serve the reads, and a read index costs no CPU time in the model. On real etcd, "
                + "linearizable reads reach 76% to 90% of the rate of local reads."
        ),
        (["quorum", "local-quorum"], "In one region, the local majority is the majority."),
        (
            ["causal", "session", "eventual", "read-one-write-one"],
            "Each acknowledges a write after one replica has synced it, and reads from one replica."
        ),
        (
            SingleReplicaReads,
            "A read costs CPU time on one replica, and every replica applies every write. Waiting for "
                + "more acknowledgements takes time, but no CPU."
        ),
        (
            ["strict-serializable", "repeatable-read"],
            "They differ only in range locks, and the workload has no range reads."
        ),
        (
            [.. Database.IsolationNames],
            "Each step of a transaction costs the shard's leader the same at every level. Locks and "
                + "validation cost no CPU time in the model, and conflicts are rare on this many keys, "
                + "so the steps decide the capacity."
        ),
    ];

    /// <summary>Returns one paragraph for each group of levels that tie for the same reason.</summary>
    public static string[] Explain(IReadOnlyList<LevelResult> results)
    {
        CostColumn[] latencies = [.. CostColumn.All.Where(column => column.Group is "read" or "write")];
        IEnumerable<Tie> inLatency = Find(results.Where(result => result.Costs.Count > 0), "latency", row =>
            latencies.Select(column => column.MeanOf(row))
        );
        IEnumerable<Tie> inCapacity = Find(results, "capacity at 95% reads", row =>
            [CapacityTables.UsualRate(row)]
        );
        int topologyCount = results.DistinctBy(result => result.Setup.Topology).Count();
        string Describe(IGrouping<string, Tie> subject) =>
            subject.Count() == topologyCount
                ? subject.Key
                : $"{subject.Key} ({string.Join(", ", subject.Select(tie => tie.Topology.Name))})";
        return
        [
            .. from tie in inLatency.Concat(inCapacity)
            group tie by (tie.Levels, tie.Reason) into same
            let subjects = same.GroupBy(tie => tie.Subject, StringComparer.Ordinal).Select(Describe)
            select $"Tied in {string.Join(" and ", subjects)}: {same.Key.Levels}. {same.Key.Reason}",
        ];
    }

    /// <summary>Returns the groups of levels of one family and topology that tie in all of some values.</summary>
    /// <param name="results">The levels to compare.</param>
    /// <param name="subject">The name of the values.</param>
    /// <param name="valuesOf">Returns the values of a level. A missing value ties with nothing.</param>
    private static IEnumerable<Tie> Find(
        IEnumerable<LevelResult> results,
        string subject,
        Func<LevelResult, IEnumerable<double?>> valuesOf
    ) =>
        from table in results.GroupBy(result => (result.Setup.Level.Family, result.Setup.Topology))
        from one in table
        from other in table
        where one != other && valuesOf(one).Zip(valuesOf(other)).All(pair => AreTied(pair.First, pair.Second))
        group one.Setup.Level.Name by (
            Table: table.Key,
            Reason: ReasonFor(one.Setup, other.Setup.Level)
        ) into names
        select new Tie(
            subject,
            names.Key.Table.Topology,
            string.Join(", ", names.Distinct(StringComparer.Ordinal)),
            names.Key.Reason
        );

    private static bool AreTied(double? one, double? other) =>
        one > 0 && one <= other * (1 + Tolerance) && other <= one * (1 + Tolerance);

    private static string ReasonFor(LevelSetup one, Level other) =>
        Array
            .Find(Reasons, entry =>
                entry.Levels.Contains(one.Level.Name) && entry.Levels.Contains(other.Name)
            )
            .Reason
        ?? "Their protocols differ, so the tie may not hold for another topology or load.";

    private sealed record Tie(string Subject, LevelTopology Topology, string Levels, string Reason);
}
