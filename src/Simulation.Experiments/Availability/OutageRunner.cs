using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Reports;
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

    private static readonly SimDuration ShortWait = 60.Seconds;

    /// <summary>Outlasts slow recoveries, such as the eviction of pods after five minutes.</summary>
    private static readonly SimDuration LongWait = 10.Minutes;

    /// <summary>Limits the wait for a failback, and for cached entries to expire.</summary>
    private static readonly SimDuration TimerMax = 60.Minutes;

    private readonly SimDuration _expiry = CacheExpiry.LongestIn(plan.Cell);

    private readonly Dictionary<OutageRun, OutageMeasurement[]> _results = [];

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

    private SimDuration Hold => plan.Settings.Window ?? (WaitOf(plan) + ExpiryWait);

    private SimDuration LongHold => LongWait + ExpiryWait;

    /// <summary>The further wait that puts the last quarter of an observation after the expiry of caches.</summary>
    private SimDuration ExpiryWait => new[] { _expiry, TimerMax }.Min().Scale(4, 3);

    private SimDuration Recovery { get; } =
        plan.Settings.Recovery
        ?? WaitOf(plan)
            + new[] { FailBackDelayIn(ScenarioDocument.Parse(plan.Original.Resolved).Root), TimerMax }.Min();

    /// <summary>Returns the measurement of each workload for each failure.</summary>
    public IReadOnlyList<MeasuredFailure> MeasureSingles(IReadOnlyList<RatedFailure> failures)
    {
        OutageRun[] first = [.. failures.Select(failure => RunOf(failure, Hold))];
        OutageRun[] settled = WithRecovery([
            .. failures
                .Zip(first, Measure(first))
                .Select(one =>
                    plan.Settings.Window is null
                    && one is { First.StopsEverything: false, Second.IsWhole: false }
                    && (one.First.StopsComponent || one.Third.Any(seen => seen.Impact.Share > 0))
                        ? RunOf(one.First, LongHold)
                        : one.Second
                ),
        ]);
        OutageRun[][] phases = [.. failures.Zip(settled, PhasesOf)];
        Measure([.. phases.SelectMany(all => all)]);
        return
        [
            .. failures.Zip(phases, (failure, all) =>
                new MeasuredFailure(failure, Combine(all), new[] { Hold, all[0].Hold }.Max())
                {
                    IsWhole = all[0].IsWhole,
                }
            ),
        ];
    }

    /// <summary>Returns the run in which one failure starts after the system has adapted to another.</summary>
    public OutageRun RunOf(MeasuredFailure first, MeasuredFailure second) =>
        new(
            second.Rated.Injected,
            new[] { first.Hold, second.Hold }.Max(),
            plan.Settings.Recovery ?? (WaitOf(plan) / 2)
        )
        {
            Earlier = first.Rated.Injected,
            Delay = first.Hold - (first.Hold / 4),
            Stagger = plan.Settings.Window ?? WaitOf(plan),
        };

    /// <summary>Returns the measurement of each workload for each pair.</summary>
    public OutageMeasurement[][] MeasurePairs(OutageRun[] pairs) =>
        Measure(
            WithRecovery([
                .. pairs.Zip(Measure(pairs), (run, seen) =>
                    plan.Settings.Window is null && seen.Any(one => one.Impact.Remainder?.Share > 0)
                        ? run with
                        {
                            Stagger = LongWait,
                        }
                        : run
                ),
            ])
        );

    /// <summary>Returns the shortest observation. A slow workload needs longer to send enough requests.</summary>
    private static SimDuration WaitOf(SurveyPlan plan) => new[] { ShortWait, plan.Schedule.Window / 2 }.Max();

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

    /// <summary>Returns the measurement of each workload over the start times of one failure.</summary>
    private OutageMeasurement[] Combine(OutageRun[] phases)
    {
        OutageMeasurement[][] seen = Measure(phases);
        string? gap =
            phases[0].IsWhole || _expiry <= phases[0].Hold.Scale(3, 4)
                ? null
                : $"cached entries can hide it for {Figures.Length(_expiry)}; "
                    + $"set --fault-for to at least {_expiry.Scale(3, 2)}";
        return
        [
            .. from workload in Enumerable.Range(0, seen[0].Length)
            let mean = OutageMeasurement.MeanOf(Array.ConvertAll(seen, phase => phase[workload]))
            select mean.Impact.IsTotal ? mean : mean with { Gap = mean.Gap ?? gap },
        ];
    }

    private OutageRun RunOf(RatedFailure failure, SimDuration hold) =>
        failure.Repair <= hold + plan.Schedule.Overrun
            ? new(failure.Measured, failure.Repair, Recovery) { IsWhole = true }
            : new(failure.Measured, hold, Recovery);

    /// <summary>Gives more time to the runs that end before the system has recovered.</summary>
    private OutageRun[] WithRecovery(OutageRun[] batch) =>
        [
            .. batch.Zip(Measure(batch), (run, seen) =>
                plan.Settings.Recovery is null && seen.Any(one => one.IsStillDown)
                    ? run with
                    {
                        Recovery = run.Recovery + LongWait,
                    }
                    : run
            ),
        ];

    /// <summary>Repeats a run at other start times if it destroys writes or its failover matters.</summary>
    private OutageRun[] PhasesOf(RatedFailure failure, OutageRun run) =>
        run.Hold <= Hold + plan.Schedule.Overrun
        && Measure([run])[0].Any(one => one.Impact.Writes > 0 || FailoverMatters(failure, one.Impact))
            ? [.. Enumerable.Range(0, Phases).Select(phase => run with { Delay = PhaseStep * phase })]
            : [run];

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
}
