namespace Simulation.DataTier.Caches.Eviction;

/// <summary>A FIFO queue of the hashes of recently evicted keys.</summary>
internal sealed class GhostQueue
{
    private readonly Queue<(ulong Hash, long Turn)> _insertionOrder = new();
    private readonly Dictionary<ulong, long> _sequenceByHash = [];
    private long _sequence;

    public int Count => _sequenceByHash.Count;

    /// <summary>Adds a key as the newest, then trims the queue to <paramref name="countMax"/> keys.</summary>
    public void Add(ulong hash, int countMax)
    {
        _sequenceByHash[hash] = ++_sequence;
        _insertionOrder.Enqueue((hash, _sequence));
        Trim(countMax);
    }

    /// <summary>Removes the oldest keys until at most <paramref name="countMax"/> remain.</summary>
    public void Trim(int countMax)
    {
        while (
            _sequenceByHash.Count > Math.Max(0, countMax)
            || _insertionOrder.Count > 2 * _sequenceByHash.Count + 16
        )
        {
            (ulong hash, long sequence) = _insertionOrder.Dequeue();
            if (_sequenceByHash.TryGetValue(hash, out long latest) && latest == sequence)
            {
                if (_sequenceByHash.Count <= countMax)
                {
                    // The queue is only being compacted to drop obsolete records, so keep this key.
                    _sequenceByHash[hash] = ++_sequence;
                    _insertionOrder.Enqueue((hash, _sequence));
                    continue;
                }

                _sequenceByHash.Remove(hash);
            }
        }
    }

    /// <summary>Removes a key and returns whether it was present.</summary>
    public bool Remove(ulong hash) => _sequenceByHash.Remove(hash);
}
