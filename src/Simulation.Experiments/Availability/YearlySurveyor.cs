using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Language.Format;
using Simulation.Reports.Surveys;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Availability;

/// <summary>Weights the rows of a survey by the scenario's failure rates, and adds the figures for a year.</summary>
internal sealed class YearlySurveyor(DerivedRuns runs, FaultFilter filter)
{
    /// <summary>Estimates the number of runs that the yearly figures of a target add.</summary>
    public static int RunCountOf(SurveyTarget target) =>
        target is { Census: not null, Plan.Cell.Options.Availability: { } options }
            ? (2 * target.Faults.Count(fault => RatedRows.EntryOf(fault, options) is not null))
                + options.Pairs
            : 0;

    /// <summary>Returns the survey with the figures of each variant whose scenario has rates.</summary>
    /// <param name="targets">The target of each variant.</param>
    public SurveyReport AddTo(SurveyReport survey, IReadOnlyList<SurveyTarget> targets)
    {
        if (targets.All(target => target.Plan.Cell.Options.Availability is null))
        {
            return survey;
        }

        runs.Runner.ExpectMore(targets.Sum(RunCountOf));
        SurveyVariant[] variants =
        [
            .. survey.Variants.Zip(targets, (variant, target) =>
                variant with
                {
                    Yearly = YearOf(variant, target),
                }
            ),
        ];
        return survey with { Variants = variants, StopReason = survey.StopReason ?? runs.StopReason };
    }

    /// <summary>Returns why a cell of the survey is no evidence for a yearly figure, or null if it is.</summary>
    private static string? DoubtOf(SurveyVariant variant, string fault, int workload) =>
        variant.Rows.FirstOrDefault(row => row.Fault == fault)?.Cells[workload] switch
        {
            { Assumptions.Count: > 0 } cell => $"depends on {string.Join(", ", cell.Assumptions)}",
            { Certainty: not Certainty.Measured } => "its row is unknown",
            _ => null,
        };

    private static YearlyFigures Unknown(string workload, string reason) =>
        new(workload, new(0, null), new(0, null), [], [new("all failures", reason)]);

    private YearlyAvailability? YearOf(SurveyVariant variant, SurveyTarget target)
    {
        if (target.Plan.Cell.Options.Availability is not { } options)
        {
            return null;
        }

        RatedFailures? rated = target.Census is { } census
            ? new(target.Plan, census, filter, variant.Rows)
            : null;
        YearlyAvailability year = new(
            options.Target,
            YearlyRate.YearSeconds * (1 - (options.Target.Millionths / 1e6)),
            [
                .. options.Failures.Select(one => new YearlyAssumption(
                    one.Key,
                    (double)one.Value.Rate.PerYear,
                    one.Value.Repair,
                    rated?.Counts.GetValueOrDefault(one.Key) ?? 0
                )),
            ]
        )
        {
            Unrated = [.. rated?.Unrated.Distinct(StringComparer.Ordinal) ?? []],
            Inapplicable = rated?.Inapplicable ?? [],
        };
        return target.Plan.Cell.Workloads.All(one => one.IsJob())
                ? year with
                {
                    Workloads =
                    [
                        Unknown(
                            "",
                            variant.Workloads.Count == 0
                                ? "the scenario has no workload"
                                : "a one-off job sends no requests"
                        ),
                    ],
                }
            : rated is null
                ? year with
                {
                    Workloads =
                    [
                        .. variant.Workloads.Select(one => Unknown(one.Name, "nothing was simulated")),
                    ],
                }
            : Measure(year, variant, target.Plan, rated);
    }

