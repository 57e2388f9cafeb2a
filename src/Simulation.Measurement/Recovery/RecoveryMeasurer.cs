using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Recovery;
using Simulation.Results.Running;

namespace Simulation.Measurement.Recovery;

/// <summary>Measures the RPO and RTO of each fault for each workload.</summary>
/// <param name="facts">What the run recorded.</param>
/// <param name="workloads">The outcomes of its workloads.</param>
internal sealed class RecoveryMeasurer(RunFacts facts, IReadOnlyList<WorkloadOutcome> workloads)
{
    private readonly Dictionary<int, ILookup<(string Fault, SimTime Struck), Operation>> _lossesByWorkload =
    [];
    private readonly Dictionary<int, (RequestTable Requests, RecoveryTime Times)> _timesByWorkload = [];
    private readonly Dictionary<Window, IReadOnlyList<RecoveryOutcome>> _repetitionsByWindow = [];

    /// <summary>Returns the worst recovery of a window for each fault and workload.</summary>
    public IReadOnlyList<RecoveryOutcome> RecoveriesIn(Window window) =>
        [
            .. OutagesFromWarmup(window)
                .Concat(RepetitionsIn(window))
                .GroupBy(one => (one.Fault, one.Workload))
                .Select(same =>
                    same.MaxBy(one => (one.IsTimeKnown, one.IsNever, one.Time ?? one.TimeAtLeast))!
                ),
        ];

    /// <summary>
    /// Returns the outcomes for the activations of the fault that the window names, or else for those that begin in it,
    /// in order. If none begins in the window, the next one counts.
    /// </summary>
    public IReadOnlyList<RecoveryOutcome> RepetitionsIn(Window window) =>
        _repetitionsByWindow.GetValueOrDefault(window)
        ?? (
            _repetitionsByWindow[window] = [
                .. facts
                    .Faults.Where(fault => (window.Fault ?? fault.Id) == fault.Id)
                    .SelectMany(StrikesOf, (fault, strike) => (Fault: fault, Strike: strike))
                    .Where(one => one.Strike.Start >= window.Start)
                    .OrderBy(one => one.Strike.Start)
                    .Where((one, index) => index == 0 || one.Strike.Start < window.End)
                    .GroupBy(one => one.Fault, one => one.Strike)
                    .SelectMany(same =>
                        workloads.SelectMany((_, workload) => Measure(same.Key, same, workload))
                    ),
            ]
        );

    /// <summary>Returns the outcomes for the activations of the warm-up whose outages reach into a window.</summary>
    public IEnumerable<RecoveryOutcome> OutagesFromWarmup(Window window) =>
        facts.Records.Any(record => record.Start == window.Start)
            ? facts
                .Faults.Where(fault => (window.Fault ?? fault.Id) == fault.Id && fault.Start < window.Start)
                .SelectMany(fault =>
                    workloads.SelectMany(
                        (_, workload) =>
                            Measure(fault, StrikesOf(fault).Where(one => one.Start < window.Start), workload)
                    )
                )
                .Where(one => one.IsNever || one.Struck + (one.Time ?? one.TimeAtLeast) > window.Start)
            : [];

    /// <summary>Returns the writes sent before a window and destroyed by a fault that began in it.</summary>
    public IReadOnlyList<Operation> EarlierWritesLostIn(Window window, string workload)
    {
        int index = workloads.Select(outcome => outcome.Name).ToList().IndexOf(workload);
        return workloads[index].LostWrites.Any(write => write.Invoked < window.Start)
            ?
            [
                .. LossesOf(index)
                    .Where(loss =>
                        loss.Key.Fault == window.Fault
                        || (loss.Key.Struck >= window.Start && loss.Key.Struck < window.End)
                    )
                    .SelectMany(loss => loss)
                    .Where(write => write.Invoked < window.Start)
                    .DistinctBy(write => write.Index)
                    .OrderBy(write => write.Index),
            ]
            : [];
    }

