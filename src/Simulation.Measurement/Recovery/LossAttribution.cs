using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Recovery;

/// <summary>
/// Decides which faults caused each write of a workload that a store lost. A loss has several causes if the faults
/// cannot be separated. Losses that also happen without faults, such as routine last-writer-wins conflicts, have none.
/// </summary>
internal sealed class LossAttribution
{
    private const int DelaySamplesMax = 2_000;

    /// <summary>The replication delay that is assumed if none was observed before the first fault.</summary>
    private static readonly SimDuration AssumedDelay = 500.Milliseconds;

    private readonly WorkloadRecord _record;
    private readonly StoreRecord _store;
    private readonly GroundTruth _truth;
    private readonly FaultTimeline _timeline;
    private readonly IReadOnlyDictionary<int, Disappearance> _disappearances;
    private readonly Dictionary<int, SimTime> _overtakenTimes;

    /// <summary>The changes that showed each lost write and each write that replaced one, in order.</summary>
    private readonly ILookup<int, Applied> _copiesByWrite;

    /// <summary>Two writes that are at most this far apart can conflict without a fault.</summary>
    private readonly SimDuration _routineGap;

    /// <summary>Whether the store also drops writes before showing them while no fault is active.</summary>
    private readonly bool _dropsRoutinely;

    private LossAttribution(
        WorkloadRecord record,
        StoreRecord store,
        IReadOnlyList<Operation> lost,
        FaultTimeline timeline,
        Func<int, bool> isKept
    )
    {
        (_record, _store, _timeline) = (record, store, timeline);
        _truth = record.ByOperation(store.Truth);
        _disappearances = Disappearances.Of(lost, _truth, record.Outages, write =>
            store.Truth.Conflicts is not null && isKept(write)
        );
        _overtakenTimes = FindOvertakenTimes(lost.Where(write => !_disappearances.ContainsKey(write.Index)));
        _copiesByWrite = FindCopies();
        SimDuration gap = ReplicationDelay();
        foreach (Operation write in lost)
        {
            if (!_disappearances.TryGetValue(write.Index, out Disappearance? last))
            {
                _dropsRoutinely |= IncidentsBeforeShown(write).Length == 0;
            }
            else if (
                ConflictingWriteTime(last) is { } rival
                && _timeline.IncidentsDuring(write.Invoked, last.Time).Length == 0
            )
            {
                gap = rival - write.Invoked > gap ? rival - write.Invoked : gap;
            }
        }

        _routineGap = gap * 2;
    }

    /// <summary>Groups lost writes by each fault that caused them and the instant at which it struck.</summary>
    public static ILookup<(string Fault, SimTime Struck), Operation> Of(
        WorkloadRecord record,
        IReadOnlyList<Operation> lost,
        IReadOnlyList<FaultOutcome> faults,
        Func<int, bool> isKept
    )
    {
        var timeline = new FaultTimeline(faults, record);
        return (
            from losses in ByStore(record, lost)
            let attribution = new LossAttribution(record, losses.Key, [.. losses], timeline, isKept)
            from write in losses
            from cause in attribution.CausesOf(write)
            select (Cause: (cause.Fault, cause.Start), Write: write)
        )
            .DistinctBy(loss => (loss.Cause, loss.Write.Index))
            .ToLookup(loss => loss.Cause, loss => loss.Write);
    }

    /// <summary>Groups lost writes by the components that lost them. Only stores have a ground truth.</summary>
    public static ILookup<StoreRecord, Operation> ByStore(
        WorkloadRecord record,
        IReadOnlyList<Operation> lost
    )
    {
        var other = new StoreRecord("", new GroundTruth(), []);
        if (record.Audit is not { } audit)
        {
            StoreRecord target = record.Stores.FirstOrDefault(store => store.Truth == record.Truth)
                ?? other with
                {
                    Truth = record.Truth ?? other.Truth,
                    Replicas = record.Replicas,
                };
            return lost.ToLookup(_ => target);
        }

        return audit
            .Findings.Where(finding =>
                finding.Kind == WriteAnomaly.Lost && finding.Workload == record.History.Name
            )
            .ToLookup(
                finding => record.Stores.FirstOrDefault(store => store.Name == finding.Component) ?? other,
                finding => finding.Origin
            );
    }

    private Incident[] CausesOf(Operation write)
    {
        if (!_disappearances.TryGetValue(write.Index, out Disappearance? last))
        {
            return CausesOfDrop(write);
        }

        if (ConflictingWriteTime(last) is not { } rival || write.Invoked - rival > _routineGap)
        {
            return CausesOfRemoval(write, last);
        }

        if (rival < write.Invoked)
        {
            bool wasStopped = _timeline
                .IncidentsDuring(write.Invoked, last.Time)
                .Any(one => one.Node == last.Replica);
            return wasStopped ? CausesOfRemoval(write, last) : [];
        }

        return rival - write.Invoked > _routineGap
            ? CausesOfConflict(write, _record.Whole.Operations[last.Successor!.Value])
            : [];
    }

