using System.Runtime.InteropServices;
using Simulation.Components;
using Simulation.Histories;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Auditing;

/// <summary>Finds the anomalies of each client write, given the state of all its hops.</summary>
/// <param name="unobserved">The stores whose contents are unknown.</param>
/// <param name="rebuildable">The stores that lost a replica permanently, and so may await a rebuild.</param>
internal sealed class WriteAnomalyFinder(
    IReadOnlySet<FlowNode> unobserved,
    IReadOnlySet<FlowNode> rebuildable
)
{
    private Operation _origin = null!;
    private IReadOnlyList<Operation> _operations = [];
    private string _workload = "";
    private int _checkedCount;

    /// <summary>The findings of all checked operations.</summary>
    public FindingLog Log { get; } = [];

    /// <summary>The number of client operations whose writes each component acknowledged.</summary>
    public Dictionary<FlowNode, Tally> AcknowledgedByStore { get; } = [];

    /// <summary>The number of writes that were acknowledged to each workload's clients.</summary>
    public Dictionary<string, int> AcknowledgedByWorkload { get; } = new(StringComparer.Ordinal);

    /// <summary>The workloads whose successful requests took a write step of each service.</summary>
    public OrderedDictionary<FlowNode, HashSet<string>> StepWorkloads { get; } = [];

    /// <summary>The findings of the operation that is being checked.</summary>
    private List<WriteFinding> Findings { get; } = [];

    private bool IsPromised => _origin.Outcome == Outcome.Succeeded;

    /// <summary>Checks the writes of a workload.</summary>
    /// <param name="hops">All hops of its history.</param>
    /// <param name="steps">All write steps of its history.</param>
    /// <param name="firstHops">Returns the hops that the acknowledgement of an operation covers.</param>
    public void Check(
        WorkloadRecord record,
        Hop[] hops,
        List<StepPath> steps,
        Func<Operation, Hop[]> firstHops
    )
    {
        (_workload, _operations) = (record.History.Name, record.Whole.Operations);
        Tally[] tallies = Array.ConvertAll(hops, hop => TallyOf(hop.Store));
        Action<WriteFinding> log = Log.Add;
        Hop[] ofSteps = Array.FindAll(hops, hop => hop.Path.WritingStep is not null);
        int acknowledged = 0;
        foreach (Operation operation in record.History.Lend())
        {
            _origin = operation;
            _checkedCount++;
            CheckSteps(steps, ofSteps);

            // The records of an aborted Kafka transaction stay in the log, but are no writes.
            if (
                (operation.OnlyReads && !HasWrites(ofSteps, operation.Index))
                || operation is { Outcome: Outcome.Refused, IsOfLog: true }
            )
            {
                continue;
            }

            acknowledged += IsPromised ? 1 : 0;
            foreach (Hop hop in hops)
            {
                hop.Current = hop[operation.Index];
            }

            foreach (Hop hop in IsPromised && !operation.OnlyReads ? firstHops(operation) : [])
            {
                hop[operation.Index].Events |= HopEvents.Acknowledged;
                hop.Current.Events |= HopEvents.Acknowledged;
            }

            for (int index = 0; index < hops.Length; index++)
            {
                Check(hops[index], tallies[index]);
            }

            Findings.ForEach(log);
            Findings.Clear();
        }

        AcknowledgedByWorkload[_workload] = acknowledged;
    }

    private static bool HasWrites(Hop[] hops, int origin)
    {
        foreach (Hop hop in hops)
        {
            if (hop[origin] is not { Events: HopEvents.None, Copies: 0 })
            {
                return true;
            }
        }

        return false;
    }

    private Tally TallyOf(FlowNode store) =>
        CollectionsMarshal.GetValueRefOrAddDefault(AcknowledgedByStore, store, out _) ??= new Tally();

    private void CheckSteps(List<StepPath> steps, Hop[] hops)
    {
        foreach (StepPath step in steps)
        {
            if (!IsPromised || !step.WasTaken(_origin.Index))
            {
                continue;
            }

            TallyOf(step.Service).Add(_checkedCount);
            if (!StepWorkloads.TryGetValue(step.Service, out HashSet<string>? workloads))
            {
                StepWorkloads.Add(step.Service, workloads = new(StringComparer.Ordinal));
            }

            workloads.Add(_workload);
            if (step.AnomalyOf(_origin.Index, hops) is { } kind)
            {
                Log.Add(
                    new WriteFinding(kind, step.Service.Name, _workload, _operations, _origin.Index)
                    {
                        Other = step.Target.Name,
                        AffectsDelivery = true,
                        IsOfStep = true,
                    }
                );
            }
        }
    }

    private void Check(Hop hop, Tally acknowledged)
    {
        HopState state = hop.Current;
        bool isAcknowledged = state.Has(HopEvents.Acknowledged);
        if (isAcknowledged || (IsPromised && state.Effects > 0))
        {
            acknowledged.Add(_checkedCount);
        }

        if (state.Effects > 0)
        {
            CheckPresent(hop);
        }
        else if (isAcknowledged && !HasStandIn(hop) && state.Copies == 0 && !unobserved.Contains(hop.Store))
        {
            CheckLost(hop);
        }
    }

    private void CheckPresent(Hop hop)
    {
        if (hop.Current.Effects > 1 && hop.Current.Effects > ExpectedCopies(hop))
        {
            Report(WriteAnomaly.Duplicated, hop, affectsDelivery: IsEndOfFlow(hop));
        }

        if (hop.Upstream.Count > 0)
        {
            CheckUpstream(hop);
        }

        if (IsPromised || hop.Current.Has(HopEvents.Acknowledged))
        {
            foreach (Obligation obligation in hop.Obligations)
            {
                CheckObligation(hop, obligation);
            }

            if (hop.Obligations.Count == 0 && hop.Current.Has(HopEvents.Dropped))
            {
                Report(WriteAnomaly.Lost, hop, IsPromised);
            }
        }
    }

    private void CheckLost(Hop hop)
    {
        foreach ((Hop source, Relay relay) in hop.Upstream)
        {
            if (relay.Flow.IsRebuildable && rebuildable.Contains(hop.Store) && source.Current.Effects > 0)
            {
                Report(WriteAnomaly.Pending, source, IsPromised, hop.Store.Name);
                return;
            }
        }

        bool wasPassedOn =
            hop.Obligations.Count > 0
            && hop.Obligations.TrueForAll(obligation => obligation.Effects.Any(one => IsPresent(one.Hop)));
        bool isSaga = hop.Upstream.Exists(one => one.Relay.Flow.IsSagaStep);
        Report(WriteAnomaly.Lost, hop, (IsPromised || isSaga) && !wasPassedOn);
        Findings[^1] = Findings[^1] with
        {
            WasPassedOn = wasPassedOn,
            IsOverwritten = IsOverwritten(hop) || hop.Equivalents.Exists(IsOverwritten),
        };
    }

    private void CheckUpstream(Hop hop)
    {
        if (FindAbsentSource(hop) is not { } source)
        {
            return;
        }

        bool isOpenSaga =
            hop.Upstream[0].Relay.Flow.IsSagaStep
            && _origin.Outcome != Outcome.Refused
            && !source.Current.Has(HopEvents.Acknowledged);
        if (!isOpenSaga)
        {
            Report(WriteAnomaly.Orphaned, hop, affectsDelivery: false, source.Store.Name);
        }
        else if (source.Obligations.Find(step => !step.Effects.Any(one => IsPresent(one.Hop))) is { } next)
        {
            Report(WriteAnomaly.Pending, source, affectsDelivery: true, next.Destination);
        }
    }

    /// <summary>Returns the nearest earlier hop that lacks the write, or null if the write's path is intact.</summary>
    private Hop? FindAbsentSource(Hop hop)
    {
        Hop? absent = null;
        foreach ((Hop source, _) in hop.Upstream)
        {
            if (IsPresent(source) || source.Current.Has(HopEvents.Late) || unobserved.Contains(source.Store))
            {
                return FindAbsentSource(source);
            }

            absent = absent?.Current.Has(HopEvents.Acknowledged) == true ? absent : source;
        }

        return absent;
    }

    private void CheckObligation(Hop hop, Obligation obligation)
    {
        HopEvents events = HopEvents.None;
        Hop? delivered = null;
        Relay? deliverer = null;
        foreach ((Hop effect, Relay relay) in obligation.Effects)
        {
            if (IsPresent(effect) || (effect.Current.Has(HopEvents.Acknowledged) && IsAccountedFor(effect)))
            {
                if (deliverer is not null && deliverer != relay && IsSecondEffect(delivered!, effect))
                {
                    Report(WriteAnomaly.Duplicated, effect, affectsDelivery: true);
                }

                (delivered, deliverer) = (effect, relay);
            }

            events |= effect.Current.Events;
        }

        if (delivered is not null || hop.Current.Has(HopEvents.Compacted))
        {
            return;
        }

        // Each replica applies retention separately, so an expired write can still be in the backlog.
        bool hasExpired = hop.Current.Has(HopEvents.Expired);
        bool mayBeWaiting = obligation.Backlog?.Contains(_origin.Index) ?? !hasExpired;

        // A write without a copy was not stored during the run, so it cannot be in a backlog yet.
        bool isFinished = hop.Current.Copies > 0 && !mayBeWaiting && !events.HasFlag(HopEvents.Late);
        if (hop.Current.Has(HopEvents.Dropped))
        {
            Report(WriteAnomaly.Lost, hop, IsPromised);
        }
        else if (!obligation.IsOptional)
        {
            WriteAnomaly kind = isFinished ? WriteAnomaly.Missed : WriteAnomaly.Pending;
            Report(kind, hop, IsPromised, obligation.Destination);
            if (isFinished && hasExpired)
            {
                Findings[^1] = Findings[^1] with { ExpiryCause = hop.ExpiryCause };
            }
        }
    }

    /// <summary>
    /// Returns whether an acknowledged effect that is absent needs no further finding. It is reported as lost, or
    /// a competing consumer has applied it.
    /// </summary>
    private static bool IsAccountedFor(Hop effect) =>
        effect.Current.Copies == 0 && !effect.Equivalents.Exists(IsPresent);

    /// <summary>Returns whether two competing consumers both applied a message at the end of its flow.</summary>
    private static bool IsSecondEffect(Hop first, Hop second) =>
        first.Current.Effects > 0
        && second.Current.Effects > 0
        && IsEndOfFlow(second)
        && first.Path.Route.Kind != WriteKind.DeadLetter
        && second.Path.Route.Kind != WriteKind.DeadLetter;

    private static bool IsPresent(Hop hop) => hop.Current.Effects > 0 || hop.Current.Has(HopEvents.InDoubt);

    private static bool IsOverwritten(Hop hop) => hop.Current.Has(HopEvents.Overwritten);

    private static bool IsEndOfFlow(Hop hop) => hop.Obligations.TrueForAll(one => one.IsOptional);

    /// <summary>Returns whether another hop has the write, or reports its loss.</summary>
    private static bool HasStandIn(Hop hop) =>
        IsPresent(hop)
        || hop.Equivalents.Exists(other =>
            IsPresent(other)
            || other.Current.Has(HopEvents.Late)
            || (other.Current.Has(HopEvents.Acknowledged) && other.Path.FirstRouteAfter(hop.Path) is not null)
        );

    /// <summary>Returns the number of changes that the operation makes. Each may be relayed separately.</summary>
    private int ExpectedCopies(Hop hop)
    {
        int writes = hop
            is { Upstream.Count: > 0, Path.WritingStep: { Route.Kind: WriteKind.OfScript } script }
            ? script.ScriptWrites[_origin.Index].KeyCount
            : 0;
        foreach (Value step in _origin.Function == Functions.Transaction ? _origin.Argument.Items : [])
        {
            writes += step.Items is [{ AsText: Functions.StepWrite or Functions.StepAppend }, ..] ? 1 : 0;
        }

        return Math.Max(1, writes);
    }

    private void Report(WriteAnomaly kind, Hop hop, bool affectsDelivery, string other = "") =>
        Findings.Add(
            new WriteFinding(kind, hop.Store.Name, _workload, _operations, _origin.Index)
            {
                Other = other,
                AffectsDelivery = affectsDelivery,
            }
        );

    /// <summary>Counts each client operation once, although it may reach a component on several hops.</summary>
    internal sealed class Tally
    {
        private int _lastCounted;

        public int Count { get; private set; }

        /// <summary>Counts an operation, given its position in the order of checking.</summary>
        public void Add(int position)
        {
            Count += position == _lastCounted ? 0 : 1;
            _lastCounted = position;
        }
    }
}
