namespace Simulation.DataTier.Caches.Eviction;

/// <summary>
/// Adaptive replacement cache (ARC). Keeps one list of entries used once and one of entries used repeatedly.
/// Ghost lists of evicted keys adapt the sizes of the two lists to the workload.
/// </summary>
/// <remarks>
/// Source: Megiddo and Modha, "ARC: A Self-Tuning, Low Overhead Replacement Cache", FAST 2003, Figure 4. The
/// capacity is inferred from the number of entries at each eviction.
/// </remarks>
internal sealed class ArcPolicy : EvictionPolicy
{
    private const int RecentList = 0;
    private const int FrequentList = 1;

    private readonly SlotLists _lists = new(2);
    private readonly SlotValues<ulong> _hashes = new();
    private readonly GhostQueue _recentGhosts = new();
    private readonly GhostQueue _frequentGhosts = new();
    private int _capacity;
    private int _recentTargetSize;
    private bool _wasFrequentGhostHit;

    /// <inheritdoc/>
    public override void Add(int slot, ulong hash)
    {
        _hashes[slot] = hash;
        int onceGhosts = Math.Max(1, _recentGhosts.Count);
        int againGhosts = Math.Max(1, _frequentGhosts.Count);
        _wasFrequentGhostHit = false;
        if (_recentGhosts.Remove(hash))
        {
            _recentTargetSize = Math.Min(
                _capacity,
                _recentTargetSize + Math.Max(1, againGhosts / onceGhosts)
            );
            _lists.Push(FrequentList, slot);
        }
        else if (_frequentGhosts.Remove(hash))
        {
            _recentTargetSize = Math.Max(0, _recentTargetSize - Math.Max(1, onceGhosts / againGhosts));
            _wasFrequentGhostHit = true;
            _lists.Push(FrequentList, slot);
        }
        else
        {
            _lists.Push(RecentList, slot);
        }
    }

    /// <inheritdoc/>
    public override void Hit(int slot) => _lists.Move(FrequentList, slot);

    /// <inheritdoc/>
    public override int Evict()
    {
        _capacity = _lists.Count(RecentList) + _lists.Count(FrequentList) - 1;
        int once = _lists.Count(RecentList);
        bool evictsRecent =
            once > 0
            && (
                once > _recentTargetSize
                || (_wasFrequentGhostHit && once == _recentTargetSize)
                || _lists.Count(FrequentList) <= 1
            );
        int slot = _lists.Pop(evictsRecent ? RecentList : FrequentList);
        if (evictsRecent)
        {
            _recentGhosts.Add(_hashes[slot], Math.Max(1, _capacity - _lists.Count(RecentList)));
        }
        else
        {
            _frequentGhosts.Add(_hashes[slot], Math.Max(1, _capacity));
        }

        return slot;
    }

    /// <inheritdoc/>
    public override void Remove(int slot) => _lists.Remove(slot);
}