    /// <summary>The last copy was destroyed with its node, or discarded by a node that kept running.</summary>
    private Incident[] CausesOfRemoval(Operation write, Disappearance last)
    {
        int[] holders =
        [
            .. _copiesByWrite[write.Index].Select(copy => copy.Replica).Append(last.Replica).Distinct(),
        ];
        ReplicationPaths paths = PathsBetween(holders, ReplicasOf(write));
        SimTime? failover = FailoverTime(write, last, holders);
        Incident[] incidents = _timeline.IncidentsDuring(
            failover < write.Invoked ? failover.Value : write.Invoked,
            last.Time
        );
        Incident[] stops = Array.FindAll(incidents, one => one.Node is { } node && holders.Contains(node));
        Incident[] fatal = Array.FindAll(stops, stop => stop.Node == last.Replica && stop.Start == last.Time);
        Incident[] damage = [];
        if (failover is { } time && !fatal.Any(stop => stop.Start <= time))
        {
            // The write could no longer survive once a replica without it had taken over.
            Incident[] stopped = Array.FindAll(stops, stop =>
                stop.Node == holders[0] && stop.Overlaps(time, time)
            );
            Incident[] cuts = paths.CutsAmong(
                incidents.Where(one =>
                    one.Overlaps(time, time) && !stopped.Any(stop => stop.Start <= one.Start)
                )
            );
            Incident[] first = Array.FindAll(cuts, cut => WasInForceFor(write, cut));
            if (cuts.Length > 0)
            {
                Incident[] earlier = paths.CutsAmong(incidents.Where(one => WasInForceFor(write, one)));
                IEnumerable<Incident> permanent = fatal.Where(stop => stop.End == SimTime.MaxValue);
                return [.. first.Length > 0 ? first : [.. earlier, .. cuts], .. stopped, .. permanent];
            }

            stops = Array.FindAll(stops, stop => stop.Start <= time);
            fatal = [.. stops.TakeLast(1), .. fatal];
        }
        else
        {
            damage =
            [
                .. stops
                    .SelectMany(stop => _timeline.DamageRevealedBy(stop, write.Invoked))
                    .DistinctBy(one => one.Fault, StringComparer.Ordinal),
            ];
        }

        return
        [
            .. damage,
            .. FirstNonEmpty(
                fatal,
                [.. stops.Where(stop => stop.Node == last.Replica).TakeLast(1)],
                CutsOf(write, paths, incidents),
                MostHarmful(incidents.Where(paths.MayBeAffectedBy)),
                MostHarmful(incidents)
            ),
        ];
    }

    /// <summary>
    /// Returns when a replica without the write took over from the one that accepted it, or null if none did. A
    /// primary that has been replaced can still accept writes, so the time may be before the write.
    /// </summary>
    private SimTime? FailoverTime(Operation write, Disappearance last, int[] holders)
    {
        SimTime? earlier = null;
        foreach (
            (SimTime time, int from, int to) in _store.LeaderMoves.TakeWhile(move => move.Time <= last.Time)
        )
        {
            bool isAway = from == holders[0] && !holders.Contains(to);
            if (isAway && time >= write.Invoked)
            {
                return time;
            }

            earlier =
                isAway ? time
                : to == holders[0] && time < write.Invoked ? null
                : earlier;
        }

        // In a sharded store, an earlier move may concern another shard.
        return _truth is { PrimaryBackupCopies: > 0, HomesOf: null } ? earlier : null;
    }

    /// <summary>
    /// A much later write won without having seen this one. If a replica that accepted either write was down
    /// between the two, this is an ordinary overwrite and the outage destroyed nothing.
    /// </summary>
    private Incident[] CausesOfConflict(Operation write, Operation rival)
    {
        Incident[] incidents = _timeline.IncidentsDuring(write.Invoked, rival.Invoked);
        (int[] losers, int[] winners) = (AcceptorsOf(write), AcceptorsOf(rival));
        ReplicationPaths paths = PathsBetween(
            losers,
            winners.Except(losers).Any() ? winners : ReplicasOf(write)
        );
        bool wasDown = incidents.Any(one =>
            one.Node is { } node && (losers.Contains(node) || winners.Contains(node))
        );

        // A write also waits for its causal dependencies, which can come from any replica.
        ReplicationPaths indirect = PathsBetween([.. ReplicasOf(write).Except(winners)], winners);
        return FirstNonEmpty(
            CutsOf(write, paths, incidents),
            [
                .. CutsOf(write, indirect, incidents),
                .. MostHarmful(
                    incidents.Where(one =>
                        !wasDown && one.Impact != FaultImpact.Stops && paths.MayBeAffectedBy(one)
                    )
                ),
            ]
        );
    }

