namespace Simulation.Components.Stores;

/// <summary>
/// An immutable token that a client sends with each operation, so that replicas know what its session has read and
/// written. Only the protocol that issued the token interprets it.
/// </summary>
/// <remarks>
/// Source: Terry, Demers, Petersen, Spreitzer, Theimer, Welch, "Session Guarantees for Weakly Consistent Replicated
/// Data", PDIS 1994.
/// </remarks>
public abstract record SessionToken
{
    /// <summary>The size in a message, in bytes.</summary>
    public virtual long SizeBytes => Payload.Number;

    /// <summary>Returns a token that covers this one and one that was received later.</summary>
    internal virtual SessionToken Merge(SessionToken received) => received;

    /// <summary>Merges two lists that have a token, or null, for each shard or store.</summary>
    internal static SessionToken?[] MergeEach(
        IReadOnlyList<SessionToken?> kept,
        IReadOnlyList<SessionToken?> received
    ) =>
        [
            .. from index in Enumerable.Range(0, Math.Max(kept.Count, received.Count))
            let own = kept.ElementAtOrDefault(index)
            let other = received.ElementAtOrDefault(index)
            select own is null || other is null ? own ?? other : own.Merge(other),
        ];
}

/// <summary>A session's position in a totally ordered log.</summary>
/// <param name="Index">
/// The one-based index of the last entry that the client has read or written, or 0 for none.
/// </param>
internal sealed record LogToken(long Index) : SessionToken
{
    internal override SessionToken Merge(SessionToken received) =>
        received is LogToken other && other.Index < Index ? this : received;
}
