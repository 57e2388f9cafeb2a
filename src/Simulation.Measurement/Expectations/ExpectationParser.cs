using Simulation.Kernel.Metrics;
using Simulation.Kernel.Quantities;
using Simulation.Language.Problems;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;

namespace Simulation.Measurement.Expectations;

/// <summary>Parses the expressions under <c>expect:</c>.</summary>
/// <remarks>
/// The grammar: <c>metric(args){filters} op quantity</c>, <c>history(x) is [not] MODEL</c>,
/// <c>history(x) satisfies A, B</c>, <c>converged within D</c>, <c>never EVENT</c>,
/// <c>alert(x) fired [within D]</c>, <c>alert(x) never fired</c>, <c>run stopped</c>.
/// </remarks>
internal static class ExpectationParser
{
    private static readonly string[] Keywords = ["history", "converged", "never", "alert", "run"];

    /// <summary>Parses one expression and validates its names and units.</summary>
    /// <param name="text">The expression, which may be malformed.</param>
    /// <param name="vocabulary">The names that the expression may use.</param>
    /// <returns>The expectation, or the problems; never both.</returns>
    public static ParsedExpectation Parse(string text, MetricVocabulary vocabulary)
    {
        var cursor = new TokenCursor(text);
        Expectation? expectation = ParseExpectation(cursor, vocabulary);
        if (expectation is not null && cursor.Next.Kind != ExpressionTokenKind.End)
        {
            cursor.ReportExpected("the end of the expression");
        }
        return new ParsedExpectation(cursor.Problems.Count == 0 ? expectation : null, cursor.Problems);
    }

    /// <summary>Parses a metric or a quotient without a limit, and returns it as a comparison with zero.</summary>
    internal static ParsedExpectation ParseMetric(string text, MetricVocabulary vocabulary)
    {
        var cursor = new TokenCursor(text);
        var operand = ParseOperand(cursor, vocabulary, []);
        if (operand is not null && cursor.Next.Kind != ExpressionTokenKind.End)
        {
            cursor.ReportExpected("the end of the metric");
        }
        if (cursor.Problems.Count > 0 || operand is not (var call, var divisor, { } unit))
        {
            return new ParsedExpectation(null, cursor.Problems);
        }
        Quantity zero = Quantity.Of(divisor is null ? unit : MetricUnit.Count, 0);
        return new(
            new Expectation.Compare(call, Comparison.GreaterOrEqual, zero) { Divisor = divisor, Unit = unit },
            []
        );
    }

    private static Expectation? ParseExpectation(TokenCursor cursor, MetricVocabulary vocabulary)
    {
        ExpressionToken first = cursor.Next;
        switch (first.Text)
        {
            case "history":
                cursor.Take();
                return ParseHistory(cursor, vocabulary);
            case "converged":
                cursor.Take();
                return ParseConverged(cursor);
            case "never":
                cursor.Take();
                return ParseNever(cursor, vocabulary);
            case "alert":
                cursor.Take();
                return ParseAlert(cursor, vocabulary);
            case "run":
                cursor.Take();
                return cursor.Expect("stopped") ? new Expectation.RunStopped() : null;
            case var word
                when cursor.IsLastWord
                    && vocabulary is { Workloads: [var only] }
                    && vocabulary.Model(word) is { } model:
                cursor.Take();
                return new Expectation.IsModel(only, model);
            default:
                return ParseComparison(cursor, vocabulary);
        }
    }

    private static Expectation? ParseHistory(TokenCursor cursor, MetricVocabulary vocabulary)
    {
        if (
            !cursor.Expect("(")
            || !cursor.ExpectWord("a workload", out ExpressionToken workload)
            || !cursor.Expect(")")
        )
        {
            return null;
        }
        if (!vocabulary.Workloads.Contains(workload.Text))
        {
            cursor.Report(
                workload,
                $"unknown workload '{workload.Text}'",
                Suggestion.DidYouMean(workload.Text, vocabulary.Workloads)
                    ?? $"name a workload: {string.Join(", ", vocabulary.Workloads)}",
                ExpressionProblemKind.Name
            );
        }
        if (cursor.TakeIf("is"))
        {
            bool isNegated = cursor.TakeIf("not");
            return ParseModel(cursor, vocabulary) is not { } model ? null
                : isNegated ? new Expectation.IsNotModel(workload.Text, model)
                : new Expectation.IsModel(workload.Text, model);
        }
        if (!cursor.TakeIf("satisfies"))
        {
            cursor.ReportExpected("'is' or 'satisfies'");
            return null;
        }
        var models = new List<string>();
        do
        {
            if (ParseModel(cursor, vocabulary) is not { } model)
            {
                return null;
            }
            models.Add(model);
        } while (cursor.TakeIf(","));
        return new Expectation.Satisfies(workload.Text, models);
    }

