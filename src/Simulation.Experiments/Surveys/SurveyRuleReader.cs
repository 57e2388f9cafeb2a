using Simulation.Experiments.Comparisons;
using Simulation.Experiments.Invocation;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Surveys;

/// <summary>Reads a survey's rules, which name a column of its table or any metric of <c>expect</c>.</summary>
internal static class SurveyRuleReader
{
    /// <summary>Rejects a rule that is invalid in every scenario.</summary>
    public static void CheckForm(string text)
    {
        if (SurveyRule.Parse(text) is null && MetricBound.Parse(text) is null)
        {
            throw Malformed(text);
        }
    }

    /// <summary>Resolves a rule that has passed <see cref="CheckForm"/>.</summary>
    /// <exception cref="CommandFailure">The rule is valid in no cell.</exception>
    public static SurveyRule Read(string text, IReadOnlyList<SurveyPlan> plans)
    {
        string[] known =
        [
            .. plans
                .SelectMany(plan => plan.Cell.Workloads)
                .Select(one => one.Name)
                .Distinct(StringComparer.Ordinal),
        ];
        SurveyRule? column = SurveyRule.Parse(text);
        if (
            column is not null
            && (column.Workload is null || known.Contains(column.Workload, StringComparer.Ordinal))
        )
        {
            return column;
        }

        string? problem = null;
        if (MetricBound.Parse(text) is { } bound)
        {
            // No fraction exceeds 1, so such a limit is a count.
            bool isCount =
                bound.Metric == Measure.StaleReads.Name
                && QuantityText.TryNumber(bound.Limit, out decimal limit)
                && limit >= 1;
            MetricRequest request = new(
                isCount ? GateMetrics.StaleReadCount : GateMetrics.ExpressionOf(bound.Metric)
            );
            foreach (
                PlannedMetric planned in plans.Select(plan =>
                    plan.Cell.Measuring([request]).RequestedMetrics[0]
                )
            )
            {
                if (planned.Planned?.Expectation is Expectation.Compare metric)
                {
                    return RuleOf(text.Trim(), bound, GateMetrics.MeasureOf(request, metric), metric);
                }

                problem ??= planned.Problem;
            }
        }

        throw column is null
            ? Malformed(text, problem)
            : new CommandFailure(
                ExitCode.WrongCommand,
                $"--fail-on names the unknown workload '{column.Workload}'; the scenario has "
                    + string.Join(", ", known.DefaultIfEmpty("none"))
            );
    }

    /// <summary>Returns the metrics that a run must measure for the table and for the rules.</summary>
    public static MetricRequest[] RequestsFor(
        IEnumerable<SurveyRule> rules,
        ScenarioCell cell,
        SurveySchedule schedule
    ) =>
        [
            .. rules
                .Select(rule => rule.Metric)
                .OfType<SurveyMetric>()
                .Select(metric => RequestOf(metric, schedule))
                .Union(FaultMeasurement.RequestsFor(cell)),
        ];

    /// <summary>Returns the request that measures a rule's metric in the runs of a schedule.</summary>
    private static MetricRequest RequestOf(SurveyMetric metric, SurveySchedule schedule) =>
        new(
            metric.Measure.Name,
            metric.Period switch
            {
                SurveyPeriod.Fault => $"{schedule.Start}..{schedule.End}",
                // The range ends after the load, so an outage that has not ended by then is a lower bound.
                SurveyPeriod.FaultAndRecovery =>
                    $"{schedule.Start}..{schedule.Repair + schedule.Recovery + 1.Seconds}",
                _ => null,
            }
        );

    private static SurveyPeriod PeriodOf(MetricCall call) =>
        call.Metric == "unavailability" ? SurveyPeriod.FaultAndRecovery
        : MetricCatalog.Find(call.Metric)?.FilterKeys.Contains("op", StringComparer.Ordinal) == true
            ? SurveyPeriod.Fault
        : SurveyPeriod.WholeRun;

    /// <summary>A metric that the table shows is checked by that column, with its rules for evidence.</summary>
    private static SurveyRule RuleOf(
        string text,
        MetricBound bound,
        Measure measure,
        Expectation.Compare metric
    )
    {
        double limit = GateMetrics.LimitOf(bound, measure);
        MetricCall call = metric.Metric;
        (SurveyMeasure Measure, double Limit)? column = (call.Aggregate, call.Metric, bound.IsUpper) switch
        {
            _ when metric.Divisor is not null || call.Filters is not ([] or [("workload", _)]) => null,
            (null, "error_rate", true) => (SurveyMeasure.Errors, limit),
            (null, "availability", false) => (SurveyMeasure.Errors, Math.Round(1 - limit, 12)),
            (Aggregate.P99, "latency", true) => (SurveyMeasure.Latency, limit),
            (null, "lost_writes", true) => (SurveyMeasure.LostWrites, limit),
            _ => null,
        };
        return column switch
        {
            (SurveyMeasure.Errors, >= 1) or (SurveyMeasure.Latency, 0) or (_, < 0) => throw Malformed(text),
            { } shown => new(
                text,
                shown.Measure,
                call.Filters is [var only] ? only.Value : null,
                shown.Limit
            ),
            null => new(text, SurveyMeasure.Metric, null, limit)
            {
                Metric = new(measure, bound, PeriodOf(call)),
            },
        };
    }

    private static CommandFailure Malformed(string text, string? problem = null) =>
        new(
            ExitCode.WrongCommand,
            (problem is null ? "" : problem + "\n")
                + $"--fail-on takes a rule such as {SurveyRule.Examples}, not '{text}'"
        );
}
