namespace Simulation.DataTier.Caches.Eviction;

/// <summary>
/// Segmented LRU. New entries start in the probationary segment and move to the protected segment on a hit.
/// The least recently used probationary entry is evicted. At most 80% of the entries are protected.
/// </summary>
/// <remarks>
/// Source: Karedla, Love and Wherry, "Caching Strategies to Improve Disk System Performance", IEEE Computer
/// 27(3), 1994.
/// </remarks>
internal sealed class SlruPolicy : EvictionPolicy
{
    private const int ProbationList = 0;
    private const int ProtectedList = 1;

    private readonly SlotLists _lists = new(2);

    internal int Count => _lists.Count(ProbationList) + _lists.Count(ProtectedList);

    /// <summary>The slot that would be evicted next. The cache must not be empty.</summary>
    internal int NextVictim =>
        _lists.PeekBack(_lists.Count(ProbationList) > 0 ? ProbationList : ProtectedList);

    /// <inheritdoc/>
    public override void Add(int slot, ulong hash) => _lists.Push(ProbationList, slot);

    /// <inheritdoc/>
    public override void Hit(int slot)
    {
        _lists.Move(ProtectedList, slot);
        if (_lists.Count(ProtectedList) > Math.Max(1, Count * 4 / 5))
        {
            _lists.Move(ProbationList, _lists.PeekBack(ProtectedList));
        }
    }

    /// <inheritdoc/>
    public override int Evict()
    {
        int slot = NextVictim;
        _lists.Remove(slot);
        return slot;
    }

    /// <inheritdoc/>
    public override void Remove(int slot) => _lists.Remove(slot);
}
