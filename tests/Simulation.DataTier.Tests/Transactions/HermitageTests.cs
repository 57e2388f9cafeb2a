using Simulation.DataTier.Transactions;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Transactions;

/// <summary>
/// Tests which anomalies each isolation level allows, using the interleavings of Kleppmann's Hermitage. The
/// anomalies are defined in Adya 1999 and Berenson et al. 1995.
/// </summary>
public sealed class HermitageTests
{
    private static readonly string[] Anomalies =
    [
        "G0",
        "G1a",
        "G1b",
        "G1c",
        "OTV",
        "PMP",
        "P4",
        "G-single",
        "G2-item",
        "G2",
    ];

    /// <summary>
    /// The expected anomalies for each database variant. An x means that the anomaly is possible.
    /// </summary>
    private static readonly (string Name, string Row)[] Rows =
    [
        ("read-uncommitted", ". x x x x x x x x x"),
        ("read-committed", ". . . . . x x x x x"),
        ("cursor-stability", ". . . . . x . x x x"),
        ("repeatable-read", ". . . . . x . . . x"),
        ("snapshot-isolation", ". . . . . . . . x x"),
        ("percolator", ". . . . . . . . x x"),
        ("serializable", ". . . . . . . . . ."),
        ("optimistic", ". . . . . . . . . ."),
        ("wait-die", ". . . . . . . . . ."),
        ("paxos-commit", ". . . . . . . . . ."),
        ("strict-serializable", ". . . . . . . . . ."),
        ("spanner", ". . . . . . . . . ."),
    ];

    /// <summary>
    /// The product and isolation level in the Hermitage table that each simulated level should match.
    /// </summary>
    private static readonly (string Name, string System, string Level)[] PublishedEquivalents =
    [
        ("read-uncommitted", "MySQL/InnoDB", "read uncommitted"),
        ("read-committed", "PostgreSQL", "read committed"),
        ("repeatable-read", "MS SQL Server", "repeatable read"),
        ("snapshot-isolation", "PostgreSQL", "repeatable read"),
        ("serializable", "PostgreSQL", "serializable"),
    ];

    public static TheoryData<string, string, bool> Cells
    {
        get
        {
            var cells = new TheoryData<string, string, bool>();
            foreach ((string name, string row) in Rows)
            {
                string[] marks = row.Split(' ');
                for (int column = 0; column < Anomalies.Length; column++)
                {
                    cells.Add(name, Anomalies[column], marks[column] == "x");
                }
            }

            return cells;
        }
    }

    [Theory]
    [MemberData(nameof(Cells))]
    public void Isolation_level_allows_exactly_its_expected_anomalies(
        string level,
        string anomaly,
        bool possible
    )
    {
        (bool happened, string states) = TryAnomaly(anomaly, OptionsOf(level, shards: 1));

        Assert.True(possible == happened, $"{anomaly} under {level}: {happened} ({states})");
    }

    [Theory]
    [MemberData(nameof(Cells))]
    public void Isolation_level_prevents_the_same_anomalies_across_shards(
        string level,
        string anomaly,
        bool possible
    )
    {
        (bool happened, string states) = TryAnomaly(anomaly, OptionsOf(level, shards: 3));

        // Without read locks or snapshots, a reader can see part of a cross-shard commit.
        bool mayBeTorn = anomaly == "OTV" && level is "read-committed";
        Assert.True(possible || mayBeTorn || !happened, $"{anomaly} under {level} ({states})");
    }

    [Fact]
    public void Expected_anomalies_match_the_published_Hermitage_table()
    {
        string[] lines = File.ReadAllLines(SharedHistories.Require("hermitage/isolation_truth_table.tsv"));
        string[] columns = lines[0].Split('\t');
        foreach ((string name, string system, string level) in PublishedEquivalents)
        {
            string[] published = lines
                .Select(line => line.Split('\t'))
                .First(cells =>
                    cells[0] == system && cells[1].StartsWith($"\"{level}\"", StringComparison.Ordinal)
                );
            string[] ours = Rows.First(row => row.Name == name).Row.Split(' ');
            for (int column = 0; column < Anomalies.Length; column++)
            {
                string cell = published[Array.IndexOf(columns, Anomalies[column])];

                // Hermitage's "some" means prevented for items but not for predicates. These tests use items.
                string expected = cell == "possible" ? "x" : ".";
                Assert.Equal((name, Anomalies[column], expected), (name, Anomalies[column], ours[column]));
            }
        }
    }

