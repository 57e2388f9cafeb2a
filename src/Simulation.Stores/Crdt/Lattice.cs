using Simulation.Kernel.Tracing;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Crdt;

/// <summary>
/// The immutable CRDT state of one key. States form a join semilattice and updates only move upwards, so
/// replicas that have merged the same updates are equal regardless of order.
/// </summary>
/// <remarks>
/// Source: Shapiro, Preguica, Baquero, Zawirski, "Conflict-Free Replicated Data Types", SSS 2011, section 2.2
/// (state-based objects).
/// </remarks>
internal abstract class Lattice
{
    /// <summary>The number of updates from each actor that the state includes.</summary>
    public abstract VectorClock Seen { get; }

    /// <summary>A hash of the state.</summary>
    public abstract ulong Hash { get; }

    /// <summary>The approximate serialized size in bytes.</summary>
    public abstract long SizeBytes { get; }

    /// <summary>Returns the least upper bound of the two states.</summary>
    /// <param name="other">A state of the same type.</param>
    public abstract Lattice Join(Lattice other);

    /// <summary>Mixes a number into a hash.</summary>
    protected static ulong Mix(ulong hash, ulong part)
    {
        unchecked
        {
            hash = (hash ^ part) * 0x9E3779B97F4A7C15;
            return hash ^ (hash >> 29);
        }
    }

    /// <summary>Mixes a signed number into a hash.</summary>
    protected static ulong Mix(ulong hash, long part) => Mix(hash, unchecked((ulong)part));

    /// <summary>Returns a hash of a vector clock.</summary>
    protected static ulong HashOf(VectorClock clock)
    {
        ulong hash = Trace.Hash("seen");
        foreach (ClockEntry entry in clock.Entries)
        {
            hash = Mix(Mix(hash, entry.Actor), entry.Count);
        }

        return hash;
    }
}
