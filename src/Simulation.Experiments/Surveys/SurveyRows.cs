using Simulation.Experiments.Runs;
using Simulation.Kernel.Time;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;

namespace Simulation.Experiments.Surveys;

/// <summary>Turns the runs of one matrix cell into ranked rows.</summary>
/// <param name="plan">The plan of the runs.</param>
/// <param name="rules">The rules of the gate.</param>
/// <param name="commandOf">Returns the command that repeats a fault with some settings.</param>
internal sealed class SurveyRows(
    SurveyPlan plan,
    IReadOnlyList<SurveyRule> rules,
    Func<SingleFault, SurveySettings, string> commandOf
)
{
    private readonly SurveyCells _cells = new(plan);

    /// <summary>Returns the rows of a skeleton, ordered by the number of workloads that they may affect.</summary>
    public IReadOnlyList<SurveyRow> OfSkeleton(IEnumerable<SingleFault> faults) =>
        [
            .. faults
                .Select(fault => Checked(Row(fault, RowStatus.Skeleton, _cells.OfSkeleton(fault))))
                .OrderByDescending(row => row.Cells.Count(cell => cell.Certainty == Certainty.MayAffect)),
        ];

    /// <summary>
    /// Returns the baseline and then the faults. Data loss and consistency violations come first, followed by
    /// failed requests, lost work, latency and other effects. Rows without a result come last.
    /// </summary>
    /// <param name="faults">The baseline, followed by the faults.</param>
    /// <param name="outcomes">The settled results of each fault, starting with the scenario as written.</param>
    /// <param name="idle">The baseline without load, if <see cref="DependencyUse"/> needs it.</param>
    public IReadOnlyList<SurveyRow> Of(
        IReadOnlyList<SingleFault> faults,
        IReadOnlyList<DerivedOutcome<FaultMeasurement>[]> outcomes,
        FaultMeasurement? idle = null
    )
    {
        FaultMeasurement? baseline = outcomes[0][0].Value;
        HashSet<string> unused = DependencyUse.Unused(plan.Cell, baseline, idle);
        SurveyRow[] rows =
        [
            .. faults.Zip(outcomes, (fault, runs) =>
                Checked(MarkIfUnused(RowOf(fault, runs, baseline), fault.Component, unused))
            ),
        ];
        return
        [
            rows[0],
            .. rows.Skip(1)
                .OrderBy(row => row.Status)
                .ThenByDescending(row =>
                    row.Cells.Zip(rows[0].Cells).Any(pair => DamagesData(pair.First, pair.Second))
                )
                .ThenByDescending(row => row.FailedPerSecond)
                .ThenByDescending(row => row.Cells.Any(cell => cell.NeverRecovers))
                .ThenByDescending(row => row.LostWork is [var lost, ..] ? lost.Count : 0)
                .ThenByDescending(row => row.IsHarmful)
                .ThenByDescending(row => row.Cells.Zip(rows[0].Cells, Slowdown).DefaultIfEmpty().Max()),
        ];
    }

    private SurveyRow MarkIfUnused(SurveyRow row, string? component, HashSet<string> unused) =>
        row is { Status: RowStatus.Measured or RowStatus.NoEffect, IsHarmful: false }
        && unused.Contains(component ?? "")
            ? new(row.Fault, row.Description, row.Command, RowStatus.NotExercised, _cells.Unknown())
            {
                Scale = row.Scale,
                Whole = row.Whole,
                Notes = [$"no request used {component}; add a workload that does"],
            }
            : row;

    private SurveyRow RowOf(
        SingleFault fault,
        DerivedOutcome<FaultMeasurement>[] outcomes,
        FaultMeasurement? baseline
    )
    {
        if (outcomes.Select(outcome => outcome.Problem).OfType<string>().FirstOrDefault() is { } problem)
        {
            return Row(fault, RowStatus.Invalid, _cells.Unknown()) with
            {
                Notes = [$"cannot run: {problem}"],
            };
        }

        FaultMeasurement[] runs = [.. outcomes.Select(outcome => outcome.Value).OfType<FaultMeasurement>()];
        if (baseline is null || runs.Length < outcomes.Length)
        {
            return Row(fault, RowStatus.NotRun, _cells.Unknown());
        }

        if (runs[0] is { TouchedNothing: true } or { WhyNotApplied: not null })
        {
            string note = $"the fault had no effect on its target: {runs[0].WhyNotApplied}".TrimEnd(':', ' ');
            return Row(fault, RowStatus.NoEffect, _cells.Unknown()) with { Notes = [note] };
        }

        IReadOnlyList<SurveyCell> cells = _cells.Of(fault, runs, baseline);
        List<string> notes = [.. SurveyNotes.EffectsOf(plan, runs[0], baseline)];
        (WorkloadEffect Now, WorkloadEffect Before)[] pairs =
        [
            .. cells
                .Zip(baseline.Workloads)
                .SelectMany(one => one.First.Effects.Take(1).Select(now => (now, one.Second))),
        ];
        bool isHarmful =
            notes.Count > 0
            || runs[0].LostWork?.Exceeds(baseline.LostWork) == true
            || pairs.Any(pair => IsWorse(pair.Now, pair.Before))
            || cells.Any(cell => cell.IsErrorRange);
        if (!isHarmful && SurveyNotes.UnreachedNote(plan, fault) is { } unreached)
        {
            notes.Add(unreached);
        }

        return WithSettled(Row(fault, RowStatus.Measured, cells), fault, runs) with
        {
            Notes = [.. notes, .. SurveyNotes.LimitsOf(fault, runs[0]), .. SurveyNotes.CallErrorsOf(cells)],
            Metrics = [.. MetricsOf(fault, runs)],
            BrokenChecks = [.. runs.SelectMany(run => run.Broken)],
            Obstacle = runs[0].Obstacle,
            MetricDoubts = runs[0].MetricDoubts,
            IsHarmful = isHarmful,
            LostWork = [.. runs.Select(run => run.LostWork).OfType<LostWork>()],
            HasUsualLostWork = runs.All(run =>
                run.LostWork is { IsComplete: true } work && !work.Exceeds(baseline.LostWork)
            ),
            FailedPerSecond =
                pairs.Sum(pair => Shortfall(pair.Now, pair.Before)) / plan.Schedule.Window.TotalSeconds,
        };
    }

    private IEnumerable<SurveyMetricValues> MetricsOf(SingleFault fault, FaultMeasurement[] runs) =>
        from metric in rules
            .Select(rule => rule.Metric)
            .OfType<SurveyMetric>()
            .DistinctBy(one => one.Measure.Name, StringComparer.Ordinal)
        let values = Array.ConvertAll(runs, run =>
            SourceOf(metric, run)
                .Where(one =>
                    one.Request is { Workload: null } && one.Request.Expression == metric.Measure.Name
                )
                .Select(one => one.Value)
                .FirstOrDefault(MetricValue.Missing("The run was cut short."))
        )
        where fault != SingleFault.None || values[0].Value is not null
        select new SurveyMetricValues(metric.Measure, values);

    /// <summary>Returns the metrics of the run that decides a metric. A total would grow with a longer run.</summary>
    private static IEnumerable<(MetricRequest Request, MetricValue Value)> SourceOf(
        SurveyMetric metric,
        FaultMeasurement run
    ) =>
        metric switch
        {
            { Measure.Claim.MeasuresLosses: true } => run.LossMetrics,
            {
                Period: not SurveyPeriod.Fault,
                Measure.Claim: { IsDuration: true, Subjects: Subjects.Service }
            } => run.OutageMetrics,
            _ => run.Metrics,
        };

    private SurveyRow WithSettled(SurveyRow row, SingleFault fault, FaultMeasurement[] runs)
    {
        FaultMeasurement run = runs[0];
        return row with
        {
            Command = commandOf(fault, run.OutageTimes == plan.Settings ? run.LossTimes! : run.OutageTimes!),
            OutageCommand = commandOf(fault, run.OutageTimes!),
            LossCommand = commandOf(fault, run.LossTimes!),
            CaughtUp = run.CaughtUp,
            Rpo = run.Rpo,
            AlternativeRpos = [.. runs.Skip(1).Select(one => one.Rpo).OfType<SettledTime>()],
            SilenceBeforeLoss = run.SilenceBeforeLoss,
        };
    }

    private SurveyRow Row(SingleFault fault, RowStatus status, IReadOnlyList<SurveyCell> cells) =>
        new(fault.Id, fault.Description, commandOf(fault, plan.Settings), status, cells)
        {
            Scale = fault.Scale,
            Whole = fault.Whole,
            Place = fault.Failure is { } place ? new(place.Level, place.Name, fault.IsPermanent) : null,
        };

    private SurveyRow Checked(SurveyRow row) => row with { Verdict = SurveyRule.Check(rules, row) };

    /// <summary>Returns the additional failed requests, plus those that waiting clients did not send.</summary>
    private static int Shortfall(WorkloadEffect now, WorkloadEffect before) =>
        Math.Max(0, now.Failed - before.Failed)
        + (now.Requests < before.Requests * 0.9 ? before.Requests - now.Requests : 0);

    private static bool IsWorse(WorkloadEffect now, WorkloadEffect before) =>
        now.Failed > before.Failed
        || now.LaterErrorRatio > 0
        || now.LostWrites > before.LostWrites
        || now.Recovery?.Time > SimDuration.Zero
        || (now.P99 > before.P99 && SurveyCell.LatenciesDiffer(now, before));

    private static bool DamagesData(SurveyCell cell, SurveyCell baseline) =>
        cell.Violated.Except(baseline.Violated, StringComparer.Ordinal).Any()
        || cell.Effects.Max(one => one.LostWrites) > baseline.Effects.Max(one => one.LostWrites);

    private static double Slowdown(SurveyCell cell, SurveyCell baseline) =>
        cell.Effects.Max(one => one.P99) is { } now
        && baseline.Effects.Max(one => one.P99) is { Nanoseconds: > 0 } before
            ? (double)now.Nanoseconds / before.Nanoseconds
            : 0;
}
