using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>
/// An application's in-process cache. It discards a value that was requested before the key's latest
/// invalidation, so that a slow reply cannot restore stale data.
/// </summary>
internal sealed class NearCache(CacheOptions options, RandomStream random)
{
    private readonly CacheTable _table = new(options.Near!.ApplyTo(options), random);
    private readonly Dictionary<string, long> _invalidationGenerations = new(StringComparer.Ordinal);
    private long _clearGeneration;

    /// <summary>
    /// The invalidation counter. A fetched value is cached only if its key was not invalidated during the
    /// fetch.
    /// </summary>
    public long Generation { get; private set; }

    public int Count => _table.Count;

    /// <summary>Returns a key's entry, or null if it is missing or expired.</summary>
    public CacheEntry? Find(string key, SimTime now) =>
        _table.Find(key) is { } entry && now < entry.ExpiresAt ? entry : null;

    /// <summary>Caches a value, unless its key was invalidated after it was requested.</summary>
    /// <param name="generation">The value of <see cref="Generation"/> when the request started.</param>
    /// <param name="now">The node's time.</param>
    /// <param name="validFrom">The time at which the value was known to match the store.</param>
    public void Store(
        string key,
        Value value,
        long generation,
        SimTime now,
        SimTime validFrom,
        int? write = null
    )
    {
        if (generation < _clearGeneration || generation < _invalidationGenerations.GetValueOrDefault(key))
        {
            return;
        }

        if (_table.Set(key, value, now, 0, write) is { } entry)
        {
            entry.ValidFrom = validFrom;
            entry.ServedAt = SimTime.Zero;
        }
    }

    /// <summary>Removes a key and returns the simulation time at which it was last served.</summary>
    public SimTime Invalidate(string key)
    {
        _invalidationGenerations[key] = ++Generation;
        return _table.Remove(key)?.ServedAt ?? SimTime.Zero;
    }

    /// <summary>Removes all entries and returns their count.</summary>
    public int Clear()
    {
        _clearGeneration = ++Generation;
        _invalidationGenerations.Clear();
        return _table.Clear();
    }
}
