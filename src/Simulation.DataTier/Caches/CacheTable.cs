using Simulation.Components;
using Simulation.Components.Sharding.Partitioning;
using Simulation.DataTier.Caches.Eviction;
using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>The entries of one cache, with size limits and TTLs.</summary>
internal sealed class CacheTable(CacheOptions options, RandomStream random)
{
    /// <summary>The size of an entry if neither the cache nor the workload sets one.</summary>
    public const long DefaultEntryBytes = 1_024;

    private readonly Dictionary<string, CacheEntry> _byKey = new(StringComparer.Ordinal);
    private readonly List<CacheEntry?> _bySlot = [];
    private readonly Stack<int> _freeSlots = new();
    private readonly EvictionPolicy _evictionPolicy = EvictionPolicies.Create(
        options.Evict,
        random.Split("eviction")
    );
    private readonly RandomStream _ttlRandom = random.Split("ttl");
    private long _usedBytes;

    public int Count => _byKey.Count;

    /// <summary>The number of entries evicted because the cache was full.</summary>
    public long EvictedCount { get; private set; }

    /// <summary>Returns the memory that an entry uses.</summary>
    public static long SizeOf(CacheOptions options, string key, Value value) =>
        key.Length + (options.EntrySize?.Bytes ?? (IsSized(value) ? Payload.Of(value) : DefaultEntryBytes));

    public int CountKeys(Func<string, bool> matches) => _byKey.Keys.Count(matches);

    /// <summary>Adds an entry that was loaded before the run, so that a random part of its TTL has passed.</summary>
    public void Warm(string key, Value value, SimTime now)
    {
        CacheEntry entry = Set(key, value, now, loadNanoseconds: 0)!;
        if (options.Ttl is not null && entry.ExpiresAt > now)
        {
            entry.ExpiresAt =
                now + new SimDuration(1 + _ttlRandom.NextBelow((entry.ExpiresAt - now).Nanoseconds));
        }
    }

    /// <summary>
    /// Returns a key's entry, even if it has expired, and counts a hit. Returns null if there is none.
    /// </summary>
    public CacheEntry? Find(string key)
    {
        if (!_byKey.TryGetValue(key, out CacheEntry? entry))
        {
            return null;
        }

        entry.Hits++;
        _evictionPolicy.Hit(entry.Slot);
        return entry;
    }

    /// <summary>Adds or replaces a value, then evicts entries until the cache is within its limits.</summary>
    /// <returns>The entry, or null if the value is nil and negative caching is off.</returns>
    public CacheEntry? Set(string key, Value value, SimTime now, long loadNanoseconds, int? write = null)
    {
        if (value.IsAbsent && options.NegativeTtl is null)
        {
            Remove(key);
            return null;
        }

        if (!_byKey.TryGetValue(key, out CacheEntry? entry))
        {
            entry = Add(key);
        }

        long size = SizeOf(options, key, value);
        _usedBytes += size - entry.SizeBytes;
        entry.SizeBytes = size;
        entry.Value = value;
        entry.Write = write;
        entry.ExpiresAt = DrawTtl(value) is { } ttl ? now + ttl : SimTime.MaxValue;
        entry.LoadNanoseconds = loadNanoseconds;
        entry.ValidFrom = now - new SimDuration(Math.Min(loadNanoseconds, now.Nanoseconds));
        entry.RefreshDeadline = SimTime.Zero;
        while (_byKey.Count > options.Entries || (_usedBytes > options.Memory?.Bytes && _byKey.Count > 0))
        {
            EvictedCount++;
            ReleaseSlot(_bySlot[_evictionPolicy.Evict()]!);
        }

        return entry;
    }

    /// <summary>Removes a key and returns its entry, or null if it was not cached.</summary>
    public CacheEntry? Remove(string key)
    {
        if (_byKey.TryGetValue(key, out CacheEntry? entry))
        {
            _evictionPolicy.Remove(entry.Slot);
            ReleaseSlot(entry);
        }

        return entry;
    }

    /// <summary>
    /// Expires a key now and returns whether it was cached. Stale-while-revalidate may still serve it.
    /// </summary>
    public bool Expire(string key, SimTime now)
    {
        if (!_byKey.TryGetValue(key, out CacheEntry? entry))
        {
            return false;
        }

        entry.ExpiresAt = now;
        return true;
    }

    /// <summary>Removes all entries and returns their count.</summary>
    public int Clear()
    {
        List<string> keys = [.. _byKey.Keys.Order(StringComparer.Ordinal)];
        keys.ForEach(key => Remove(key));
        return keys.Count;
    }

    /// <summary>
    /// Returns the key with the most hits and its hit count, or null if the cache is empty.
    /// </summary>
    public (string Key, long Hits)? FindHottestKey() =>
        _byKey
            .Values.OrderByDescending(entry => entry.Hits)
            .ThenBy(entry => entry.Key, StringComparer.Ordinal)
            .Select(entry => ((string, long)?)(entry.Key, entry.Hits))
            .FirstOrDefault();

    private CacheEntry Add(string key)
    {
        int slot = _freeSlots.TryPop(out int free) ? free : _bySlot.Count;
        var entry = new CacheEntry { Key = key, Slot = slot };
        if (slot == _bySlot.Count)
        {
            _bySlot.Add(entry);
        }

        _bySlot[slot] = entry;
        _byKey.Add(key, entry);
        _evictionPolicy.Add(slot, KeyHash.Of(key));
        return entry;
    }

    private void ReleaseSlot(CacheEntry entry)
    {
        _byKey.Remove(entry.Key);
        _bySlot[entry.Slot] = null;
        _freeSlots.Push(entry.Slot);
        _usedBytes -= entry.SizeBytes;
    }

    /// <summary>
    /// Returns whether a value has an explicit size. A bare number does not represent a realistic payload.
    /// </summary>
    private static bool IsSized(Value value) =>
        (value.Size ?? value.PreloadedSize) is { } size
            ? size != ValueSize.OfNumber
            : value.Items is [.., Value last] && IsSized(last);

    private SimDuration? DrawTtl(Value value)
    {
        if ((value.IsAbsent ? options.NegativeTtl : options.Ttl) is not { } ttl)
        {
            return null;
        }

        long spread = (long)((Int128)ttl.Nanoseconds * options.TtlJitter.Millionths / 1_000_000);
        return spread == 0 ? ttl : ttl - new SimDuration(_ttlRandom.NextBelow(spread + 1));
    }
}
