using Simulation.Components;
using Simulation.Stores.MultiLeader;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Crdt;

/// <summary>A last-writer-wins register, which keeps the write with the latest timestamp.</summary>
/// <remarks>Source: Shapiro et al., INRIA RR-7506, 2011, specification 8.</remarks>
internal sealed class LwwRegister : Lattice
{
    private LwwRegister(StampedWrite? winner, VectorClock seen)
    {
        Winner = winner;
        Seen = seen;
        ulong hash = HashOf(seen);
        Hash = winner is null ? hash : Mix(Mix(hash, winner.Stamp.Nanoseconds), winner.Operation);
    }

    /// <summary>A register that has never been written.</summary>
    public static LwwRegister Empty { get; } = new(null, VectorClock.Empty);

    /// <summary>The winning write, or null before the first write.</summary>
    public StampedWrite? Winner { get; }

    /// <inheritdoc/>
    public override VectorClock Seen { get; }

    /// <inheritdoc/>
    public override ulong Hash { get; }

    /// <inheritdoc/>
    public override long SizeBytes =>
        64 + 16 * Seen.Entries.Count + (Winner is null ? 0 : Payload.Beyond(Winner.Value));

    /// <summary>Returns the register after a write by the given actor.</summary>
    public LwwRegister Write(long actor, StampedWrite write) =>
        new(LaterWrite(Winner, write), Seen.With(actor, Seen.CountOf(actor) + 1));

    /// <inheritdoc/>
    public override Lattice Join(Lattice other)
    {
        var theirs = (LwwRegister)other;
        return new LwwRegister(LaterWrite(Winner, theirs.Winner), Seen.Merge(theirs.Seen));
    }

    private static StampedWrite? LaterWrite(StampedWrite? left, StampedWrite? right) =>
        left is null ? right
        : right is null || !right.Beats(left) ? left
        : right;
}
