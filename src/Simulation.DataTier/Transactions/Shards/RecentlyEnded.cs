using Simulation.Components.Transactions;
using Simulation.Histories;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// The transactions that recently ended on a shard. It prevents a delayed or duplicate request from reopening
/// one that would then never end.
/// </summary>
internal sealed class RecentlyEnded
{
    private const int CountMax = 4_096;

    private readonly Dictionary<TransactionId, string?> _abortReasons = [];
    private readonly Queue<TransactionId> _insertionOrder = new();

    public bool Contains(TransactionId id) => _abortReasons.ContainsKey(id);

    /// <summary>
    /// Returns why a transaction is not active. This replica may have aborted it while its next request was under
    /// way. Otherwise, it was lost with an earlier leader.
    /// </summary>
    public string WhyInactive(TransactionId id) =>
        _abortReasons.GetValueOrDefault(id) ?? AbortReason.LeaderChanged;

    /// <summary>Records an ended transaction, and evicts the oldest if the limit is exceeded.</summary>
    public void Add(TransactionId id, string? abortReason = null)
    {
        if (!_abortReasons.TryAdd(id, abortReason))
        {
            return;
        }

        _insertionOrder.Enqueue(id);
        if (_insertionOrder.Count > CountMax)
        {
            _abortReasons.Remove(_insertionOrder.Dequeue());
        }
    }
}
