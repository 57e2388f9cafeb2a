namespace Simulation.DataTier.Caches.Eviction;

/// <summary>
/// Doubly linked lists of slots, stored in shared arrays. A slot is in at most one list, and moving it takes
/// constant time. Lists are numbered from 0.
/// </summary>
internal sealed class SlotLists
{
    private const int NoSlot = -1;

    private readonly int[] _frontSlots;
    private readonly int[] _backSlots;
    private readonly int[] _counts;
    private int[] _nextSlots = new int[64];
    private int[] _previousSlots = new int[64];
    private int[] _listBySlot = new int[64];

    public SlotLists(int count)
    {
        _frontSlots = new int[count];
        _backSlots = new int[count];
        _counts = new int[count];
        Array.Fill(_frontSlots, NoSlot);
        Array.Fill(_backSlots, NoSlot);
    }

    /// <summary>Returns the number of slots in a list.</summary>
    public int Count(int list) => _counts[list];

    /// <summary>Returns the last slot of a list, which must not be empty.</summary>
    public int PeekBack(int list) => _backSlots[list];

    /// <summary>Inserts a slot at the front of a list. The slot must not be in any list.</summary>
    public void Push(int list, int slot)
    {
        Reserve(slot);
        _listBySlot[slot] = list;
        _nextSlots[slot] = _frontSlots[list];
        _previousSlots[slot] = NoSlot;
        if (_frontSlots[list] == NoSlot)
        {
            _backSlots[list] = slot;
        }
        else
        {
            _previousSlots[_frontSlots[list]] = slot;
        }

        _frontSlots[list] = slot;
        _counts[list]++;
    }

    /// <summary>Removes a slot from its list.</summary>
    public void Remove(int slot)
    {
        int list = _listBySlot[slot];
        int next = _nextSlots[slot];
        int previous = _previousSlots[slot];
        if (previous == NoSlot)
        {
            _frontSlots[list] = next;
        }
        else
        {
            _nextSlots[previous] = next;
        }

        if (next == NoSlot)
        {
            _backSlots[list] = previous;
        }
        else
        {
            _previousSlots[next] = previous;
        }

        _counts[list]--;
    }

    /// <summary>Moves a slot to the front of a list.</summary>
    public void Move(int list, int slot)
    {
        Remove(slot);
        Push(list, slot);
    }

    /// <summary>Removes and returns the last slot of a list.</summary>
    public int Pop(int list)
    {
        int slot = _backSlots[list];
        Remove(slot);
        return slot;
    }

    private void Reserve(int slot)
    {
        if (slot >= _nextSlots.Length)
        {
            int length = Math.Max(slot + 1, _nextSlots.Length * 2);
            Array.Resize(ref _nextSlots, length);
            Array.Resize(ref _previousSlots, length);
            Array.Resize(ref _listBySlot, length);
        }
    }
}
