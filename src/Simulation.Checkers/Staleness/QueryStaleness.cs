using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Staleness;

/// <summary>A key for which a query returned a stale or invalid result.</summary>
/// <param name="Kind">The kind of error.</param>
/// <param name="Shown">The value that the query returned for the key, or nil if it omitted the key.</param>
/// <param name="Write">The write that the query missed, which was acknowledged before the query began. Null
/// if the returned value was never written.</param>
/// <param name="Age">A lower bound on how long the result had been stale when the query began.</param>
internal sealed record StaleAnswer(
    Operation Query,
    string Key,
    StaleKind Kind,
    Value Shown,
    Operation? Write,
    SimDuration Age
);

/// <summary>The kind of error in a query's result for one key.</summary>
internal enum StaleKind
{
    /// <summary>The query omitted a key that definitely matched.</summary>
    Misses,

    /// <summary>The query returned a value that had definitely been overwritten.</summary>
    ShowsGone,

    /// <summary>The query returned a value that was never written.</summary>
    Invents,
}

/// <summary>The stale query results in a history.</summary>
/// <param name="Queries">The number of successful queries and scans.</param>
/// <param name="Stale">The stale results, ordered by invocation and then by key.</param>
internal sealed record QueryStalenessResult(int Queries, IReadOnlyList<StaleAnswer> Stale);

/// <summary>
/// Finds attribute queries and range scans with stale results. Each key must behave as a regular register,
/// returning the last completed write or a concurrent one. The result is a lower bound because it uses only
/// the client history. The attribute is the first element of a two-element value.
/// </summary>
/// <remarks>Source: Lamport, "On Interprocess Communication", 1986 (regular registers).</remarks>
internal static class QueryStaleness
{
    /// <summary>Returns whether an operation is a multi-key query or scan.</summary>
    public static bool IsQuery(Operation operation) =>
        operation.Function is Functions.Query or Functions.Scan;

    internal static bool HasQueries(History history) =>
        history.Has(Functions.Query) || history.Has(Functions.Scan);

    /// <summary>Checks all successful queries, in time proportional to queries times keys.</summary>
    public static QueryStalenessResult Find(History history)
    {
        Operation[] queries = !HasQueries(history)
            ? []
            :
            [
                .. history.Operations.Where(operation =>
                    IsQuery(operation) && operation.Outcome == Outcome.Succeeded
                ),
            ];
        if (queries.Length == 0)
        {
            return new QueryStalenessResult(0, []);
        }

        KeyWrites[] keys =
        [
            .. history
                .Operations.Where(operation =>
                    operation is { Function: Functions.Write, Key: not null }
                    && operation.Outcome != Outcome.Refused
                )
                .GroupBy(write => write.Key!, StringComparer.Ordinal)
                .OrderBy(group => group.Key, StringComparer.Ordinal)
                .Select(group => new KeyWrites(group.Key, [.. group])),
        ];
        var stale = new List<StaleAnswer>();
        foreach (Operation query in queries)
        {
            CheckQuery(query, keys, stale);
        }

        return new QueryStalenessResult(queries.Length, stale);
    }

    private static void CheckQuery(Operation query, KeyWrites[] keys, List<StaleAnswer> stale)
    {
        var returned = new Dictionary<string, Value>(StringComparer.Ordinal);
        foreach (Value found in query.Result.AsList ?? [])
        {
            returned[found.Items[0].AsText!] = found.Items[1];
        }

        foreach (KeyWrites key in keys)
        {
            bool isReturned = returned.Remove(key.Key, out Value value);
            StaleAnswer? wrong =
                isReturned ? key.CheckReturned(query, value)
                : IsInRange(query, key.Key) ? key.CheckOmitted(query, candidate => Matches(query, candidate))
                : null;
            if (wrong is not null)
            {
                stale.Add(wrong);
            }
        }

        foreach ((string key, Value value) in returned.OrderBy(entry => entry.Key, StringComparer.Ordinal))
        {
            stale.Add(new StaleAnswer(query, key, StaleKind.Invents, value, null, SimDuration.Zero));
        }
    }

    private static bool IsInRange(Operation query, string key) =>
        query.Function != Functions.Scan
        || (
            string.CompareOrdinal(query.Argument.Items[0].AsText, key) <= 0
            && string.CompareOrdinal(key, query.Argument.Items[1].AsText) <= 0
        );

    private static bool Matches(Operation query, Value value) =>
        query.Function == Functions.Scan
            ? !value.IsNil
            : value.Items is [var attribute, _] && attribute == query.Argument;
}
