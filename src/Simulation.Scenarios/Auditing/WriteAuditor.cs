using Simulation.Components;
using Simulation.Components.Scripts;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Auditing;

/// <summary>Follows every client write through the ledger and the ground truth of each component.</summary>
internal sealed class WriteAuditor
{
    private readonly FlowGraph _graph;
    private readonly WriteLedger _ledger;
    private readonly int _ledgerCount;

    /// <summary>The stores that the writes of classes can reach, each with the component that wrote.</summary>
    private readonly ILookup<FlowNode, string> _classWriters;
    private readonly (int Route, int Parent)[] _runningSteps;
    private readonly (WorkloadRecord Record, FlowNode Target)[] _workloads;
    private readonly Dictionary<string, IReadOnlyList<FlowNode>> _reachByWorkload = new(
        StringComparer.Ordinal
    );

    /// <summary>
    /// Captures the state of delivery. Call this when the run ends, because the settling phase would let stuck work
    /// finish.
    /// </summary>
    public WriteAuditor(
        FlowGraph graph,
        WriteLedger ledger,
        IEnumerable<(WorkloadRecord Record, string Target)> workloads
    )
    {
        _graph = graph;
        _ledger = ledger;
        _ledgerCount = ledger.Count;
        _runningSteps = [.. ledger.RunningSteps];
        _workloads = [.. workloads.Select(one => (one.Record, graph.Find(one.Target)!))];
        foreach (ref (WorkloadRecord Record, FlowNode Target) workload in _workloads.AsSpan())
        {
            FlowNode target = workload.Target;
            IReadOnlyList<FlowNode> reach = graph.ReachableFrom(target, ledger.Routes);
            if (
                !workload.Record.IsKept
                && (reach.Any(node => node.IsStore) || StoresWrittenBySteps(workload.Record).Any())
            )
            {
                // Only other endpoints of the service forward their writes to the store, or the workload is a script.
                workload.Target = new FlowNode(
                    target.Plan,
                    target.Deployed,
                    target.IsStore ? new GroundTruth() : target.Truth
                );
                reach =
                [
                    workload.Target,
                    .. StoresWrittenBySteps(workload.Record)
                        .SelectMany(store => graph.ReachableFrom(store, ledger.Routes))
                        .Distinct(),
                ];
            }

            _reachByWorkload[workload.Record.History.Name] = reach;
        }

        foreach (Relay relay in graph.Relays)
        {
            relay.Backlog = relay.Flow.IsSagaStep
                ? []
                : (relay.Owner.Deployed.Backlog ?? relay.From.Deployed.Backlog)?.Invoke()?.ToArray();
            relay.SharesEnd = graph.Relays.Any(other =>
                other.Owner != relay.Owner
                && !(other.From == relay.From && relay.From.Deployed.DeliversOnce)
                && other.Ends.Intersect(relay.Ends).Any()
            );
        }

        _classWriters = FindClassWriters();
        HashSet<FlowNode> ends = [.. graph.Relays.SelectMany(relay => relay.Ends)];
        Stores =
        [
            .. _reachByWorkload
                .Values.SelectMany(reach => reach)
                .Concat(_classWriters.Select(same => same.Key))
                .Distinct()
                .Where(node => node.IsStore || ends.Contains(node)),
        ];
    }

    /// <summary>The components that the writes can reach and that store or process them, in flow order.</summary>
    public IReadOnlyList<FlowNode> Stores { get; }

    /// <summary>Whether a workload's history and its target's ground truth cannot account for every write.</summary>
    public bool IsNeeded =>
        _ledger.HasRenumberedWrites
        || _ledger.HasDrops
        || _reachByWorkload.Values.Any(reach => reach.Intersect(Stores).Skip(1).Any());

    /// <summary>The numbers of the acknowledged writes that each store showed and lost, as of the last audit.</summary>
    public Dictionary<FlowNode, HashSet<int>> LostNumbers { get; } = [];

