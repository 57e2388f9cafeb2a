using Simulation.Kernel;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Applies PromQL's binary operators, with vector matching.</summary>
/// <remarks>Source: Prometheus 3 documentation, "Operators".</remarks>
internal static class BinaryOperation
{
    /// <summary>Applies the operator of a query to the values of its two sides.</summary>
    /// <exception cref="QueryFailedException">The match is not as unique as the query declares.</exception>
    public static IReadOnlyList<QueryValue> Apply(
        Query.Binary query,
        IReadOnlyList<QueryValue> left,
        IReadOnlyList<QueryValue> right
    ) =>
        query.Right.Type == QueryType.Scalar
            ? QueryValue.Map(left, value => Compute(query, value, right[0].Value, value))
        : query.Left.Type == QueryType.Scalar
            ? QueryValue.Map(right, value => Compute(query, left[0].Value, value, value))
        : query.Operator == "or" ? [.. left, .. Filter(query, right, left, keepsMatched: false)]
        : query.IsSetOperation ? Filter(query, left, right, keepsMatched: query.Operator == "and")
        : left.Count == 0 || right.Count == 0 ? []
        : query.IsOneToMany ? Match(query, right, left)
        : Match(query, left, right);

    private static LabelSet KeyOf(Query.Binary query, QueryValue value) =>
        query.Matching?.KeyOf(value.Labels) ?? value.Labels;

    private static List<QueryValue> Filter(
        Query.Binary query,
        IReadOnlyList<QueryValue> values,
        IReadOnlyList<QueryValue> others,
        bool keepsMatched
    )
    {
        HashSet<LabelSet> keys = [.. others.Select(one => KeyOf(query, one))];
        return [.. values.Where(one => keys.Contains(KeyOf(query, one)) == keepsMatched)];
    }

    /// <summary>Pairs each series of the "many" side with its single match on the "one" side.</summary>
    private static IReadOnlyList<QueryValue> Match(
        Query.Binary query,
        IReadOnlyList<QueryValue> manySide,
        IReadOnlyList<QueryValue> oneSide
    )
    {
        var partners = new Dictionary<LabelSet, QueryValue>();
        foreach (QueryValue one in oneSide)
        {
            if (!partners.TryAdd(KeyOf(query, one), one))
            {
                throw new QueryFailedException(
                    $"several series on the {(query.IsOneToMany ? "left" : "right")} of '{query.Operator}' match "
                        + KeyOf(query, one)
                );
            }
        }

        var result = new List<QueryValue>();
        foreach (QueryValue one in manySide)
        {
            LabelSet key = KeyOf(query, one);
            if (!partners.TryGetValue(key, out QueryValue partner))
            {
                continue;
            }

            (double left, double right) = query.IsOneToMany
                ? (partner.Value, one.Value)
                : (one.Value, partner.Value);
            if (Compute(query, left, right, left) is { } value)
            {
                LabelSet? grouped = query.Included?.Aggregate(one.Labels, (labels, name) =>
                    labels.With(name, partner.Labels[name])
                );
                result.Add(new QueryValue(grouped ?? key, value));
            }
        }

        return query.Matching is null ? result : QueryValue.RequireUnique(result);
    }

    /// <summary>Returns the result for one pair. A filter returns <paramref name="kept"/> or null.</summary>
    private static double? Compute(Query.Binary query, double left, double right, double kept) =>
        query.Operator switch
        {
            "+" => left + right,
            "-" => left - right,
            "*" => left * right,
            "/" => left / right,
            "%" => left % right,
            "^" => QueryMath.Power(left, right),
            _ when query.ReturnsBool => Holds(query.Operator, left, right) ? 1 : 0,
            _ => Holds(query.Operator, left, right) ? kept : null,
        };

    private static bool Holds(string comparison, double left, double right) =>
        comparison switch
        {
            ">" => left > right,
            ">=" => left >= right,
            "<" => left < right,
            "<=" => left <= right,
            "==" => left == right,
            "!=" => left != right,
            _ => throw new InvariantViolation("every other operator is a comparison"),
        };
}
