using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Facts;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Recovery;

/// <summary>Measures the RPO and RTO of each fault for each workload.</summary>
/// <param name="facts">What the run recorded.</param>
/// <param name="workloads">The outcomes of its workloads.</param>
internal sealed class RecoveryMeasurer(RunFacts facts, IReadOnlyList<WorkloadOutcome> workloads)
{
    private readonly Dictionary<int, ILookup<(string Fault, SimTime Struck), Operation>> _lossesByWorkload =
    [];

    /// <summary>
    /// Returns the outcomes for the fault that the window names, or else for the faults that begin in it, in order. If
    /// no fault begins in the window, the next one counts.
    /// </summary>
    public IReadOnlyList<RecoveryOutcome> RecoveriesIn(Window window) =>
        [
            .. facts
                .Faults.Where(fault => fault.Start >= window.Start && (window.Fault ?? fault.Id) == fault.Id)
                .OrderBy(fault => fault.Start)
                .Where((fault, index) => index == 0 || fault.Start < window.End)
                .SelectMany(fault => workloads.Select((_, workload) => Measure(fault, workload))),
        ];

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
    private static bool WasObserved(WorkloadRecord record, History requests, SimTime time) =>
        requests.InvokedIn(time, SimTime.MaxValue).Any()
        && (
            record.ClientOutages.Count == 0
            || !record.ClientOutages.All(outages =>
                outages.Any(outage => outage.Start <= time && time < (outage.End ?? SimTime.MaxValue))
            )
        );

    private RecoveryOutcome Measure(FaultOutcome fault, int index)
    {
        (WorkloadOutcome workload, WorkloadRecord record) = (workloads[index], facts.Records[index]);
        IGrouping<(string Fault, SimTime Struck), Operation>[] own =
        [
            .. LossesOf(index).Where(loss => loss.Key.Fault == fault.Id),
        ];
        Operation[] lost = [.. own.SelectMany(loss => loss).DistinctBy(write => write.Index)];
        SimTime struck = fault.Start;
        History requests = record.Requests.ForRecovery();
        SimTime? restored = RecoveryTime.FindRestoreTime(
            requests,
            record.Requests.OnsetOf(struck),
            record.End,
            [.. facts.Faults.SelectMany(FaultTimeline.ActivationsOf)]
        );
        restored = restored < struck ? struck : restored;
        bool isTimeKnown = restored != struck || WasObserved(record, requests, struck);
        restored = isTimeKnown ? restored : null;
        return new RecoveryOutcome
        {
            Workload = workload.Name,
            Fault = fault.Id,
            Struck = struck,
            LostWrites = lost.Length,
            LossSplit = workload.SplitOf(lost),
            Point =
                workload.AcknowledgedWrites == 0 || !workload.AreAllLossesKnown
                    ? null
                    : own.Select(loss => RecoveryPoint.Of([.. loss], loss.Key.Struck)).DefaultIfEmpty().Max(),
            Time = restored is { } time ? time - struck : null,
            IsTimeKnown = isTimeKnown,
            AreAllLossesKnown = workload.AreAllLossesKnown,
            Phases =
                restored is { } known && facts.Happenings is { } happenings
                    ? RecoveryPhases.Of(
                        [.. happenings.Where(facts.IsEventBehind(workload.Target))],
                        facts.Recovery,
                        struck,
                        known
                    )
                    : [],
        };
    }
}
