using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;

namespace Simulation.Measurement.Expressions;

/// <summary>
/// Parses <c>during:</c>, which is <c>steady</c>, <c>recovery</c>, a fault id, or a range such as
/// <c>65s..115s</c>.
/// </summary>
internal static class DuringText
{
    private static readonly string[] Keywords = ["steady", "recovery"];

    /// <summary>Parses one value.</summary>
    /// <param name="text">The value, which may be malformed.</param>
    /// <param name="faultIds">The ids of the scenario's faults.</param>
    /// <returns>The part of the run, or the problems; never both.</returns>
    public static ParsedDuring Parse(string text, IReadOnlyList<string> faultIds)
    {
        var problems = new List<ExpressionProblem>();
        During? during = text switch
        {
            "steady" => new During.Steady(),
            "recovery" => new During.Recovery(),
            _ when faultIds.Contains(text) => new During.WhileFault(text),
            _ when text.Contains("..", StringComparison.Ordinal) => ParseRange(text, problems),
            _ => ReportUnknown(text, faultIds, problems),
        };
        return new ParsedDuring(during, problems);
    }

    private static During.Between? ParseRange(string text, List<ExpressionProblem> problems)
    {
        int dots = text.IndexOf("..", StringComparison.Ordinal);
        SimDuration? start = ParseInstant(text, 0, dots, problems);
        SimDuration? end = ParseInstant(text, dots + 2, text.Length, problems);
        if (start is not { } from || end is not { } to)
        {
            return null;
        }
        if (from >= to)
        {
            problems.Add(
                new ExpressionProblem(
                    0,
                    text.Length,
                    $"the range '{text}' must end after it starts",
                    $"write {to}..{from}"
                )
            );
            return null;
        }
        return new During.Between(new SimTime(from.Nanoseconds), new SimTime(to.Nanoseconds));
    }

    private static SimDuration? ParseInstant(
        string text,
        int start,
        int end,
        List<ExpressionProblem> problems
    )
    {
        Quantity? quantity = ExpressionQuantity.Parse(
            text[start..end],
            MetricUnit.Duration,
            out string message,
            out string? suggestion
        );
        if (quantity is null)
        {
            problems.Add(
                new ExpressionProblem(start, Math.Max(1, end - start), message, suggestion)
                {
                    Kind = ExpressionProblemKind.Unit,
                }
            );
        }
        return quantity?.ToDuration();
    }

    private static During? ReportUnknown(
        string text,
        IReadOnlyList<string> faultIds,
        List<ExpressionProblem> problems
    )
    {
        problems.Add(
            new ExpressionProblem(
                0,
                Math.Max(1, text.Length),
                $"unknown fault '{text}'",
                Suggestion.DidYouMean(text, faultIds.Concat(Keywords))
                    ?? "write steady, recovery, a fault's id or 65s..115s"
            )
            {
                Kind = ExpressionProblemKind.Name,
            }
        );
        return null;
    }
}

/// <summary>The result of parsing <c>during:</c>.</summary>
/// <param name="During">The part of the run; null when there is any problem.</param>
/// <param name="Problems">The problems in text order. Empty if the value is valid.</param>
internal sealed record ParsedDuring(During? During, IReadOnlyList<ExpressionProblem> Problems);
