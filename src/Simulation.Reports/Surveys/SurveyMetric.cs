using Simulation.Reports.Designs;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Surveys;

/// <summary>The part of a run that an added metric covers.</summary>
internal enum SurveyPeriod
{
    WholeRun,

    /// <summary>The requests that start in the measured window of the fault.</summary>
    Fault,

    /// <summary>All requests from the start of the fault, because an outage can outlast the window.</summary>
    FaultAndRecovery,
}

/// <summary>A metric of <c>expect</c> that a rule adds to a survey's table.</summary>
/// <param name="Measure">The metric's expression and format.</param>
/// <param name="Bound">The rule's condition.</param>
/// <param name="Period">The part of each run that it covers.</param>
internal sealed record SurveyMetric(Measure Measure, MetricBound Bound, SurveyPeriod Period);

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
