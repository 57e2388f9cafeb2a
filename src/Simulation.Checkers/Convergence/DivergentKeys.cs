using Simulation.Histories;

namespace Simulation.Checkers.Convergence;

/// <summary>
/// Uses the ground truth to find keys on which a derived store differs from its source database.
/// </summary>
internal static class DivergentKeys
{
    /// <summary>Returns the keys whose last write differs between the two stores, in ordinal order.</summary>
    /// <param name="history">The client operations on the derived store.</param>
    /// <param name="origin">The writes that the source database's replicas applied.</param>
    /// <param name="derived">The writes that the derived store's replicas applied.</param>
    /// <param name="replicas">The node numbers of the derived store's replicas to include.</param>
    public static IReadOnlyList<string> Find(
        History history,
        GroundTruth origin,
        GroundTruth derived,
        IReadOnlyCollection<int> replicas
    )
    {
        Dictionary<string, int> committed = LastCommittedWrites(origin);
        Dictionary<string, int> applied = LastAppliedWrites(derived, replicas);
        return
        [
            .. history
                .Operations.Select(operation => operation.Key)
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
                .Where(key =>
                    committed.GetValueOrDefault(key, Applied.Nothing)
                    != applied.GetValueOrDefault(derived.KeyPrefix + key, Applied.Nothing)
                )
                .Order(StringComparer.Ordinal),
        ];
    }

    /// <summary>
    /// Returns the last committed write of each key. Writes first appear in log order, even if some replicas
    /// lag.
    /// </summary>
    private static Dictionary<string, int> LastCommittedWrites(GroundTruth truth)
    {
        var last = new Dictionary<string, int>(StringComparer.Ordinal);
        var seen = new HashSet<(string, int)>();
        foreach (Applied change in truth.Changes)
        {
            if (change.Write != Applied.Nothing && seen.Add((change.Key, change.Write)))
            {
                last[change.Key] = change.Write;
            }
        }

        return last;
    }

    private static Dictionary<string, int> LastAppliedWrites(
        GroundTruth truth,
        IReadOnlyCollection<int> replicas
    )
    {
        var last = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (Applied change in truth.Changes)
        {
            if (replicas.Contains(change.Replica))
            {
                last[change.Key] = change.Write;
            }
        }

        return last;
    }
}