    /// <summary>Returns the components that a workload's writes can reach.</summary>
    public IReadOnlyList<FlowNode> ReachOf(string workload) => _reachByWorkload[workload];

    /// <summary>Audits the writes against the current contents of the stores.</summary>
    /// <param name="outages">The outages of all nodes during the run.</param>
    /// <param name="whyIncomplete">Why the contents may not be final, or null if they are.</param>
    public WriteAudit Audit(IReadOnlyList<NodeOutage> outages, string? whyIncomplete)
    {
        WriteSource[] sources = FindSources();
        var lineage = new WriteLineage(_graph, sources, _ledger, _ledgerCount, _runningSteps);
        int operationCount = _workloads.Max(one => one.Record.Whole.Operations.Count);
        HashSet<int> lostNodes = [.. outages.Where(one => one.IsPermanent).Select(one => one.Node)];
        Dictionary<FlowNode, StoreScan> scans = Stores
            .Where(store => store.IsStore)
            .ToDictionary(
                store => store,
                store => new StoreScan(store, lineage, CountedReplicas(store, lostNodes), operationCount)
            );
        HashSet<FlowNode> unobserved = [.. scans.Keys.Where(store => IsUnobserved(store, lineage))];
        var check = new WriteAnomalyFinder(
            unobserved,
            scans
                .Keys.Where(store => store.Deployed.IsDataStore && store.Replicas.Any(lostNodes.Contains))
                .ToHashSet()
        );
        Array.ForEach(sources, source => Check(source, lineage, check));
        AuditedStore Summarize(FlowNode store) =>
            Describe(store, check) with
            {
                DeadLettered = CountDeadLetters(store, sources, operationCount),
                LossCause = scans.TryGetValue(store, out StoreScan? scan)
                    ? ExplainLosses(store, scan, lineage, outages)
                    : null,
                LostNumbers = LostNumbers.GetValueOrDefault(store) ?? [],
                UnknownBecause = whyIncomplete
                    ?? WhyUnobserved(store, lineage, unobserved, check)
                    ?? WhyUntraced(store, scan),
                WhyClassWritesMayBeLost = WhyClassWritesMayBeLost(store, scan),
            };
        return new WriteAudit
        {
            Stores = [.. StepSenders(check), .. Stores.Select(Summarize)],
            Findings = check.Log,
            AcknowledgedByWorkload = check.AcknowledgedByWorkload,
            HasExpired = (workload, index) =>
                SourceOf(sources, workload)?.Hops.Exists(hop => hop.ExcusesConsumers(index)) == true,
            DeadLetteredBy = (workload, index) =>
                SourceOf(sources, workload)
                    ?.Hops.Find(hop => hop.Path.Route.Kind == WriteKind.DeadLetter && hop[index].Copies > 0)
                    ?.Path.Route.Caller,
            Renumber = (workload, truth, omitsRollbacks) =>
                Renumber(SourceOf(sources, workload), scans, truth, omitsRollbacks),
        };
    }

    /// <summary>Returns the histories whose operations write, or cause steps to write.</summary>
    private WriteSource[] FindSources() =>
        [
            .. _workloads
                .Where(one =>
                    StoresWrittenBySteps(one.Record).Any()
                    || one.Record.History.Lend().Any(operation => !operation.OnlyReads)
                )
                .GroupBy(one => one.Record.Data.Length > 0 ? one.Record.Data : (object)one.Record)
                .Select(same => new WriteSource([.. same])),
        ];

    /// <summary>Returns the components to which steps sent their own writes for a workload's requests.</summary>
    private IEnumerable<FlowNode> StoresWrittenBySteps(WorkloadRecord record) =>
        _ledger
            .Routes.Where(route => route.Workload == record.History.Name)
            .Select(route => _graph.Find(route.Target)!)
            .Distinct();

