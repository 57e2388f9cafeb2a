namespace Simulation.DataTier.Caches.Eviction;

/// <summary>
/// S3-FIFO. New entries go to a small queue and are promoted to the main queue only if they are reused. A
/// ghost queue remembers keys evicted from the small queue, which go straight to the main queue if they
/// return.
/// </summary>
/// <remarks>
/// Source: Yang et al., "FIFO Queues Are All You Need for Cache Eviction", SOSP 2023, Algorithm 1. The small
/// queue holds 10% of the entries, and counters saturate at 3.
/// </remarks>
internal sealed class S3FifoPolicy : EvictionPolicy
{
    private const int SmallQueue = 0;
    private const int MainQueue = 1;
    private const byte CounterMax = 3;

    private readonly SlotLists _lists = new(2);
    private readonly SlotValues<ulong> _hashes = new();
    private readonly SlotValues<byte> _counters = new();
    private readonly GhostQueue _ghosts = new();

    private int Count => _lists.Count(SmallQueue) + _lists.Count(MainQueue);

    /// <inheritdoc/>
    public override void Add(int slot, ulong hash)
    {
        _hashes[slot] = hash;
        _counters[slot] = 0;
        _lists.Push(_ghosts.Remove(hash) ? MainQueue : SmallQueue, slot);
    }

    /// <inheritdoc/>
    public override void Hit(int slot) => _counters[slot] = (byte)Math.Min(_counters[slot] + 1, CounterMax);

    /// <inheritdoc/>
    public override int Evict()
    {
        while (_lists.Count(SmallQueue) > 0 && _lists.Count(SmallQueue) >= Math.Max(1, Count / 10))
        {
            int slot = _lists.PeekBack(SmallQueue);
            if (_counters[slot] <= 1)
            {
                _lists.Remove(slot);
                _ghosts.Add(_hashes[slot], Math.Max(1, _lists.Count(MainQueue)));
                return slot;
            }

            _counters[slot] = 0;
            _lists.Move(MainQueue, slot);
        }

        while (_counters[_lists.PeekBack(MainQueue)] > 0)
        {
            int slot = _lists.PeekBack(MainQueue);
            _counters[slot]--;
            _lists.Move(MainQueue, slot);
        }

        return _lists.Pop(MainQueue);
    }

    /// <inheritdoc/>
    public override void Remove(int slot) => _lists.Remove(slot);
}
