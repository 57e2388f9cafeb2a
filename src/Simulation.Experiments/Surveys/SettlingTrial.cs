using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Surveys;

/// <summary>The runs of one fault. If a result touches an edge of its run, that edge moves.</summary>
/// <remarks>The end is settled first. The start then moves with the shortest watch that shows the loss.</remarks>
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
    private bool _hasMovedBack;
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

    private bool LosesAll => _lossiest.Seen.Loss is { TouchesStart: true } && _reach.DestroysStore;

    /// <summary>The next start, or null. The writes of an isolated side are lost whenever a cut starts.</summary>
    private SimDuration? NextStart =>
        !_hasMovedBack
        && Plan.Settings.Start is null
        && _lossiest.Seen.Loss?.Rpo > SimDuration.Zero
        && !LosesAll
        && (_latest.Seen.Loss?.TouchesStart == true || Fault.Scale != FaultScale.CutOff)
            ? _latest.Seen.Loss?.NextStart(_latest.Times.Start, Plan)
            : null;

    private bool MayBeHidden =>
        Plan.Horizon.CanHideFor(Watch)
        && _reach.MayBeHiddenByCache
        && (
            Fault.StopsAllReplicas
                ? _first.Workloads.Any(one => one.ErrorRatio < TotalErrorRatio)
                : _longest.Seen.Workloads.All(one => one.Outage is null || MayRestOnCache(one))
        );

    /// <summary>Returns the times of the next run, or null if no edge can or needs to move.</summary>
    public SurveySchedule? Next() =>
        _isAbandoned ? null
        : !IsEndFixed && NextWatch() is { } watch ? Plan.Schedule.Watching(Fault, watch)
        : NextStart is { } start ? _latest.Times with { Start = start }
        : null;

    /// <summary>Takes the run of <see cref="Next"/>.</summary>
    /// <param name="seen">Its measurement relative to the baseline, or null if it did not run.</param>
    public void Record(SurveySchedule times, FaultMeasurement? seen)
    {
        if (seen is null)
        {
            _isAbandoned = true;
            return;
        }

        bool losesMore = seen.Loss?.Rpo > (_lossiest.Seen.Loss?.Rpo ?? SimDuration.Zero);
        _lossiest = losesMore ? (times, seen) : _lossiest;
        if (times.Start == _latest.Times.Start && times.Window != _longest.Times.Window)
        {
            _longest = (times, seen);
            _latest = _lossiest;
        }
        else
        {
            _hasMovedBack = times.Start <= _latest.Times.Start;
            _latest = _hasMovedBack ? _latest : (times, seen);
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
            SilenceBeforeLoss = _reach.HitsLossyStore ? _lossiest.Seen.Loss?.Silence : null,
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

    /// <summary>The outage of a reader may have ended for another reason, and before the store returned.</summary>
    private static bool MayRestOnCache(WorkloadEffect effect) =>
        effect.Outage == SettledTime.Zero || effect is { Outage.HasEnded: true, AcknowledgedWrites: 0 };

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

    /// <summary>Returns whether a workload lacks a component that the fault or a part of it ends.</summary>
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
        : _latest.Seen.Loss is null || (_isAbandoned && NextStart is not null)
            ? new(loss.Rpo, Settlement.Unknown)
        : !_latest.Seen.Loss.TouchesStart || Plan.Settings.Start is not null ? new(loss.Rpo)
        : new(
            loss.Rpo,
            Plan.Horizon.IsReachedBy(_latest.Times.Start) ? Settlement.Lasting : Settlement.Unknown
        );

    private WorkloadEffect Merge(WorkloadEffect first, FaultMeasurement ended, int index)
    {
        WorkloadEffect late = ended.Workloads[index];
        WorkloadEffect lossy = _lossiest.Seen.Workloads[index];
        double lastErrors = _longest.Times == Plan.Schedule ? 0 : _longest.Seen.LastErrorRatios[index];
        bool isHidden = !IsEndFixed && MayBeHidden && MayRestOnCache(late);
        int? lost = new[] { first.LostWrites, late.LostWrites, lossy.LostWrites }.Max();
        return first with
        {
            Outage = isHidden
                ? new(late.Outage!.Time, Settlement.Unknown)
                : Settle(late.Outage, IsPermanent(index)),
            ClientRecovery = late.ClientRecovery,
            BacklogRecovery = late.BacklogRecovery,
            LaterErrorRatio = lastErrors >= first.ErrorRatio + SurveyCell.ErrorDifferenceMin ? lastErrors : 0,
            LostWrites = lost,
            AreAllLossesKnown =
                late.AreAllLossesKnown
                && (lossy.AreAllLossesKnown || _lossiest.Seen == _first)
                && (lost is not > 0 || Rpo() is not { HasEnded: false }),
        };
    }
}