    // Parsing continues after an unknown model, so that later unknown models are reported too.
    private static string? ParseModel(TokenCursor cursor, MetricVocabulary vocabulary)
    {
        if (!cursor.ExpectWord("a consistency model", out ExpressionToken word))
        {
            return null;
        }
        string? model = vocabulary.Model(word.Text);
        if (model is null)
        {
            cursor.ReportName(
                word,
                $"unknown consistency model '{word.Text}'",
                vocabulary.Models.SelectMany(known => known.Aliases.Prepend(known.Name))
            );
        }
        return model ?? word.Text;
    }

    private static Expectation.ConvergedWithin? ParseConverged(TokenCursor cursor)
    {
        if (!cursor.Expect("within"))
        {
            return null;
        }
        Quantity? limit = ParseThreshold(cursor, MetricUnit.Duration);
        return limit is null ? null : new Expectation.ConvergedWithin(limit.ToDuration());
    }

    private static Expectation? ParseAlert(TokenCursor cursor, MetricVocabulary vocabulary)
    {
        if (
            !cursor.Expect("(")
            || !cursor.ExpectWord("an alert", out ExpressionToken alert)
            || !cursor.Expect(")")
        )
        {
            return null;
        }
        if (!vocabulary.Alerts.Contains(alert.Text))
        {
            cursor.ReportName(alert, $"unknown alert '{alert.Text}'", vocabulary.Alerts);
        }
        if (cursor.TakeIf("never"))
        {
            return cursor.Expect("fired") ? new Expectation.AlertQuiet(alert.Text) : null;
        }
        if (!cursor.TakeIf("fired"))
        {
            cursor.ReportExpected("'fired' or 'never fired'");
            return null;
        }
        if (!cursor.TakeIf("within"))
        {
            return new Expectation.AlertFired(alert.Text, Limit: null);
        }
        Quantity? limit = ParseThreshold(cursor, MetricUnit.Duration);
        return limit is null ? null : new Expectation.AlertFired(alert.Text, limit.ToDuration());
    }

    private static Expectation.Never? ParseNever(TokenCursor cursor, MetricVocabulary vocabulary)
    {
        if (!cursor.ExpectWord("an event", out ExpressionToken word))
        {
            return null;
        }
        if (!vocabulary.Events.Contains(word.Text))
        {
            cursor.ReportName(word, $"unknown event '{word.Text}'", vocabulary.Events);
        }
        return new Expectation.Never(word.Text);
    }

    /// <summary>Parses the left side of a comparison. The unit is null if a name is unknown.</summary>
    private static (MetricCall Call, MetricCall? Divisor, MetricUnit? Unit)? ParseOperand(
        TokenCursor cursor,
        MetricVocabulary vocabulary,
        IReadOnlyList<string> keywords
    )
    {
        // A quotient may be wrapped in a label: amplification(db.reads / cache.misses).
        bool isNamed = cursor.TakeIf("amplification");
        if (isNamed && !cursor.Expect("("))
        {
            return null;
        }
        if (MetricCallParser.Parse(cursor, vocabulary, keywords) is not var (call, unit))
        {
            return null;
        }
        MetricCall? divisor = null;
        if (cursor.TakeIf("/") && !TryParseDivisor(cursor, vocabulary, ref unit, out divisor))
        {
            return null;
        }
        if (isNamed && !(divisor is null ? cursor.ReportExpected("'/'") : cursor.Expect(")")))
        {
            return null;
        }
        return (call, divisor, unit);
    }

