using Simulation.Components.Stores;
using Simulation.Components.Transactions;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// A shard's locks, held only in the leader's memory. Keys have shared and exclusive locks, and ranges have
/// shared locks.
/// </summary>
/// <remarks>
/// Source: Gray, Lorie, Putzolu, Traiger, "Granularity of Locks and Degrees of Consistency in a Shared Data
/// Base", 1976; Eswaran et al., CACM 1976, for predicates.
/// </remarks>
internal sealed class LockTable
{
    private readonly Dictionary<string, KeyLock> _byKey = new(StringComparer.Ordinal);
    private readonly List<string> _exclusiveKeys = [];
    private readonly List<(ActiveTransaction Owner, KeyRange Range)> _rangeLocks = [];

    /// <summary>Measures the exclusive locks, or is null until the run starts to sample its resources.</summary>
    public LockUsage? Usage { get; set; }

    /// <summary>Returns the holder of a key's exclusive lock, or null for none.</summary>
    public ActiveTransaction? WriterOf(string key) =>
        _byKey.TryGetValue(key, out KeyLock? held) ? held.Writer : null;

    /// <summary>Returns the exclusively locked keys in a range, in locking order.</summary>
    public IEnumerable<string> ExclusiveKeysIn(KeyRange range) => _exclusiveKeys.Where(range.Contains);

    /// <summary>Returns a transaction that may commit a write in a range by a timestamp, or null for none.</summary>
    public ActiveTransaction? CommittingWriterIn(KeyRange range, long timestamp) =>
        (range.IsOneKey ? [range.First] : ExclusiveKeysIn(range))
            .Select(WriterOf)
            .FirstOrDefault(writer =>
                writer is { Phase: not TransactionPhase.Open } && writer.Timestamp <= timestamp
            );

    /// <summary>
    /// Adds the transaction that blocks a shared lock on a key to <paramref name="conflicts"/>.
    /// </summary>
    public void AddConflictsOfShared(ActiveTransaction owner, string key, List<ActiveTransaction> conflicts)
    {
        if (WriterOf(key) is { } writer && !ReferenceEquals(writer, owner))
        {
            conflicts.Add(writer);
        }
    }

    /// <summary>
    /// Adds the transactions that block an exclusive lock on a key to <paramref name="conflicts"/>, in
    /// locking order.
    /// </summary>
    public void AddConflictsOfExclusive(
        ActiveTransaction owner,
        string key,
        List<ActiveTransaction> conflicts
    )
    {
        AddConflictsOfShared(owner, key, conflicts);
        if (_byKey.TryGetValue(key, out KeyLock? held))
        {
            foreach (ActiveTransaction reader in held.Readers)
            {
                AddConflict(owner, reader, conflicts);
            }
        }

        foreach ((ActiveTransaction reader, KeyRange range) in _rangeLocks)
        {
            if (range.Contains(key))
            {
                AddConflict(owner, reader, conflicts);
            }
        }
    }

    /// <summary>
    /// Adds the transactions that block a range lock to <paramref name="conflicts"/>, in locking order.
    /// </summary>
    public void AddConflictsOfRange(
        ActiveTransaction owner,
        KeyRange range,
        List<ActiveTransaction> conflicts
    )
    {
        foreach (string key in _exclusiveKeys)
        {
            if (range.Contains(key))
            {
                AddConflict(owner, _byKey[key].Writer!, conflicts);
            }
        }
    }

    /// <summary>Acquires a shared lock on a key, unless the transaction already holds it.</summary>
    public void AcquireShared(ActiveTransaction owner, string key)
    {
        KeyLock held = GetOrAddLock(key);
        if (!held.Readers.Contains(owner))
        {
            held.Readers.Add(owner);
            owner.SharedKeys.Add(key);
        }
    }

