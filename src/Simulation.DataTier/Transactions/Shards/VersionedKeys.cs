using System.Runtime.InteropServices;
using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>A committed version of a key.</summary>
/// <param name="Timestamp">The commit timestamp. Later versions of a key have higher timestamps.</param>
/// <param name="Value">The value, or nil if the key was deleted.</param>
/// <param name="Operation">The operation that wrote it.</param>
internal readonly record struct KeyVersion(long Timestamp, Value Value, int Operation);

/// <summary>A key and its versions.</summary>
/// <param name="Versions">One or more versions, oldest first.</param>
/// <param name="IsTrimmed">Whether older versions have been discarded.</param>
internal sealed record VersionedKey(string Key, ReadOnlyMemory<KeyVersion> Versions, bool IsTrimmed);

/// <summary>
/// A shard's multi-version store. A write discards the versions of its key that were superseded at least ten
/// seconds earlier.
/// </summary>
/// <remarks>
/// Source: Reed, "Naming and Synchronization in a Decentralized Computer System", MIT 1978; Bernstein and
/// Goodman, TODS 1983.
/// </remarks>
internal sealed class VersionedKeys
{
    /// <summary>How long a superseded version is kept.</summary>
    public const long RetentionNanoseconds = 10_000_000_000;

    private readonly Dictionary<string, Chain> _versionChains = new(StringComparer.Ordinal);
    private readonly List<string> _sortedKeys = [];
    private LiveKeyIndex? _index;

    /// <summary>The minimum age of a stale read, which is added to the retention period.</summary>
    public long ReadLagNanoseconds { get; init; }

    /// <summary>The oldest snapshot whose versions are kept beyond the retention period.</summary>
    public long OldestSnapshot { get; set; } = long.MaxValue;

    /// <summary>All keys that were ever written, in ordinal order.</summary>
    public IReadOnlyList<string> Keys => _sortedKeys;

    /// <summary>The index for range reads. It is built on first use.</summary>
    public LiveKeyIndex Index => _index ??= BuildIndex();

    /// <summary>The timestamp from which all snapshots are known to be complete.</summary>
    public long RetentionHorizon { get; private set; }

    /// <summary>Returns a key's newest version, or nil with timestamp 0 if it was never written.</summary>
    public KeyVersion LatestVersion(string key) =>
        _versionChains.TryGetValue(key, out Chain? chain) ? chain.Versions[^1] : EmptyVersion;

    /// <summary>
    /// Returns a key's newest version at or before a timestamp, or null if that version has been discarded.
    /// </summary>
    public KeyVersion? VersionAt(string key, long timestamp)
    {
        if (!_versionChains.TryGetValue(key, out Chain? chain))
        {
            return EmptyVersion;
        }

        int count = chain.CountUpTo(timestamp);
        return count > 0 ? chain.Versions[count - 1]
            : chain.IsTrimmed ? null
            : EmptyVersion;
    }

    /// <summary>Returns the keys in a range that have a value, in order, with their newest timestamps.</summary>
    public IEnumerable<KeyRead> TimestampsIn(KeyRange range) =>
        Index
            .KeysIn(range, deletedAfter: long.MaxValue)
            .Select(key => new KeyRead(key, LatestVersion(key).Timestamp));

    /// <summary>Returns at least the keys in a range that have had a value since a timestamp.</summary>
    public List<string> KeysIn(KeyRange range, long since) =>
        range.IsOneKey ? [range.First] : Index.KeysIn(range, since);

    /// <summary>Returns whether a range may differ between two snapshots.</summary>
    public bool HasChanged(KeyRange range, long from, long to) =>
        KeysIn(range, from).Exists(key => VersionAt(key, to) is not { } version || version.Timestamp > from);

