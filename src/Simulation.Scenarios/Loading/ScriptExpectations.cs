using Simulation.Components.Scripts;
using Simulation.Measurement.Expectations;
using Simulation.Measurement.Measuring;

namespace Simulation.Scenarios.Loading;

/// <summary>Derives metrics and expectations from the checks, counts and timings of a script.</summary>
internal static class ScriptExpectations
{
    /// <summary>Returns the metrics <c>script.NAME</c>, of which there are none without a script.</summary>
    public static IEnumerable<MetricDefinition> MetricsOf(ScriptPlan? plan) =>
        from metric in plan?.Metrics ?? []
        select new MetricDefinition(
            ScriptMetric.Prefix + metric.Name,
            [],
            metric.Unit,
            "A metric of the script.",
            IsDistribution: metric.Kind == ScriptMetricKind.Timing,
            []
        );

    /// <summary>Returns <c>script.NAME == 100%</c> for each reachable check that no expectation names.</summary>
    public static IEnumerable<PlannedExpectation> ImpliedBy(
        ScriptPlan? plan,
        IReadOnlyList<PlannedExpectation> written,
        MetricVocabulary vocabulary
    ) =>
        from metric in plan?.Metrics ?? []
        where metric is { Kind: ScriptMetricKind.Check, ReachedFrom.Count: > 0 }
        let name = ScriptMetric.Prefix + metric.Name
        where !written.SelectMany(one => one.Metrics).Any(call => call.Metric == name)
        let text = $"{name} == 100%"
        // The compiler has reported a name that cannot be parsed.
        select new PlannedExpectation(
            ExpectationParser.Parse(text, vocabulary).Expectation!,
            During: null,
            After: null,
            text,
            metric.Site.Line,
            IsWarning: false
        )
        {
            File = plan!.Script.Source.File,
        };
}