    private ILookup<FlowNode, string> FindClassWriters() =>
        (
            from route in _ledger.Routes
            where route is { Kind: WriteKind.Untraced, Caller.Length: > 0 }
            from store in _graph.ReachableFrom(_graph.Find(route.Target)!, _ledger.Routes)
            where store.IsStore
            select (Store: store, route.Caller)
        )
            .Distinct()
            .ToLookup(one => one.Store, one => one.Caller);

    private static int CountDeadLetters(FlowNode queue, WriteSource[] sources, int operationCount) =>
        sources
            .SelectMany(source => source.Hops)
            .Where(hop => hop.Path.Route.Kind == WriteKind.DeadLetter && hop.Path.Route.Caller == queue.Name)
            .Sum(hop => Enumerable.Range(0, operationCount).Count(origin => hop[origin].Copies > 0));

    /// <summary>Returns the replicas that are up or, after the settling phase, that were not lost.</summary>
    private static int[] CountedReplicas(FlowNode store, HashSet<int> lostNodes) =>
        [
            .. store
                .Deployed.Holders.Select(holder => holder.Node)
                .Where(node =>
                    store.Truth.HasAftermath ? !lostNodes.Contains(node.Index) : node.State == NodeState.Up
                )
                .Select(node => node.Index),
        ];

    private void Check(WriteSource source, WriteLineage lineage, WriteAnomalyFinder check)
    {
        Func<Operation, Hop[]>[] firstHops =
        [
            .. source.Workloads.Select(one => FirstHopsOf(one.Target, lineage.ClientPaths[source])),
        ];

        // A saga that never commits has no hop, but its steps need one as their source.
        foreach (Relay step in _graph.Relays.Where(relay => relay.Flow.IsSagaStep))
        {
            foreach (Hop hop in source.Hops.Where(hop => hop.Path.Route.Caller == step.Owner.Name).ToArray())
            {
                hop.Path.Parent!.Into(step.From);
            }
        }

        HopLinks.Connect(source, _graph, lineage);
        foreach ((int index, (WorkloadRecord record, _)) in source.Workloads.Index())
        {
            check.Check(record, [.. source.Hops], source.Steps, firstHops[index]);
        }
    }

    /// <summary>Creates the hops that a target's acknowledgements can cover, and selects those of a write.</summary>
    private static Func<Operation, Hop[]> FirstHopsOf(FlowNode target, WritePath path)
    {
        Hop[] always = [.. target.RequiredStores().Select(path.Into)];
        Hop[] routed = [.. target.RoutedStores().Select(path.Into)];
        return write => routed.Length == 0 ? always : [.. target.RequiredStores(write.Key).Select(path.Into)];
    }

    private AuditedStore Describe(FlowNode store, WriteAnomalyFinder check) =>
        new()
        {
            Name = store.Name,
            Truth = store.Truth,
            IsDataStore = store.Deployed.IsDataStore,
            Acknowledged = check.AcknowledgedByStore.GetValueOrDefault(store)?.Count ?? 0,
            Workloads = [.. _reachByWorkload.Where(one => one.Value.Contains(store)).Select(one => one.Key)],
            HasUpstream = _graph.Relays.Any(relay =>
                relay.Ends.Contains(store) && Stores.Contains(relay.From)
            ),
            HasDownstream = store.Relays.Exists(relay => !relay.Flow.IsOptional),
            SkipCauses = store
                .Relays.GroupBy(relay => relay.Destination, relay => relay.Owner.Deployed.SkipCause?.Invoke())
                .ToDictionary(
                    same => same.Key,
                    same => same.FirstOrDefault(cause => cause is not null),
                    StringComparer.Ordinal
                ),
        };

    /// <summary>Describes the services whose write steps were taken, unless they are audited anyway.</summary>
    private IEnumerable<AuditedStore> StepSenders(WriteAnomalyFinder check) =>
        from sender in check.StepWorkloads
        where !Stores.Contains(sender.Key)
        select Describe(sender.Key, check) with
        {
            IsOfSteps = true,
            IsDataStore = false,
            HasDownstream = true,
            Workloads = [.. sender.Value.Order(StringComparer.Ordinal)],
        };

