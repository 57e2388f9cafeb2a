using Simulation.Components;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using Simulation.Scenarios.Evidence;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Surveys;

/// <summary>The part of a run's result that a survey keeps.</summary>
/// <param name="Workloads">The results of each workload, in file order.</param>
/// <param name="TouchedNothing">Whether the fault had no effect on its target.</param>
/// <param name="Delays">The components' latency percentiles and highest lags.</param>
/// <param name="Broken">The expectations that did not hold.</param>
internal sealed record FaultMeasurement(
    IReadOnlyList<WorkloadEffect> Workloads,
    bool TouchedNothing,
    IReadOnlyList<MetricOutcome> Delays,
    IReadOnlyList<string> Broken
)
{
    /// <summary>The baseline's error rate from which chance decides the RTO, which allows 1%.</summary>
    private const double UsualErrorsMax = 0.005;

    private static readonly MetricRequest Rto = new("rto");

    /// <summary>The time without failures that shows the end of an outage.</summary>
    private static readonly SimDuration QuietPeriod = 5.Seconds;

    /// <summary>The values of the metrics that rules add.</summary>
    public IReadOnlyList<(MetricRequest Request, MetricValue Value)> Metrics { get; private init; } = [];

    /// <summary>The same values in the longest run.</summary>
    public IReadOnlyList<(MetricRequest Request, MetricValue Value)> OutageMetrics { get; init; } = [];

    /// <summary>The same values in the run with the largest RPO.</summary>
    public IReadOnlyList<(MetricRequest Request, MetricValue Value)> LossMetrics { get; init; } = [];

    /// <summary>The settings that repeat the longest run, or null before the trial has settled.</summary>
    public SurveySettings? OutageTimes { get; init; }

    /// <summary>The same for the run with the largest RPO.</summary>
    public SurveySettings? LossTimes { get; init; }

    /// <summary>The time from the fault until all backlogs have drained, or null without backlogs.</summary>
    public SettledTime? CaughtUp { get; init; }

    /// <summary>The period whose writes this run lost, or null if it has no RPO.</summary>
    public LostPeriod? Loss { get; private init; }

    /// <summary>The largest RPO of all runs, or null if it is unknown.</summary>
    public SettledTime? Rpo { get; init; }

    /// <summary>The <see cref="LostPeriod.Silence"/> of that run, or null if the fault can lose no write.</summary>
    public SimDuration? SilenceBeforeLoss { get; init; }

    /// <summary>The time for which cached entries can hide the fault, or null if no run was too short.</summary>
    public SimDuration? HiddenFor { get; init; }

    /// <summary>The error rate of each workload in the last quarter of the watch.</summary>
    public IReadOnlyList<double> LastErrorRatios { get; private init; } = [];

    /// <summary>The backlogs, such as consumer lag.</summary>
    public IReadOnlyList<BacklogTimeline> Backlogs { get; init; } = [];

    /// <summary>For each workload, the violated models whose checks have the severity <c>warn</c>.</summary>
    private IReadOnlyList<string[]> Tolerated { get; init; } = [];

    /// <summary>The recovery period of each workload.</summary>
    private IReadOnlyList<RecoveryTimeline> Timelines { get; init; } = [];

    /// <summary>The watch of each workload, in which a failover can end the outage.</summary>
    private IReadOnlyList<(RecoveryTimeline Timeline, SimDuration? Rto)> Watches { get; init; } = [];

    /// <summary>The time from the fault until the repair or the end of the load.</summary>
    private (SimDuration Start, SimDuration End) Watch { get; init; }

    private bool IsPermanent { get; init; }

    /// <summary>The caches, whose dirty entries wait on purpose.</summary>
    private HashSet<string> Caches { get; init; } = [];

    /// <summary>The time of the run at which the RTO ended, or null if it did not.</summary>
    private SimDuration? OutageEnd { get; init; }

    /// <summary>The number of messages that still waited for delivery at the end of the run.</summary>
    private int PendingCount { get; init; }

    /// <summary>Why the fault was not applied, or null if it was.</summary>
    public string? WhyNotApplied { get; private init; }

    /// <summary>Why no rule can pass, such as a job that never started, or null.</summary>
    public string? Obstacle { get; private init; }

    /// <inheritdoc cref="RunResult.MetricDoubts"/>
    public IReadOnlyList<MetricDoubt> MetricDoubts { get; init; } = [];

    /// <summary>The differences from the real products that the run met and that withhold no verdict.</summary>
    public IReadOnlyList<string> Differences { get; private init; } = [];

    /// <summary>The components of which the fault ended a process.</summary>
    public IReadOnlyList<string> StoppedComponents { get; private init; } = [];

    /// <summary>The background work that was not done, or null if the run had none.</summary>
    public LostWork? LostWork { get; init; }

    /// <summary>
    /// The transfers on the connections of applications during the window, by the component at each end.
    /// </summary>
    public ILookup<string, int>? Transfers { get; private init; }

    /// <summary>Returns the metrics that every run of a survey measures.</summary>
    public static IEnumerable<MetricRequest> RequestsFor(ScenarioCell cell) =>
        [Rto, LostPeriod.Metric, .. cell.Workloads.Select(one => Rto with { Workload = one.Name })];

    /// <summary>Measures the requests that started in the window of a schedule.</summary>
    public static FaultMeasurement Of(
        RunResult run,
        ScenarioCell cell,
        SurveySchedule schedule,
        SingleFault fault
    ) =>
        new FaultMeasurement(
            [
                .. run.Workloads.Select(workload =>
                    EffectOf(ModelsOf(run, cell, workload), workload, schedule)
                ),
            ],
            EvidenceRule.CountIdleFaults(run) >= fault.Injected.Count,
            [.. run.Metrics.Where(IsDelay)],
            [.. run.Expectations.Where(one => IsBroken(one, cell)).Select(one => one.That)]
        )
        {
            WhyNotApplied = EvidenceRule.WhyNoFaultWasApplied(run),
            Obstacle = WorkPreconditions.WhyCopyCannotPass(cell, run),
            MetricDoubts = run.MetricDoubts,
            Differences = DifferencesIn(run),
            StoppedComponents = [.. fault.Injected.SelectMany(one => StoppedBy(one, run))],
            Transfers = TransfersIn(run, schedule),
            Timelines =
            [
                .. run.Workloads.Select(one => new RecoveryTimeline(
                    one.Requests.ForRecovery(),
                    schedule.RecoveryPeriodOf(fault)
                )),
            ],
            Backlogs =
            [
                .. run.Backlogs.Select(one => new BacklogTimeline(
                    one,
                    schedule.RecoveryPeriodOf(fault),
                    BacklogTimeline.WorkloadsOf(one.Component, cell, run)
                )),
            ],
            Metrics = run.RequestedMetrics,
            OutageEnd = schedule.Start + RtoOf(run, workload: null),
            PendingCount = run.Writes.Sum(one => one.Pending ?? 0),
            LostWork = LostWorkOf(run, schedule),
            Tolerated =
            [
                .. run.Workloads.Select(workload =>
                    ModelsOf(run, cell, workload)
                        .Where(one => one is { IsWarning: true, Judgement: Judgement.Failed })
                        .Select(one => one.Model)
                        .ToArray()
                ),
            ],
        }.WithWatch(run, cell, schedule, fault);

    /// <summary>
    /// Adds the recovery times, and ignores the models that the scenario does not require and that even the baseline
    /// violates. The lost work is incomplete if a backlog remains.
    /// </summary>
    public FaultMeasurement RelativeTo(FaultMeasurement baseline)
    {
        BacklogTimeline[] backlogs = [.. Backlogs.Select(one => one.RelativeTo(baseline.Backlogs))];
        return this with
        {
            Backlogs = backlogs,
            CaughtUp = SettledTime.Worst(
                from backlog in Backlogs
                where !Caches.Contains(backlog.Backlog.Component)
                let drain = (backlog with { Period = Watch }).RelativeTo(baseline.Backlogs).Recovery!
                select drain.IsComplete ? new(drain.Time) : Unfinished
            ),
            Workloads =
            [
                .. from one in Workloads.Index()
                let ignored = baseline.Tolerated[one.Index]
                select one.Item with
                {
                    Checked = [.. one.Item.Checked.Except(ignored, StringComparer.Ordinal)],
                    Violated = [.. one.Item.Violated.Except(ignored, StringComparer.Ordinal)],
                    Undecided = [.. one.Item.Undecided.Except(ignored, StringComparer.Ordinal)],
                    BacklogRecovery = SurveyRecovery.Slowest(
                        from backlog in backlogs
                        where backlog.Workloads.Contains(one.Index)
                        select backlog.Recovery
                    ),
                    ClientRecovery = Timelines[one.Index]
                        .RelativeTo(baseline.Timelines[one.Index], OutageEnd),
                    Outage = OutageOf(one.Index, baseline),
                    IsPermanent = IsPermanent,
                },
            ],
            LostWork =
                PendingCount > (2 * baseline.PendingCount) + BacklogTimeline.InFlightMax
                    ? LostWork! with
                    {
                        IsComplete = false,
                    }
                    : LostWork,
        };
    }

    private SettledTime Unfinished => new(Watch.End - Watch.Start, Settlement.Unknown);

    private FaultMeasurement WithWatch(
        RunResult run,
        ScenarioCell cell,
        SurveySchedule schedule,
        SingleFault fault
    )
    {
        SimDuration length = schedule.WatchOf(fault);
        (SimDuration Start, SimDuration End) watch = (schedule.Start, schedule.Start + length);

        // The requests that are in flight at the end of the load have no outcome yet.
        SimDuration last =
            fault.IsPermanent && schedule.Overrun < length / 2 ? length - schedule.Overrun : length;
        SurveySchedule lastQuarter = schedule with
        {
            Start = watch.Start + last - (last / 4),
            Window = last / 4,
        };
        return this with
        {
            Watch = watch,
            Caches = [.. cell.Components.Where(one => one.Options is ICacheOptions).Select(one => one.Name)],
            IsPermanent = fault.IsPermanent,
            Watches =
            [
                .. run.Workloads.Select(one =>
                    (new RecoveryTimeline(one.Requests.ForRecovery(), watch), RtoOf(run, one.Name))
                ),
            ],
            LastErrorRatios = [.. run.Workloads.Select(one => ErrorRatioOf(one, lastQuarter))],
            Loss = LostPeriod.Of(run, cell, schedule.Start),
        };
    }

    /// <summary>Returns the RTO, unless only the repair ended the outage or the baseline has too many errors.</summary>
    private SettledTime? OutageOf(int workload, FaultMeasurement baseline)
    {
        (RecoveryTimeline timeline, SimDuration? rto) = Watches[workload];
        bool isNoisy = baseline.Workloads[workload].ErrorRatio >= UsualErrorsMax;
        return timeline.RelativeTo(baseline.Watches[workload].Timeline) is not { } seen ? null
            : !isNoisy && rto is { } time && (IsPermanent || Watch.Start + time + QuietPeriod <= Watch.End)
                ? new(time)
            : seen.IsComplete && (isNoisy || !IsPermanent) ? new(seen.Time)
            : Unfinished;
    }

    private static double ErrorRatioOf(WorkloadOutcome workload, SurveySchedule period)
    {
        (int sent, int failed) = (0, 0);
        foreach (
            TimedRequest request in workload
                .Requests.ForRecovery()
                .InvokedIn(SimTime.Zero + period.Start, SimTime.Zero + period.End)
        )
        {
            (sent, failed) = (sent + 1, failed + (request.IsAnswered ? 0 : 1));
        }

        return sent == 0 ? 0 : (double)failed / sent;
    }

    private static SimDuration? RtoOf(RunResult run, string? workload) =>
        run
            .RequestedMetrics.FirstOrDefault(one => one.Request == Rto with { Workload = workload })
            .Value.Value
            is { } rto
            ? new SimDuration((long)rto)
            : null;

    private static ILookup<string, int>? TransfersIn(RunResult run, SurveySchedule schedule) =>
        run
            .Applications?.Transfers.Where(one =>
                one.Second + 1 > schedule.Start.TotalSeconds && one.Second < schedule.End.TotalSeconds
            )
            .ToLookup(one => one.Component, one => one.Count, StringComparer.Ordinal);

    private static IEnumerable<string> StoppedBy(SingleFault fault, RunResult run) =>
        !fault.EndsProcesses ? []
        : fault.Component is { } component ? [component]
        : run
            .Nodes.Where(node => run.Faults.SelectMany(one => one.Hits).Any(hit => hit.Includes(node.Name)))
            .SelectMany(node => node.Components);

    private static string[] DifferencesIn(RunResult run) =>
        [.. run.Assumptions.Where(one => one.IsOfOtherRegion).Select(one => one.Reason)];

    /// <summary>Leaves out the steps that start after the window, which may be running when the run ends.</summary>
    private static LostWork? LostWorkOf(RunResult run, SurveySchedule schedule)
    {
        // The failed asynchronous write steps are among the unfinished steps.
        WritesOutcome[] stores = [.. run.Writes.Where(one => !one.IsOfSteps)];
        WritesOutcome[] senders =
        [
            .. stores.Where(one =>
                one.Acknowledged > 0 && (one.Missed is not null || one.Pending is not null)
            ),
        ];
        int steps = run.UnfinishedAsyncSteps.Take((int)Math.Ceiling(schedule.End.TotalSeconds)).Sum();
        return senders.Length == 0 && run.UnfinishedAsyncSteps.Count == 0
            ? null
            : new LostWork(
                steps + stores.Sum(one => (one.Missed ?? 0) + one.DeadLettered),
                senders.All(IsAccountedFor)
            );
    }

    /// <summary>A lost message may or may not have been delivered, and a large backlog may never be.</summary>
    private static bool IsAccountedFor(WritesOutcome sender) =>
        sender is { UnknownBecause: null, Lost: 0 }
        && (sender.Pending ?? 0) <= BacklogTimeline.InFlightMax + (sender.Acknowledged / 10);

    private static bool IsBroken(ExpectationOutcome one, ScenarioCell cell) =>
        one.IsOfComponent
            ? one is { IsWarning: false, Judgement: Judgement.Failed }
            : one.IsWarning && one.Judgement != Judgement.Held && !ScriptChecks.Includes(cell, one.Claim);

    private static ModelOutcome[] ModelsOf(RunResult run, ScenarioCell cell, WorkloadOutcome workload) =>
        [
            .. run.Models.Where(model => model.Workload == workload.Name),
            .. ScriptChecks.VerdictsOf(run, cell, workload.Name),
        ];

    private static bool IsDelay(MetricOutcome metric) =>
        !metric.Name.StartsWith("client.", StringComparison.Ordinal)
        && !metric.Name.Contains('{', StringComparison.Ordinal)
        && metric.Name.EndsWith(metric.Unit == "ns" ? ".p99" : ".lag.highest", StringComparison.Ordinal);

    private static WorkloadEffect EffectOf(
        ModelOutcome[] models,
        WorkloadOutcome workload,
        SurveySchedule schedule
    )
    {
        (SimTime start, SimTime end) = (SimTime.Zero + schedule.Start, SimTime.Zero + schedule.End);
        SimTime repair = SimTime.Zero + schedule.Repair;
        RequestLog log = workload.Requests;

        // A very long timeout outlasts the overrun, and a response after the repair is no evidence.
        bool IsAnswered(TimedRequest request) => request.IsAnswered && request.Ended < repair;
        IEnumerable<TimedRequest> calls = log.IsOfJob ? [] : log.CallTable.InvokedIn(start, end);
        IEnumerable<TimedRequest> requests = log.CountsRuns
            ? new RequestTable(log.Decided(repair).Lend(), []).InvokedIn(log.OnsetOf(start), end)
            : calls;
        IReadOnlyList<long> latencies = NumberSorter.Sort(
            calls.Where(IsAnswered).Select(one => one.Latency.Nanoseconds)
        );
        return new WorkloadEffect(
            requests.Count(),
            requests.Count(one => !IsAnswered(one)),
            OperationMeasurement.PercentileOf(latencies, Aggregate.P99)
        )
        {
            Calls = log.CountsRuns ? new(latencies.Count, calls.Count()) : null,
            LostWrites = workload.CanLoseWrites ? workload.LostWrites.Count : null,
            AcknowledgedWrites = workload.AcknowledgedWrites,
            AreAllLossesKnown = workload.AreAllLossesKnown,
            StaleReads = workload.StaleReads.Count(stale =>
                stale.Read.Invoked >= start && stale.Read.Invoked < end
            ),
            SilentClients = workload.Windows.Max(window => window.SilentClients),
            Checked = [.. models.Select(model => model.Model)],
            Violated = [.. models.Where(one => one.Judgement == Judgement.Failed).Select(one => one.Model)],
            Undecided = [.. models.Where(one => one.Judgement == Judgement.Unknown).Select(one => one.Model)],
        };
    }
}