    /// <summary>
    /// Returns the ids of the faults that caused the most of some losses. Disk damage takes precedence over the
    /// restart that revealed it. The result is empty if no fault caused any of them.
    /// </summary>
    public string[] MainCausesOf(IEnumerable<(string Workload, Operation Write)> lost)
    {
        HashSet<(string, int)> wanted = [.. lost.Select(one => (one.Workload, one.Write.Index))];
        HashSet<string> damaging = [.. facts.Faults.Where(one => one.DamagesDisks).Select(one => one.Id)];
        return
        [
            .. (
                from workload in workloads.Index()
                where workload.Item.LostWrites.Count > 0
                from loss in LossesOf(workload.Index)
                from write in loss
                where wanted.Contains((workload.Item.Name, write.Index))
                select (loss.Key.Fault, workload.Index, Write: write.Index)
            )
                .Distinct()
                .CountBy(one => one.Fault, StringComparer.Ordinal)
                .GroupBy(count => (count.Value, damaging.Contains(count.Key)), count => count.Key)
                .MaxBy(faults => faults.Key)
                ?? Enumerable.Empty<string>(),
        ];
    }

    private ILookup<(string Fault, SimTime Struck), Operation> LossesOf(int index) =>
        _lossesByWorkload.GetValueOrDefault(index)
        ?? (
            _lossesByWorkload[index] = LossAttribution.Of(
                facts.Records[index],
                workloads[index].LostWrites,
                facts.Faults,
                KeptWritesOf(workloads[index])
            )
        );

    /// <summary>Returns a test for the acknowledged writes to a workload's data that no workload lost.</summary>
    private Func<int, bool> KeptWritesOf(WorkloadOutcome workload)
    {
        HashSet<int> lost =
        [
            .. workloads
                .Where(one => one.Data == workload.Data)
                .SelectMany(one => one.LostWrites, (_, write) => write.Index),
        ];
        IReadOnlyList<Operation> all = workload.Whole.Operations;
        return write =>
            write >= 0
            && write < all.Count
            && !lost.Contains(write)
            && all[write].Outcome == Outcome.Succeeded;
    }

    /// <summary>Returns whether a client was running at an instant, and any request was sent from then on.</summary>
    private static bool WasObserved(WorkloadRecord record, RequestTable requests, SimTime time) =>
        requests.CountBefore(time) < requests.Count && !record.WereAllClientsDownAt(time);

    /// <summary>Returns the activations of a fault. One without effect is over at once.</summary>
    private IEnumerable<Strike> StrikesOf(FaultOutcome fault) =>
        FaultTimeline
            .ActivationsOf(fault)
            .DefaultIfEmpty((Start: fault.Start, End: fault.Start))
            .Select(one => new Strike(
                one.Start,
                fault.TouchedNothing ? one.Start : one.End ?? facts.EndOf(fault) ?? SimTime.MaxValue
            ));

    /// <summary>Returns whether a fault missed a workload while another one that hit it was active.</summary>
    private bool IsBystander(FaultOutcome fault, WorkloadRecord record) =>
        !facts.CanAffect(fault, record)
        && facts.Faults.Any(other =>
            !other.TouchedNothing
            && other.IsInForce(fault.Start, fault.Start)
            && facts.CanAffect(other, record)
        );

    /// <summary>Returns whether only other faults can have caused a workload's outages.</summary>
    private bool IsHarmless(FaultOutcome fault, WorkloadRecord record) =>
        fault.TouchedNothing ? facts.Faults.Any(other => !other.TouchedNothing) : IsBystander(fault, record);

    private (RequestTable Requests, RecoveryTime Times) TimesOf(int index)
    {
        if (!_timesByWorkload.TryGetValue(index, out (RequestTable Requests, RecoveryTime Times) known))
        {
            WorkloadRecord record = facts.Records[index];
            RequestTable requests = record.Requests.ForRecovery();
            Strike[] applied =
            [
                .. facts
                    .Faults.Where(one => !one.TouchedNothing && !IsBystander(one, record))
                    .SelectMany(StrikesOf)
                    .OrderBy(one => one.Start),
            ];
            known = _timesByWorkload[index] = (
                requests,
                new(requests, record.UsualLatencyOf(requests: true), record.End, applied)
                {
                    OnsetOf = record.Requests.OnsetOf,
                }
            );
        }

        return known;
    }

