using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Reports;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using Simulation.Scenarios.Evidence;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Availability;

/// <summary>Measures the failures of one matrix cell through their repair. Equal runs are executed once.</summary>
internal sealed class OutageRunner(SurveyPlan plan, DerivedRuns runs, string label)
{
    /// <summary>The number of start times of a failure whose cost depends on timers.</summary>
    private const int Phases = 4;

    private const double NegligibleSeconds = 2;

    /// <summary>Spreads four start times evenly over timers of 100 ms, 2 s, 10 s and 30 s.</summary>
    private static readonly SimDuration PhaseStep = 7_525.Milliseconds;

    /// <summary>The RPO above which the start times are spread over that period instead.</summary>
    private static readonly SimDuration TimerPeriodMax = 30.Seconds;

    private readonly Dictionary<OutageRun, OutageMeasurement[]> _results = [];

    private readonly SimDuration _failBackDelay = new[]
    {
        FailBackDelayIn(ScenarioDocument.Parse(plan.Original.Resolved).Root),
        Horizon.SilentTimerMax,
    }.Min();

    private readonly SimDuration?[] _thinkTimes =
    [
        .. plan.Cell.Workloads.Select(workload =>
            workload.Think is { } think
                ? new SimDuration((long)SurveySchedule.MeanNanosecondsOf(think, plan.Cell.Seed))
                : (SimDuration?)null
        ),
    ];

    /// <summary>The measurement of each workload without a fault.</summary>
    public OutageMeasurement[] Baseline =>
        field ??= Measure([new OutageRun(SingleFault.None, Hold, Recovery)])[0];

    /// <summary>The first observation. A slow workload needs longer to send enough requests.</summary>
    private SimDuration Wait => new[] { SurveySchedule.PermanentWatchMin, plan.Schedule.Window / 2 }.Max();

    private SimDuration Hold =>
        plan.Settings.Window
        ?? (plan.Horizon.ExpiryWatch <= plan.Horizon.Affordable ? Wait + plan.Horizon.ExpiryWatch : Wait);

    private SimDuration Recovery => plan.Settings.Recovery ?? (Wait + _failBackDelay);

    /// <summary>Returns the measurement of each workload for each failure.</summary>
    /// <param name="rows">The survey's rows, whose settled outages save the shorter runs.</param>
    public IReadOnlyList<MeasuredFailure> MeasureSingles(
        IReadOnlyList<RatedFailure> failures,
        IReadOnlyList<SurveyRow> rows
    )
    {
        Surveyed[] all =
        [
            .. failures.Select(failure => new Surveyed(
                failure,
                rows.FirstOrDefault(row => row.Fault == failure.Fault.Id || row.Fault == failure.Measured.Id)
            )),
        ];
        OutageRun[] settled = Settle(
            Array.ConvertAll(all, one => RunOf(one.Rated, FirstHoldOf(one))),
            (index, run, seen) =>
                IsOpen(all[index], run, seen) && plan.Horizon.After(run.Hold) is { } hold
                    ? RunOf(all[index].Rated, hold)
                    : null
        );
        OutageRun[][] phases = [.. all.Zip(settled, PhasesOf)];
        Measure([.. phases.SelectMany(starts => starts)]);
        return
        [
            .. all.Zip(phases, (one, starts) =>
                new MeasuredFailure(one.Rated, Combine(one, starts), new[] { Hold, starts[0].Hold }.Max())
                {
                    IsWhole = starts[0].IsWhole,
                }
            ),
        ];
    }

    /// <summary>Returns the run in which one failure starts after the system has adapted to another.</summary>
    public OutageRun RunOf(MeasuredFailure first, MeasuredFailure second) =>
        new(
            second.Rated.Injected,
            new[] { first.Hold, second.Hold }.Max(),
            plan.Settings.Recovery ?? (Wait / 2)
        )
        {
            Earlier = first.Rated.Injected,
            Delay = first.Hold - (first.Hold / 4),
            Stagger = plan.Settings.Window ?? Wait,
        };

    /// <summary>Returns the measurement of each workload for each pair.</summary>
    /// <remarks>Most pairs that fail have lost a majority, so they wait only for the scenario's own timers.</remarks>
    public OutageMeasurement[][] MeasurePairs(OutageRun[] pairs) =>
        Measure(Settle(pairs, (_, run, seen) => plan.Settings.Window is not null ? null
                : seen.Any(one => one.Impact.Share > 0)
                && run.Hold < new[] { plan.Horizon.WrittenTimers, plan.Horizon.Limit }.Min()
                    ? run with
                    {
                        Hold = plan.Horizon.Limit,
                    }
                : seen.Any(one => one.Impact.Remainder?.Share > 0) && run.Stagger < plan.Horizon.Limit
                    ? run with
                    {
                        Stagger = plan.Horizon.Limit,
                    }
                : null));

