using Simulation.Reports.Designs;
using Simulation.Results.Running;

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
    /// <summary>The value, the range or a lower bound.</summary>
    public string Text
    {
        get
        {
            double?[] values = [.. Runs.Select(run => run.Value ?? LowerBoundOf(run))];
            if (values.Contains(null))
            {
                return Runs.All(run => run.AtLeast is double.PositiveInfinity) ? "no end" : "unknown";
            }

            string least = Measure.Show(values.Min()!.Value);
            string most = Measure.Show(values.Max()!.Value);
            return Runs.Any(run => run.Value is null) ? $">={least}"
                : least == most ? least
                : $"{least}-{most}";
        }
    }

    /// <summary>Returns the finite lower bound of a missing value, or null.</summary>
    public static double? LowerBoundOf(MetricValue run) =>
        run is { Value: null, AtLeast: { } bound } && double.IsFinite(bound) ? bound : null;
}
