using Simulation.Kernel.Tracing;

namespace Simulation.Stores.AntiEntropy;

/// <summary>
/// A map whose keys are divided into buckets, each with a hash. Two replicas compare the hashes to find
/// differences without sending all their data.
/// </summary>
/// <typeparam name="T">The immutable value type.</typeparam>
internal sealed class BucketedMap<T>
    where T : class
{
    /// <summary>The number of buckets.</summary>
    public const int BucketCount = 64;

    private readonly Dictionary<string, (T Held, ulong Hash)> _entries = new(StringComparer.Ordinal);
    private readonly SortedSet<string>?[] _keysByBucket = new SortedSet<string>?[BucketCount];
    private readonly ulong[] _bucketHashes = new ulong[BucketCount];

    /// <summary>The number of keys.</summary>
    public int Count => _entries.Count;

    /// <summary>All entries, ordered by bucket and then by key.</summary>
    public IEnumerable<(string Key, T Held)> All => Enumerable.Range(0, BucketCount).SelectMany(EntriesIn);

    /// <summary>Returns the value of a key, or null if it has none.</summary>
    public T? Find(string key) => _entries.GetValueOrDefault(key).Held;

    /// <summary>Sets the value of a key. Returns false if the old value has the same hash.</summary>
    /// <param name="value">The new value.</param>
    /// <param name="hash">A non-zero hash of the key and the value.</param>
    public bool Put(string key, T value, ulong hash)
    {
        ulong before = _entries.GetValueOrDefault(key).Hash;
        if (before == hash)
        {
            return false;
        }

        int bucket = (int)(Trace.Hash(key) % BucketCount);
        _entries[key] = (value, hash);
        (_keysByBucket[bucket] ??= new SortedSet<string>(StringComparer.Ordinal)).Add(key);
        _bucketHashes[bucket] ^= before ^ hash;
        return true;
    }

    /// <summary>Returns the hash of each bucket.</summary>
    public ulong[] ToDigest() => [.. _bucketHashes];

    /// <summary>Returns the buckets whose hashes differ from those in another replica's digest.</summary>
    public IEnumerable<int> DifferingBuckets(IReadOnlyList<ulong> digest) =>
        Enumerable.Range(0, BucketCount).Where(bucket => digest[bucket] != _bucketHashes[bucket]);

    /// <summary>Returns the entries of a bucket in key order.</summary>
    public IEnumerable<(string Key, T Held)> EntriesIn(int bucket) =>
        _keysByBucket[bucket]?.Select(key => (key, _entries[key].Held)) ?? [];
}