    /// <summary>Returns the longest time for which the scenario delays a failback.</summary>
    private static SimDuration FailBackDelayIn(YamlNode node) =>
        (
            node switch
            {
                YamlList list => list.Items.Select(FailBackDelayIn),
                YamlMap map => map.Entries.Select(entry =>
                    entry.Key.Text switch
                    {
                        "fail-back" => DurationOf((entry.Value as YamlMap)?["after"]),
                        "hold-down" => DurationOf(entry.Value),
                        _ => FailBackDelayIn(entry.Value),
                    }
                ),
                _ => [],
            }
        )
            .DefaultIfEmpty()
            .Max();

    private static SimDuration DurationOf(YamlNode? node) =>
        node is YamlScalar text && QuantityText.TryDuration(text.Text, out SimDuration value, out _)
            ? value
            : SimDuration.Zero;

    /// <summary>Returns whether the failover is a tenth of the cost, and is not negligible in a year.</summary>
    private static bool FailoverMatters(RatedFailure failure, Impact impact) =>
        impact.Seconds > impact.DowntimeIn(failure.Repair.TotalSeconds) / 10
        && impact.Seconds * Math.Max(1, failure.PerYear) > NegligibleSeconds;

    /// <summary>Returns the time whose last quarter follows the outage that the survey saw.</summary>
    private SimDuration FirstHoldOf(Surveyed failure) =>
        plan.Settings.Window is null && failure is { Rated.StopsEverything: false, Outage: { } seen }
            ? new[] { Hold, seen.HasEnded ? ((int)(seen.Time.TotalSeconds * 1.5)).Seconds : seen.Time }.Max()
            : Hold;

    /// <summary>Returns whether requests still fail at the end of a hold, or may start to fail later.</summary>
    private bool IsOpen(Surveyed failure, OutageRun run, OutageMeasurement[] seen) =>
        plan.Settings.Window is null
        && !run.IsWhole
        && !failure.IsCertain
        && (failure.Rated.StopsComponent || seen.Any(one => one.Impact.Share > 0));

    /// <summary>Returns the measurement of each workload over the start times of one failure.</summary>
    private OutageMeasurement[] Combine(Surveyed failure, OutageRun[] phases)
    {
        OutageMeasurement[][] seen = Measure(phases);
        OutageRun run = phases[0];
        SimDuration expiry = CacheExpiry.LongestIn(plan.Cell);
        string? gap =
            run.IsWhole || !plan.Horizon.CanHideFor(run.Hold)
                ? null
                : $"cached entries can hide it for {Figures.Length(expiry)}; "
                    + $"set --fault-for to at least {expiry.Scale(3, 2)}";
        bool mayEnd = IsOpen(failure, run, seen[0]) && !plan.Horizon.IsReachedBy(run.Hold);
        return
        [
            .. from workload in Enumerable.Range(0, seen[0].Length)
            let mean = OutageMeasurement.MeanOf(Array.ConvertAll(seen, phase => phase[workload]))
            select mean with
            {
                Gap = mean.Impact.IsTotal ? mean.Gap : mean.Gap ?? gap,
                Least =
                    mayEnd && mean.Impact.Share > 0 ? mean.Impact.EndingAfter(run.Hold.TotalSeconds) : null,
            },
        ];
    }

    private OutageRun RunOf(RatedFailure failure, SimDuration hold) =>
        failure.Repair <= hold + plan.Schedule.Overrun
            ? new(failure.Measured, failure.Repair, Recovery) { IsWhole = true }
            : new(failure.Measured, hold, Recovery);

    /// <summary>Repeats each run until neither its failure nor its recovery touches an edge that can move.</summary>
    /// <param name="extend">Returns the run at an index with a longer failure, or null.</param>
    private OutageRun[] Settle(
        OutageRun[] batch,
        Func<int, OutageRun, OutageMeasurement[], OutageRun?> extend
    )
    {
        OutageRun Next(OutageRun run, int index, OutageMeasurement[] seen) =>
            extend(index, run, seen)
            ?? (
                plan.Settings.Recovery is null
                && seen.Any(one => one.IsStillDown)
                && plan.Horizon.After(run.Recovery) is { } longer
                    ? run with
                    {
                        Recovery = longer,
                    }
                    : run
            );

        OutageMeasurement[][] results = Measure(batch);
        OutageRun[] next = [.. batch.Select((run, index) => Next(run, index, results[index]))];
        return next.SequenceEqual(batch) ? batch : Settle(next, extend);
    }

