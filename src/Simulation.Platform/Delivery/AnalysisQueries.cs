using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Platform.Monitoring;
using Simulation.Platform.Monitoring.Queries;

namespace Simulation.Platform.Delivery;

/// <summary>Checks the queries of analyses against the series of their monitoring components.</summary>
internal static class AnalysisQueries
{
    /// <summary>Returns the errors in the <c>query</c> and <c>success</c> keys of all analyses.</summary>
    public static IEnumerable<TextMistake> FindMistakes(GitOpsOptions options, ScenarioOutline scenario)
    {
        var patterns = new LabelPatterns();
        var found = new List<TextMistake>();
        foreach (
            IGrouping<string, KeyValuePair<string, AnalysisOptions>> analyses in options.Analyses.GroupBy(
                one => one.Value.Monitoring
            )
        )
        {
            var monitoring = (MonitoringOptions)scenario.Components[analyses.Key];
            MonitoringQueries queries = MonitoringQueries.GetOrCreate(monitoring);
            LabelValueCheck check = ScrapedSeries.CreateLabelCheck(monitoring, scenario);
            foreach ((string name, AnalysisOptions analysis) in analyses)
            {
                if (!Report(analysis.Query, 0, ["analyses", name, "query"]))
                {
                    int start = analysis.SuccessQuery.Length - analysis.Success.Length;
                    Report(analysis.SuccessQuery, start, ["analyses", name, "success"]);
                }
            }

            // Returns whether parsing failed. The value of the key at the path begins at the start offset.
            bool Report(string text, int start, string[] path)
            {
                Query? query = QueryParser.Parse(
                    text,
                    queries.AvailableSeries,
                    out IReadOnlyList<TextMistake> mistakes,
                    patterns,
                    queries.DefaultStepMs
                );
                if (query is not null)
                {
                    mistakes = FindWrongResult(query, isCondition: start > 0) is { } wrong
                        ? [wrong]
                        : [.. check.Check(query).Where(one => one.Offset >= start)];
                }

                found.AddRange(
                    mistakes.Select(one => one with { Offset = Math.Max(0, one.Offset - start), Path = path })
                );
                return query?.Type != QueryType.Vector;
            }
        }

        return found;
    }

    /// <summary>Returns an error if a query gives no series, or if a condition can never reject one.</summary>
    private static TextMistake? FindWrongResult(Query query, bool isCondition) =>
        query.Type != QueryType.Vector
            ? new TextMistake(0, 1, "an analysis query must return series", "write vector(...) around it")
        : isCondition && query is not Query.Binary { IsFilter: true }
            ? new TextMistake(0, 1, "'success' must be a comparison without 'bool'", "write '< 1%'")
        : null;
}
