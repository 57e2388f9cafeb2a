namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Parses function calls and aggregations, and checks the types of their arguments.</summary>
internal abstract class CallParser(string text, IReadOnlyList<KnownSeries> known, LabelPatterns patterns)
    : SelectorParser(text, known, patterns)
{
    private static readonly string[] WithParameter = ["topk", "bottomk", "quantile"];
    private static readonly string[] Aggregators = [.. Statistics.ByName.Keys, "group", .. WithParameter];

    /// <summary>The names of the functions and aggregation operators, in alphabetical order.</summary>
    public static IEnumerable<string> Names =>
        QueryFunction.All.Select(one => one.Name).Concat(Aggregators).Order(StringComparer.Ordinal);

    /// <summary>Whether the next token begins a function call or an aggregation.</summary>
    protected bool IsAtCall => TokenAfterNext.Keyword is "(" or "by" or "without";

    protected abstract Query? ParseExpression();

    protected Query? ParseCall()
    {
        QueryToken name = Take();
        if (Aggregators.Contains(name.Keyword))
        {
            return ParseAggregation(name);
        }

        if (QueryFunction.All.FirstOrDefault(one => one.Name == name.Text) is not { } function)
        {
            return QueryFunction.Unsupported.Contains(name.Text)
                ? ReportUnsupported(
                    name,
                    $"the function '{name.Text}'",
                    "'simlab explain monitoring -v' lists the functions"
                )
                : ReportUnknown(
                    name,
                    "function",
                    [.. QueryFunction.All.Select(one => one.Name), .. Aggregators]
                );
        }

        List<Argument>? arguments = ParseArguments(
            name,
            function.Parameters,
            function.IsLastOptional,
            function.IsLastRepeated
        );
        return arguments is null ? null : CreateCall(function, arguments);
    }

    /// <summary>Reports an error and returns false unless an expression has one of the given types.</summary>
    protected bool RequireType(QueryToken start, Query query, params QueryType[] types)
    {
        if (!types.Contains(query.Type))
        {
            string? advice =
                query.Type == QueryType.Matrix ? "apply a function such as rate or avg_over_time"
                : types is [QueryType.Vector] && query.Type == QueryType.Scalar
                    ? "write vector(...) around it"
                : types is [QueryType.Scalar] && query.Type == QueryType.Vector
                    ? "write scalar(...) around it"
                : null;
            Report(
                start,
                $"expected {string.Join(" or ", types.Select(NameOf))}, found {NameOf(query.Type)}",
                advice
            );
        }

        return types.Contains(query.Type);
    }

    private static string NameOf(QueryType type) =>
        type switch
        {
            QueryType.Vector => "series",
            QueryType.Scalar => "a number",
            QueryType.Matrix => "a range",
            _ => "a string",
        };

    private Query.Call CreateCall(QueryFunction function, List<Argument> arguments)
    {
        Query[] values = [.. arguments.Select(one => one.Value)];
        if (function.NeedsCounter && values[0] is Query.Range { Of: Query.Series series })
        {
            RequireCounter(arguments[0].Start, series.Name, function.Name);
        }

        if (
            function.Name == QueryFunction.HistogramQuantile
            && values[0] is Query.Number { Value: < 0 or > 1 }
        )
        {
            QueryToken quantile = arguments[0].Start;
            Report(quantile, $"'{quantile.Text}' is not a quantile from 0 to 1", "write 0.99 or 99%");
        }

        if (function.SetsLabels)
        {
            RequireLabelName(arguments[1].Start);
            if (arguments.Skip(3).FirstOrDefault(one => one.Start.UnquotedText == NameLabel) is { } source)
            {
                RequireLabelName(source.Start);
            }
        }

        if (function.Name == QueryFunction.LabelReplace)
        {
            values[^1] = (Query.Text)values[^1] with { Pattern = CompilePattern(arguments[^1].Start) };
        }

        return new Query.Call(function, values);
    }

    private Query.Aggregation? ParseAggregation(QueryToken name)
    {
        QueryType[] parameters = WithParameter.Contains(name.Keyword)
            ? [QueryType.Scalar, QueryType.Vector]
            : [QueryType.Vector];
        bool isGroupedFirst = NextToken.Text != "(";
        Grouping? grouping = ParseGrouping();
        if (grouping is null || ParseArguments(name, parameters) is not { } arguments)
        {
            return null;
        }

        grouping = isGroupedFirst ? grouping : ParseGrouping();
        Query? parameter = arguments.Count > 1 ? arguments[0].Value : null;
        return grouping is null
            ? null
            : new Query.Aggregation(name.Keyword, parameter, arguments[^1].Value, grouping);
    }

    private Grouping? ParseGrouping()
    {
        bool excludes = TakeIf("without");
        List<string>? labels = excludes || TakeIf("by") ? ParseLabels() : [];
        return labels is null ? null : new Grouping(labels, excludes);
    }

    private List<Argument>? ParseArguments(
        QueryToken name,
        QueryType[] parameters,
        bool isLastOptional = false,
        bool isLastRepeated = false
    )
    {
        int count = 0;
        List<Argument>? arguments = ParseList("(", ")", () =>
            ++count <= parameters.Length || isLastRepeated
                ? ParseArgument(name, parameters[Math.Min(count, parameters.Length) - 1])
                : ReportCount()
        );
        if (arguments?.Count < parameters.Length - (isLastOptional ? 1 : 0))
        {
            ReportCount();
            return null;
        }

        return arguments;

        Argument? ReportCount()
        {
            string expected = parameters.Length == 0 ? "none" : string.Join(", ", parameters.Select(NameOf));
            Report(name, $"wrong number of arguments for {name.Text}", $"it takes {expected}");
            return null;
        }
    }

    private Argument? ParseArgument(QueryToken function, QueryType type)
    {
        QueryToken start = NextToken;
        Query? value =
            type != QueryType.Text ? ParseExpression()
            : start.Kind == QueryTokenKind.Quoted ? new Query.Text(Take().UnquotedText)
            : ReportExpected("a string in quotes");
        if (type == QueryType.Matrix && value is Query.Series series)
        {
            value = ReportExpected($"a range, as in {function.Text}({series.Name}[5m])");
        }

        return value is not null && RequireType(start, value, type) ? new Argument(start, value) : null;
    }

    private sealed record Argument(QueryToken Start, Query Value);
}
