namespace Simulation.Stores.MultiLeader;

/// <summary>A hybrid logical timestamp, made of physical time, a logical counter and a node index.</summary>
/// <param name="Nanoseconds">The physical time. With a hybrid clock, it is never behind an observed
/// timestamp.</param>
/// <param name="Count">Orders events with the same physical time. Always 0 with a wall clock.</param>
/// <param name="Node">The node index, which breaks ties between nodes.</param>
internal readonly record struct HybridStamp(long Nanoseconds, int Count, int Node) : IComparable<HybridStamp>
{
    /// <summary>
    /// Compares by time, then counter, then node. With a hybrid clock, this total order respects causality.
    /// </summary>
    public int CompareTo(HybridStamp other)
    {
        int byTime = Nanoseconds.CompareTo(other.Nanoseconds);
        if (byTime != 0)
        {
            return byTime;
        }

        int byCount = Count.CompareTo(other.Count);
        return byCount != 0 ? byCount : Node.CompareTo(other.Node);
    }
}