    /// <summary>Returns the recovery from each activation, unless it begins in an earlier one's outage.</summary>
    private IEnumerable<RecoveryOutcome> Measure(FaultOutcome fault, IEnumerable<Strike> strikes, int index)
    {
        (WorkloadRecord record, RecoveryOutcome losses) = (facts.Records[index], LossesOf(fault, index));
        (RequestTable requests, RecoveryTime times) = TimesOf(index);
        bool isHarmless = IsHarmless(fault, record);
        bool endsEarly = facts.LoadPeriodOf(record).End < record.End;
        (SimTime busyUntil, SimDuration longest) = (SimTime.Zero, SimDuration.Zero);
        foreach (Strike strike in strikes.Where(one => one.Start >= busyUntil))
        {
            SimTime? restored = isHarmless ? strike.Start : times.RestoreTimeOf(strike);

            // The end of the run may cut off an outage from which earlier repetitions needed as long to recover.
            if (
                restored is null
                && longest > SimDuration.Zero
                && record.End - strike.Start <= (longest * 2) + RecoveryTime.QuietPeriod
            )
            {
                SimDuration open = record.End - strike.Start - RecoveryTime.QuietPeriod;
                if (open > longest)
                {
                    yield return losses with
                    {
                        Struck = strike.Start,
                        TimeAtLeast = open,
                    };
                }

                yield break;
            }

            bool isKnown = restored != strike.Start || WasObserved(record, requests, strike.Start);
            busyUntil = restored ?? SimTime.MaxValue;
            longest = restored - strike.Start is { } length && length > longest ? length : longest;
            RecoveryOutcome outcome = losses with { Struck = strike.Start, IsTimeKnown = isKnown };
            if (restored is not { } time)
            {
                // After the end of the load, nothing shows whether the system recovered.
                bool isRecovering = facts.WasRecovering(workloads[index].Target);
                SimTime? cutOff = times.FindCutOff(strike, mayRecover: isRecovering || endsEarly);
                yield return outcome with
                {
                    IsInProgress = isRecovering,
                    TimeAtLeast = cutOff - strike.Start,
                };
            }
            else if (!isHarmless && !endsEarly && times.IsOutageAhead(strike, time))
            {
                yield return outcome with
                {
                    IsWorsening = true,
                    TimeAtLeast = time - strike.Start,
                };
            }
            else
            {
                yield return isKnown ? RestoredAt(outcome, index, time) : outcome;
            }
        }
    }

    private RecoveryOutcome RestoredAt(RecoveryOutcome outcome, int index, SimTime restored) =>
        outcome with
        {
            Time = restored - outcome.Struck,
            Phases = PhasesOf(index, outcome.Struck, restored),
        };

    private IReadOnlyList<RecoveryPhase> PhasesOf(int index, SimTime struck, SimTime restored) =>
        facts.Happenings?.SkipWhile(one => one.Time < struck).TakeWhile(one => one.Time <= restored)
            is { } happenings
            ? RecoveryPhases.Of(
                [.. happenings.Where(facts.IsEventBehind(workloads[index].Target))],
                facts.Recovery,
                struck,
                restored
            )
            : [];

    /// <summary>Returns an outcome with the losses of all activations, and without a recovery time.</summary>
    private RecoveryOutcome LossesOf(FaultOutcome fault, int index)
    {
        WorkloadOutcome workload = workloads[index];
        IGrouping<(string Fault, SimTime Struck), Operation>[] own =
        [
            .. LossesOf(index).Where(loss => loss.Key.Fault == fault.Id),
        ];
        Operation[] lost = [.. own.SelectMany(loss => loss).DistinctBy(write => write.Index)];
        return new RecoveryOutcome
        {
            Workload = workload.Name,
            Fault = fault.Id,
            Struck = fault.Start,
            LostWrites = lost.Length,
            LossSplit = workload.SplitOf(lost),
            Point =
                workload.AcknowledgedWrites == 0 || !workload.AreAllLossesKnown
                    ? null
                    : own.Select(loss => RecoveryPoint.Of([.. loss], loss.Key.Struck)).DefaultIfEmpty().Max(),
            Time = null,
            AreAllLossesKnown = workload.AreAllLossesKnown,
            Phases = [],
        };
    }
}
