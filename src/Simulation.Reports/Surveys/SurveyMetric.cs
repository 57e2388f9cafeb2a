using Simulation.Reports.Designs;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Surveys;

/// <summary>A metric of <c>expect</c> that a rule adds to a survey's table.</summary>
/// <param name="Measure">The metric's expression and format.</param>
/// <param name="Bound">The rule's condition.</param>
/// <param name="IsOfRequests">Whether it covers the requests during the fault, instead of the whole run.</param>
internal sealed record SurveyMetric(Measure Measure, MetricBound Bound, bool IsOfRequests);

/// <summary>The values of an added metric in one row.</summary>
/// <param name="Measure">The metric's expression and format.</param>
/// <param name="Runs">The value in the scenario as written, followed by those with alternative assumptions.</param>
internal sealed record SurveyMetricValues(Measure Measure, IReadOnlyList<MetricValue> Runs)
{
    /// <summary>The value or range.</summary>
    public string Text =>
        Runs.Any(run => run.Value is null)
            ? "unknown"
            : string.Join(
                '-',
                new[] { Runs.Min(run => run.Value), Runs.Max(run => run.Value) }
                    .Select(value => Measure.Show(value!.Value))
                    .Distinct(StringComparer.Ordinal)
            );
}