    /// <summary>Adds a version, which must be newer than all existing versions of its key.</summary>
    public void Add(string key, KeyVersion version)
    {
        if (!_versionChains.TryGetValue(key, out Chain? chain))
        {
            chain = new Chain();
            _versionChains.Add(key, chain);
            _sortedKeys.Insert(~_sortedKeys.BinarySearch(key, StringComparer.Ordinal), key);
        }

        long newest = chain.Versions.Count > 0 ? chain.Versions[^1].Timestamp : 0;
        Invariant.That(version.Timestamp > newest);
        chain.Versions.Add(version);
        _index?.Add(key, version);
        long horizon = Math.Min(
            version.Timestamp - RetentionNanoseconds - ReadLagNanoseconds,
            OldestSnapshot
        );
        if (chain.Trim(horizon))
        {
            RetentionHorizon = Math.Max(RetentionHorizon, horizon);
        }
    }

    /// <summary>Returns a snapshot of the versions of some or all keys, in key order.</summary>
    public VersionedKey[] ToArray(Func<string, bool>? keys = null) =>
        [
            .. (keys is null ? _sortedKeys : _sortedKeys.Where(keys)).Select(key => new VersionedKey(
                key,
                _versionChains[key].Versions.ToArray(),
                _versionChains[key].IsTrimmed
            )),
        ];

    /// <summary>Replaces all versions with a snapshot.</summary>
    public void Restore(ReadOnlySpan<VersionedKey> keys)
    {
        _versionChains.Clear();
        _sortedKeys.Clear();
        _index = null;
        RetentionHorizon = 0;
        foreach (VersionedKey key in keys)
        {
            AddChain(key);
        }
    }

    /// <summary>Replaces all versions of some keys, and returns the keys that had or now have any.</summary>
    public IReadOnlyList<string> Replace(Func<string, bool> keys, VersionedKey[] rows)
    {
        List<string> affected = [.. _sortedKeys.Where(keys)];
        affected.ForEach(key => _versionChains.Remove(key));
        _sortedKeys.RemoveAll(key => affected.Count > 0 && !_versionChains.ContainsKey(key));
        foreach (VersionedKey row in rows.Where(row => keys(row.Key)))
        {
            AddChain(row);
            affected.Add(row.Key);
        }

        affected.ForEach(key => _index?.Add(key, LatestVersion(key)));
        return affected;
    }

    private void AddChain(VersionedKey key)
    {
        var chain = new Chain { IsTrimmed = key.IsTrimmed };
        chain.Versions.AddRange(key.Versions.Span);
        _versionChains.Add(key.Key, chain);
        _sortedKeys.Insert(~_sortedKeys.BinarySearch(key.Key, StringComparer.Ordinal), key.Key);
        RetentionHorizon = key.IsTrimmed
            ? Math.Max(RetentionHorizon, chain.Versions[0].Timestamp)
            : RetentionHorizon;
    }

    private static KeyVersion EmptyVersion => new(0, Value.Nil, Applied.Nothing);

    private LiveKeyIndex BuildIndex()
    {
        var index = new LiveKeyIndex();
        foreach (string key in _sortedKeys.OrderBy(key => LatestVersion(key).Timestamp))
        {
            index.Add(key, LatestVersion(key));
        }

        return index;
    }

    private sealed class Chain
    {
        public List<KeyVersion> Versions { get; } = [];

        public bool IsTrimmed { get; set; }

        /// <summary>
        /// Returns the number of versions at or before a timestamp. Usually that is all of them.
        /// </summary>
        public int CountUpTo(long timestamp)
        {
            ReadOnlySpan<KeyVersion> versions = CollectionsMarshal.AsSpan(Versions);
            if (versions.IsEmpty || versions[^1].Timestamp <= timestamp)
            {
                return versions.Length;
            }

            int low = 0;
            int high = versions.Length - 1;
            while (low < high)
            {
                int middle = (low + high) / 2;
                (low, high) = versions[middle].Timestamp <= timestamp ? (middle + 1, high) : (low, middle);
            }

            return low;
        }

        /// <summary>
        /// Discards the versions that were superseded at or before a timestamp. Returns whether there were
        /// any.
        /// </summary>
        public bool Trim(long timestamp)
        {
            int dropped = 0;
            while (dropped + 1 < Versions.Count && Versions[dropped + 1].Timestamp <= timestamp)
            {
                dropped++;
            }

            if (dropped > 0)
            {
                Versions.RemoveRange(0, dropped);
                IsTrimmed = true;
            }

            return dropped > 0;
        }
    }
}
