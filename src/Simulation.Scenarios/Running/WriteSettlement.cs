using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Scenarios.Auditing;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Determines which writes survive a run, with the settling phase and the write audit if needed.</summary>
internal sealed class WriteSettlement
{
    private const string CutShort = "The run was cut short, so the replicas had not settled.";

    private const string NeverSettled =
        "The replicas still changed and disagreed five minutes after the faults were healed.";

    private readonly World _world;
    private readonly FlowGraph _graph;
    private readonly IReadOnlyList<ScheduledFault> _faults;
    private readonly IReadOnlyList<WorkloadRecord> _records;
    private readonly IReadOnlyList<NodeOutage> _outages;

    /// <summary>The workloads whose eventual consistency the scenario checks.</summary>
    private readonly WorkloadRecord[] _checkedForConvergence;

    /// <summary>The auditor, or null if each workload's history and target account for all of its writes.</summary>
    private readonly WriteAuditor? _auditor;

    /// <summary>Captures the state at the end of a run.</summary>
    public WriteSettlement(
        World world,
        ScenarioCell cell,
        DataPaths paths,
        IReadOnlyList<ScheduledFault> faults,
        IReadOnlyList<WorkloadRecord> records
    )
    {
        (_world, _graph, _faults, _records) = (world, paths.Flows, faults, records);
        _outages = FaultOutages.Of(world, faults);
        string TargetOf(WorkloadRecord record) =>
            cell.Workloads.First(one => one.Name == record.History.Name).Target;
        var ledger = WriteLedger.Of(world);
        var auditor = new WriteAuditor(_graph, ledger, records.Select(record => (record, TargetOf(record))));
        bool isRequested =
            cell.Measured.Any(planned => AuditMeasurement.IsNeededBy(planned.Expectation))
            || ModelChecker.RequestsDelivery(cell)
            || cell.MeasuresLoad;

        // A service may retry a write during a fault, so duplicates are worth reporting even with one store.
        bool mayRetry = faults.Count > 0 && ledger.Count > 0 && auditor.Stores.Count > 0;
        bool canAudit = records.Count > 0 && !cell.HasPrograms;
        _auditor = canAudit && (auditor.IsNeeded || isRequested || mayRetry) ? auditor : null;
        _checkedForConvergence =
        [
            .. records.Where(record =>
                record.Truth is not null && ModelChecker.RequestsEventual(cell, record.History.Name)
            ),
        ];
        IReadOnlyList<StoreRecord> stores = paths.StoreRecords();
        ILookup<string, FaultedPaths?> faultedPaths = faults
            .SelectMany(fault => fault.Hits, (fault, hit) => (fault.Plan.Id, hit.Paths))
            .ToLookup(one => one.Id, one => one.Paths, StringComparer.Ordinal);
        foreach (WorkloadRecord record in records)
        {
            (record.Outages, record.Stores) = (_outages, stores);
            (record.Nodes, record.FaultedPaths) = (world.Topology.Nodes, faultedPaths);
            record.UnrelatedNodes = paths.NodesOutside(
                TargetOf(record),
                auditor.ReachOf(record.History.Name)
            );
        }
    }

    /// <summary>Audits a run that was cut short. Returns null if the run needs no audit.</summary>
    public WriteAudit? AuditUnsettled()
    {
        PendingFlushes.Resolve(_records, _graph, _auditor?.Stores ?? [], _outages);
        return Publish(_auditor?.Audit(_outages, CutShort));
    }

    /// <summary>Settles the run and returns its audit, or null if it needs none.</summary>
    /// <param name="clients">The nodes of the clients, which do not take part in the settling phase.</param>
    /// <param name="verify">Checks the settled state, or null.</param>
    public WriteAudit? Settle(IReadOnlyList<Node> clients, Action? verify)
    {
        PendingFlushes.Resolve(_records, _graph, _auditor?.Stores ?? [], _outages);
        WriteAudit? audit = _auditor?.Audit(_outages, whyIncomplete: null);
        ReplicatedData[] stores = [.. Stores()];
        bool isNeeded = audit is null
            ? _records.Any(record => SettlingPhase.IsNeeded(_world, _faults, record))
            : SettlingPhase.IsNeeded(_world, _faults, stores, audit);
        WorkloadRecord[] disputed =
        [
            .. _checkedForConvergence.Where(record =>
                ModelChecker.HasDifferentFinalReads(record, DivergedKeysOf(record))
            ),
        ];
        if (isNeeded || verify is not null || disputed.Length > 0)
        {
            GroundTruth[] truths = [.. _graph.Nodes.Select(node => node.Truth)];
            bool hasSettled = SettlingPhase.Run(
                _world,
                _faults,
                stores,
                truths,
                clients,
                isPatient: disputed.Length > 0,
                verify
            );
            foreach (WorkloadRecord record in hasSettled ? disputed : [])
            {
                record.DivergedKeys = DivergedKeysOf(record);
            }

            PendingFlushes.Resolve(_records, _graph, _auditor?.Stores ?? [], _outages);
            audit = _auditor?.Audit(_outages, hasSettled ? null : NeverSettled);
        }

        if (_faults.Count > 0)
        {
            CompleteRollbacks();
        }

        return Publish(audit);
    }

    /// <summary>Returns the client keys on which the replicas behind a workload's target now disagree.</summary>
    private HashSet<string> DivergedKeysOf(WorkloadRecord record) =>
        record
            .Shards.SelectMany(shard =>
                new ReplicatedData(shard.Truth, shard.Replicas, _outages).DivergedKeys()
            )
            .Where(key => key.StartsWith(record.Truth!.KeyPrefix, StringComparison.Ordinal))
            .Select(key => key[record.Truth!.KeyPrefix.Length..])
            .ToHashSet(StringComparer.Ordinal);

    private IEnumerable<ReplicatedData> Stores() =>
        _auditor is null
            ? _records
                .Where(record => record.Truth is not null)
                .Select(record => new ReplicatedData(record.Truth!, record.Replicas, _outages))
            : _auditor
                .Stores.Where(store => store.IsStore)
                .Select(store => new ReplicatedData(store.Truth, store.Replicas, _outages));

    private void CompleteRollbacks()
    {
        foreach ((FlowNode store, HashSet<int> lost) in _auditor?.LostNumbers ?? [])
        {
            PendingRollbacks.Complete(
                new ReplicatedData(store.Truth, store.Replicas, _outages),
                lost,
                _records[0].End
            );
        }

        foreach (WorkloadRecord record in _auditor is null ? _records : [])
        {
            PendingRollbacks.Complete(record);
        }
    }

    private WriteAudit? Publish(WriteAudit? audit)
    {
        foreach (WorkloadRecord record in _records)
        {
            record.Audit = audit;
        }

        return audit;
    }
}
