using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>One element of an instant vector.</summary>
internal readonly record struct QueryValue(LabelSet Labels, double Value)
{
    /// <summary>Returns a scalar, which is represented as one value without labels.</summary>
    public static QueryValue[] Scalar(double value) => [new(LabelSet.Empty, value)];

    /// <summary>Applies a function to each value, and drops the series for which it returns null.</summary>
    public static List<QueryValue> Map(IReadOnlyList<QueryValue> values, Func<double, double?> apply)
    {
        var result = new List<QueryValue>(values.Count);
        foreach (QueryValue one in values)
        {
            if (apply(one.Value) is { } value)
            {
                result.Add(one with { Value = value });
            }
        }

        return result;
    }

    /// <summary>Sorts ascending if the sign is 1 and descending if it is -1. NaN comes last.</summary>
    public static IEnumerable<QueryValue> Sort(IEnumerable<QueryValue> values, int sign) =>
        values.OrderBy(one => double.IsNaN(one.Value)).ThenBy(one => sign * one.Value);

    /// <summary>Returns the values.</summary>
    /// <exception cref="QueryFailedException">Two values have the same labels.</exception>
    public static IReadOnlyList<QueryValue> RequireUnique(IReadOnlyList<QueryValue> values) =>
        values.DistinctBy(one => one.Labels).Count() == values.Count
            ? values
            : throw new QueryFailedException("the result has several series with the same labels");
}

/// <summary>Reports that a valid query cannot be evaluated on the current series.</summary>
internal sealed class QueryFailedException(string message) : Exception(message);
