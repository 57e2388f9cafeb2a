using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Surveys;

/// <summary>The runs of one fault. If a result touches an edge of its run, that edge moves and the run repeats.</summary>
/// <remarks>The end is settled before the start. Each of the two moves with the other at its first place.</remarks>
internal sealed class SettlingTrial
{
    /// <summary>The error rate from which a workload counts as not served at all.</summary>
    private const double TotalErrorRatio = 0.95;

    private readonly FaultReach _reach;
    private readonly FaultMeasurement _first;

    /// <summary>The longest run, and the run with the largest RPO.</summary>
    private (SurveySchedule Times, FaultMeasurement Seen) _longest,
        _lossiest;

    /// <summary>The run with the latest start.</summary>
    private (SurveySchedule Times, FaultMeasurement Seen) _latest;
    private bool _isStartSettled;
    private bool _isAbandoned;

    /// <summary>Takes the first run.</summary>
    /// <param name="first">Its measurement, relative to the baseline.</param>
    public SettlingTrial(
        SurveyTarget target,
        SingleFault fault,
        AlternativeEffect? set,
        FaultMeasurement first
    )
    {
        (Plan, Fault, Set, _first) = (target.Plan, fault, set, first);
        _reach = new(Plan.Cell, target.Census!, fault);
        _longest = _lossiest = _latest = (Plan.Schedule, first);
        _isAbandoned =
            fault == SingleFault.None || first is { TouchedNothing: true } or { WhyNotApplied: not null };
        _isStartSettled =
            Plan.Settings.Start is not null || !(first.Loss?.Rpo > SimDuration.Zero) || LosesAll;
    }

    public SurveyPlan Plan { get; }

    public SingleFault Fault { get; }

    /// <summary>The set of alternatives, or null for the scenario as written.</summary>
    public AlternativeEffect? Set { get; }

    /// <summary>The trials of the other faults in the same design, with the same alternatives.</summary>
    public IEnumerable<SettlingTrial> Siblings { get; set; } = [];

    private SimDuration Watch => _longest.Times.WatchOf(Fault);

    private bool IsEndFixed =>
        Plan.Settings.Window is not null || (Fault.IsPermanent && Plan.Settings.Recovery is not null);

    private bool LosesAll => _first.Loss is { TouchesStart: true } && _reach.DestroysStore;

    private bool MayBeHidden =>
        Plan.Horizon.CanHideFor(Watch)
        && _reach.MayBeHiddenByCache
        && (
            Fault.StopsAllReplicas
                ? _first.Workloads.Any(one => one.ErrorRatio < TotalErrorRatio)
                : _longest.Seen.Workloads.All(one => one.Outage is null || one.Outage == SettledTime.Zero)
        );

    /// <summary>Returns the times of the next run, or null if no edge can or needs to move.</summary>
    public SurveySchedule? Next()
    {
        if (_isAbandoned)
        {
            return null;
        }

        if (!IsEndFixed && NextWatch() is { } watch)
        {
            return Plan.Schedule.Watching(Fault, watch);
        }

        // The writes of an isolated side are lost whenever the cut starts.
        bool isWanted = _latest.Seen.Loss?.TouchesStart == true || Fault.Scale != FaultScale.CutOff;
        return
            !_isStartSettled
            && isWanted
            && _latest.Seen.Loss?.NextStart(_latest.Times.Start, Plan) is { } start
            ? Plan.Schedule with
            {
                Start = start,
            }
            : null;
    }

    /// <summary>Takes the run of <see cref="Next"/>.</summary>
    /// <param name="seen">Its measurement relative to the baseline, or null if it did not run.</param>
    public void Record(SurveySchedule times, FaultMeasurement? seen)
    {
        if (seen is null)
        {
            _isAbandoned = true;
        }
        else if (times.Window != Plan.Schedule.Window)
        {
            _longest = (times, seen);
        }
        else
        {
            _isStartSettled = times.Start < _latest.Times.Start;
            _latest = _isStartSettled ? _latest : (times, seen);
            _lossiest = seen.Loss?.Rpo > _lossiest.Seen.Loss!.Rpo ? (times, seen) : _lossiest;
        }
    }

    /// <summary>Returns the first window with the outage of the longest run and the losses of the worst one.</summary>
    public FaultMeasurement Result()
    {
        FaultMeasurement ended = Fault.Scale == FaultScale.Part ? _longest.Seen : _first;
        SettledTime? rpo = Rpo();
        WorkloadEffect[] effects = [.. _first.Workloads.Select((one, index) => Merge(one, ended, index))];
        SettledTime? outage = SettledTime.Worst(effects.Select(one => one.Outage));
        return _first with
        {
            Workloads = effects,
            Backlogs = ended.Backlogs,
            LostWork = ended.LostWork,
            CaughtUp = Settle(ended.CaughtUp, isPermanent: false),
            Rpo = rpo,
            MetricDoubts = [.. _first.MetricDoubts.Union(ended.MetricDoubts.Where(one => one.IsModelGap))],
            HiddenFor = !IsEndFixed && MayBeHidden ? CacheExpiry.LongestIn(Plan.Cell) : null,
            OutageTimes = Plan.SettingsOf(_longest.Times),
            LossTimes = Plan.SettingsOf(_lossiest.Times),
            OutageMetrics =
            [
                .. ended.Metrics.Select(one => (one.Request, Bound(one.Value, outage, IsEndFixed))),
            ],
            LossMetrics =
            [
                .. _lossiest.Seen.Metrics.Select(one =>
                    (one.Request, Bound(one.Value, rpo, Plan.Settings.Start is not null, isLoss: true))
                ),
            ],
        };
    }

