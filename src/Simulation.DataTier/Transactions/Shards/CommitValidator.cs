using Simulation.Components.Products;
using Simulation.DataTier.Sharding;
using Simulation.Histories;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// The commit-time conflict checks for snapshot isolation and optimistic concurrency control.
/// </summary>
/// <param name="options">The database options.</param>
/// <param name="state">The committed values.</param>
/// <param name="locks">The shard's locks.</param>
internal sealed class CommitValidator(DatabaseOptions options, ShardState state, LockTable locks)
{
    private readonly IsolationLevel _isolation = options.Level;
    private readonly List<ActiveTransaction> _conflicts = [];

    /// <summary>
    /// Checks a transaction for conflicts, then locks its read and write sets until it ends. Returns the
    /// abort reason, or null if it may commit.
    /// </summary>
    /// <remarks>
    /// Source: Berenson et al., SIGMOD 1995, section 4.2, first committer wins; Kung and Robinson, "On
    /// Optimistic Methods for Concurrency Control", TODS 1981, section 4, backward validation.
    /// </remarks>
    public string? Check(ActiveTransaction transaction)
    {
        bool checksSnapshot = _isolation.Check is ReadCheck.AllReads or ReadCheck.ReadsForUpdate;
        if (_isolation.LocksWrites && !checksSnapshot)
        {
            return null;
        }

        foreach (KeyWrite write in transaction.Writes)
        {
            bool isLockedByOther =
                locks.WriterOf(write.Key) is { } writer && !ReferenceEquals(writer, transaction);
            if (
                isLockedByOther
                || (_isolation.Reads == ReadRule.Snapshot && IsOverwritten(transaction, write.Key))
            )
            {
                return AbortReason.WriteConflict;
            }
        }

        if (
            (_isolation.Reads == ReadRule.Validated && !IsReadSetCurrent(transaction))
            || (checksSnapshot && !TryLockSnapshotReads(transaction))
        )
        {
            return AbortReason.ReadConflict;
        }

        foreach (KeyWrite write in transaction.Writes)
        {
            _conflicts.Clear();
            locks.AddConflictsOfExclusive(transaction, write.Key, _conflicts);
            if (_conflicts.Count > 0)
            {
                return AbortReason.ReadConflict;
            }
        }

        LockReadAndWriteSets(transaction);
        return null;
    }

    /// <summary>
    /// Locks what the transaction read, unless that has changed. An open writer commits later, so it is ignored.
    /// </summary>
    private bool TryLockSnapshotReads(ActiveTransaction transaction)
    {
        foreach (KeyRange range in transaction.SnapshotReads)
        {
            if (
                locks.CommittingWriterIn(range, long.MaxValue) is not null
                || state.Keys.HasChanged(range, transaction.SnapshotTimestamp, long.MaxValue)
            )
            {
                return false;
            }

            locks.AcquireRange(transaction, range);
        }

        return true;
    }

    private bool IsOverwritten(ActiveTransaction transaction, string key) =>
        options.Planted != PlantedDatabaseBug.LostUpdate
        && state.Keys.LatestVersion(key).Timestamp > transaction.SnapshotTimestamp;

    private void LockReadAndWriteSets(ActiveTransaction transaction)
    {
        foreach (KeyWrite write in transaction.Writes)
        {
            locks.AcquireExclusive(transaction, write.Key);
        }

        foreach (KeyRead read in transaction.Reads)
        {
            locks.AcquireShared(transaction, read.Key);
        }

        foreach ((KeyRange range, _, _) in transaction.RangeReads)
        {
            locks.AcquireRange(transaction, range);
        }
    }

    private bool IsReadSetCurrent(ActiveTransaction transaction)
    {
        foreach (KeyRead read in transaction.Reads)
        {
            _conflicts.Clear();
            locks.AddConflictsOfShared(transaction, read.Key, _conflicts);
            if (_conflicts.Count > 0 || state.Keys.LatestVersion(read.Key).Timestamp != read.Timestamp)
            {
                return false;
            }
        }

        foreach ((KeyRange range, IReadOnlyList<KeyRead> found, int deletionCount) in transaction.RangeReads)
        {
            _conflicts.Clear();
            locks.AddConflictsOfRange(transaction, range, _conflicts);
            if (
                _conflicts.Count > 0
                || !found.SequenceEqual(state.Keys.TimestampsIn(range))
                || state.Keys.Index.HasDeletionSince(deletionCount, range)
            )
            {
                return false;
            }
        }

        return true;
    }
}
