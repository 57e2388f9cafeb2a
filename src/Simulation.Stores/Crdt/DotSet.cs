using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Tracing;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Crdt;

/// <summary>A value tagged with the update (dot) that added it.</summary>
/// <param name="Actor">The actor that made the update.</param>
/// <param name="Count">The actor's sequence number for this key, starting at 1.</param>
internal readonly record struct DottedValue(long Actor, long Count, Value Value);

/// <summary>
/// A set of dotted values and a vector clock of all observed updates. A value that was observed but is absent
/// has been removed, so no tombstones are needed. Implements both the add-wins set and the multi-value
/// register.
/// </summary>
/// <remarks>
/// Source: Shapiro et al., INRIA RR-7506, 2011, specifications 10 (MV-register) and 15 (OR-set); Bieniusa et
/// al., "An Optimized Conflict-Free Replicated Set", INRIA RR-8083, 2012; Almeida, Shoker, Baquero, "Delta
/// State Replicated Data Types", JPDC 2018, section 7.
/// </remarks>
internal sealed class DotSet : Lattice
{
    private readonly DottedValue[] _values;

    private DotSet(DottedValue[] values, VectorClock seen)
    {
        _values = values;
        Seen = seen;
        ulong hash = HashOf(seen);
        foreach (DottedValue value in values)
        {
            hash = Mix(Mix(hash, value.Actor), value.Count);
            hash = Mix(
                hash,
                value.Value.IsNumber
                    ? unchecked((ulong)value.Value.AsNumber)
                    : Trace.Hash(value.Value.ToString())
            );
        }

        Hash = hash;
    }

    /// <summary>The initial state, with no values or observed updates.</summary>
    public static DotSet Empty { get; } = new([], VectorClock.Empty);

    /// <summary>The distinct values, ordered by actor and sequence number.</summary>
    public Value[] Values => [.. _values.Select(value => value.Value).Distinct()];

    /// <inheritdoc/>
    public override VectorClock Seen { get; }

    /// <inheritdoc/>
    public override ulong Hash { get; }

    /// <inheritdoc/>
    public override long SizeBytes =>
        Payload.Sum(_values, value => 24 + Payload.Beyond(value.Value)) + 16 * Seen.Entries.Count;

    /// <summary>Returns the set with an element added.</summary>
    public DotSet Add(long actor, Value element) => Update(actor, element, value => value.Value == element);

    /// <summary>Returns the set with all observed additions of an element removed.</summary>
    public DotSet Remove(long actor, Value element) => Update(actor, null, value => value.Value == element);

    /// <summary>Returns the register with all observed values replaced by a new one.</summary>
    public DotSet Write(long actor, Value written) => Update(actor, written, _ => true);

    /// <inheritdoc/>
    public override Lattice Join(Lattice other)
    {
        var theirs = (DotSet)other;
        DottedValue[] joined =
        [
            .. _values.Where(value => theirs.ContainsDot(value) || !theirs.HasSeen(value)),
            .. theirs._values.Where(value => !HasSeen(value)),
        ];
        return new DotSet(Sort(joined), Seen.Merge(theirs.Seen));
    }

    private bool ContainsDot(DottedValue value) =>
        Array.Exists(_values, own => own.Actor == value.Actor && own.Count == value.Count);

    private bool HasSeen(DottedValue value) => Seen.CountOf(value.Actor) >= value.Count;

    private DotSet Update(long actor, Value? added, Predicate<DottedValue> isReplaced)
    {
        long count = Seen.CountOf(actor) + 1;
        List<DottedValue> values = [.. _values.Where(value => !isReplaced(value))];
        if (added is { } value)
        {
            values.Add(new DottedValue(actor, count, value));
        }

        return new DotSet(Sort([.. values]), Seen.With(actor, count));
    }

    private static DottedValue[] Sort(DottedValue[] values)
    {
        Array.Sort(values, static (left, right) =>
            left.Actor != right.Actor ? left.Actor.CompareTo(right.Actor) : left.Count.CompareTo(right.Count)
        );
        return values;
    }
}
