using Simulation.Applications.Servers;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Applications.Kinds;

/// <summary>Reports whether a real server of a finished run met its invariants.</summary>
internal static class ServerVerdicts
{
    /// <summary>The rows shown if each one is a violation, so that a few examples are enough.</summary>
    private const int ViolatingRowsMax = 3;

    /// <summary>The rows shown if the reader has to compare them with those of <c>equals</c>.</summary>
    private const int ComparedRowsMax = 20;

    public static IEnumerable<ExpectationOutcome> Of(ServerComponent server, ScenarioCell cell, RunResult run)
    {
        foreach (QueryInvariant invariant in server.Invariants)
        {
            ExpectationOutcome held = ApplicationVerdicts.HeldAt(
                cell,
                $"{server.Name}: {invariant.Name}",
                [server.Name, "invariants", invariant.Name]
            );
            if (invariant.Violation is var (at, result))
            {
                string was = Summarize(result);
                string expected = invariant.Options.Expected?.TrimEnd('\n').ReplaceLineEndings("; ")
                    ?? "no rows";
                string query = InvariantMonitor.Excerpt(invariant.Options.TextWithoutComments);
                string rows = ListRows(
                    result,
                    invariant.Options.Expected is null ? ViolatingRowsMax : ComparedRowsMax
                );
                string because = $"At {at}, {query} returned {was} instead of {expected}{rows}.";
                yield return held with
                {
                    Judgement = Judgement.Failed,
                    Was = was,
                    Because = string.Join('\n', invariant.Writers.Prepend(because)),
                    At = at,
                };
            }
            else if (invariant.FinalError is { } error)
            {
                string because = $"The query did not succeed at the end of the run: {error}.";
                yield return held with
                {
                    Judgement = Judgement.Unknown,
                    Because = because,
                };
            }
            else if (!server.HasReceivedRequest)
            {
                yield return held with
                {
                    Judgement = Judgement.Unknown,
                    Because =
                        $"No application sent a request to {server.Name}. Pass it {{{server.Name}}} in 'env'.",
                };
            }
            else
            {
                yield return StartUpTraffic.Weigh(held, run);
            }
        }
    }

    /// <summary>Returns a result's only value, or else its number of rows.</summary>
    private static string Summarize(QueryResult result) =>
        result.Rows switch
        {
            [] => "no rows",
            [[_]] => InvariantMonitor.Excerpt(result.ToString()),
            [_] => "1 row",
            _ => $"{result.Rows.Count} rows",
        };

    /// <summary>Returns the first rows as the end of a sentence, unless the summary already says everything.</summary>
    private static string ListRows(QueryResult result, int rowsMax)
    {
        IEnumerable<string> rows = Enumerable
            .Range(0, Math.Min(result.Rows.Count, rowsMax))
            .Select(row => $"({InvariantMonitor.Excerpt(result.DescribeRow(row))})");
        string rest = result.Rows.Count > rowsMax ? $" and {result.Rows.Count - rowsMax} more" : "";
        string title = result.Rows.Count == 1 ? "Row" : "Rows";
        return result.Rows is [] or [[_]] ? "" : $". {title}: {string.Join(", ", rows)}{rest}";
    }
}
