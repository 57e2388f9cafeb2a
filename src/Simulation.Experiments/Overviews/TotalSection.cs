using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;

namespace Simulation.Experiments.Overviews;

/// <summary>Builds the rows of the downtime per year and of the cost per month.</summary>
internal static class TotalSection
{
    /// <summary>Returns the section.</summary>
    /// <param name="surveys">The surveys with their yearly figures, or none if the table has no downtime.</param>
    public static OverviewSection Of(OverviewDesigns designs, IReadOnlyList<DesignSurvey> surveys)
    {
        CostOutcome?[] costs = [.. designs.All.Select(MedianCostOf)];
        YearlyAvailability[] years =
        [
            .. surveys.Select(one => one.Variant?.Yearly).OfType<YearlyAvailability>(),
        ];
        OverviewRow[] rows =
        [
            new("downtime", "downtime per year", [.. designs.All.Zip(surveys, DowntimeOf)]),
            new("target", "availability target", [.. surveys.Select(one => TargetOf(one.Variant?.Yearly))]),
            new(
                "cost",
                "cost per month",
                [
                    .. costs.Select(cost =>
                        cost is null
                            ? OverviewCell.Absent
                            : new(OverviewCell.Measured, cost.Month.Micros / 1e6, Figures.Amount(cost.Month))
                    ),
                ]
            ),
        ];
        return new(
            "Totals",
            years is [] ? "" : "downtime at the file's failure rates",
            [.. rows.Where(row => row.Cells.Any(cell => cell != OverviewCell.Absent))]
        )
        {
            Notes =
            [
                .. designs.Notes(surveys.Select(one => NotesOf(one, designs.Runner.Stop.IsStopped))),
                .. designs.Notes(
                    costs.Select(cost => new[] { CostView.DescribeUnbilled(cost?.UnbilledNodes ?? []) })
                ),
            ],
            Assumptions = designs.Notes(
                surveys.Select(one =>
                    one.Variant?.Yearly is { } year ? YearlySection.AssumptionsOf(year) : []
                )
            ),
        };
    }

    private static CostOutcome? MedianCostOf(OverviewDesign design) =>
        design
            .Runs.Select(run => run.Written!.Cost)
            .OrderBy(cost => cost?.Month.Micros)
            .ElementAt((design.Runs.Count - 1) / 2);

    private static IEnumerable<string?> NotesOf(DesignSurvey survey, bool isStopped) =>
        [
            survey is { Variant: not null, Problem: { } problem }
                ? $"The downtime is unknown: {problem}."
                : null,
            !isStopped && survey.Variant?.Yearly?.Worst.Gaps is [var gap, ..]
                ? $"The downtime has no upper bound for {gap.Failure}: {gap.Reason}."
                : null,
        ];

    private static OverviewCell DowntimeOf(OverviewDesign design, DesignSurvey survey) =>
        survey.Variant?.Yearly?.Worst.Downtime switch
        {
            _ when design.Cell.Options.Availability is null => OverviewCell.Absent,
            null or { Least: 0, Most: null } => OverviewCell.Unknown,
            { } seconds => new(
                seconds.Most is null ? "at-least" : OverviewCell.Measured,
                Math.Round(seconds.Least * 1e9),
                YearlyText.Time(seconds)
            ),
        };

    private static OverviewCell TargetOf(YearlyAvailability? year) =>
        year?.Verdict switch
        {
            null => OverviewCell.Absent,
            Judgement.Held => new("met", year.Target.Value, $"meets {year.Target}"),
            Judgement.Failed => new("missed", year.Target.Value, new($"misses {year.Target}", Tone.Bad)),
            _ => OverviewCell.Unknown,
        };
}
