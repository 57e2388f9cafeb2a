using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>Executes the scans that have a limit, under the isolation level of <paramref name="steps"/>.</summary>
internal sealed partial class ScanExecution(
    StepExecution steps,
    ShardState state,
    LockTable locks,
    ProcessRef server
)
{
    /// <summary>
    /// Finds a scan's rows, and then runs an ordinary range read up to the last of them. The isolation level thus
    /// locks, awaits and validates exactly the keys that the result depends on.
    /// </summary>
    /// <param name="readRange">Attempts the range read.</param>
    public StepOutcome Scan(
        ActiveTransaction transaction,
        KeyScan scan,
        Func<TransactionStep, StepOutcome> readRange
    )
    {
        steps.TakeReadView(transaction);
        (ReadRule rule, long snapshot) = (steps.ReadRuleOf(transaction), transaction.SnapshotTimestamp);
        Value rows = scan.Read(
            server,
            (first, last) => CandidatesIn(transaction, new(first, last), rule),
            key => Peek(transaction, key, rule)
        );
        StepOutcome outcome = readRange(
            new(TransactionFunction.ReadRange, scan.First, Value.Of(scan.LastCoveredBy(rows)))
        );
        if (outcome is not StepOutcome.Done)
        {
            return outcome;
        }

        // The range read does not lock the preloaded rows.
        foreach (Value row in rule == ReadRule.ItemLocks ? rows.Items : [])
        {
            if (
                steps.Execute(transaction, new(TransactionFunction.Read, row.Items[0].AsText!, Value.Nil))
                is not StepOutcome.Done
                    and var blocked
            )
            {
                return blocked;
            }
        }

        // An uncertain version moves the snapshot, which may change the rows.
        return transaction.SnapshotTimestamp == snapshot
            ? new StepOutcome.Done(rows)
            : Scan(transaction, scan, readRange);
    }

    private IEnumerable<string> CandidatesIn(ActiveTransaction transaction, KeyRange range, ReadRule rule) =>
        KeyScan.Merge(
            state.Keys.Index.Enumerate(
                range,
                rule == ReadRule.Snapshot ? transaction.SnapshotTimestamp : long.MaxValue
            ),
            transaction
                .Writes.Select(write => write.Key)
                .Where(range.Contains)
                .Union(locks.ExclusiveKeysIn(range), StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
        );

    /// <summary>Returns what a read would return if it neither had to wait nor failed.</summary>
    private Value Peek(ActiveTransaction transaction, string key, ReadRule rule) =>
        transaction.FindWrite(key)
        ?? rule switch
        {
            ReadRule.Uncommitted => steps.ReadUncommitted(key).Result,
            ReadRule.Snapshot => state.Keys.VersionAt(key, transaction.SnapshotTimestamp)?.Value ?? Value.Nil,
            _ => state.Keys.LatestVersion(key).Value,
        };
}
