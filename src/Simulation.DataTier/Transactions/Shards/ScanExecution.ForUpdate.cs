using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;

namespace Simulation.DataTier.Transactions.Shards;

/// <content>Scans with <c>FOR UPDATE</c>. The tests compare them with real PostgreSQL and MySQL.</content>
internal sealed partial class ScanExecution
{
    /// <summary>Locks a scan's rows in key order, and keeps those locks while it waits for the next one.</summary>
    /// <param name="run">Attempts a step.</param>
    public StepOutcome ScanForUpdate(
        ActiveTransaction transaction,
        KeyScan scan,
        Func<TransactionStep, StepOutcome> run
    ) =>
        steps.Isolation switch
        {
            { Locking: RowLocking.Records or RowLocking.RecordsAndAbsentKeys } => LockIndexRecords(
                transaction,
                scan,
                run
            ),
            { Locking: RowLocking.VisibleRows, Reads: ReadRule.Committed } => LockRowsOfStatement(
                transaction,
                scan,
                run
            ),
            _ => LockThenScan(transaction, scan, run),
        };

    /// <summary>Returns an inclusive upper bound for the keys before a key.</summary>
    private static string Before(string key) =>
        key[^1] == '\0' ? key[..^1] : $"{key[..^1]}{(char)(key[^1] - 1)}{char.MaxValue}";

    /// <summary>Locks the latest rows. A lock on the gaps before them blocks inserts, but no other scan.</summary>
    private StepOutcome LockIndexRecords(
        ActiveTransaction transaction,
        KeyScan scan,
        Func<TransactionStep, StepOutcome> run
    )
    {
        ScanCursor cursor = transaction.Cursor ??= new(scan.First, visibleAt: null);
        StepOutcome outcome = LockRows(transaction, scan, cursor, run);
        if (steps.Isolation.Locking == RowLocking.RecordsAndAbsentKeys)
        {
            string last = outcome is StepOutcome.Done done
                ? scan.LastCoveredBy(done.Result)
                : Before(cursor.Key);
            locks.AcquireRange(transaction, new(scan.First, last));
        }

        return outcome;
    }

    /// <summary>Locks the latest versions of the rows that existed when the statement began.</summary>
    private StepOutcome LockRowsOfStatement(
        ActiveTransaction transaction,
        KeyScan scan,
        Func<TransactionStep, StepOutcome> run
    )
    {
        // The plain scan waits for prepared inserts, which may have been acknowledged.
        if (
            transaction.Cursor is null
            && Scan(transaction, scan, run) is not StepOutcome.Done and var blocked
        )
        {
            return blocked;
        }

        return LockRows(transaction, scan, transaction.Cursor ??= new(scan.First, state.LastTimestamp), run);
    }

    /// <summary>Locks the rows that a plain scan finds. Each attempt starts at the first key.</summary>
    private StepOutcome LockThenScan(
        ActiveTransaction transaction,
        KeyScan scan,
        Func<TransactionStep, StepOutcome> run
    )
    {
        long snapshot = transaction.SnapshotTimestamp;
        StepOutcome outcome = LockRows(transaction, scan, new(scan.First, visibleAt: null), run);
        outcome = outcome is StepOutcome.Done ? Scan(transaction, scan, run) : outcome;
        if (outcome is not StepOutcome.Done done)
        {
            return outcome;
        }

        if (steps.Isolation.Check == ReadCheck.ReadsForUpdate)
        {
            transaction.SnapshotReads.Add(new(scan.First, scan.LastCoveredBy(done.Result)));
        }

        return transaction.SnapshotTimestamp == snapshot ? done : LockThenScan(transaction, scan, run);
    }

    private StepOutcome LockRows(
        ActiveTransaction transaction,
        KeyScan scan,
        ScanCursor cursor,
        Func<TransactionStep, StepOutcome> run
    )
    {
        ReadRule rule = transaction.Cursor is null ? steps.ReadRuleOf(transaction) : ReadRule.Committed;
        IEnumerable<string> keys = (scan with { First = cursor.Key })
            .Keys(server, (first, last) => CandidatesIn(transaction, new(first, last), rule))
            .TakeWhile(_ => cursor.Rows.Count < scan.Limit)
            .Where(key => transaction.FindWrite(key) is not null || !WasAbsent(key, cursor.VisibleAt));
        foreach (string key in keys)
        {
            cursor.Key = key;
            StepOutcome outcome =
                locks.WriterOf(key) == transaction
                    ? steps.ReadUncommitted(key)
                    : run(new(TransactionFunction.SelectForUpdate, key, Value.Nil));
            if (outcome is not StepOutcome.Done done)
            {
                return outcome;
            }

            if (KeyScan.RowOf(server, key, done.Result) is { IsNil: false } row)
            {
                cursor.Rows.Add(row);
            }
        }

        return new StepOutcome.Done(Value.Of([.. cursor.Rows]));
    }

    private bool WasAbsent(string key, long? timestamp) =>
        timestamp is not null
        && state.Keys.VersionAt(key, timestamp.Value) is { } version
        && KeyScan.RowOf(server, key, version.Value).IsNil;
}

/// <summary>The progress of a scan that locks its rows.</summary>
internal sealed class ScanCursor(string first, long? visibleAt)
{
    /// <summary>The key at which the scan continues after a wait.</summary>
    public string Key { get; set; } = first;

    /// <summary>The timestamp after which inserted rows are skipped, or null to skip none.</summary>
    public long? VisibleAt => visibleAt;

    public List<Value> Rows { get; } = [];
}
