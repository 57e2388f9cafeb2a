using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>
/// The leases for filling keys. The first reader that misses a key gets its lease, and a delete revokes it. A
/// value read before a write therefore cannot be cached after that write.
/// </summary>
/// <remarks>Source: Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, section 3.2.1.</remarks>
internal sealed class Leases(SimDuration duration)
{
    private readonly Dictionary<string, (long Lease, SimTime End)> _leasesByKey = new(StringComparer.Ordinal);
    private long _lastLeaseId;

    /// <summary>Returns a new lease for a key, or 0 if another reader holds one.</summary>
    public long Grant(string key, SimTime now)
    {
        if (_leasesByKey.TryGetValue(key, out (long Lease, SimTime End) held) && now < held.End)
        {
            return 0;
        }

        _leasesByKey[key] = (++_lastLeaseId, now + duration);
        return _lastLeaseId;
    }

    /// <summary>Consumes a lease and returns whether it was still valid.</summary>
    public bool TryConsume(string key, long lease) =>
        _leasesByKey.TryGetValue(key, out (long Lease, SimTime End) held)
        && held.Lease == lease
        && _leasesByKey.Remove(key);

    public void Revoke(string key) => _leasesByKey.Remove(key);

    public void RevokeAll() => _leasesByKey.Clear();
}
