namespace Simulation.DataTier.Caches.Eviction;

/// <summary>
/// Least frequently used, with ties broken by least recent use. Counts are kept for evicted keys too, so a
/// steady workload ends up with its most popular keys cached.
/// </summary>
/// <remarks>Uses an indexed binary heap, so each operation takes O(log n) time.</remarks>
internal sealed class LfuPolicy : EvictionPolicy
{
    private readonly Dictionary<ulong, long> _countByHash = [];
    private readonly SlotValues<ulong> _hashes = new();
    private readonly SlotValues<int> _heapIndexes = new();
    private readonly List<(long Count, long Turn, int Slot)> _heap = [];
    private long _sequence;

    /// <inheritdoc/>
    public override void Add(int slot, ulong hash)
    {
        _hashes[slot] = hash;
        _heap.Add((IncrementCount(hash), ++_sequence, slot));
        _heapIndexes[slot] = _heap.Count - 1;
        SiftUp(_heap.Count - 1);
    }

    /// <inheritdoc/>
    public override void Hit(int slot)
    {
        int index = _heapIndexes[slot];
        _heap[index] = (IncrementCount(_hashes[slot]), ++_sequence, slot);
        SiftDown(index);
    }

    /// <inheritdoc/>
    public override int Evict()
    {
        int slot = _heap[0].Slot;
        Remove(slot);
        return slot;
    }

    /// <inheritdoc/>
    public override void Remove(int slot)
    {
        int index = _heapIndexes[slot];
        (long, long, int) last = _heap[^1];
        _heap.RemoveAt(_heap.Count - 1);
        if (index < _heap.Count)
        {
            SetHeapEntry(index, last);
            SiftUp(index);
            SiftDown(_heapIndexes[last.Item3]);
        }
    }

    private long IncrementCount(ulong hash)
    {
        ref long count = ref System.Runtime.InteropServices.CollectionsMarshal.GetValueRefOrAddDefault(
            _countByHash,
            hash,
            out _
        );
        return ++count;
    }

    private void SetHeapEntry(int index, (long Count, long Turn, int Slot) entry)
    {
        _heap[index] = entry;
        _heapIndexes[entry.Slot] = index;
    }

    private void SiftUp(int index)
    {
        (long Count, long Turn, int Slot) entry = _heap[index];
        while (index > 0 && IsBefore(entry, _heap[(index - 1) / 2]))
        {
            SetHeapEntry(index, _heap[(index - 1) / 2]);
            index = (index - 1) / 2;
        }

        SetHeapEntry(index, entry);
    }

    private void SiftDown(int index)
    {
        (long Count, long Turn, int Slot) entry = _heap[index];
        while (true)
        {
            int child = (2 * index) + 1;
            if (child + 1 < _heap.Count && IsBefore(_heap[child + 1], _heap[child]))
            {
                child++;
            }

            if (child >= _heap.Count || !IsBefore(_heap[child], entry))
            {
                break;
            }

            SetHeapEntry(index, _heap[child]);
            index = child;
        }

        SetHeapEntry(index, entry);
    }

    private static bool IsBefore(
        (long Count, long Turn, int Slot) one,
        (long Count, long Turn, int Slot) other
    ) => one.Count < other.Count || (one.Count == other.Count && one.Turn < other.Turn);
}
