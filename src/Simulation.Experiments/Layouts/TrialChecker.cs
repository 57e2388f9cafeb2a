using Simulation.Experiments.Surveys;
using Simulation.Experiments.Variations;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Layouts;

/// <summary>The parts of a trial's result that decide it. They hold no history.</summary>
/// <param name="Recovery">The course of the recovery or of its baseline, or null if the trial has neither.</param>
/// <param name="HasNoFault">Whether the trial has faults and none took place.</param>
internal sealed record TrialRun(
    RunSummary Summary,
    TrialRecovery? Recovery,
    CostOutcome? Cost,
    bool HasNoFault
)
{
    /// <summary>Whether work was waiting when the run ended.</summary>
    public bool EndsWithBacklog { get; init; }

    /// <summary>The period whose writes were lost, or null unless the trial's start moves.</summary>
    public LostPeriod? Loss { get; init; }
}

/// <summary>Turns the run of one trial into the reasons against its layout.</summary>
/// <param name="latency">The expression of the latency that the report shows.</param>
internal sealed class TrialChecker(TrialPlan plan, LayoutTrial trial, string latency)
{
    private static readonly MetricRequest Rto = new("rto");
    private static readonly MetricRequest Rpo = LostPeriod.Metric;
    private static readonly MetricRequest LostWrites = new("lost_writes");

    private readonly LossScenarios _timed = plan.ScenariosOf(trial);

    public LayoutTrial Trial => trial;

    public TrialScenario Scenario { get; } = plan.ScenarioOf(trial);

    /// <summary>The metrics that the run must measure.</summary>
    public MetricRequest[] Metrics => [Rto, Rpo, LostWrites, Latency, .. Limits.Select(one => one.Request)];

    private ScenarioCell Cell => plan.Layout.Run.Scenario!;

    /// <summary>The time at the end of a run in which the clients send nothing.</summary>
    private SimDuration Drain => Cell.Workloads.Select(one => one.Drain).DefaultIfEmpty().Max();

    private MetricRequest Latency =>
        trial.NeedsRecovery ? new("p99(latency)", plan.Scenarios.LossId) : new(latency);

    /// <summary>The limits that chance can decide. Only those of steady expectations have a window.</summary>
    private IEnumerable<(MetricRequest Request, Claim Claim)> Limits =>
        plan.Requirements.Limits.Where(one => one.Request.HasWindow == (trial.Kind == TrialKind.Healthy));

    private string NoRecovery => $"does not recover within {Figures.Length(_timed.Length)} {trial.Condition}";

    public TrialRun Summarize(RunResult run) =>
        new(
            new(run),
            trial.NeedsRecovery || trial == TrialPlan.Healthy ? new(run, _timed.RecoveryPeriodOf(trial.Kind))
                : trial.TestsLoad ? new(run, (SimDuration.Zero, run.Duration - Drain))
                : null,
            run.Cost,
            EvidenceRule.WhyNoFaultWasApplied(run) is not null
        )
        {
            EndsWithBacklog = run.Backlogs.Any(one => one.Levels is [.., > BacklogTimeline.InFlightMax]),
            Loss = trial.MovesStart ? LostPeriod.Of(run, Cell, _timed.Start) : null,
        };

    /// <summary>Returns the checker of the next run if the outcome touches an edge that can move, or null.</summary>
    /// <remarks>An outage is not watched for longer, because the trial already outlasts every limit on it.</remarks>
    public TrialChecker? Repeat(TrialRun run, TrialOutcome outcome)
    {
        SurveySettings times = trial.Times ?? SurveySettings.Default;
        bool restsOnBacklog =
            trial is { TestsLoad: false, Place: not null, Kind: not TrialKind.OwnOutageMoved }
            && run.EndsWithBacklog
            && outcome.Rto is not double.PositiveInfinity
            && outcome.Rejections.Any(one => one.Component is not null || one.Kind == DropKind.Unknown);
        if (restsOnBacklog && plan.Scenarios.Plan.Horizon.After(_timed.Length) is { } length)
        {
            times = times with { Window = length - _timed.Plan.Schedule.Recovery };
            return new(plan, trial with { Times = times }, latency);
        }

        return outcome.Rejections is [] && run.Loss?.NextStart(_timed.Start, plan.Scenarios.Plan) is { } start
            ? new(
                plan,
                trial with
                {
                    Times = times with { Start = start },
                    MovesStart = start > _timed.Start,
                },
                latency
            )
            : null;
    }

    /// <summary>Returns the outcome of a run that did not finish or could not be loaded.</summary>
    public TrialOutcome Unfinished(string problem) =>
        new(
            trial,
            [
                new(
                    DropKind.NotJudged,
                    RejectionCause.NoVerdict,
                    Caveat.Untested(trial.Condition, problem).Text
                )
                {
                    Trial = trial,
                },
            ]
        );