    internal static DatabaseOptions OptionsOf(string name, int shards)
    {
        var options = new DatabaseOptions { Isolation = name, Shards = shards };
        return name switch
        {
            "percolator" => options with
            {
                Isolation = "snapshot-isolation",
                Commit = CommitProtocol.Percolator,
            },
            "paxos-commit" => options with
            {
                Isolation = "serializable",
                Commit = CommitProtocol.PaxosCommit,
            },
            "optimistic" => options with
            {
                Isolation = "serializable",
                Concurrency = ConcurrencyControl.Optimistic,
            },
            "wait-die" => options with { Isolation = "serializable", Deadlock = DeadlockRule.WaitDie },
            "spanner" => options with
            {
                Isolation = "strict-serializable",
                Protocol = StrictProtocol.Spanner,
            },
            _ => options,
        };
    }

    private static (bool Happened, string States) TryAnomaly(string anomaly, DatabaseOptions options)
    {
        using Schedule run = Schedule.Run(options, StepsOf(anomaly));
        bool bothCommitted = run.Committed(1) && run.Committed(2);
        bool happened = anomaly switch
        {
            "G0" => run.Final() is [11, 22] or [12, 21],
            "G1a" or "G1b" => run.Committed(2) && run.Read(2).Contains(101),
            "G1c" => bothCommitted && run.Read(1).Contains(22) && run.Read(2).Contains(11),
            "OTV" => run.Committed(3) && IsTorn(run.Read(3)),
            "PMP" => run.Committed(1) && run.Scanned(1) is [{ Length: 2 }, { Length: 3 }],
            "P4" => bothCommitted && run.Read(1)[0] == 10 && run.Read(2)[0] == 10,
            "G-single" => run.Committed(1) && run.Read(1) is [10, 18],
            "G2-item" => bothCommitted && run.Read(1) is [10, 20] && run.Read(2) is [10, 20],
            "G2" => bothCommitted && run.Scanned(1)[0].Length == 2 && run.Scanned(2)[0].Length == 2,
            _ => throw new InvalidDataException(anomaly),
        };
        return (happened, run.States());
    }

    /// <summary>
    /// Returns whether the reader saw a transaction's write and later a value from before that transaction.
    /// </summary>
    private static bool IsTorn(long[] reads)
    {
        long[] first = [10, 11, 12];
        long[] second = [20, 19, 18];
        int seen = Array.IndexOf(first, reads[0]);
        int then = Array.IndexOf(second, reads[1]);
        int later = Array.IndexOf(second, reads[2]);
        int last = Array.IndexOf(first, reads[3]);
        return then < seen || later < then || last < Math.Max(seen, later);
    }

    private static string[] StepsOf(string anomaly) =>
        anomaly switch
        {
            "G0" => ["1 w k1 11", "2 w k1 12", "1 w k2 21", "1 commit", "2 w k2 22", "2 commit"],
            "G1a" => ["1 w k1 101", "2 r k1", "2 r k2", "1 abort", "2 r k1", "2 r k2", "2 commit"],
            "G1b" => ["1 w k1 101", "2 r k1", "1 w k1 11", "1 commit", "2 r k1", "2 commit"],
            "G1c" => ["1 w k1 11", "2 w k2 22", "1 r k2", "2 r k1", "1 commit", "2 commit"],
            "OTV" =>
            [
                "1 w k1 11",
                "1 w k2 19",
                "2 w k1 12",
                "1 commit",
                "3 r k1",
                "3 r k2",
                "2 w k2 18",
                "2 commit",
                "3 r k2",
                "3 r k1",
                "3 commit",
            ],
            "PMP" => ["1 scan", "2 w k3 30", "2 commit", "1 scan", "1 commit"],
            "P4" => ["1 r k1", "2 r k1", "1 w k1 11", "2 w k1 12", "1 commit", "2 commit"],
            "G-single" =>
            [
                "1 r k1",
                "1 r k9",
                "2 r k1",
                "2 r k2",
                "2 w k1 12",
                "2 w k2 18",
                "2 commit",
                "1 r k2",
                "1 commit",
            ],
            "G2-item" =>
            [
                "1 r k1",
                "1 r k2",
                "2 r k1",
                "2 r k2",
                "1 w k1 11",
                "2 w k2 21",
                "1 commit",
                "2 commit",
            ],
            "G2" => ["1 scan", "2 scan", "1 w k3 30", "2 w k4 42", "1 commit", "2 commit"],
            _ => throw new InvalidDataException(anomaly),
        };
}
