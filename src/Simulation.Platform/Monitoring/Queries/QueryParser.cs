using Simulation.Kernel.Options;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Parses PromQL and reports the position of each error.</summary>
internal sealed class QueryParser : CallParser
{
    private const string SplitSuggestion = "move parts of it to recording rules";

    /// <summary>The binary operators, from lowest to highest precedence. Signs and <c>^</c> bind tighter.</summary>
    private static readonly string[][] PrecedenceLevels =
    [
        ["or"],
        ["and", "unless"],
        [">", ">=", "<", "<=", "==", "!="],
        ["+", "-"],
        ["*", "/", "%", "atan2"],
    ];

    private readonly long _defaultStepMs;
    private int _depth;
    private int _operatorCount;

    private QueryParser(
        string text,
        IReadOnlyList<KnownSeries> known,
        LabelPatterns patterns,
        long defaultStepMs
    )
        : base(text, known, patterns) => _defaultStepMs = defaultStepMs;

    /// <summary>Parses a query. Returns null if and only if it has errors.</summary>
    /// <param name="text">The query.</param>
    /// <param name="known">The series that the query may use.</param>
    /// <param name="mistakes">The errors.</param>
    /// <param name="patterns">The regular expression cache, or null to use a new one.</param>
    /// <param name="defaultStepMs">The step of a subquery that has none.</param>
    public static Query? Parse(
        string text,
        IReadOnlyList<KnownSeries> known,
        out IReadOnlyList<TextMistake> mistakes,
        LabelPatterns? patterns = null,
        long defaultStepMs = 60_000
    )
    {
        if (text.Length > QueryLimits.LengthMax)
        {
            string message =
                $"the query has {text.Length} characters, and the limit is {QueryLimits.LengthMax}";
            mistakes = [new TextMistake(0, 1, message, SplitSuggestion)];
            return null;
        }

        var parser = new QueryParser(text, known, patterns ?? new LabelPatterns(), defaultStepMs);
        QueryToken start = parser.NextToken;
        Query? query = parser.ParseExpression();
        if (query is not null && parser.NextToken.Kind != QueryTokenKind.End)
        {
            parser.ReportExpected("an operator or the end");
        }
        else if (query is not null)
        {
            parser.RequireOperand(start, query);
        }

        mistakes = parser.Mistakes;
        return mistakes.Count == 0 ? query : null;
    }

    protected override Query? ParseExpression() => ParseBinary(0);

    private bool RequireOperand(QueryToken at, Query query) =>
        RequireType(at, query, QueryType.Vector, QueryType.Scalar);

    private Query? ParseBinary(int level)
    {
        if (level == PrecedenceLevels.Length)
        {
            return ParseOperand();
        }

        Query? left = ParseBinary(level + 1);
        while (left is not null && PrecedenceLevels[level].Contains(NextToken.Keyword))
        {
            left = ParseOperation(left, () => ParseBinary(level + 1));
        }

        return left;
    }

    /// <summary>Parses an operator, its modifiers and its right operand.</summary>
    private Query? ParseOperation(Query left, Func<Query?> parseRight)
    {
        QueryToken sign = Take();
        if (sign.Keyword == "atan2")
        {
            return ReportUnsupported(sign, "the operator 'atan2'", null);
        }

        if (++_operatorCount > QueryLimits.OperatorsMax)
        {
            Report(sign, $"the query has more than {QueryLimits.OperatorsMax} operators", SplitSuggestion);
            return null;
        }

        bool returnsBool = TakeIf("bool");
        bool ignores = TakeIf("ignoring");
        bool hasMatching = ignores || TakeIf("on");
        List<string>? matched = hasMatching ? ParseLabels() : [];
        bool isOneToMany = hasMatching && TakeIf("group_right");
        bool isGrouped = isOneToMany || (hasMatching && TakeIf("group_left"));
        List<string>? included =
            matched is not null && isGrouped && NextToken.Text == "(" ? ParseLabels() : [];
        if (
            matched is null
            || included is null
            || !RequireOperand(sign, left)
            || parseRight() is not { } right
            || !RequireOperand(sign, right)
        )
        {
            return null;
        }

        var operation = new Query.Binary(sign.Keyword, left, right)
        {
            ReturnsBool = returnsBool,
            Matching = hasMatching ? new Grouping(matched, ignores) : null,
            Included = isGrouped ? included : null,
            IsOneToMany = isOneToMany,
        };
        if (FindProblem(operation) is { } problem)
        {
            Report(sign, $"'{sign.Text}' {problem}", null);
        }

        return operation;
    }

