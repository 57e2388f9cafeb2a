using Simulation.Components.Products;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Products;

/// <summary>The isolation levels and transaction timeouts of the database products.</summary>
/// <remarks>The tests compare the levels of PostgreSQL, MySQL and MongoDB with real servers.</remarks>
internal static class StoreTransactions
{
    private const string Snapshot = "snapshot-isolation";

    private static readonly ProductLevel ReadCommitted = new(
        "read-committed",
        "read-committed",
        "Each statement reads the latest commit. Writers wait for each other."
    )
    {
        Aliases = ["read-uncommitted"],
        Locking = RowLocking.VisibleRows,
    };

    private static readonly ProductLevel RepeatableRead = new(
        "repeatable-read",
        Snapshot,
        "One snapshot. A writer waits for the row, and fails if it has changed."
    )
    {
        Aliases = [Snapshot],
        Writes = SnapshotWrites.WaitThenFail,
        Locking = RowLocking.VisibleRows,
    };

    private static readonly ProductLevel RefreshedSnapshot = RepeatableRead with
    {
        Summary =
            "One snapshot, which moves past conflicting writes and those within 500 ms of clock uncertainty. "
            + "That fails if an earlier read has changed.",
        MaxClockOffset = 500.Milliseconds,
    };

    public static TransactionRules PostgreSql { get; } =
        new([
            ReadCommitted,
            RepeatableRead,
            RepeatableRead with
            {
                Name = "serializable",
                Aliases = [],
                Summary =
                    "Like repeatable-read, and two consecutive anti-dependencies abort a transaction (SSI).",
                Check = ReadCheck.AntiDependencies,
            },
        ])
        {
            DetectsGlobalDeadlocks = true,
        };

    /// <summary>Keepalives start after 300 s, and two probes follow 30 s apart.</summary>
    /// <remarks>Source: RDS User Guide, "Dead connection handling in PostgreSQL".</remarks>
    public static TransactionRules Amazon { get; } = PostgreSql with { KeepAliveTimeout = 360.Seconds };

    /// <summary>InnoDB, with the defaults of innodb_lock_wait_timeout and wait_timeout.</summary>
    public static TransactionRules MySql { get; } =
        new([
            new(
                "repeatable-read",
                Snapshot,
                "Plain reads use one snapshot, but writes and locking reads use the latest commit, "
                    + "so updates can be lost."
            )
            {
                Writes = SnapshotWrites.Wait,
                Locking = RowLocking.RecordsAndAbsentKeys,
            },
            new("read-uncommitted", "read-uncommitted", "Reads see uncommitted writes.")
            {
                Locking = RowLocking.Records,
            },
            ReadCommitted with
            {
                Aliases = [],
                Locking = RowLocking.Records,
            },
            new("serializable", "serializable", "Reads take shared locks.")
            {
                Locking = RowLocking.RecordsAndAbsentKeys,
            },
        ])
        {
            LockTimeout = 50.Seconds,
            IdleTimeout = 480.Minutes,
        };

    /// <summary>MongoDB, with the default of transactionLifetimeLimitSeconds.</summary>
    public static TransactionRules MongoDb { get; } =
        new([
            new(
                Snapshot,
                Snapshot,
                "One snapshot. A write fails at once if the document is locked or has changed."
            )
            {
                Writes = SnapshotWrites.Fail,
                Requirement =
                    "Across shards, this level needs the read concern snapshot. "
                    + "The default and majority read concerns allow read skew.",
                IsRequirementForShards = true,
                Locking = RowLocking.VisibleRows,
            },
        ])
        {
            Lifetime = 60.Seconds,
        };

    /// <summary>Source: Hermitage, cockroachdb.md; CockroachDB, pkg/kv/kvserver/uncertainty/doc.go.</summary>
    public static TransactionRules CockroachDb { get; } =
        new([
            RefreshedSnapshot with
            {
                Name = "serializable",
                Aliases = [],
                Summary =
                    "Like repeatable-read, and a writer's commit fails if one of its reads has changed.",
                Check = ReadCheck.AllReads,
            },
            ReadCommitted with
            {
                Aliases = [],
            },
            RefreshedSnapshot with
            {
                Requirement =
                    "This level needs sql.txn.repeatable_read_isolation.enabled. "
                    + "By default, version 24.3 runs it as serializable.",
            },
        ])
        {
            DetectsGlobalDeadlocks = true,
        };

    /// <summary>Source: Spanner, TransactionOptions and "Use SELECT FOR UPDATE in repeatable read isolation".</summary>
    public static TransactionRules Spanner { get; } =
        new([
            new(
                "strict-serializable",
                "strict-serializable",
                "Reads take shared locks, except in read-only transactions."
            )
            {
                Aliases = ["serializable"],
            },
            new(
                "repeatable-read",
                Snapshot,
                "One snapshot and no locks. The commit fails if a row that was written or read for update has changed."
            )
            {
                Aliases = [Snapshot],
                Check = ReadCheck.ReadsForUpdate,
            },
        ])
        {
            IdleTimeout = 10.Seconds,
            DetectsGlobalDeadlocks = true,
        };
}
