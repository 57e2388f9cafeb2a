using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>Whether a cache entry can be served and whether it needs a refresh.</summary>
internal enum Freshness
{
    /// <summary>The entry is served.</summary>
    Fresh,

    /// <summary>The entry is served, and the caller reloads it in the background.</summary>
    ToRefresh,

    /// <summary>The entry has expired, but is served while another reader reloads it.</summary>
    Stale,

    /// <summary>The entry has expired, but is served while the caller reloads it.</summary>
    StaleToRefresh,

    /// <summary>The entry is missing, or has expired and cannot be served.</summary>
    Gone,
}

/// <summary>Decides when to reload entries in the background, before a miss occurs.</summary>
internal sealed class RefreshPolicy(CacheOptions options, RandomStream random)
{
    /// <summary>Returns an entry's freshness. If a refresh is due, assigns it to the caller.</summary>
    public Freshness Evaluate(CacheEntry entry, SimTime now)
    {
        if (now < entry.ExpiresAt)
        {
            return IsRefreshDue(entry, now) && TryClaimRefresh(entry, now)
                ? Freshness.ToRefresh
                : Freshness.Fresh;
        }

        if (options.Defence != CacheDefence.StaleWhileRevalidate || now - entry.ExpiresAt >= options.StaleFor)
        {
            return Freshness.Gone;
        }

        return TryClaimRefresh(entry, now) ? Freshness.StaleToRefresh : Freshness.Stale;
    }

    private bool IsRefreshDue(CacheEntry entry, SimTime now)
    {
        if (entry.ExpiresAt == SimTime.MaxValue)
        {
            return false;
        }

        SimDuration left = entry.ExpiresAt - now;
        return (options.Pattern == CachePattern.RefreshAhead && left < options.Ttl!.Value / 5)
            || (options.Defence == CacheDefence.EarlyRefresh && left.Nanoseconds < DrawLeadTime(entry));
    }

    /// <summary>Draws how long before its expiry an entry is refreshed, in nanoseconds.</summary>
    /// <remarks>
    /// Source: Vattani, Chierichetti and Lowenstein, "Optimal Probabilistic Cache Stampede Prevention", VLDB
    /// 2015, Algorithm 2 (XFetch).
    /// </remarks>
    private long DrawLeadTime(CacheEntry entry) =>
        new Exponential(
            Math.Max(1, new SimDuration(entry.LoadNanoseconds).Scale(options.Eagerness, 100).Nanoseconds)
        ).Draw(random);

    /// <summary>
    /// Assigns the refresh to the caller. Returns false if another reader is already refreshing the entry.
    /// </summary>
    private bool TryClaimRefresh(CacheEntry entry, SimTime now)
    {
        // Early refreshes are not coordinated. Only their low probability limits their number.
        bool isFree = now >= entry.RefreshDeadline || options.Defence == CacheDefence.EarlyRefresh;
        if (isFree)
        {
            entry.RefreshDeadline = now + options.StoreTimeout;
        }

        return isFree;
    }
}
