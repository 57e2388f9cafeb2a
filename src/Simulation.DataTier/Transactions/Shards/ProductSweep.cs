using Simulation.Components.Products;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// A shard leader's periodic work for a product, whose transactions can stay open for long. It ends those that are too
/// old or are deadlocked across shards, and keeps the versions that the others read.
/// </summary>
internal sealed class ProductSweep(ShardContext self, StepScheduler steps, TransactionRules rules)
{
    private readonly SimDuration _lifetime = self.Options.Lifetime;
    private readonly bool _readsSnapshots = self.Options.Level.Reads == ReadRule.Snapshot;

    public void Run()
    {
        long oldest = long.MaxValue;
        foreach (ActiveTransaction transaction in steps.ActiveTransactions.ToArray())
        {
            // An abort can end other transactions too.
            if (transaction.Phase != TransactionPhase.Open || steps.Find(transaction.Id) is null)
            {
                continue;
            }

            oldest = Math.Min(oldest, transaction.SnapshotTimestamp);
            if (self.HasPassed(transaction.StartedAt, _lifetime))
            {
                self.Context.Announce(TransactionEvents.LeaseExpired, transaction.Id.ToString());
                steps.Abort(transaction, AbortReason.Lease);
            }
            else if (IsDeadlockVictim(transaction))
            {
                steps.Abort(transaction, AbortReason.Deadlock);
            }
        }

        if (_readsSnapshots)
        {
            self.State.Keys.OldestSnapshot = self.State.IsOrderedByLog
                ? oldest
                : self.Leaders.ExchangeOldestSnapshot(self.Shard, oldest);
        }
    }

    /// <summary>Checks a wait after twice the deadlock timeout, which is the default factor in Citus.</summary>
    private bool IsDeadlockVictim(ActiveTransaction transaction) =>
        rules.DetectsGlobalDeadlocks
        && self.Layout.ShardCount > 1
        && transaction.IsWaiting
        && self.HasPassed(transaction.LastActivityAt, self.Options.DeadlockTimeout * 2)
        && self.Leaders.IsDeadlockVictim(self.Context.Address, transaction);
}
