using System.Text.RegularExpressions;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>The PromQL functions that compute labels.</summary>
internal static class LabelFunctions
{
    private static readonly Regex GroupReference = new(
        @"\$(?:\$|(?<group>[A-Za-z0-9_]+)|\{(?<group>[A-Za-z0-9_]+)\})",
        RegexOptions.ExplicitCapture,
        Regex.InfiniteMatchTimeout
    );

    /// <summary>Evaluates <c>absent</c> or <c>absent_over_time</c>.</summary>
    public static IReadOnlyList<QueryValue> Absent(QueryEvaluator at, IReadOnlyList<Query> arguments)
    {
        Query query = arguments[0];
        IReadOnlyList<QueryValue> present =
            query is Query.Range ? at.MapRange(query, one => one.Reduce(_ => 1)) : at.Evaluate(query);
        return present.Count == 0 ? [new QueryValue(AbsentLabels(query), 1)] : [];
    }

    /// <summary>Returns the labels of an <c>absent</c> result, taken from a selector's equality matchers.</summary>
    public static LabelSet AbsentLabels(Query query) =>
        (query is Query.Range { Step: null } range ? range.Of : query) is Query.Series series
            ? LabelSet.Of(
                series
                    .Filters.GroupBy(filter => filter.Name, StringComparer.Ordinal)
                    .Where(label =>
                        label.Count(one => one.IsEqualityMatch) == 1 && label.Last().IsEqualityMatch
                    )
                    .Select(label => KeyValuePair.Create(label.Key, label.Last().Value))
            )
            : LabelSet.Empty;

    /// <summary>Evaluates <c>label_replace(vector, target, replacement, source, pattern)</c>.</summary>
    public static IReadOnlyList<QueryValue> Replace(QueryEvaluator at, IReadOnlyList<Query> arguments)
    {
        Query.Text[] texts = [.. arguments.OfType<Query.Text>()];
        return SetLabel(at.Evaluate(arguments[0]), texts[0].Value, labels =>
            texts[3].Pattern!.Match(labels[texts[2].Value]) is { Success: true } match
                ? GroupReference.Replace(texts[1].Value, reference =>
                    reference.Value == "$$" ? "$" : match.Groups[reference.Groups["group"].Value].Value
                )
                : labels[texts[0].Value]
        );
    }

    /// <summary>Evaluates <c>label_join(vector, target, separator, source, ...)</c>.</summary>
    public static IReadOnlyList<QueryValue> Join(QueryEvaluator at, IReadOnlyList<Query> arguments)
    {
        string[] texts = [.. arguments.OfType<Query.Text>().Select(text => text.Value)];
        return SetLabel(at.Evaluate(arguments[0]), texts[0], labels =>
            string.Join(texts[1], texts.Skip(2).Select(name => labels[name]))
        );
    }

    private static IReadOnlyList<QueryValue> SetLabel(
        IReadOnlyList<QueryValue> values,
        string name,
        Func<LabelSet, string> valueOf
    )
    {
        QueryValue[] result =
        [
            .. values.Select(one => one with { Labels = one.Labels.With(name, valueOf(one.Labels)) }),
        ];
        return Array.Exists(result, one => one.Labels[name].Length > QueryLimits.LabelLengthMax)
            ? throw new QueryFailedException(
                $"'{name}' is longer than {QueryLimits.LabelLengthMax} characters"
            )
            : QueryValue.RequireUnique(result);
    }
}
