using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;

namespace Simulation.Measurement.Expectations;

/// <summary>
/// Parses a metric reference, such as <c>p99(latency, region=us)</c> or <c>availability{region=us}</c>.
/// </summary>
internal static class MetricCallParser
{
    private const string WorkloadKey = "workload";

    /// <summary>The filter keys that may be omitted, as in <c>lost_writes(orders)</c>.</summary>
    private static readonly string[] PositionalFilterKeys = [WorkloadKey, "fault"];

    /// <summary>Parses one metric reference.</summary>
    /// <param name="cursor">The cursor, positioned at the first word.</param>
    /// <param name="vocabulary">The metrics that exist.</param>
    /// <param name="keywords">
    /// The keywords of other expression forms, used as suggestions for a misspelled name.
    /// </param>
    /// <returns>
    /// The call and its result unit, or null after a syntax error. The unit is null if a name is unknown.
    /// </returns>
    public static (MetricCall Call, MetricUnit? Unit)? Parse(
        TokenCursor cursor,
        MetricVocabulary vocabulary,
        IReadOnlyList<string> keywords
    )
    {
        if (!cursor.ExpectWord("a metric", out ExpressionToken name))
        {
            return null;
        }
        var filters = new List<(ExpressionToken Key, ExpressionToken Value)>();
        ExpressionToken metricName = name;
        Aggregate? aggregate = Aggregates.Find(name.Text);
        if (cursor.TakeIf("("))
        {
            // Treat an unknown name as an aggregate unless a filter follows the parenthesis.
            bool takesMetric =
                aggregate is not null || (vocabulary.Metric(name.Text) is null && !cursor.IsFilterNext);
            if (takesMetric && !ParseAggregateArgument(cursor, filters, out metricName))
            {
                return null;
            }
            if (
                !takesMetric
                && !(
                    ParsePositionalFilter(cursor, vocabulary, name, filters)
                    || TryParseFilters(cursor, ")", filters)
                )
            )
            {
                return null;
            }
        }
        else if (aggregate?.Percentile is not null)
        {
            // A percentile alone is one of the latency.
            metricName = name with { Text = "latency" };
        }
        else if (aggregate is not null)
        {
            cursor.ReportExpected("'('", $"write {name.Text}(latency)");
            return null;
        }
        if (cursor.TakeIf("{") && !TryParseFilters(cursor, "}", filters))
        {
            return null;
        }
        bool isUnknownAggregate = aggregate is null && metricName.Offset != name.Offset;
        if (isUnknownAggregate)
        {
            ReportUnknownAggregate(cursor, vocabulary, name);
        }

        MetricDefinition? metric = FindMetric(cursor, vocabulary, metricName, keywords);
        var kept = CheckedFilters(cursor, vocabulary, metric, filters);
        MetricUnit? unit =
            metric is null || isUnknownAggregate ? null : ResultUnit(cursor, name, aggregate, metric);
        return (new MetricCall(aggregate, metric?.Name ?? metricName.Text, kept), unit);
    }

    private static void ReportUnknownAggregate(
        TokenCursor cursor,
        MetricVocabulary vocabulary,
        ExpressionToken name
    ) =>
        cursor.ReportName(
            name,
            $"unknown aggregate '{name.Text}'",
            MetricNames(vocabulary).Concat(Aggregates.Names)
        );

    private static MetricDefinition? FindMetric(
        TokenCursor cursor,
        MetricVocabulary vocabulary,
        ExpressionToken name,
        IReadOnlyList<string> keywords
    )
    {
        MetricDefinition? metric = vocabulary.Metric(name.Text);
        if (metric is null)
        {
            cursor.ReportUnknownMetric(name, MetricNames(vocabulary).Concat(keywords));
        }

        return metric;
    }

    private static IEnumerable<string> MetricNames(MetricVocabulary vocabulary) =>
        vocabulary.Metrics.SelectMany(known => known.Aliases.Prepend(known.Name));

