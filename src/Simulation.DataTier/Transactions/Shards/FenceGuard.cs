using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.DataTier.Sharding;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>Applies a shard's fences to transactions. Those that already use fenced keys may finish.</summary>
internal static class FenceGuard
{
    /// <summary>Returns whether a step may run, and otherwise asks its coordinator to route it again.</summary>
    /// <param name="self">The replica.</param>
    /// <param name="coordinator">The step's sender.</param>
    /// <param name="request">The step.</param>
    /// <param name="transaction">The step's transaction if it is open on this shard, and otherwise null.</param>
    public static bool Admit(
        ShardContext self,
        ProcessRef coordinator,
        ShardRequest.Execute request,
        ActiveTransaction? transaction
    )
    {
        ShardFences fences = self.State.Fences;
        if (self.Layout.Resharder is null || request.IsRefresh)
        {
            return true;
        }

        if (!self.State.IsOrderedByLog && fences.LacksImport(request.Route))
        {
            self.Send(coordinator, new ShardReply.NotLeading(request.Id, self.Shard, 0, null));
            return false;
        }

        bool isFenced = fences.Rejects(
            KeyOf(request),
            request.Route,
            LeavesNoState(self, request),
            isHolder: fences.IsUndecided && transaction is not null && Holds(transaction, fences.FencedKeys)
        );
        if (isFenced)
        {
            self.Send(
                coordinator,
                new ShardReply.Moved(request.Id, self.Shard, request.Index, request.Route)
            );
        }

        return !isFenced;
    }

    /// <summary>Records an admitted step's key. Returns false if it moved after the shard took the snapshot.</summary>
    public static bool TryUse(ShardContext self, ActiveTransaction transaction, ShardRequest.Execute request)
    {
        if (self.Layout.Resharder is null || request.IsRefresh)
        {
            return true;
        }

        long epoch = (request.Route ?? MapStamp.Initial).Epoch;
        if (transaction.UsedKeys is null)
        {
            (transaction.UsedKeys, transaction.FirstEpoch) = ([], epoch);
        }

        if (!LeavesNoState(self, request))
        {
            transaction.UsedKeys.Add(KeyOf(request));
        }

        return epoch == transaction.FirstEpoch
            || self.Options.Level.Reads != ReadRule.Snapshot
            || !self.State.Fences.HasMovedSince(KeyOf(request), transaction.FirstEpoch);
    }

    /// <summary>Returns a step's rows, or null while a fence waits for transactions.</summary>
    public static MovedRows? Export(ShardContext self, StepScheduler steps, MoveStep step) =>
        step.Action == MoveAction.Fence
        && self.Options.Planted != PlantedDatabaseBug.MoveWithoutWaiting
        && steps.ActiveTransactions.Any(transaction => Holds(transaction, step.Keys))
            ? null
            : self.State.Export(step, self.Shard, self.Clock.LatestTimestamp);

    private static bool Holds(ActiveTransaction transaction, Func<string, bool> keys) =>
        transaction.UsedKeys?.Exists(key => key is null || keys(key)) != false;

    /// <summary>
    /// Tests for a read that takes no lock, is never validated and does not advance the shard's clock.
    /// </summary>
    private static bool LeavesNoState(ShardContext self, ShardRequest.Execute request) =>
        self.State.IsOrderedByLog
        && request.Step.Function is TransactionFunction.Read or TransactionFunction.ReadRange
        && !request.Step.LocksRows
        && (request.IsReplicaRead || self.Options.Level.Reads == ReadRule.Committed);

    private static string? KeyOf(ShardRequest.Execute request) =>
        request.Step.Function == TransactionFunction.ReadRange ? null : request.Step.Key;
}