    /// <summary>Repeats a run at other start times if it destroys writes or its failover matters.</summary>
    private OutageRun[] PhasesOf(Surveyed failure, OutageRun run)
    {
        OutageRun[] Spread(SimDuration first, SimDuration step) =>
            [.. Enumerable.Range(0, Phases).Select(phase => run with { Delay = first + (step * phase) })];

        if (failure.Row?.Rpo is { HasEnded: true, Time: var period } && period > TimerPeriodMax)
        {
            SimDuration step = ((int)(period.TotalMilliseconds / Phases)).Milliseconds;
            return Spread(step / 2, step);
        }

        return
            run.Hold <= Hold + plan.Schedule.Overrun
            && Measure([run])[0]
                .Any(one => one.Impact.Writes > 0 || FailoverMatters(failure.Rated, one.Impact))
            ? Spread(SimDuration.Zero, PhaseStep)
            : [run];
    }

    private OutageMeasurement[][] Measure(OutageRun[] batch)
    {
        OutageRun[] missing = [.. batch.Distinct().Where(run => !_results.ContainsKey(run))];
        if (missing.Length > 0)
        {
            OutageMeasurement[] baseline = missing[0].Fault == SingleFault.None ? [] : Baseline;
            IReadOnlyList<DerivedOutcome<OutageMeasurement[]>> outcomes = runs.Run(
                [
                    .. missing.Select(run => new DerivedRun(
                        plan.Original,
                        ScenarioOf(run),
                        $"{run.Label} {label}".TrimEnd()
                    )),
                ],
                (index, result) => MeasurementsOf(missing[index], result, baseline)
            );
            foreach ((OutageRun run, DerivedOutcome<OutageMeasurement[]> outcome) in missing.Zip(outcomes))
            {
                _results[run] = outcome.Value
                    ?? Unknown(outcome.Problem is { } problem ? $"cannot run: {problem}" : "did not run");
            }
        }

        return Array.ConvertAll(batch, run => _results[run]);
    }

    private OutageMeasurement[] MeasurementsOf(OutageRun run, RunResult result, OutageMeasurement[] baseline)
    {
        SurveySchedule times = run.TimesIn(plan.Schedule);
        return run.Fault == SingleFault.None
                ?
                [
                    .. result.Workloads.Zip(_thinkTimes, (one, think) =>
                        OutageMeasurement.OfBaseline(one, think, times)
                    ),
                ]
            : EvidenceRule.CountIdleFaults(result) >= run.Fault.Injected.Count
            || EvidenceRule.WhyNoFaultWasApplied(result) is not null
                ? Unknown("the fault had no effect on its target")
            :
            [
                .. result.Workloads.Select(
                    (one, index) =>
                        WithDoubts(
                            OutageMeasurement.Of(one, _thinkTimes[index], run, times, baseline[index].Impact),
                            result,
                            one.Name
                        )
                ),
            ];
    }

    private OutageMeasurement WithDoubts(OutageMeasurement seen, RunResult run, string workload)
    {
        Claim claim = Claim.GoodService with { Workload = workload };
        string? doubt = ClaimJudge.FindGap(claim, run.MetricDoubts) is { } gap
            ? $"meets a gap in the model of {gap.Component}. {gap.Because}"
            : WorkPreconditions.WhyScriptMisbehaves(plan.Cell);
        return seen with { Gap = seen.Gap ?? doubt };
    }

    private OutageMeasurement[] Unknown(string reason) =>
        [.. _thinkTimes.Select(_ => OutageMeasurement.Missing(reason))];

    /// <summary>Returns the scenario of a run. The load lasts until the last observed request ends.</summary>
    private ScenarioDocument ScenarioOf(OutageRun run)
    {
        SurveySchedule times = run.TimesIn(plan.Schedule);
        SimDuration repair = run.RepairIn(times);
        return plan.ScenarioFor(
                [
                    (run.Earlier ?? SingleFault.None, plan.Schedule.Start, times.Repair),
                    (run.Fault, times.Start, repair),
                ],
                repair + times.Recovery + plan.Schedule.Overrun
            )
            .Without(Assumptions.Key, "check");
    }

    /// <summary>A failure with its row of the survey, or null if it has none.</summary>
    private sealed record Surveyed(RatedFailure Rated, SurveyRow? Row)
    {
        /// <summary>The worst outage that could end without a repair, or null if the survey did not watch it.</summary>
        public SettledTime? Outage =>
            Row is { Scale: FaultScale.Part }
                ? SettledTime.Worst(
                    Row.Cells.SelectMany(cell => cell.Effects.Take(1), (_, one) => one.Outage)
                        .Where(one => one is not { State: Settlement.Permanent })
                )
                : null;

        /// <summary>Whether the workloads that still fail have no server left.</summary>
        public bool IsCertain =>
            Rated.StopsEverything
            || (Row is { Scale: FaultScale.Part, Outage.State: Settlement.Permanent, Cells: [_] });
    }
}
