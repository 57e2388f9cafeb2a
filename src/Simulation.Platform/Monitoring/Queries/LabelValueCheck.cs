using Simulation.Kernel.Options;
using Shape = System.Collections.Immutable.ImmutableSortedDictionary<string, string[]?>;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Finds label matchers that cannot match any series.</summary>
/// <remarks>
/// A <c>Shape</c> describes a group of series, such as those of one target, by the possible values of each label.
/// A missing label has only the empty value. Null values, or a null list of shapes, mean that any value is possible.
/// </remarks>
/// <param name="scraped">The shapes of the scraped series, by series name.</param>
internal sealed class LabelValueCheck(IReadOnlyDictionary<string, Shape[]> scraped)
{
    private const int ValuesListedMax = 12;

    /// <summary>The number of steps after which the check assumes that any value is possible.</summary>
    private const long StepsMax = 5_000_000;

    private const int StepsPerShape = 20;

    private readonly Dictionary<string, Shape[]?> _shapesByRule = new(StringComparer.Ordinal);
    private readonly List<TextMistake> _mistakes = [];
    private long _stepCount;

    /// <summary>Derives the labels of the series that a recording rule produces.</summary>
    public void AddRecordingRule(
        string name,
        Query query,
        IReadOnlyList<KeyValuePair<string, string>> labels
    ) => _shapesByRule[name] = Map(query, shape => WithLabels(shape, labels));

    /// <summary>Returns the warnings in a query, and at most one error for each selector.</summary>
    public TextMistake[] Check(Query query)
    {
        _mistakes.Clear();
        ShapesOf(query);
        return [.. _mistakes];
    }

    private static string[]? ValuesOf(Shape shape, string label) => shape.GetValueOrDefault(label, [""]);

    private static Shape WithLabels(Shape shape, IEnumerable<KeyValuePair<string, string>> labels) =>
        labels.Aggregate(shape, (result, label) => result.SetItem(label.Key, [label.Value]));

    private static string FormatValues(Shape[] shapes, string label)
    {
        string[] values =
        [
            .. shapes
                .SelectMany(shape => ValuesOf(shape, label) ?? [])
                .Where(value => value != "")
                .Distinct(),
        ];
        string more = values.Length > ValuesListedMax ? $" and {values.Length - ValuesListedMax} more" : "";
        return values.Length == 0
            ? $"these series have no '{label}' label"
            : $"possible values: {string.Join(", ", values.Take(ValuesListedMax))}{more}";
    }

    private static Shape[] Narrow(Shape[] shapes, LabelFilter filter) =>
        [
            .. shapes
                .Select(shape =>
                    ValuesOf(shape, filter.Name) is { } values
                        ? shape.SetItem(filter.Name, [.. values.Where(filter.Accepts)])
                        : shape
                )
                .Where(shape => ValuesOf(shape, filter.Name) is not []),
        ];

    private Shape[]? ShapesOf(Query query) =>
        query switch
        {
            Query.Series series => Select(series),
            Query.Range range => ShapesOf(range.Of),
            Query.Aggregation aggregation => ShapesOf(aggregation),
            Query.Call call => ShapesOf(call),
            Query.Binary pair => Join(pair, ShapesOf(pair.Left), ShapesOf(pair.Right)),
            _ => [Shape.Empty],
        };

    private Shape[]? ShapesOf(Query.Aggregation aggregation)
    {
        (IReadOnlyList<string> labels, bool excludes) = aggregation.Grouping;
        ShapesOf(aggregation.Parameter ?? new Query.Number(0));
        return Map(aggregation.Of, shape =>
            aggregation.SelectsSeries
                ? shape
                : shape.RemoveRange(excludes ? labels : shape.Keys.Except(labels, StringComparer.Ordinal))
        );
    }

    private Shape[]? ShapesOf(Query.Call call)
    {
        Query? series = call.Arguments.FirstOrDefault(one =>
            one.Type is QueryType.Vector or QueryType.Matrix
        );
        foreach (Query other in call.Arguments.Where(one => !ReferenceEquals(one, series)))
        {
            ShapesOf(other);
        }

        Shape[]? shapes = Map(series ?? new Query.Number(0), shape => call.Function.SetsLabels
                ? shape.SetItem(((Query.Text)call.Arguments[1]).Value, null)
            : call.Function.Name == QueryFunction.HistogramQuantile ? shape.Remove(BucketQuantile.BucketLabel)
            : shape);
        return call.Function.TestsAbsence
                ? [WithLabels(Shape.Empty, LabelFunctions.AbsentLabels(series!).Pairs)]
            : call.Type == QueryType.Scalar ? [Shape.Empty]
            : shapes;
    }

    private Shape[]? Map(Query query, Func<Shape, Shape> change) =>
        ShapesOf(query) is { } shapes && TrySpendSteps(shapes) ? [.. shapes.Select(change)] : null;

    private Shape[]? Join(Query.Binary pair, Shape[]? left, Shape[]? right) =>
        pair is { IsSetOperation: false, Matching: not null } ? null
        : pair.Operator != "or" ? (pair.Left.Type == QueryType.Scalar ? right : left)
        : left is not null && right is not null && TrySpendSteps(left) && TrySpendSteps(right)
            ? [.. left.Union(right)]
        : null;

    private Shape[]? Select(Query.Series series)
    {
        if (
            (scraped.GetValueOrDefault(series.Name) ?? _shapesByRule.GetValueOrDefault(series.Name))
            is not { } all
        )
        {
            return null;
        }

        Shape[] selected = all;
        foreach (LabelFilter filter in series.Filters)
        {
            if (!TrySpendSteps(all, filter.Name))
            {
                return null;
            }

            Shape[] narrowed = Narrow(selected, filter);
            if (narrowed.Length == 0)
            {
                string cause = Narrow(all, filter).Length == 0 ? "" : " together with the matchers before it";
                _mistakes.Add(
                    CreateMistake(filter, $"never matches a series of '{series.Name}'{cause}", selected) with
                    {
                        DependsOnCell = true,
                    }
                );
                return null;
            }

            // A recording rule may already have removed the value, which makes the matcher redundant but not wrong.
            if (filter is { IsNegated: true, Value: not "" } && scraped.ContainsKey(series.Name))
            {
                if (Narrow(all, filter with { IsNegated = false }).Length == 0)
                {
                    _mistakes.Add(
                        CreateMistake(filter, $"never excludes a series of '{series.Name}'", all) with
                        {
                            IsWarning = true,
                        }
                    );
                }
            }

            selected = narrowed;
        }

        return selected;
    }

    private bool TrySpendSteps(Shape[] shapes, string label = "") =>
        _stepCount < StepsMax
        && (_stepCount += shapes.Sum(shape => StepsPerShape + (ValuesOf(shape, label)?.LongLength ?? 0)))
            < StepsMax;

    private static TextMistake CreateMistake(LabelFilter filter, string problem, Shape[] shapes)
    {
        string sign = filter.Pattern is null
            ? (filter.IsNegated ? "!=" : "=")
            : (filter.IsNegated ? "!~" : "=~");
        return new TextMistake(
            filter.Token.Offset,
            filter.Token.Text.Length,
            $"{filter.Name}{sign}{filter.Token.Text} {problem}",
            FormatValues(shapes, filter.Name)
        );
    }
}