    internal static Expectation.Compare? ParseComparison(TokenCursor cursor, MetricVocabulary vocabulary)
    {
        if (ParseOperand(cursor, vocabulary, Keywords) is not var (call, divisor, unit))
        {
            return null;
        }
        if (ParseOperator(cursor) is not { } comparison)
        {
            return null;
        }
        if (unit is not { } known)
        {
            SkipQuantity(cursor);
            return null;
        }
        bool isPercentage = cursor.Next.Text.EndsWith('%');
        MetricUnit quotient = isPercentage ? MetricUnit.Ratio : MetricUnit.Count;
        return ParseThreshold(cursor, divisor is null ? known : quotient) is { } limit
            ? new Expectation.Compare(call, comparison, limit) { Divisor = divisor, Unit = known }
            : null;
    }

    /// <summary>Parses a divisor. Sets <paramref name="unit"/> to null if either metric is unknown.</summary>
    private static bool TryParseDivisor(
        TokenCursor cursor,
        MetricVocabulary vocabulary,
        ref MetricUnit? unit,
        out MetricCall? divisor
    )
    {
        divisor = null;
        ExpressionToken first = cursor.Next;
        if (MetricCallParser.Parse(cursor, vocabulary, []) is not var (call, other))
        {
            return false;
        }
        divisor = call;
        if (unit is not null && other is not null && unit != other)
        {
            cursor.Report(
                first,
                "both metrics of a quotient must have the same unit",
                suggestion: null,
                ExpressionProblemKind.Unit
            );
        }
        unit = other is null ? null : unit;
        return true;
    }

    private static Comparison? ParseOperator(TokenCursor cursor)
    {
        Comparison? comparison = cursor.Next.Text switch
        {
            "<" => Comparison.Less,
            "<=" => Comparison.LessOrEqual,
            ">" => Comparison.Greater,
            ">=" => Comparison.GreaterOrEqual,
            "==" => Comparison.Equal,
            "=" when cursor.AdjacentText is not ['<' or '>' or '=' or '!', ..] => Comparison.Equal,
            "!=" => Comparison.NotEqual,
            _ => null,
        };
        if (comparison is null)
        {
            cursor.ReportExpected("a comparison", $"write {SuggestOperator(cursor)}");
            return null;
        }
        cursor.Take();
        return comparison;
    }

    /// <summary>Returns the operator that the user probably meant, such as <c>&gt;=</c> for <c>=&gt;</c>.</summary>
    private static string SuggestOperator(TokenCursor cursor) =>
        (cursor.Next.Text, cursor.AdjacentText) switch
        {
            ("=", ">") or ("\u2265", _) => ">=",
            ("=", "<") or ("\u2264", _) => "<=",
            ("=", "!") or ("<", ">") or ("\u2260", _) => "!=",
            ("=", _) => "==",
            _ => "<, <=, >, >=, == or !=",
        };

    internal static Quantity? ParseThreshold(TokenCursor cursor, MetricUnit unit)
    {
        if (!cursor.ExpectWord("a quantity", out ExpressionToken word))
        {
            return null;
        }
        if (
            cursor.Next.Kind == ExpressionTokenKind.Word
            && ExpressionQuantity.IsUnit(cursor.Next.Text)
            && ExpressionQuantity.NumberLength(word.Text) == word.Text.Length
        )
        {
            cursor.ReportExpected(
                "the unit directly after the number",
                $"write {word.Text}{cursor.Next.Text}"
            );
            return null;
        }
        if (cursor.IsNext(",") && MeasureText.WithoutComma($"{word.Text},{cursor.AdjacentText}") is { } plain)
        {
            cursor.ReportExpected("a number without a comma", $"write {plain}");
            return null;
        }
        Quantity? quantity = ExpressionQuantity.Parse(
            word.Text,
            unit,
            out string message,
            out string? suggestion
        );
        if (quantity is null)
        {
            cursor.Report(word, message, suggestion, ExpressionProblemKind.Unit);
        }
        return quantity;
    }

    // An unknown metric has no unit, so its limit cannot be validated.
    private static void SkipQuantity(TokenCursor cursor) => cursor.ExpectWord("a quantity", out _);
}

/// <summary>The result of parsing an expectation.</summary>
/// <param name="Expectation">The expectation; null when there is any problem.</param>
/// <param name="Problems">The problems in text order. Empty if the expression is valid.</param>
internal sealed record ParsedExpectation(Expectation? Expectation, IReadOnlyList<ExpressionProblem> Problems);
