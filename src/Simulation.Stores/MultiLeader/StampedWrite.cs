using Simulation.Components;
using Simulation.Histories;

namespace Simulation.Stores.MultiLeader;

/// <summary>A write with the timestamp that orders it among other writes to its key.</summary>
/// <param name="Value">The value written.</param>
/// <param name="Operation">The index of the write's operation in the history.</param>
/// <param name="Stamp">The write's timestamp.</param>
internal sealed record StampedWrite(string Key, Value Value, int Operation, HybridStamp Stamp)
{
    /// <summary>The serialized size in bytes.</summary>
    public long SizeBytes => Payload.Mark + Payload.Of(Key, Value);

    /// <summary>
    /// Returns whether this write has the later timestamp, or the later operation if the timestamps are
    /// equal.
    /// </summary>
    public bool Beats(StampedWrite other)
    {
        int order = Stamp.CompareTo(other.Stamp);
        return order != 0 ? order > 0 : Operation > other.Operation;
    }
}
