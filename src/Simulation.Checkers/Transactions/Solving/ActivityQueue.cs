namespace Simulation.Checkers.Transactions.Solving;

/// <summary>
/// A priority queue of unassigned variables, ordered by recent conflict activity and then by index.
/// </summary>
/// <remarks>
/// Source: the VSIDS heuristic of Moskewicz et al., "Chaff", DAC 2001. Integer arithmetic keeps it
/// deterministic across machines.
/// </remarks>
internal sealed class ActivityQueue
{
    private const long MaxActivity = 1L << 60;

    private readonly long[] _activity;
    private readonly int[] _heap;
    private readonly int[] _heapIndex;
    private int _count;
    private long _activityIncrement = 1 << 10;

    /// <summary>Creates a queue of all variables with zero activity.</summary>
    public ActivityQueue(int count)
    {
        _activity = new long[count];
        _heap = new int[count];
        _heapIndex = new int[count];
        for (int variable = 0; variable < count; variable++)
        {
            _heap[variable] = variable;
            _heapIndex[variable] = variable;
        }

        _count = count;
    }

    /// <summary>Removes and returns the most active variable.</summary>
    public int Dequeue()
    {
        int first = _heap[0];
        _heapIndex[first] = -1;
        _count--;
        if (_count > 0)
        {
            PlaceInHeap(_heap[_count], 0);
            SiftDown(0);
        }

        return first;
    }

    /// <summary>Reinserts a variable if it is not in the queue.</summary>
    public void Restore(int variable)
    {
        if (_heapIndex[variable] < 0)
        {
            PlaceInHeap(variable, _count++);
            SiftUp(_count - 1);
        }
    }

    /// <summary>Increases the activity of a variable involved in a conflict.</summary>
    public void Bump(int variable)
    {
        _activity[variable] += _activityIncrement;
        if (_activity[variable] > MaxActivity)
        {
            // Rescale to avoid overflow. This can create ties, so restore the heap order afterwards.
            for (int i = 0; i < _activity.Length; i++)
            {
                _activity[i] >>= 40;
            }

            _activityIncrement = Math.Max(_activityIncrement >> 40, 1 << 10);
            for (int i = (_count / 2) - 1; i >= 0; i--)
            {
                SiftDown(i);
            }
        }

        if (_heapIndex[variable] >= 0)
        {
            SiftUp(_heapIndex[variable]);
        }
    }

    /// <summary>Reduces the weight of earlier conflicts relative to later ones.</summary>
    public void Decay() => _activityIncrement += _activityIncrement >> 4;

    private bool Precedes(int variable, int other) =>
        _activity[variable] != _activity[other] ? _activity[variable] > _activity[other] : variable < other;

    private void PlaceInHeap(int variable, int position)
    {
        _heap[position] = variable;
        _heapIndex[variable] = position;
    }

    private void SiftUp(int position)
    {
        int variable = _heap[position];
        while (position > 0 && Precedes(variable, _heap[(position - 1) / 2]))
        {
            PlaceInHeap(_heap[(position - 1) / 2], position);
            position = (position - 1) / 2;
        }

        PlaceInHeap(variable, position);
    }

    private void SiftDown(int position)
    {
        int variable = _heap[position];
        for (int child = (2 * position) + 1; child < _count; child = (2 * position) + 1)
        {
            child += child + 1 < _count && Precedes(_heap[child + 1], _heap[child]) ? 1 : 0;
            if (!Precedes(_heap[child], variable))
            {
                break;
            }

            PlaceInHeap(_heap[child], position);
            position = child;
        }

        PlaceInHeap(variable, position);
    }
}