    private string? ExplainLosses(
        FlowNode store,
        StoreScan scan,
        WriteLineage lineage,
        IReadOnlyList<NodeOutage> outages
    )
    {
        Applied[] lost = [.. scan.Vanished((hop, origin) => hop[origin].Has(HopEvents.Acknowledged))];
        LostNumbers[store] = [.. lost.Select(change => change.Write)];
        return LossCause.Describe(
            store,
            lost.Length == 0 ? null : lost[0],
            lineage.DropCauseOf(store),
            scan,
            outages
        );
    }

    private static bool IsUnobserved(FlowNode store, WriteLineage lineage) =>
        lineage.IsAmbiguous(store)
        || ActorGroup.Of(store.Deployed) is not null
        || store.Truth is { Log.Count: 0, HomesOf: null, Buffers.Count: 0 };

    private static string? WhyUnobserved(
        FlowNode store,
        WriteLineage lineage,
        HashSet<FlowNode> unobserved,
        WriteAnomalyFinder check
    ) =>
        lineage.HasTooManyScriptWrites
            ? $"The audit follows at most {WriteLineage.ScriptWritesMax} writes of one handler to one component."
        : lineage.IsAmbiguous(store)
            ? $"Workloads with separate histories write to {store.Name}, so its writes cannot be traced. "
                + "Send them to the same target."
        : unobserved.Contains(store) && check.AcknowledgedByStore.GetValueOrDefault(store)?.Count > 0
            ? ActorGroup.Of(store.Deployed) is { } actors ? WhyHidden(actors)
                : $"Component {store.Name} does not report its contents, so its writes cannot be audited."
        : null;

    private string? WhyUntraced(FlowNode store, StoreScan? scan) =>
        scan is { HasUntracedScriptLosses: true }
            ? $"Writes that {UntracedWriterOf(store)} made to {store.Name} were lost. They are not counted."
        : ActorGroup.Of(store.Deployed) is { } actors && HasAggregates(store) ? WhyHidden(actors)
        : scan is { HasUntracedLosses: true } && HasAggregates(store)
            ? $"Results that a pipeline wrote to {store.Name} were lost. They cannot be traced to client writes."
        : null;

    private string? WhyClassWritesMayBeLost(FlowNode store, StoreScan? scan) =>
        !_classWriters.Contains(store) ? null
        : ActorGroup.Of(store.Deployed) is { } actors ? WhyHidden(actors)
        : scan is { HasUntracedScriptLosses: true } ? WhyUntraced(store, scan)
        : null;

    private static string WhyHidden(ActorGroup actors) =>
        $"The write audit cannot follow writes into the class {actors.Options.Run}.";

    private bool HasAggregates(FlowNode store) =>
        _graph
            .Nodes.SelectMany(node => node.Aggregates)
            .Any(target => _graph.ReachableFrom(target, _ledger.Routes).Contains(store));

    private string UntracedWriterOf(FlowNode store) =>
        string.Join(
            " or ",
            _ledger.Routes.Any(route => route is { Kind: WriteKind.Untraced, Caller.Length: 0 })
                ? _classWriters[store].Prepend("setup()")
                : _classWriters[store]
        );

    private static WriteSource? SourceOf(WriteSource[] sources, string workload) =>
        Array.Find(sources, source => source.Has(workload));

    private static GroundTruth Renumber(
        WriteSource? source,
        Dictionary<FlowNode, StoreScan> scans,
        GroundTruth truth,
        bool omitsRollbacks
    )
    {
        bool omitsLost = omitsRollbacks && truth.RolledBack.Count > 0;
        Hop? hop = source?.Hops.Find(one =>
            one.Store.IsStore && one.Store.Truth == truth && (omitsLost || one.Path.Parent is not null)
        );
        return hop is null ? truth : scans[hop.Store].Renumbered(source!, omitsLost);
    }
}
