namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>
/// Decides who releases the locks of an attempt that finds another frontend's attempt committed. The shard's probe does
/// it eventually, but on a hot key that wait causes further retries, and the key never recovers.
/// </summary>
internal sealed class LosingAttempts(DatabaseOptions options)
{
    private readonly HashSet<string> _keys = new(StringComparer.Ordinal);

    /// <summary>Records an attempt, and returns whether the coordinator must release its locks.</summary>
    /// <remarks>A generic database leaves a key's first one to the probe, which keeps its fingerprints.</remarks>
    public bool Add(Session session) =>
        options.Index is not null
        && (
            options.Rules is not null || !_keys.Add(session.Request.Steps is [var first, ..] ? first.Key : "")
        );
}
