namespace Simulation.Stores.Quorum;

/// <summary>The ring that all replicas of a store share, so that they learn of a change at the same instant.</summary>
/// <remarks>
/// During a move, reads use the current owners. A write also goes to the pending owners, and needs one more
/// acknowledgement for each, so it has its quorum on both rings. Source: Cassandra's ConsistencyLevel.blockForWrite.
/// </remarks>
internal sealed class RingView(PreferenceLists initial)
{
    public PreferenceLists Current { get; private set; } = initial;

    /// <summary>The ring after the move in progress or after a <see cref="FailedJoin"/>, or null.</summary>
    public PreferenceLists? Pending { get; private set; }

    /// <summary>The number of moves that have begun. A quorum counts only in the epoch of its request.</summary>
    public int Epoch { get; private set; }

    /// <summary>Returns the nodes that are gaining a key.</summary>
    public int[] PendingOwnersOf(string key) =>
        Pending is null ? [] : [.. Pending.OwnersOf(key).Except(Current.OwnersOf(key))];

    /// <summary>Returns the nodes that need a replica's late write, if it has lost the key or is losing it.</summary>
    public IEnumerable<int> SuccessorsOf(int replica, string key) =>
        Epoch == 0 || (Pending ?? Current).OwnersOf(key).Contains(replica)
            ? []
            : (Pending ?? Current).OwnersOf(key);

    public void BeginMove(PreferenceLists next)
    {
        Pending = next;
        Epoch++;
    }

    public void EndMove(bool isFinished)
    {
        Current = isFinished ? Pending! : Current;
        Pending = null;
    }
}
