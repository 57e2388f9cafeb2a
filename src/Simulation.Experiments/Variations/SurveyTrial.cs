using Simulation.Cli.Lab;
using Simulation.Cli.Surveys;
using Simulation.Kernel.Metrics;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Variations;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Variations;

/// <summary>Compares the survey of a change with that of the design as written.</summary>
internal sealed class SurveyTrial(DesignRuns runs)
{
    /// <summary>The rise in the fraction of failed requests that counts as a price.</summary>
    private const double ErrorsMin = 0.05;
    private const double HealthyErrorsMax = 0.01;
    private const int RowsPerBatch = 8;

    /// <summary>The survey of the design as written for each seed.</summary>
    private readonly Lazy<SurveyRuns>[] _written =
    [
        .. runs
            .Written.Take(5)
            .Select(one => new Lazy<SurveyRuns>(() => new(runs, runs.Plan(Candidate.AsWritten, one.Seed)))),
    ];

    /// <summary>Adds the caveat of the first row that has a new harm or no verdict, or else the prices.</summary>
    public void Compare(PlannedRun changed, List<string> caveats, List<Price> prices)
    {
        SurveyRuns survey = new(runs, changed);
        if (survey.Problem is { } problem)
        {
            caveats.Add($"could not be surveyed: {problem}");
            return;
        }

        foreach (SingleFault[] batch in survey.Faults.Chunk(RowsPerBatch))
        {
            survey.Run(batch);
            _written[0].Value.Run(batch.SelectMany(one => Counterparts(one, _written[0].Value)));
            if (
                batch.Select(fault => FindCaveat(survey, fault)).FirstOrDefault(one => one is not null) is
                { } caveat
            )
            {
                caveats.Add(caveat);
                return;
            }
        }

        prices.AddRange(
            WorstRow(survey, "failed requests", MetricUnit.Ratio, row => new(row.ErrorRatio, ErrorsMin / 2))
        );
        prices.AddRange(
            WorstRow(survey, "lost writes", MetricUnit.Count, row => NoisyValue.OfCount(row.LostCount))
        );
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

    private static string UnknownCaveat(SingleFault fault, string reason) =>
        $"the result is unknown {ConditionOf(fault)}: {reason}";

    /// <summary>Returns whether no run as written has a harm. A crash loses writes only with some seeds.</summary>
    private bool IsNew(SingleFault fault, Func<SurveyedFault, bool> hasHarm) =>
        !_written.Any(one => RowsLike(fault, one.Value).Any(hasHarm));

    private string? FindCaveat(SurveyRuns survey, SingleFault fault) =>
        survey.OutcomeOf(fault) switch
        {
            { Value: { } row } => FindHarm(row, fault) ?? FindUnknown(row, fault),
            var outcome => UnknownCaveat(fault, outcome.Problem!),
        };

    private string? FindHarm(SurveyedFault row, SingleFault fault)
    {
        string condition = ConditionOf(fault);
        if (row.LostCount > 0 && IsNew(fault, one => one.LostCount > 0))
        {
            return $"loses {Figures.Some(row.LostCount, "acknowledged write")} {condition}";
        }

        // A design that is overloaded without any fault recovers only to that overload.
        bool isComparable =
            fault.IsPermanent
            || RowsLike(SingleFault.None, _written[0].Value).All(one => one.ErrorRatio < HealthyErrorsMax);
        if (
            row.NeverRecovers
            && isComparable
            && IsNew(
                fault,
                one => one.NeverRecovers || one.Measurement.Workloads.Any(load => load.Recovery is null)
            )
        )
        {
            return $"does not recover {condition}";
        }

        if (FindCheck(row, fault, Judgement.Failed) is { } broken)
        {
            return $"fails {condition}: {broken}";
        }

        return
            fault == SingleFault.None
            && IsNew(fault, one => one.ErrorRatio + HealthyErrorsMax > row.ErrorRatio)
            ? $"fails {HeadlineRow.Format(row.ErrorRatio, MetricUnit.Ratio)} of the requests {condition}"
            : null;
    }

    /// <summary>Returns a caveat if the row cannot rule out a harm that <see cref="FindHarm"/> reports.</summary>
    private string? FindUnknown(SurveyedFault row, SingleFault fault)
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
            return UnknownCaveat(fault, obstacle);
        }

        if (!row.AreAllLossesKnown && IsNew(fault, one => one.LostCount > 0 || !one.AreAllLossesKnown))
        {
            return UnknownCaveat(fault, "some acknowledged writes may be lost");
        }

        return FindCheck(row, fault, Judgement.Unknown) is { } check
            ? UnknownCaveat(fault, $"{check}")
            : null;
    }

    /// <summary>Returns a check with a verdict that is new, or whose pass was the aim of the change.</summary>
    private CheckResult? FindCheck(SurveyedFault row, SingleFault fault, Judgement judgement)
    {
        // A crash of all replicas can lose writes, after which no consistency level reads them.
        bool followsLoss = fault.StopsAllReplicas && row.LostCount > 0;
        return row.Checks.FirstOrDefault(check =>
            check.Judgement == judgement
            && (
                (!runs.Written[0].Passes(check.Name) && !followsLoss)
                || IsNew(
                    fault,
                    one => one.Has(check.Name, judgement) || one.Has(check.Name, Judgement.Failed)
                )
            )
        );
    }

    private IEnumerable<Price> WorstRow(
        SurveyRuns survey,
        string name,
        MetricUnit unit,
        Func<SurveyedFault, NoisyValue> measure
    ) =>
        (
            from fault in survey.Faults
            let now = measure(survey.OutcomeOf(fault).Value!)
            let old = RowsLike(fault, _written[0].Value).Select(measure).MaxBy(one => one.Value)
            where now.DiffersFrom(old) && now.Value > old!.Value
            orderby now.Value - old!.Value descending
            select new Price(
                $"{name} {ConditionOf(fault)}:",
                HeadlineRow.Format(old!.Value, unit),
                HeadlineRow.Format(now.Value, unit)
            )
        ).Take(1);
}
