using Simulation.Components;

namespace Simulation.Services.Membership;

/// <summary>The state of a member in another member's view.</summary>
internal enum MemberState
{
    /// <summary>The member is responsive.</summary>
    Alive,

    /// <summary>The member has failed a probe, but may still refute the suspicion.</summary>
    Suspect,

    /// <summary>The member is considered dead until it restarts or rejoins.</summary>
    Dead,
}

/// <summary>A membership update.</summary>
/// <param name="Member">The member's zero-based index.</param>
/// <param name="State">The reported state.</param>
/// <param name="Number">The incarnation number to which the update applies.</param>
internal readonly record struct MemberUpdate(int Member, MemberState State, LifeNumber Number)
{
    /// <summary>The serialized size in bytes.</summary>
    public const int SizeBytes = Payload.Mark;
}

/// <summary>A SWIM incarnation number, which increases when a member starts or refutes a suspicion.</summary>
/// <param name="Start">The number of starts, beginning at 1.</param>
/// <param name="Refutation">The number of refutations since the last start.</param>
internal readonly record struct LifeNumber(int Start, int Refutation) : IComparable<LifeNumber>
{
    /// <summary>Compares by start, then by refutation.</summary>
    public int CompareTo(LifeNumber other)
    {
        int byStart = Start.CompareTo(other.Start);
        return byStart != 0 ? byStart : Refutation.CompareTo(other.Refutation);
    }
}
