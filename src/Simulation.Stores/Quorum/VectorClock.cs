namespace Simulation.Stores.Quorum;

/// <summary>The causal order of two vector clocks.</summary>
internal enum ClockOrder
{
    /// <summary>The clocks are equal.</summary>
    Equal,

    /// <summary>The first clock happened before the second.</summary>
    Before,

    /// <summary>The first clock happened after the second.</summary>
    After,

    /// <summary>Neither clock includes the other.</summary>
    Concurrent,
}

/// <summary>One actor's counter in a vector clock.</summary>
/// <param name="Actor">An incarnation of a coordinator. A restarted coordinator is a new actor.</param>
/// <param name="Count">The actor's write count, starting at 1.</param>
internal readonly record struct ClockEntry(long Actor, long Count);

/// <summary>
/// An immutable vector clock, which holds the last observed write count of each coordinator.
/// </summary>
/// <remarks>
/// Source: DeCandia et al., "Dynamo", SOSP 2007, section 4.4. As in Dynamo, a write can supersede an earlier
/// write through the same coordinator without having seen it.
/// </remarks>
internal sealed class VectorClock
{
    private readonly ClockEntry[] _entries;

    private VectorClock(ClockEntry[] entries) => _entries = entries;

    /// <summary>The clock with no entries.</summary>
    public static VectorClock Empty { get; } = new([]);

    /// <summary>The entries, sorted by actor.</summary>
    public IReadOnlyList<ClockEntry> Entries => _entries;

    /// <summary>Returns this clock with an actor's count raised to the given value.</summary>
    public VectorClock With(long actor, long count) => Merge(new VectorClock([new ClockEntry(actor, count)]));

    /// <summary>Returns the entry-wise maximum of two clocks.</summary>
    public VectorClock Merge(VectorClock other)
    {
        var merged = new List<ClockEntry>(_entries.Length + other._entries.Length);
        int left = 0;
        int right = 0;
        while (left < _entries.Length || right < other._entries.Length)
        {
            long leftActor = left < _entries.Length ? _entries[left].Actor : long.MaxValue;
            long rightActor = right < other._entries.Length ? other._entries[right].Actor : long.MaxValue;
            long count = 0;
            if (leftActor <= rightActor)
            {
                count = _entries[left++].Count;
            }

            if (rightActor <= leftActor)
            {
                count = Math.Max(count, other._entries[right++].Count);
            }

            merged.Add(new ClockEntry(Math.Min(leftActor, rightActor), count));
        }

        return new VectorClock([.. merged]);
    }

    /// <summary>Returns an actor's count, or 0 if it has no entry.</summary>
    public long CountOf(long actor)
    {
        foreach (ClockEntry entry in _entries)
        {
            if (entry.Actor == actor)
            {
                return entry.Count;
            }
        }

        return 0;
    }

    /// <summary>Returns the causal order of this clock relative to another.</summary>
    public ClockOrder CompareTo(VectorClock other)
    {
        bool isBelow = IsCoveredBy(other);
        bool isAbove = other.IsCoveredBy(this);
        return (isBelow, isAbove) switch
        {
            (true, true) => ClockOrder.Equal,
            (true, false) => ClockOrder.Before,
            (false, true) => ClockOrder.After,
            (false, false) => ClockOrder.Concurrent,
        };
    }

    private bool IsCoveredBy(VectorClock other)
    {
        int index = 0;
        foreach (ClockEntry entry in _entries)
        {
            while (index < other._entries.Length && other._entries[index].Actor < entry.Actor)
            {
                index++;
            }

            if (
                index == other._entries.Length
                || other._entries[index].Actor != entry.Actor
                || other._entries[index].Count < entry.Count
            )
            {
                return false;
            }
        }

        return true;
    }
}
