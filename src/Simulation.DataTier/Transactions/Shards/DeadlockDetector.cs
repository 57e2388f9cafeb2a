using Simulation.Components.Products;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// Checks each waiting transaction once for a wait-for cycle, after a timeout. The delay saves work when most
/// waits are short, but deadlocked transactions and those behind them stay blocked until the check.
/// </summary>
/// <param name="timer">The timer for the next check.</param>
/// <param name="timeout">How long a transaction waits before it is checked.</param>
/// <remarks>
/// Source: PostgreSQL, src/backend/storage/lmgr/README, "The Deadlock Detection Algorithm".
/// </remarks>
internal sealed class DeadlockDetector(ProcessTimer timer, SimDuration timeout)
{
    private readonly Queue<WaitingStep> _waitingSteps = new();

    /// <summary>
    /// Creates a shard's detector, or returns null if the deadlock rule prevents deadlocks.
    /// </summary>
    public static DeadlockDetector? CreateIfEnabled(
        DatabaseOptions options,
        Func<string, ProcessTimer> createTimer
    ) =>
        options.Deadlock == DeadlockRule.Detect
            ? new DeadlockDetector(createTimer("deadlock"), options.DeadlockTimeout)
            : null;

    /// <summary>Schedules a check for a step that has started waiting.</summary>
    public void Watch(in WaitingStep step)
    {
        _waitingSteps.Enqueue(step);
        if (_waitingSteps.Count == 1)
        {
            timer.Set(timeout);
        }
    }

    /// <summary>Removes and returns the step that is due, and sets the timer for the next one.</summary>
    /// <param name="now">The time on the node's clock.</param>
    public WaitingStep TakeDue(SimTime now)
    {
        WaitingStep due = _waitingSteps.Dequeue();
        if (_waitingSteps.TryPeek(out WaitingStep next))
        {
            SimTime at = next.Since + timeout;
            timer.Set(at > now ? at - now : SimDuration.Zero);
        }

        return due;
    }

    /// <summary>Cancels all pending checks.</summary>
    public void Clear()
    {
        _waitingSteps.Clear();
        timer.Cancel();
    }

    /// <summary>
    /// Returns the transaction to abort, or null if the checked one is in no deadlock. With locks on index records, a
    /// blocked scan that has locked and written less gives way, as observed on MySQL 9.6.
    /// </summary>
    public static ActiveTransaction? FindVictim(ActiveTransaction transaction, IsolationLevel level)
    {
        static int WeightOf(ActiveTransaction one) => one.Writes.Count + one.ExclusiveKeys.Count;
        bool GivesWay(ActiveTransaction other) =>
            level.Locking is RowLocking.Records or RowLocking.RecordsAndAbsentKeys
            && other is { Cursor: not null, IsWaiting: true }
            && WeightOf(other) < WeightOf(transaction)
            && IsInCycle(other);
        return transaction.IsWaiting && IsInCycle(transaction)
            ? transaction.WaitsFor.Find(GivesWay) ?? transaction
            : null;
    }

    /// <summary>Returns whether a transaction is in a cycle of the wait-for graph.</summary>
    private static bool IsInCycle(ActiveTransaction transaction)
    {
        HashSet<ActiveTransaction> seen = new(ReferenceEqualityComparer.Instance);
        Stack<ActiveTransaction> open = new(transaction.WaitsFor);
        while (open.TryPop(out ActiveTransaction? other))
        {
            if (ReferenceEquals(other, transaction))
            {
                return true;
            }

            if (seen.Add(other))
            {
                foreach (ActiveTransaction next in other.WaitsFor)
                {
                    open.Push(next);
                }
            }
        }

        return false;
    }
}
