using Simulation.Components.Transactions;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>Blocked steps in retry order.</summary>
/// <param name="request">The lock request that all steps make, or null if they wait for different things.</param>
internal sealed class WaitQueue((string Key, TransactionFunction Function)? request)
{
    public (string Key, TransactionFunction Function)? Request => request;

    public LinkedList<Waiter> Waiters { get; } = new();

    /// <summary>The next step of the current retry pass, or null if none is left.</summary>
    public LinkedListNode<Waiter>? Next { get; set; }

    /// <summary>The last pass that skipped the steps under deadlock detection, and who then held the lock.</summary>
    public (long Pass, ActiveTransaction Holder)? LastSkip { get; set; }
}

/// <summary>A step in its queue.</summary>
/// <param name="Number">The position in the shard's arrival order.</param>
internal sealed record Waiter(WaitingStep Step, long Number, WaitQueue Queue);
