using Simulation.Kernel;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Crdt;

/// <summary>One actor's contribution to a counter.</summary>
/// <param name="Actor">An incarnation of a replica.</param>
/// <param name="Count">The number of updates by the actor.</param>
/// <param name="Up">The sum of its increments.</param>
/// <param name="Down">The sum of its decrements, as a non-negative number.</param>
internal readonly record struct CounterShare(long Actor, long Count, long Up, long Down);

/// <summary>
/// A counter that supports increments and decrements. Each actor's sums only grow, so a merge keeps the
/// larger ones.
/// </summary>
/// <remarks>
/// Source: Shapiro et al., "A Comprehensive Study of Convergent and Commutative Replicated Data Types", INRIA
/// RR-7506, 2011, specification 7.
/// </remarks>
internal sealed class PnCounter : Lattice
{
    private readonly CounterShare[] _contributions;

    private PnCounter(CounterShare[] contributions)
    {
        _contributions = contributions;
        VectorClock seen = VectorClock.Empty;
        ulong hash = 1;
        foreach (CounterShare contribution in contributions)
        {
            seen = seen.With(contribution.Actor, contribution.Count);
            hash = Mix(Mix(Mix(hash, contribution.Actor), contribution.Up), contribution.Down);
        }

        Seen = seen;
        Hash = hash;
    }

    /// <summary>A counter that has never been updated.</summary>
    public static PnCounter Zero { get; } = new([]);

    /// <summary>The counter's value, which is the increments minus the decrements.</summary>
    public long Number => _contributions.Sum(contribution => contribution.Up - contribution.Down);

    /// <inheritdoc/>
    public override VectorClock Seen { get; }

    /// <inheritdoc/>
    public override ulong Hash { get; }

    /// <inheritdoc/>
    public override long SizeBytes => 32 * _contributions.Length;

    /// <summary>Returns the counter after an actor adds an amount, which may be negative.</summary>
    public PnCounter Add(long actor, long amount)
    {
        CounterShare own = Array.Find(_contributions, contribution => contribution.Actor == actor);
        var next = new CounterShare(
            actor,
            own.Count + 1,
            own.Up + Math.Max(0, amount),
            own.Down + Math.Max(0, -amount)
        );
        return (PnCounter)Join(new PnCounter([next]));
    }

    /// <inheritdoc/>
    public override Lattice Join(Lattice other)
    {
        CounterShare[] theirs = ((PnCounter)other)._contributions;
        var joined = new List<CounterShare>(_contributions.Length + theirs.Length);
        int left = 0;
        int right = 0;
        while (left < _contributions.Length || right < theirs.Length)
        {
            if (
                right == theirs.Length
                || (left < _contributions.Length && _contributions[left].Actor < theirs[right].Actor)
            )
            {
                joined.Add(_contributions[left++]);
            }
            else if (left == _contributions.Length || theirs[right].Actor < _contributions[left].Actor)
            {
                joined.Add(theirs[right++]);
            }
            else
            {
                joined.Add(MergeContributions(_contributions[left++], theirs[right++]));
            }
        }

        return new PnCounter([.. joined]);
    }

    private static CounterShare MergeContributions(CounterShare left, CounterShare right)
    {
        CounterShare later = left.Count >= right.Count ? left : right;
        Invariant.That(later.Up >= Math.Max(left.Up, right.Up));
        Invariant.That(later.Down >= Math.Max(left.Down, right.Down));
        return later;
    }
}
