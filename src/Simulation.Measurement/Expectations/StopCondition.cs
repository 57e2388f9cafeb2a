using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;

namespace Simulation.Measurement.Expectations;

/// <summary>A condition under <c>stop:</c> that ends a run early.</summary>
/// <param name="Claim">The comparison, which is evaluated for each second of the run.</param>
/// <param name="For">How long the comparison must hold continuously to end the run, in whole seconds.</param>
public sealed record StopCondition(Expectation.Compare Claim, SimDuration For)
{
    private static readonly string[] Keywords = ["for"];

    /// <summary>The metrics that are known for a second as soon as its operations have completed.</summary>
    private static readonly string[] PerSecondMetrics =
    [
        "aborted",
        "availability",
        "elections",
        "error_rate",
        "latency",
        "lost",
        "operations",
        "refused",
        "throughput",
    ];

    /// <summary>Parses <c>metric(args){filters} op quantity [for D]</c>.</summary>
    /// <param name="text">The expression, which may be malformed.</param>
    /// <param name="vocabulary">The names that the expression may use.</param>
    public static ParsedStop Parse(string text, MetricVocabulary vocabulary)
    {
        var cursor = new TokenCursor(text);
        ExpressionToken first = cursor.Next;
        Expectation.Compare? claim = ExpectationParser.ParseComparison(cursor, vocabulary);
        SimDuration length = 1.Seconds;
        if (claim is not null)
        {
            CheckPerSecondMetrics(cursor, first, claim);
            length = ParseHoldDuration(cursor);
        }

        return new ParsedStop(
            claim is null || cursor.Problems.Count > 0 ? null : new StopCondition(claim, length),
            cursor.Problems
        );
    }

    private static SimDuration ParseHoldDuration(TokenCursor cursor)
    {
        SimDuration length = 1.Seconds;
        if (cursor.TakeIf("for"))
        {
            ExpressionToken written = cursor.Next;
            length = ExpectationParser.ParseThreshold(cursor, MetricUnit.Duration)?.ToDuration() ?? length;
            if (length < 1.Seconds || length.Nanoseconds % 1.Seconds.Nanoseconds != 0)
            {
                cursor.Report(
                    written,
                    "the duration of a stop condition must be a multiple of 1s",
                    "write 1s, 30s or 2m",
                    ExpressionProblemKind.Unit
                );
            }
        }

        if (cursor.Next.Kind != ExpressionTokenKind.End)
        {
            cursor.ReportExpected(
                "the end of the expression",
                Suggestion.DidYouMean(cursor.Next.Text, Keywords)
            );
        }

        return length;
    }

    private static void CheckPerSecondMetrics(
        TokenCursor cursor,
        ExpressionToken first,
        Expectation.Compare claim
    )
    {
        foreach (MetricCall call in new[] { claim.Metric, claim.Divisor }.OfType<MetricCall>())
        {
            if (
                !PerSecondMetrics.Contains(call.Metric)
                && !call.Metric.Contains('.', StringComparison.Ordinal)
            )
            {
                cursor.Report(
                    first,
                    $"'{call.Metric}' is available only after the run, so it cannot stop the run",
                    "use a component metric or one of " + string.Join(", ", PerSecondMetrics),
                    ExpressionProblemKind.Grammar
                );
            }
        }
    }
}

/// <summary>The result of parsing a stop condition.</summary>
/// <param name="Condition">The condition; null when there is any problem.</param>
/// <param name="Problems">The problems in text order. Empty if the expression is valid.</param>
public sealed record ParsedStop(StopCondition? Condition, IReadOnlyList<ExpressionProblem> Problems);