    private static string? FindProblem(Query.Binary operation)
    {
        bool hasScalar = operation.Children.Any(side => side.Type == QueryType.Scalar);
        return operation switch
        {
            { IsSetOperation: true } when hasScalar => "needs series on both sides",
            { Matching: not null } when hasScalar => "with 'on' or 'ignoring' needs series on both sides",
            { IsFilter: true, Type: QueryType.Scalar } => "needs series on a side",
            { ReturnsBool: true, IsComparison: false } => "is not a comparison, so it cannot have 'bool'",
            { IsSetOperation: true, Included: not null } => "cannot have 'group_left' or 'group_right'",
            { Matching: { Excludes: false } on, Included: { } included }
                when included.Intersect(on.Labels).Any() =>
                "cannot have the same label in 'on' and in 'group_left' or 'group_right'",
            _ => null,
        };
    }

    private Query? ParseOperand()
    {
        if (_depth > QueryLimits.DepthMax)
        {
            Report(
                NextToken,
                $"the query is nested more than {QueryLimits.DepthMax} levels deep",
                SplitSuggestion
            );
            return null;
        }

        _depth++;
        Query? operand;
        if (NextToken.Text is "-" or "+")
        {
            QueryToken sign = Take();
            operand =
                ParseOperand() is { } inner && RequireOperand(sign, inner)
                    ? new Query.Binary("*", new Query.Number(sign.Text == "-" ? -1 : 1), inner)
                    : null;
        }
        else
        {
            operand = ParsePrimary() is { } primary ? ParseSuffixes(primary) : null;
            operand =
                operand is not null && NextToken.Text == "^"
                    ? ParseOperation(operand, ParseOperand)
                    : operand;
        }

        _depth--;
        return operand;
    }

    private Query? ParsePrimary()
    {
        if (TakeIf("("))
        {
            Query? inner = ParseExpression();
            return inner is not null && Expect(")") ? inner : null;
        }

        if (NextToken.Kind == QueryTokenKind.Number || NextToken.Keyword is "inf" or "nan")
        {
            QueryToken token = Take();
            if (token.Value is { } number)
            {
                return new Query.Number(number);
            }

            Report(token, $"'{token.Text}' is not a number", "write 5, 1%, 250ms or 2m");
            return null;
        }

        return NextToken.Kind == QueryTokenKind.Word ? (IsAtCall ? ParseCall() : ParseSeries())
            : NextToken.Text == "{"
                ? ReportUnsupported(NextToken, "a selector without a series name", "write a name before '{'")
            : ReportExpected("a series, a function or a number");
    }

    /// <summary>Parses the ranges and offsets that follow an expression.</summary>
    private Query? ParseSuffixes(Query primary)
    {
        Query? query = primary;
        while (query is not null && NextToken.Keyword is "[" or "offset" or "@")
        {
            QueryToken suffix = Take();
            query = suffix.Text switch
            {
                "[" => ParseRange(suffix, query),
                "@" => ReportUnsupported(suffix, "the '@' modifier", "use 'offset'"),
                _ => ParseOffset(suffix, query),
            };
        }

        return query;
    }

    private Query.Range? ParseRange(QueryToken bracket, Query of)
    {
        if (!RequireType(bracket, of, QueryType.Vector) || ParseDuration() is not { } length)
        {
            return null;
        }

        bool isSubquery = TakeIf(":");
        long? step =
            !isSubquery ? null
            : NextToken.Text == "]" ? _defaultStepMs
            : ParseDuration();
        if ((isSubquery && step is null) || !Expect("]"))
        {
            return null;
        }

        var range = new Query.Range(of, length, step);
        if (!isSubquery && of is not Query.Series { Offset: 0 })
        {
            Report(
                bracket,
                "a range must directly follow a series",
                "for a subquery, write a step, as in [5m:1m]"
            );
            return null;
        }

        if (range.StepCount > QueryLimits.SubqueryStepsMax)
        {
            Report(
                bracket,
                $"the subquery has more than {QueryLimits.SubqueryStepsMax} steps",
                "use a longer step"
            );
            return null;
        }

        return range;
    }

    private Query? ParseOffset(QueryToken keyword, Query of)
    {
        if (NextToken.Text == "-")
        {
            return ReportUnsupported(NextToken, "a negative offset", "a rule cannot see future samples");
        }

        if (of is not (Query.Series { Offset: 0 } or Query.Range { Offset: 0 }))
        {
            Report(
                keyword,
                "'offset' must directly follow a series or a range",
                "write rate(requests[5m] offset 1h)"
            );
            return null;
        }

        return ParseDuration() is not { } offset ? null
            : of is Query.Series series ? series with { Offset = offset }
            : (Query.Range)of with { Offset = offset };
    }
}
