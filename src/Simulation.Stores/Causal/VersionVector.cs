using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Causal;

/// <summary>
/// An immutable set of writes, stored as a count per replica. A count of n represents that replica's first n
/// writes.
/// </summary>
/// <remarks>
/// Source: Parker et al., "Detection of Mutual Inconsistency in Distributed Systems", IEEE TSE 1983.
/// </remarks>
internal sealed class VersionVector
{
    private readonly long[] _counts;

    private VersionVector(long[] counts) => _counts = counts;

    /// <summary>The number of replicas.</summary>
    public int Size => _counts.Length;

    /// <summary>The serialized size in bytes.</summary>
    public long SizeBytes => Payload.Number * _counts.Length;

    /// <summary>The number of writes from the replica with the given index.</summary>
    public long this[int place] => _counts[place];

    /// <summary>Returns the empty set.</summary>
    /// <param name="size">The number of replicas.</param>
    public static VersionVector Empty(int size) => new(new long[size]);

    /// <summary>Returns a vector that also includes one replica's writes up to the given count.</summary>
    public VersionVector With(int place, long count)
    {
        if (count <= _counts[place])
        {
            return this;
        }

        long[] counts = [.. _counts];
        counts[place] = count;
        return new VersionVector(counts);
    }

    /// <summary>Returns the writes that are in either vector.</summary>
    public VersionVector Union(VersionVector other) =>
        Covers(other) ? this
        : other.Covers(this) ? other
        : Combine(other, Math.Max);

    /// <summary>Returns the writes that are in both vectors.</summary>
    public VersionVector Intersect(VersionVector other) => Combine(other, Math.Min);

    /// <summary>Returns whether this vector includes every write in the other.</summary>
    public bool Covers(VersionVector other)
    {
        Invariant.That(Size == other.Size);
        for (int place = 0; place < _counts.Length; place++)
        {
            if (_counts[place] < other._counts[place])
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Formats the counts, for example as <c>[3 0 7]</c>.</summary>
    public override string ToString() => $"[{string.Join(' ', _counts)}]";

    private VersionVector Combine(VersionVector other, Func<long, long, long> pick)
    {
        Invariant.That(Size == other.Size);
        return new VersionVector([.. _counts.Zip(other._counts, pick)]);
    }
}

/// <summary>A session token that records a session's reads and writes.</summary>
/// <param name="Read">The writes that the session may have observed.</param>
/// <param name="Written">The session's own writes.</param>
internal sealed record VectorToken(VersionVector Read, VersionVector Written) : SessionToken
{
    /// <summary>An upper bound on the timestamps of all writes that the session has seen or made.</summary>
    public HybridStamp Latest { get; init; }

    /// <inheritdoc/>
    public override long SizeBytes => Read.SizeBytes + Written.SizeBytes + Payload.Mark;

    internal override SessionToken Merge(SessionToken received) =>
        received is VectorToken other
            ? new VectorToken(Read.Union(other.Read), Written.Union(other.Written))
            {
                Latest = Latest.CompareTo(other.Latest) > 0 ? Latest : other.Latest,
            }
            : received;
}
