using Simulation.Experiments.Lab;
using Simulation.Experiments.Surveys;
using Simulation.Kernel.Metrics;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Variations;
using Simulation.Results.Running;

namespace Simulation.Experiments.Variations;

/// <summary>Compares the survey of a change with that of the design as written.</summary>
internal sealed class SurveyTrial(DesignRuns runs)
{
    /// <summary>The rise in the fraction of failed requests that counts as a price.</summary>
    private const double ErrorsMin = 0.05;
    private const double HealthyErrorsMax = 0.01;

    /// <summary>The survey of the design as written for each seed.</summary>
    private readonly Lazy<SurveyRuns>[] _written =
    [
        .. runs
            .Written.Take(5)
            .Select(one => new Lazy<SurveyRuns>(() => new(runs, runs.Plan(Candidate.AsWritten, one.Seed)))),
    ];

    /// <summary>Returns the caveat of the first row that has a new harm or no verdict, or else the prices.</summary>
    public (Caveat? Caveat, Price[] Prices) Compare(PlannedRun changed)
    {
        SurveyRuns survey = new(runs, changed);
        if (survey.Problem is { } problem)
        {
            return (new(CaveatKind.Untested, $"could not be surveyed: {problem}"), []);
        }

        // Only the first caveat is reported, so the size of a batch changes no result.
        foreach (SingleFault[] batch in survey.Faults.Chunk((2 * runs.Jobs) - 1))
        {
            survey.Run(batch);
            if (
                batch.Select(fault => FindCaveat(survey, fault)).FirstOrDefault(one => one is not null) is
                { } caveat
            )
            {
                return (caveat, []);
            }
        }

        Price?[] prices =
        [
            WorstRow(survey, "failed requests", MetricUnit.Ratio, row => new(row.ErrorRatio, ErrorsMin / 2)),
            WorstRow(survey, "lost writes", MetricUnit.Count, row => NoisyValue.OfCount(row.LostCount)),
        ];
        return (null, [.. prices.OfType<Price>()]);
    }

    /// <summary>
    /// Returns the rows as written with which a row is compared. A change can move a leader to another place, and
    /// further replicas add rows, which then correspond to those of the whole component.
    /// </summary>
    private static IEnumerable<SingleFault> Counterparts(SingleFault fault, SurveyRuns written) =>
        written.Faults.Any(one => one.Kind == fault.Kind)
            ? written.Faults.Where(one => one.Kind == fault.Kind)
            : written.Faults.Where(one => one.Component == fault.Component);

    private static IEnumerable<SurveyedFault> RowsLike(SingleFault fault, SurveyRuns written) =>
        Counterparts(fault, written).Select(one => written.OutcomeOf(one).Value).OfType<SurveyedFault>();

    private static string ConditionOf(SingleFault fault) =>
        fault == SingleFault.None ? "without any fault" : $"if {fault.Description}";

    /// <summary>Returns whether no run as written has a harm. A crash loses writes only with some seeds.</summary>
    private bool IsNew(SingleFault fault, Func<SurveyedFault, bool> hasHarm) =>
        !_written.Any(one => RowsLike(fault, one.Value).Any(hasHarm));

    /// <summary>Applies the rules for caveats to one row, the most serious first.</summary>
    private Caveat? FindCaveat(SurveyRuns survey, SingleFault fault)
    {
        (SurveyedFault? row, string? problem) = survey.OutcomeOf(fault);
        return row is null
            ? Caveat.Untested(ConditionOf(fault), problem!)
            : FindNewLoss(row, fault)
                ?? FindNewOutage(row, fault)
                ?? FindCheck(row, fault, Judgement.Failed)
                ?? FindErrorsWithoutFault(row, fault)
                ?? FindUnknown(row, fault);
    }

    private Caveat? FindNewLoss(SurveyedFault row, SingleFault fault) =>
        row.LostCount > 0 && IsNew(fault, one => one.LostCount > 0)
            ? Caveat.Refuted(
                $"loses {Figures.Some(row.LostCount, "acknowledged write")} {ConditionOf(fault)}"
            )
            : null;