    /// <summary>Acquires an exclusive lock on a key, unless the transaction already holds it.</summary>
    public void AcquireExclusive(ActiveTransaction owner, string key)
    {
        KeyLock held = GetOrAddLock(key);
        if (held.Writer is null)
        {
            held.Writer = owner;
            owner.ExclusiveKeys.Add(key);
            _exclusiveKeys.Add(key);
            Usage?.OnAcquired(key);
        }
    }

    /// <summary>Acquires a shared lock on a range, unless the transaction already holds it.</summary>
    public void AcquireRange(ActiveTransaction owner, KeyRange range)
    {
        if (!owner.LockedRanges.Contains(range))
        {
            owner.LockedRanges.Add(range);
            _rangeLocks.Add((owner, range));
        }
    }

    /// <summary>Restores a prepared transaction's locks and writes.</summary>
    public void Restore(ActiveTransaction owner, PreparedTransaction prepared)
    {
        foreach (KeyWrite write in prepared.Writes)
        {
            owner.Write(write.Key, write.Value);
            AcquireExclusive(owner, write.Key);
        }

        foreach (string key in prepared.SharedKeys)
        {
            AcquireShared(owner, key);
        }

        foreach (KeyRange range in prepared.Ranges)
        {
            AcquireRange(owner, range);
        }
    }

    /// <summary>
    /// Releases a transaction's shared key locks, apart from the one on <paramref name="except"/>.
    /// </summary>
    public void ReleaseShared(ActiveTransaction owner, string? except)
    {
        foreach (string key in owner.SharedKeys)
        {
            if (!string.Equals(key, except, StringComparison.Ordinal))
            {
                KeyLock held = _byKey[key];
                held.Readers.Remove(owner);
                RemoveIfUnused(key, held);
            }
        }

        owner.SharedKeys.RemoveAll(key => !string.Equals(key, except, StringComparison.Ordinal));
    }

    /// <summary>Releases all of a transaction's locks.</summary>
    public void ReleaseAll(ActiveTransaction owner)
    {
        ReleaseShared(owner, except: null);
        foreach (string key in owner.ExclusiveKeys)
        {
            KeyLock held = _byKey[key];
            held.Writer = null;
            _exclusiveKeys.Remove(key);
            Usage?.OnReleased(key);
            RemoveIfUnused(key, held);
        }

        owner.ExclusiveKeys.Clear();
        if (owner.LockedRanges.Count > 0)
        {
            _rangeLocks.RemoveAll(entry => ReferenceEquals(entry.Owner, owner));
            owner.LockedRanges.Clear();
        }
    }

    public void Clear()
    {
        _byKey.Clear();
        _exclusiveKeys.Clear();
        _rangeLocks.Clear();
    }

    private static void AddConflict(
        ActiveTransaction owner,
        ActiveTransaction other,
        List<ActiveTransaction> conflicts
    )
    {
        if (!ReferenceEquals(other, owner) && !conflicts.Contains(other))
        {
            conflicts.Add(other);
        }
    }

    private KeyLock GetOrAddLock(string key)
    {
        if (!_byKey.TryGetValue(key, out KeyLock? held))
        {
            held = new KeyLock();
            _byKey.Add(key, held);
        }

        return held;
    }

    private void RemoveIfUnused(string key, KeyLock held)
    {
        if (held.Writer is null && held.Readers.Count == 0)
        {
            _byKey.Remove(key);
        }
    }

    private sealed class KeyLock
    {
        public ActiveTransaction? Writer { get; set; }

        public List<ActiveTransaction> Readers { get; } = [];
    }
}

/// <summary>An inclusive range of keys in ordinal order.</summary>
internal readonly record struct KeyRange(string First, string Last)
{
    public bool IsOneKey => string.Equals(First, Last, StringComparison.Ordinal);

    /// <summary>Returns the keys that a step accesses.</summary>
    public static KeyRange Of(in TransactionStep step) =>
        new(step.Key, step.Function == TransactionFunction.ReadRange ? step.Argument.AsText! : step.Key);

    public bool Contains(string key) =>
        string.CompareOrdinal(First, key) <= 0 && string.CompareOrdinal(key, Last) <= 0;
}
