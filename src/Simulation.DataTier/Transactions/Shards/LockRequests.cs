using Simulation.Histories;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>Requests locks under the deadlock rule. Each method returns null if the lock was granted.</summary>
/// <param name="wound">Aborts an open transaction in favour of an older one.</param>
/// <remarks>
/// Source: Rosenkrantz, Stearns, Lewis, "System Level Concurrency Control for Distributed Database Systems",
/// TODS 1978, for wound-wait and wait-die.
/// </remarks>
internal sealed class LockRequests(DatabaseOptions options, LockTable locks, Action<ActiveTransaction> wound)
{
    private readonly List<ActiveTransaction> _conflicts = [];

    public StepOutcome? LockRange(ActiveTransaction transaction, KeyRange range)
    {
        _conflicts.Clear();
        locks.AddConflictsOfRange(transaction, range, _conflicts);
        if (ResolveConflicts(transaction) is { } blocked)
        {
            return blocked;
        }

        locks.AcquireRange(transaction, range);
        return null;
    }

    public StepOutcome? LockShared(ActiveTransaction transaction, string key)
    {
        _conflicts.Clear();
        locks.AddConflictsOfShared(transaction, key, _conflicts);
        if (ResolveConflicts(transaction) is { } blocked)
        {
            return blocked;
        }

        locks.AcquireShared(transaction, key);
        return null;
    }

    public StepOutcome? LockExclusive(ActiveTransaction transaction, string key)
    {
        _conflicts.Clear();
        locks.AddConflictsOfExclusive(transaction, key, _conflicts);
        if (ResolveConflicts(transaction) is { } blocked)
        {
            return blocked;
        }

        locks.AcquireExclusive(transaction, key);
        return null;
    }

    /// <summary>
    /// Resolves the lock conflicts by wounding, waiting or aborting. Returns null if the lock can be granted.
    /// Waiting for a committing transaction is always safe, because it waits for no locks.
    /// </summary>
    private StepOutcome? ResolveConflicts(ActiveTransaction transaction)
    {
        if (options.Deadlock == DeadlockRule.Detect)
        {
            return WaitForAll(transaction);
        }

        bool waits = false;
        foreach (ActiveTransaction other in _conflicts)
        {
            bool isOlder = transaction.Start.IsOlderThan(other.Start);
            if (other.Phase != TransactionPhase.Open)
            {
                other.HasBlockedOthers = true;
                waits = true;
            }
            else if (options.Deadlock == DeadlockRule.WaitDie)
            {
                if (!isOlder)
                {
                    return new StepOutcome.Fails(AbortReason.Deadlock);
                }

                waits = true;
            }
            else if (isOlder)
            {
                wound(other);
            }
            else
            {
                waits = true;
            }
        }

        return waits ? StepOutcome.Waiting : null;
    }

    /// <summary>
    /// Waits for all conflicting transactions. The deadlock detector finds any cycle later.
    /// </summary>
    private StepOutcome? WaitForAll(ActiveTransaction transaction)
    {
        transaction.WaitsFor.Clear();
        transaction.WaitsFor.AddRange(_conflicts);
        foreach (ActiveTransaction other in _conflicts)
        {
            other.HasBlockedOthers |= other.Phase != TransactionPhase.Open;
        }

        return _conflicts.Count > 0 ? StepOutcome.Waiting : null;
    }
}