    private Caveat? FindNewOutage(SurveyedFault row, SingleFault fault)
    {
        // A design that is overloaded without any fault recovers only to that overload.
        bool IsComparable() =>
            fault.IsPermanent
            || RowsLike(SingleFault.None, _written[0].Value).All(one => one.ErrorRatio < HealthyErrorsMax);
        static bool MayNeverRecover(SurveyedFault written) =>
            written.NeverRecovers || written.Measurement.Workloads.Any(load => load.Recovery is null);

        return row.NeverRecovers && IsComparable() && IsNew(fault, MayNeverRecover)
            ? Caveat.Refuted($"does not recover {ConditionOf(fault)}")
            : null;
    }

    /// <summary>Exposes a change that meets a limit on latency by refusing requests.</summary>
    private Caveat? FindErrorsWithoutFault(SurveyedFault row, SingleFault fault) =>
        fault == SingleFault.None && IsNew(fault, one => one.ErrorRatio + HealthyErrorsMax > row.ErrorRatio)
            ? Caveat.Refuted(
                $"fails {HeadlineRow.Format(row.ErrorRatio, MetricUnit.Ratio)} of the requests {ConditionOf(fault)}"
            )
            : null;

    /// <summary>Returns a caveat if the row cannot rule out a harm that the other rules report.</summary>
    private Caveat? FindUnknown(SurveyedFault row, SingleFault fault)
    {
        // Such a row repeats the baseline, and its passes are withheld.
        if (
            fault != SingleFault.None
            && row.Measurement is { TouchedNothing: true } or { WhyNotApplied: not null }
        )
        {
            return null;
        }

        if (
            row.Measurement.Obstacle is { } obstacle
            && IsNew(fault, one => one.Measurement.Obstacle is not null)
        )
        {
            return Caveat.Untested(ConditionOf(fault), obstacle);
        }

        if (!row.AreAllLossesKnown && IsNew(fault, one => one.LostCount > 0 || !one.AreAllLossesKnown))
        {
            return Caveat.Untested(ConditionOf(fault), "some acknowledged writes may be lost");
        }

        return FindCheck(row, fault, Judgement.Unknown);
    }

    /// <summary>Returns a caveat for a check whose verdict is new, or whose pass was the aim of the change.</summary>
    private Caveat? FindCheck(SurveyedFault row, SingleFault fault, Judgement judgement)
    {
        // A crash of all replicas can lose writes, after which no consistency level reads them.
        bool followsLoss = fault.StopsAllReplicas && row.LostCount > 0;
        bool IsAim(CheckResult check) => !runs.Written[0].Passes(check) && !followsLoss;
        bool IsNewVerdict(CheckResult check) =>
            IsNew(fault, one => one.Has(check, judgement) || one.Has(check, Judgement.Failed));

        CheckResult? broken = row.Checks.FirstOrDefault(check =>
            check.Judgement == judgement && (IsAim(check) || IsNewVerdict(check))
        );
        return broken is null ? null : Caveat.Of(broken, ConditionOf(fault));
    }

    private Price? WorstRow(
        SurveyRuns survey,
        string name,
        MetricUnit unit,
        Func<SurveyedFault, NoisyValue> measure
    )
    {
        // A row that is within its margin of zero is no price, whatever the design as written does.
        SingleFault[] harmful =
        [
            .. survey.Faults.Where(one => measure(survey.OutcomeOf(one).Value!).DiffersFrom(new(0, 0))),
        ];
        _written[0].Value.Run(harmful.SelectMany(one => Counterparts(one, _written[0].Value)));
        return (
            from fault in harmful
            let now = measure(survey.OutcomeOf(fault).Value!)
            let old = RowsLike(fault, _written[0].Value).Select(measure).MaxBy(one => one.Value)
            where now.DiffersFrom(old) && now.Value > old!.Value
            orderby now.Value - old!.Value descending
            select new Price(
                $"{name} {ConditionOf(fault)}:",
                HeadlineRow.Format(old!.Value, unit),
                HeadlineRow.Format(now.Value, unit)
            )
        ).FirstOrDefault();
    }
}