    /// <summary>Turns the value of a metric into a lower bound if its period touches an edge of the run.</summary>
    /// <param name="isFixed">Whether the user chose that edge, so that the value applies as it is.</param>
    private MetricValue Bound(MetricValue value, SettledTime? period, bool isFixed, bool isLoss = false) =>
        isFixed || period is not { HasEnded: false } || (!isLoss && Fault.Scale != FaultScale.Part)
            ? value
            : MetricValue.Missing(isLoss ? "Older writes may be lost too." : "The outage had not ended.") with
            {
                AtLeast =
                    isLoss ? value.Value ?? value.AtLeast
                    : period.IsLasting ? double.PositiveInfinity
                    : Math.Min(value.Value ?? value.AtLeast ?? 0, period.Time.Nanoseconds),
                Evidence = value.Evidence,
            };

    private SimDuration? NextWatch()
    {
        bool isOpen =
            Fault.Scale == FaultScale.Part
            && _longest.Seen.Workloads.Index().Any(one => TouchesEnd(one.Item) && !IsPermanent(one.Index));
        bool hasBacklog =
            Fault.Scale == FaultScale.Part
            && _longest.Seen.CaughtUp is { HasEnded: false }
            && !Enumerable.Range(0, _first.Workloads.Count).Any(IsPermanent);
        SimDuration expiry = Plan.Horizon.ExpiryWatch;
        return isOpen || hasBacklog ? Plan.Horizon.After(Watch)
            : MayBeHidden && !Plan.Horizon.CanHideFor(expiry) && expiry <= Plan.Horizon.Affordable ? expiry
            : null;
    }

    /// <summary>A short quiet time at the end of a run can be a gap between the failures of a few clients.</summary>
    private bool TouchesEnd(WorkloadEffect effect) =>
        (effect.Outage is { } outage && (!outage.HasEnded || outage.Time > Watch.Scale(5, 6)))
        || (Fault.IsPermanent && effect.ClientRecovery is { IsComplete: false });

    /// <summary>Returns whether a workload lacks a component that the fault, or the loss of a place in it, ends.</summary>
    private bool IsPermanent(int workload) =>
        _longest.Seen.Workloads[workload].Outage is { HasEnded: false }
        && (
            Fault.StopsAllReplicas
            || (
                _longest.Seen.LastErrorRatios[workload] >= TotalErrorRatio
                && (
                    _reach.LeavesNoServer(Plan.Cell.Workloads[workload])
                    || Siblings.Any(inner => _reach.Contains(inner._reach) && inner.IsPermanent(workload))
                )
            )
        );

    private SettledTime? Settle(SettledTime? period, bool isPermanent) =>
        period is not { HasEnded: false } ? period
        : isPermanent ? period with { State = Settlement.Permanent }
        : Plan.Horizon.IsReachedBy(period.Time) ? period with { State = Settlement.Lasting }
        : period;

    private SettledTime? Rpo() =>
        _lossiest.Seen.Loss is not { } loss ? null
        : LosesAll ? new(loss.Rpo, Settlement.Permanent)
        : _latest.Seen.Loss is not { TouchesStart: true } || Plan.Settings.Start is not null ? new(loss.Rpo)
        : new(
            loss.Rpo,
            Plan.Horizon.IsReachedBy(_latest.Times.Start) ? Settlement.Lasting : Settlement.Unknown
        );

    private WorkloadEffect Merge(WorkloadEffect first, FaultMeasurement ended, int index)
    {
        WorkloadEffect late = ended.Workloads[index];
        WorkloadEffect lossy = _lossiest.Seen.Workloads[index];
        double lastErrors = _longest.Times == Plan.Schedule ? 0 : _longest.Seen.LastErrorRatios[index];
        bool isHidden = !IsEndFixed && MayBeHidden && late.Outage == SettledTime.Zero;
        return first with
        {
            Outage = isHidden
                ? new(SimDuration.Zero, Settlement.Unknown)
                : Settle(late.Outage, IsPermanent(index)),
            ClientRecovery = late.ClientRecovery,
            BacklogRecovery = late.BacklogRecovery,
            LaterErrorRatio = lastErrors >= first.ErrorRatio + SurveyCell.ErrorDifferenceMin ? lastErrors : 0,
            LostWrites = new[] { first.LostWrites, lossy.LostWrites }.Max(),
            AreAllLossesKnown =
                late.AreAllLossesKnown && (lossy.AreAllLossesKnown || _lossiest.Seen == _first),
        };
    }
}