    /// <summary>Returns the outcome of a run.</summary>
    /// <param name="baseline">The run without a fault, or null if it is yet to come.</param>
    public TrialOutcome OutcomeOf(TrialRun run, TrialRecovery? baseline)
    {
        RunSummary summary = run.Summary;
        bool staysDown =
            (trial.IsLoss && summary.ValueOf(Rto) is double.PositiveInfinity)
            || (trial.NeedsRecovery && baseline is not null && run.Recovery!.HasUnservedClients(baseline));
        List<Rejection> rejections = [.. summary.Checks.SelectMany(one => Reject(one.Result, run))];

        // A layout that stays down has not survived, even if no expectation limits the outage.
        if (
            staysDown
            && !rejections.Exists(one => one is { Kind: DropKind.Failed, Check.Claim.LimitsOutages: true })
        )
        {
            rejections.Add(new(DropKind.Failed, RejectionCause.NoRecovery, NoRecovery));
        }

        if (FindBacklog(run.Recovery, baseline) is { } backlog)
        {
            AddBacklog(rejections, backlog);
        }

        if (
            run.Loss is { TouchesStart: true } loss
            && loss.NextStart(_timed.Start, plan.Scenarios.Plan) is null
        )
        {
            string reason = $"it loses the writes of over {Figures.Length(loss.Rpo)}";
            rejections.Add(
                new(DropKind.Unknown, RejectionCause.NoVerdict, Caveat.Untested(trial.Condition, reason).Text)
            );
        }

        return new(
            trial,
            [
                .. rejections
                    .OrderBy(one => one.Kind != DropKind.Failed)
                    .Select(one => one with { Trial = trial }),
            ]
        )
        {
            Rto = summary.ValueOf(Rto),
            Rpo = summary.ValueOf(Rpo),
            LostWrites = summary.ValueOf(LostWrites),
            Latency = summary.ValueOf(Latency),
            Cost = run.Cost,
            Usage = Limits.Max(limit => UsageOf(limit.Claim, summary.ValueOf(limit.Request))) ?? 0,
        };
    }

    private static double? UsageOf(Claim claim, double? value) =>
        claim.Bounds == Bounds.Upper ? value / claim.Limit : (1 - value) / (1 - claim.Limit);

    /// <summary>Returns the rejection for a check, or nothing.</summary>
    private Rejection[] Reject(CheckResult check, TrialRun run)
    {
        PlannedExpectation? source = Scenario.SourceOf(check.Id);
        CheckRole role = trial.RoleOf(check.Claim, plan.Requirements.ScopeOf(source));

        // The file's outage may hit a place that the layout leaves empty.
        bool isVoid =
            trial.Kind == TrialKind.OwnFaults && plan.Requirements.OwnOutage is not null && run.HasNoFault;
        bool counts = check.Judgement switch
        {
            Judgement.Failed => role != CheckRole.Ignored,
            Judgement.Unknown => role == CheckRole.MustPass && !isVoid,
            _ => false,
        };

        // The run is too short to show that the outage never ends.
        bool isOpenEnded =
            trial.NeedsRecovery
            && run.Summary.ValueOf(Rto) is double.PositiveInfinity
            && Requirements.LimitsOutageLength(check.Claim);
        bool hasFailed = check.Judgement == Judgement.Failed;
        string text = hasFailed && isOpenEnded ? NoRecovery : Caveat.Of(check, trial.Condition).Text;
        return counts
            ?
            [
                new(hasFailed ? DropKind.Failed : DropKind.Unknown, RejectionCause.Check, text)
                {
                    Check = check,
                    Expectation = source,
                },
            ]
            : [];
    }

    /// <summary>Returns the work that is not done although the clients are served, or null.</summary>
    private BacklogOutcome? FindBacklog(TrialRecovery? recovery, TrialRecovery? baseline)
    {
        bool IsOfWork(BacklogOutcome backlog) => BacklogTimeline.IsOfWork(backlog, Cell);
        if (trial.TestsLoad)
        {
            return recovery!.BacklogsGrowingAtEnd.FirstOrDefault(IsOfWork);
        }

        // If the load changes, this short run may end in a peak.
        if (trial == TrialPlan.Healthy)
        {
            return plan.Scenarios.HasTimeline ? null : recovery!.GrowingBacklogs.FirstOrDefault(IsOfWork);
        }

        return baseline is null ? null : recovery?.FindBacklog(baseline);
    }

    /// <summary>Rejects a backlog. If it leaves an expectation on its component open, that is the reason.</summary>
    private void AddBacklog(List<Rejection> rejections, BacklogOutcome backlog)
    {
        string fact = $"{backlog.Name} {(trial.NeedsRecovery ? "does not drain" : "keeps growing")}";
        int open = rejections.FindIndex(one =>
            one is { Kind: DropKind.Unknown, Expectation: { } expectation }
            && expectation.Metrics.Any(call => Cell.OwnerOf(call) == backlog.Component)
        );
        if (open >= 0)
        {
            string text = Caveat
                .Untested(trial.Condition, $"{rejections[open].Expectation!.Text}, because {fact}")
                .Text;
            rejections[open] = rejections[open] with { Text = text, Component = backlog.Component };
            return;
        }

        // The limit on requests can end the longest run before the timers have expired.
        Horizon horizon = plan.Scenarios.Plan.Horizon;
        bool isCutShort =
            trial.NeedsRecovery
            && horizon.After(_timed.Length) is null
            && !horizon.IsReachedBy(_timed.Length);
        string failure = trial.NeedsRecovery ? NoRecovery : $"falls behind {trial.Condition}";
        rejections.Add(
            new(
                isCutShort ? DropKind.Unknown : DropKind.Failed,
                RejectionCause.NoRecovery,
                $"{failure}: {fact}"
            )
            {
                Component = backlog.Component,
            }
        );
    }
}
