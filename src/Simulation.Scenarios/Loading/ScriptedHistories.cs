using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Refuses the consistency models and staleness metrics that a script makes meaningless. They need a history that has
/// every write, each with a unique value.
/// </summary>
internal static class ScriptedHistories
{
    public const string Remedy = "test it with check() or timing() in the script";

    /// <summary>The mark of a history. Stored hashes cover this text, so it must not change.</summary>
    public const string Mark =
        "a script took part in this history, so it lacks writes or unique values; use check() in the script";

    private static readonly string[] HistoryMetrics =
    [
        "staleness",
        "stale_reads",
        "stale_queries",
        "query_staleness",
        "resurrected_keys",
    ];

    /// <summary>Returns the <see cref="History.WhyUncheckable"/> of a workload's history.</summary>
    public static string? MarkOf(ScenarioCell cell, string workload) =>
        cell.Workloads.Any(one => one.Name == workload && FindObstacle(cell, one) is not null) ? Mark : null;

    /// <summary>Returns an outcome whose histories every checker refuses if a script took part in them.</summary>
    public static WorkloadOutcome WithMark(ScenarioCell cell, WorkloadOutcome outcome) =>
        MarkOf(cell, outcome.Name) is { } mark
            ? outcome with
            {
                History = outcome.History with { WhyUncheckable = mark },
                Whole = outcome.Whole with { WhyUncheckable = mark },
                Told = outcome.Told with { WhyUncheckable = mark },
            }
            : outcome;

    /// <summary>Returns why a script keeps a workload's history from being checked, or null if none does.</summary>
    public static string? FindObstacle(ScenarioCell cell, WorkloadOptions workload)
    {
        if (cell.Script is null)
        {
            return null;
        }

        if (workload.Run is not null)
        {
            return $"'{workload.Name}' runs a script";
        }

        IReadOnlyList<(string Component, string? Endpoint)> reached = WorkloadReach.Of(cell, workload);
        string[] names = [.. reached.Select(one => one.Component)];
        IEnumerable<string> brokers = names.Where(name =>
            ComponentGraph.Find(cell.Components, name)!.Language == ClientLanguage.Messages
        );
        IEnumerable<string> handlers = WorkloadReach
            .HandlersIn(cell.Components, reached)
            .Concat(
                WithRelays(cell, brokers)
                    .SelectMany(name => ComponentGraph.ServicesWithEndpointsAt(cell.Components, name))
                    .SelectMany(one => one.Endpoints)
                    .Select(one => one.Function)
                    .OfType<string>()
            );
        if (handlers.FirstOrDefault() is { } handler)
        {
            return $"the requests of '{workload.Name}' reach the script's function '{handler}'";
        }

        IEnumerable<string> written = cell
            .Components.SelectMany(one => one.Endpoints)
            .SelectMany(one => one.Calls)
            .Concat(cell.Workloads.SelectMany(one => one.ScriptCalls))
            .Concat(cell.Actors.SelectMany(one => one.ScriptCalls))
            .Concat(cell.SetupAndVerifyCalls)
            .Where(call => call.IsScripted && (call.IsOwnWrite || call.Endpoint is not null))
            .SelectMany(call =>
                ComponentGraph.StoresWrittenBy(cell.Components, call.Component, call.Endpoint)
            );
        return
            WithRelays(cell, written).Intersect(names, StringComparer.Ordinal).FirstOrDefault() is { } shared
            ? $"the script writes to '{shared}', and the history of '{workload.Name}' lacks those writes"
            : null;
    }

    /// <summary>Returns the error message for an expectation or metric that cannot be evaluated, or null.</summary>
    public static string? FindRefusal(ScenarioCell cell, PlannedExpectation planned) =>
        planned
            .Expectation.NamedModels()
            .Select(one => FindRefusal(cell, one.Workload))
            .Concat(
                from call in planned.Metrics
                where HistoryMetrics.Contains(call.Metric, StringComparer.Ordinal)
                select FindRefusal(
                    cell,
                    call.Filters.FirstOrDefault(one => one.Key == "workload").Value,
                    $"'{call.Metric}' cannot be measured"
                )
            )
            .FirstOrDefault(refusal => refusal is not null);

    /// <summary>Reports the entries of <c>expect</c>, <c>check</c> and <c>report.table</c> that are refused.</summary>
    public static void Check(ScenarioCell cell, YamlMap root, ProblemList problems)
    {
        foreach (YamlScalar that in ValuesIn("expect", "that"))
        {
            if (
                cell.Expectations.FirstOrDefault(one =>
                    (one.Line, one.Text) == (that.Span.Line, that.Text)
                ) is
                { } planned
            )
            {
                Report(that, FindRefusal(cell, planned));
            }
        }

        foreach (YamlScalar history in ValuesIn("check", "history"))
        {
            Report(history, FindRefusal(cell, history.Text));
        }

        foreach ((string label, PlannedExpectation metric) in cell.TableRows)
        {
            Report(((YamlMap)root.At("report.table")!)[label]!, FindRefusal(cell, metric));
        }

        IEnumerable<YamlScalar> ValuesIn(string block, string key) =>
            ((root[block] as YamlList)?.Items ?? [])
                .Select(item => (item as YamlMap)?[key])
                .OfType<YamlScalar>();

        void Report(YamlNode where, string? refusal)
        {
            if (refusal is not null)
            {
                problems.Error(ProblemCode.DoesNotFit, where.Span, refusal, Remedy);
            }
        }
    }

    /// <summary>Returns the error message for a workload, or for any workload if the name is null.</summary>
    private static string? FindRefusal(
        ScenarioCell cell,
        string? workload,
        string consequence = "the history cannot be checked"
    ) =>
        cell
            .Workloads.Where(one => workload is null || one.Name == workload)
            .Select(one => FindObstacle(cell, one))
            .FirstOrDefault(one => one is not null)
            is { } obstacle
            ? $"{consequence}, because {obstacle}"
            : null;

    /// <summary>Returns some stores and the components to which relays such as consumers pass their writes.</summary>
    private static List<string> WithRelays(ScenarioCell cell, IEnumerable<string> stores)
    {
        WriteFlow[] flows =
        [
            .. cell.Components.SelectMany(one => one.Kind.WriteFlows(one.Options, one.Name)),
        ];
        List<string> reached = [.. stores];
        for (int index = 0; index < reached.Count; index++)
        {
            string source = reached[index];
            IEnumerable<string> next = flows
                .Where(flow => flow.From == source)
                .Select(flow => flow.To)
                .OfType<string>()
                .SelectMany(to => ComponentGraph.StoresWrittenBy(cell.Components, to).Prepend(to));
            reached.AddRange([.. next.Except(reached, StringComparer.Ordinal)]);
        }

        return reached;
    }
}
