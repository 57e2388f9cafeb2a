using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Measurement.Expectations;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Loading;

/// <summary>A requested metric that has been checked against the names of a scenario.</summary>
/// <param name="Request">The metric as written.</param>
/// <param name="Planned">A comparison with the metric on its left side, or null if the request is invalid.</param>
/// <param name="Problem">The error message, or null if the request is valid.</param>
internal sealed record PlannedMetric(MetricRequest Request, PlannedExpectation? Planned, string? Problem);

/// <summary>Validates requested metrics.</summary>
internal static class MetricRequests
{
    /// <summary>Returns a scenario whose cells measure the given metrics, or only their load.</summary>
    public static LoadResult Measuring(
        this LoadResult loaded,
        IReadOnlyList<MetricRequest> requests,
        bool measuresLoad
    ) =>
        loaded with
        {
            Cells =
            [
                .. loaded.Cells.Select(cell =>
                    cell.Measuring(requests) with
                    {
                        MeasuresLoad = measuresLoad,
                        IsOfLoadSearch = measuresLoad,
                    }
                ),
            ],
        };

    /// <summary>Returns a loaded cell that also measures the given metrics.</summary>
    public static ScenarioCell Measuring(this ScenarioCell cell, IReadOnlyList<MetricRequest> requests)
    {
        if (requests.Count == 0)
        {
            return cell;
        }

        var names = new DeclaredNames(cell.Written!, cell.Kinds);
        var context = new BindContext
        {
            Problems = new ProblemList(),
            Kinds = cell.Kinds,
            Quantities = QuantityParsers.Standard,
        };
        MetricVocabulary vocabulary = new ExpectationBinder(
            cell.Written!,
            context,
            names,
            [],
            cell.Script
        ).Vocabulary;
        return cell with
        {
            RequestedMetrics =
            [
                .. requests
                    .Select(one => Plan(one, vocabulary, names.Faults))
                    .Select(one =>
                        one.Planned is { } planned
                        && ScriptedHistories.FindRefusal(cell, planned) is { } refusal
                            ? new(one.Request, null, $"{refusal}; {ScriptedHistories.Remedy}")
                            : one
                    ),
            ],
        };
    }

    /// <summary>Returns the key of a comparison's left side in <see cref="RunResult.Measurements"/>.</summary>
    public static MetricRequest KeyOf(PlannedExpectation planned)
    {
        var compare = (Expectation.Compare)planned.Expectation;
        static string? WorkloadOf(MetricCall call) =>
            call.Filters.FirstOrDefault(one => one.Key == "workload").Value;

        // A quotient of two workloads keeps its filters.
        string? workload = compare.Calls.Select(WorkloadOf).Distinct().ToList() is [var only] ? only : null;
        IEnumerable<string> calls = compare.Calls.Select(call =>
            ExpectationEvaluator.Describe(
                call with
                {
                    Filters = [.. call.Filters.Where(one => one != ("workload", workload))],
                }
            )
        );
        return new(string.Join(" / ", calls), TextOf(planned.During), planned.After) { Workload = workload };
    }

    /// <summary>Returns a window as <c>during</c> takes it.</summary>
    public static string? TextOf(During? window) =>
        window switch
        {
            During.Steady => "steady",
            During.Recovery => "recovery",
            During.WhileFault fault => fault.FaultId,
            During.Between between => $"{between.Start}..{between.End}",
            _ => null,
        };

    /// <summary>Returns the valid rows of a scenario's <c>report.table</c>, and reports the others.</summary>
    public static IReadOnlyList<(string Label, PlannedExpectation Metric)> BindTable(
        YamlMap root,
        ExpectationBinder expectations,
        IReadOnlyList<string> faults,
        ProblemList problems
    )
    {
        List<(string, PlannedExpectation)> rows = [];
        foreach (YamlEntry entry in (root.At("report.table") as YamlMap)?.Entries ?? [])
        {
            if (entry.Value is not YamlScalar text)
            {
                continue;
            }

            PlannedMetric metric = Plan(MetricRequest.Parse(text.Text), expectations.Vocabulary, faults);
            if (metric.Planned is { } planned)
            {
                rows.Add((entry.Key.Text, planned));
            }
            else
            {
                problems.Error(ProblemCode.UnknownName, text.Span, metric.Problem!);
            }
        }

        return rows;
    }

    /// <summary>Parses a request and checks its names.</summary>
    public static PlannedMetric Plan(
        MetricRequest request,
        MetricVocabulary vocabulary,
        IReadOnlyList<string> faults
    )
    {
        ParsedExpectation metric = ExpectationParser.ParseMetric(request.Expression, vocabulary);
        ParsedDuring? window = request.During is { } text ? DuringText.Parse(text, faults) : null;
        if (metric.Problems.Concat(window?.Problems ?? []).FirstOrDefault() is { } problem)
        {
            return Invalid(problem.Message, problem.Suggestion);
        }

        var compare = (Expectation.Compare)metric.Expectation!;
        if (request.Workload is { } workload)
        {
            if (!vocabulary.Workloads.Contains(workload, StringComparer.Ordinal))
            {
                return Invalid($"unknown workload '{workload}'", null);
            }

            MetricCall Limit(MetricCall call) => call with { Filters = [("workload", workload)] };
            compare = compare with
            {
                Metric = Limit(compare.Metric),
                Divisor = compare.Divisor is { } divisor ? Limit(divisor) : null,
            };
        }

        return request.After is { } after && !faults.Contains(after, StringComparer.Ordinal)
            ? Invalid($"unknown fault '{after}'", Suggestion.DidYouMean(after, faults))
            : new(request, new(compare, window?.During, request.After, request.Expression, 0, false), null);

        PlannedMetric Invalid(string message, string? suggestion) =>
            new(request, null, suggestion is null ? message : $"{message}; {suggestion}");
    }
}
