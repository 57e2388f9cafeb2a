using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Causal;

/// <summary>A guarantee about a session's operations that holds whichever replicas it uses.</summary>
internal enum SessionGuarantee
{
    /// <summary>A session's reads reflect its earlier writes.</summary>
    ReadYourWrites,

    /// <summary>A session never reads an older state than it has read before.</summary>
    MonotonicReads,

    /// <summary>All clients see a session's writes in the order it issued them.</summary>
    MonotonicWrites,

    /// <summary>
    /// A client that sees a session's write also sees the writes that the session had read before it.
    /// </summary>
    WritesFollowReads,
}

/// <summary>
/// Computes which writes must be visible at a replica to satisfy the session guarantees. All four guarantees
/// together give causal consistency.
/// </summary>
/// <remarks>
/// Source: Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994, table 1 and
/// section 5; Brzezinski, Sobaniec, Wawrzyniak, "From Session Causality to Causal Consistency", PDP 2004.
/// </remarks>
/// <param name="size">The number of replicas.</param>
/// <param name="guarantees">The guarantees to provide.</param>
internal sealed class SessionPolicy(int size, IReadOnlyList<SessionGuarantee> guarantees)
{
    private readonly VersionVector _emptyVector = VersionVector.Empty(size);

    /// <summary>Returns the writes that must be visible before a session may read.</summary>
    public VersionVector BeforeRead(VectorToken? token) =>
        RequiredWrites(token, SessionGuarantee.ReadYourWrites, SessionGuarantee.MonotonicReads);

    /// <summary>Returns the writes that a session's next write depends on.</summary>
    public VersionVector BeforeWrite(VectorToken? token) =>
        RequiredWrites(token, SessionGuarantee.MonotonicWrites, SessionGuarantee.WritesFollowReads);

    /// <summary>Returns the session token after a read.</summary>
    /// <param name="token">The previous token, or null for a new session.</param>
    /// <param name="visible">The writes that were visible at the replica.</param>
    /// <param name="latest">The latest timestamp among those writes.</param>
    public VectorToken AfterRead(VectorToken? token, VersionVector visible, HybridStamp latest) =>
        new(visible.Union(token?.Read ?? _emptyVector), token?.Written ?? _emptyVector)
        {
            Latest = MaxStamp(token, latest),
        };

    /// <summary>Returns the session token after a write.</summary>
    /// <param name="token">The previous token, or null for a new session.</param>
    /// <param name="origin">The index of the replica that accepted the write.</param>
    /// <param name="count">The write's sequence number at that replica.</param>
    /// <param name="stamp">The write's timestamp.</param>
    public VectorToken AfterWrite(VectorToken? token, int origin, long count, HybridStamp stamp) =>
        new(token?.Read ?? _emptyVector, (token?.Written ?? _emptyVector).With(origin, count))
        {
            Latest = MaxStamp(token, stamp),
        };

    private static HybridStamp MaxStamp(VectorToken? token, HybridStamp stamp) =>
        token is not null && token.Latest.CompareTo(stamp) > 0 ? token.Latest : stamp;

    private VersionVector RequiredWrites(
        VectorToken? token,
        SessionGuarantee onWritten,
        SessionGuarantee onRead
    )
    {
        VersionVector neededWrites = _emptyVector;
        if (token is not null && guarantees.Contains(onWritten))
        {
            neededWrites = neededWrites.Union(token.Written);
        }

        if (token is not null && guarantees.Contains(onRead))
        {
            neededWrites = neededWrites.Union(token.Read);
        }

        return neededWrites;
    }
}