    /// <summary>The write was acknowledged from a buffer and no replica ever showed it.</summary>
    private Incident[] CausesOfDrop(Operation write)
    {
        if (_record.DroppedWrites.GetValueOrDefault(write.Index) is { Fault: { } fault } outage)
        {
            return
            [
                new Incident(
                    fault,
                    outage.Start,
                    outage.End ?? SimTime.MaxValue,
                    FaultImpact.Stops,
                    outage.Node
                ),
            ];
        }

        Incident[] incidents = IncidentsBeforeShown(write);
        Incident[] causes = FirstNonEmpty(
            [
                .. incidents
                    .Where(one => one.Impact == FaultImpact.Stops && one.Start >= write.Invoked)
                    .Take(1),
            ],
            MostHarmful(
                incidents.Where(one => one.Impact >= FaultImpact.Disconnects && WasInForceFor(write, one))
            ),
            [.. MostHarmful(incidents).Take(1)]
        );
        return causes is [{ Impact: FaultImpact.Slows }] && _dropsRoutinely ? [] : causes;
    }

    /// <summary>Returns the incidents that cut a write off when it was sent, or else later.</summary>
    private static Incident[] CutsOf(Operation write, ReplicationPaths paths, Incident[] incidents) =>
        FirstNonEmpty(
            paths.CutsAmong(incidents.Where(one => WasInForceFor(write, one))),
            paths.CutsAmong(incidents)
        );

    private static bool WasInForceFor(Operation write, Incident incident) =>
        incident.Overlaps(write.Invoked, write.Completed ?? write.Invoked);

    private static Incident[] MostHarmful(IEnumerable<Incident> incidents) =>
        incidents.GroupBy(one => one.Impact).MaxBy(same => same.Key)?.ToArray() ?? [];

    private static Incident[] FirstNonEmpty(params Incident[][] candidates) =>
        Array.Find(candidates, causes => causes.Length > 0) ?? [];

    private ReplicationPaths PathsBetween(int[] senders, IEnumerable<int> receivers) =>
        new(NodesOf(senders), NodesOf(receivers.Except(senders)));

    private Node[] NodesOf(IEnumerable<int> numbers) =>
        [.. numbers.Select(number => _record.Nodes.ElementAtOrDefault(number)).OfType<Node>()];

    private IReadOnlyList<int> ReplicasOf(Operation write) =>
        _copiesByWrite[write.Index].Select(copy => _truth.HomesOf?.Invoke(copy.Key)).FirstOrDefault()
        ?? _store.Replicas;

    private int[] AcceptorsOf(Operation write) =>
        [
            .. _copiesByWrite[write.Index]
                .Where((copy, index) => index == 0 || copy.IsAcceptance)
                .Select(copy => copy.Replica)
                .Distinct(),
        ];

    private ILookup<int, Applied> FindCopies()
    {
        HashSet<int> writes =
        [
            .. _disappearances.Keys,
            .. _disappearances.Values.Select(last => last.Successor).OfType<int>(),
        ];
        AppliedLog log = _truth.Contents.Log;
        return log.Between(0, log.Count)
            .Where(change => IsOperation(change.Write) && writes.Contains(change.Write))
            .ToLookup(change => change.Write);
    }

    private bool IsOperation(int write) => write >= 0 && write < _record.Whole.Operations.Count;

    private Incident[] IncidentsBeforeShown(Operation write) =>
        _timeline.IncidentsDuring(
            write.Invoked,
            _overtakenTimes.GetValueOrDefault(write.Index, SimTime.MaxValue)
        );

    /// <summary>Returns when the write that won a conflict was sent, or null if there was no conflict.</summary>
    private SimTime? ConflictingWriteTime(Disappearance last) =>
        last.Successor is { } rival
        && IsOperation(rival)
        && _store.HasRegisters
        && _truth.PrimaryBackupCopies == 0
            ? _record.Whole.Operations[rival].Invoked
            : null;

    /// <summary>For each write, finds when a replica first showed a later write to the same key.</summary>
    private Dictionary<int, SimTime> FindOvertakenTimes(IEnumerable<Operation> neverShown)
    {
        var waiting = neverShown
            .GroupBy(write => write.Key ?? "", StringComparer.Ordinal)
            .ToDictionary(key => key.Key, key => new Queue<Operation>(key), StringComparer.Ordinal);
        Dictionary<int, SimTime> overtaken = [];
        foreach (Applied change in _truth.Log.Between(0, waiting.Count == 0 ? 0 : _truth.Log.Count))
        {
            Queue<Operation>? writes = waiting.GetValueOrDefault(change.Key);
            while (writes?.TryPeek(out Operation? first) == true && first.Index < change.Write)
            {
                overtaken[writes.Dequeue().Index] = change.Time;
            }
        }

        return overtaken;
    }

    /// <summary>Returns the longest time that a write needed to reach another replica before the first fault.</summary>
    private SimDuration ReplicationDelay()
    {
        Dictionary<int, Applied> first = [];
        SimDuration? longest = null;
        int count = _truth.Log.CountUntil(_timeline.Start);
        foreach (Applied change in _truth.Log.Between(0, count).TakeWhile(_ => first.Count < DelaySamplesMax))
        {
            if (
                IsOperation(change.Write)
                && !first.TryAdd(change.Write, change)
                && first[change.Write].Replica != change.Replica
            )
            {
                SimDuration delay = change.Time - _record.Whole.Operations[change.Write].Invoked;
                longest = longest > delay ? longest : delay;
            }
        }

        return longest ?? AssumedDelay;
    }
}