    private YearlyAvailability Measure(
        YearlyAvailability year,
        SurveyVariant variant,
        SurveyPlan plan,
        RatedFailures rated
    )
    {
        OutageRunner runner = new(plan, runs, variant.Label);
        MeasuredFailure[] failures =
        [
            .. runner
                .MeasureSingles(rated.Failures, variant.Rows)
                .Select(one =>
                    one with
                    {
                        Workloads = WithoutDoubtful(one.Workloads, variant, one.Rated.Fault.Id),
                    }
                ),
        ];
        OutageMeasurement[] baseline = WithoutDoubtful(runner.Baseline, variant, SingleFault.None.Id);
        FailurePairs pairs = new(runner, failures);
        YearlyModel[] Models(Func<OutageMeasurement, Impact> impactOf) =>
            [.. baseline.Select((one, index) => ModelOf(failures, impactOf, one.Impact, pairs, index))];

        pairs.Measure(Models(one => one.Impact), plan.Cell.Options.Availability!.Pairs);
        (string Fault, OutageMeasurement Seen)[] SeenBy(int workload) =>
            [
                (YearlyContributor.Baseline, baseline[workload]),
                .. failures.Select(one => (one.Rated.Fault.Id, one.Workloads[workload])),
                .. from pair in pairs.Results
                where !pair.Value[workload].IsMissing
                select (pair.Key.Label, pair.Value[workload]),
            ];

        return year with
        {
            Workloads =
            [
                .. Models(one => one.Least ?? one.Impact)
                    .Zip(Models(one => one.Impact))
                    .Select(
                        (models, index) =>
                            FiguresOf(variant, index, models, year.BudgetSeconds, rated.Gaps, SeenBy(index))
                    )
                    .Where((_, index) => !plan.Cell.Workloads[index].IsJob()),
            ],
            PairCount = pairs.Results.Values.Count(seen => !seen[0].IsMissing),
        };
    }

    /// <summary>Returns the figures of a workload. They have no upper bound if anything was not measured.</summary>
    private static YearlyFigures FiguresOf(
        SurveyVariant variant,
        int workload,
        (YearlyModel Least, YearlyModel Most) models,
        double budgetSeconds,
        IEnumerable<YearlyGap> unmatched,
        (string Fault, OutageMeasurement Seen)[] measured
    )
    {
        YearlyGap[] gaps =
        [
            .. unmatched,
            .. from one in measured
            where one.Seen.Gap is not null
            select new YearlyGap(one.Fault, one.Seen.Gap!),
        ];
        Interval Bounds(Func<YearlyModel, Interval> figure) =>
            new(figure(models.Least).Least, gaps.Length == 0 ? figure(models.Most).Most : null);

        return new(
            variant.Workloads[workload].Name,
            Bounds(model => model.Downtime),
            Bounds(model => model.MissProbabilityFor(budgetSeconds)),
            models.Least.Contributors,
            gaps
        )
        {
            HasOpenPairs = models.Most.OpenPairs.Count > 0,
            Unsettled = [.. measured.Where(one => one.Seen.Least is not null).Select(one => one.Fault)],
            AreWritesKnown =
                gaps.Length == 0
                && measured.All(one => one.Seen.AreWritesKnown)
                && !variant.Rows.Any(row => row.Cells[workload].HasUnknownLosses),
        };
    }

    private static OutageMeasurement[] WithoutDoubtful(
        IEnumerable<OutageMeasurement> workloads,
        SurveyVariant variant,
        string fault
    ) =>
        [
            .. workloads.Select(
                (seen, index) =>
                    DoubtOf(variant, fault, index) is { } doubt ? OutageMeasurement.Missing(doubt) : seen
            ),
        ];

    private static YearlyModel ModelOf(
        MeasuredFailure[] failures,
        Func<OutageMeasurement, Impact> impactOf,
        Impact baseline,
        FailurePairs pairs,
        int workload
    ) =>
        new(
            [
                .. failures.Select(one => new FailureSource(
                    one.Rated.Fault.Id,
                    one.Rated.Entry,
                    one.Rated.PerYear,
                    one.Rated.Repair.TotalSeconds,
                    impactOf(one.Workloads[workload])
                )
                {
                    IsPlanned = one.Rated.IsPlanned,
                }),
            ],
            baseline,
            (first, second) => pairs.ImpactOf(first, second, workload)
        );
}