    private static bool ParseAggregateArgument(
        TokenCursor cursor,
        List<(ExpressionToken Key, ExpressionToken Value)> filters,
        out ExpressionToken metric
    )
    {
        if (!cursor.ExpectWord("a metric", out metric))
        {
            return false;
        }
        if (cursor.TakeIf("{") && !TryParseFilters(cursor, "}", filters))
        {
            return false;
        }
        return cursor.TakeIf(")")
            || (
                cursor.TakeIf(",")
                    ? TryParseFilters(cursor, ")", filters)
                    : cursor.ReportExpected(
                        "',' or ')'",
                        cursor.Next.Text == "="
                            ? $"name the metric before its filters, as in 'p99(latency, {metric.Text}=...)'"
                            : null
                    )
            );
    }

    /// <summary>Parses a filter value without a key, such as <c>(orders)</c>.</summary>
    private static bool ParsePositionalFilter(
        TokenCursor cursor,
        MetricVocabulary vocabulary,
        ExpressionToken metric,
        List<(ExpressionToken Key, ExpressionToken Value)> filters
    )
    {
        IReadOnlyList<string> keys = vocabulary.Metric(metric.Text)?.FilterKeys ?? [];
        string? key = Array.Find(PositionalFilterKeys, subject =>
            keys.Contains(subject, StringComparer.Ordinal)
        );
        if (!cursor.IsSingleArgumentNext || key is null)
        {
            return false;
        }

        ExpressionToken word = cursor.Take();
        cursor.Take();
        IReadOnlyList<string> matches =
            key == WorkloadKey ? vocabulary.WorkloadsAbout(word.Text) : [word.Text];
        if (matches.Count == 1)
        {
            filters.Add((word with { Text = key }, word with { Text = matches[0] }));
        }
        else
        {
            string found = matches.Count == 0 ? "no workload matches" : $"{matches.Count} workloads match";
            cursor.ReportName(word, $"{found} '{word.Text}'", vocabulary.Workloads);
        }

        return true;
    }

    private static bool TryParseFilters(
        TokenCursor cursor,
        string close,
        List<(ExpressionToken Key, ExpressionToken Value)> filters
    )
    {
        do
        {
            if (
                !cursor.ExpectWord("a filter such as region=us", out ExpressionToken key)
                || !cursor.Expect("=")
                || !cursor.ExpectWord("the filter's value", out ExpressionToken value)
            )
            {
                return false;
            }
            filters.Add((key, value));
        } while (cursor.TakeIf(","));
        return cursor.TakeIf(close) || cursor.ReportExpected($"',' or '{close}'");
    }

    private static List<(string Key, string Value)> CheckedFilters(
        TokenCursor cursor,
        MetricVocabulary vocabulary,
        MetricDefinition? metric,
        List<(ExpressionToken Key, ExpressionToken Value)> filters
    )
    {
        var kept = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (key, value) in filters)
        {
            if (metric is not null && !metric.FilterKeys.Contains(key.Text))
            {
                cursor.ReportName(key, $"'{metric.Name}' has no filter '{key.Text}'", metric.FilterKeys);
            }
            else if (vocabulary.FilterValues(key.Text) is { } values && !values.Contains(value.Text))
            {
                cursor.ReportName(value, $"unknown {key.Text} '{value.Text}'", values);
            }
            if (!kept.TryAdd(key.Text, value.Text))
            {
                cursor.Report(key, $"duplicate filter '{key.Text}'", null, ExpressionProblemKind.Grammar);
            }
        }
        return [.. kept.Select(pair => (pair.Key, pair.Value))];
    }

    private static MetricUnit? ResultUnit(
        TokenCursor cursor,
        ExpressionToken name,
        Aggregate? aggregate,
        MetricDefinition metric
    )
    {
        bool isCounted = metric.IsDistribution || metric.Unit == MetricUnit.Count;
        switch (aggregate)
        {
            case null when metric.IsDistribution:
                cursor.Report(
                    name,
                    $"'{metric.Name}' is a distribution and needs an aggregate",
                    $"write p50({metric.Name}), p99({metric.Name}) or max({metric.Name})",
                    ExpressionProblemKind.Grammar
                );
                return null;
            case null:
                return metric.Unit;
            case Aggregate.Rate when isCounted:
                return MetricUnit.Rate;
            case Aggregate.Count when metric.IsDistribution:
                return MetricUnit.Count;
            case not null when !metric.IsDistribution:
                cursor.Report(
                    name,
                    $"'{metric.Name}' is a single value, so {name.Text} does not apply",
                    $"write {metric.Name}",
                    ExpressionProblemKind.Grammar
                );
                return null;
            default:
                return metric.Unit;
        }
    }
}
