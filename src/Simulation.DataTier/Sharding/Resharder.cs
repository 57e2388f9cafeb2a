using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Components.Sharding;
using Simulation.Components.Stores;
using Simulation.DataTier.StorageEngines;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Stores;

namespace Simulation.DataTier.Sharding;

/// <summary>The settings with which a database reshards.</summary>
/// <param name="RecordSize">The size of a copied row, or null to use its key and value.</param>
internal sealed record ReshardingPlan(
    PartitionOptions Partition,
    MoveRules? ProductRules,
    ByteSize? RecordSize,
    PlantedDatabaseBug PlantedBug
)
{
    public MoveRules Rules { get; } = ProductRules ?? new();
}

/// <summary>
/// The operator's side of a database that can reshard: the queue of requested changes, and the Raft group that stores
/// the shard map. The group's leader carries out one operation at a time. This object survives simulated crashes.
/// </summary>
internal sealed class Resharder(
    ComponentDeployment deployment,
    IShardSet shards,
    ReshardingPlan plan,
    ShardMap initialMap
) : IReshardable
{
    /// <summary>The time without a map keeper that an ordinary election does not explain.</summary>
    private static readonly SimDuration KeeperAbsenceMax = 5.Seconds;

    private readonly List<ReshardingOperation> _operations = [];
    private readonly List<KeyOwnership> _ownerships = [];
    private SimTime _keeperSeenAt;

    public IShardSet Shards => shards;

    public ReshardingPlan Plan => plan;

    public required ReshardingMetrics Metrics { get; init; }

    /// <summary>The location of each key if keys move one by one, and otherwise null.</summary>
    public SlotTable? Slots =>
        field ??= plan.ProductRules is { MovesKeyByKey: true } ? new(this, deployment) : null;

    public StoredData Sizes => field ??= new(deployment, plan, Metrics);

    /// <summary>The map that every router is configured with at the start of a run.</summary>
    public ShardMap InitialMap { get; } = initialMap;

    /// <summary>The latest committed map. Only for measurements and faults; routers use their own copies.</summary>
    public ShardMap CurrentMap { get; private set; } = initialMap;

    public IReadOnlyList<ProcessRef> MapReplicas { get; private set; } = [];

    public IReadOnlyList<ReshardingOperation> Operations => _operations;

    /// <summary>The checkpoint that the current batch's targets keep of their copy.</summary>
    public CopyCheckpoint Checkpoint { get; set; } = new();

    /// <summary>The bytes that each moving replica's new node still lacks, by the number of its change.</summary>
    public Dictionary<int, long> MissingReplicaBytes { get; } = [];

    /// <summary>Returns whether a new shard can be placed. A shard with dedicated nodes needs reserved ones.</summary>
    public Func<bool> HasNodesForShard { get; set; } = () => true;

    /// <summary>Whether the run is over, so that no further batch may start.</summary>
    public bool IsSettling => deployment.Truth.HasAftermath;

    /// <inheritdoc/>
    public int ShardCount => shards.ShardCount;

    /// <inheritdoc/>
    public bool IsResharding => _operations is [.., { Progress.Ended: null }];

    /// <inheritdoc/>
    public MoveProgress LatestProgress { get; private set; } = null!;

    /// <summary>Deploys the map's Raft group, once the initial shards exist.</summary>
    public void DeployMap(IReadOnlyList<Node> nodes, int replicationFactor, KvStoreOptions store)
    {
        var ledger = new MapLedger(InitialMap, [.. Enumerable.Range(0, ShardCount)], 0, Targets: []);
        Node[] chosen = ReplicaPlacement.Choose(
            nodes,
            Math.Min(nodes.Count, replicationFactor < 5 ? 3 : 5),
            store.Placement
        );
        PlacedReplicas.Record(
            deployment.World,
            deployment.Name,
            "shard map",
            ReplicaGroup.WithMajority(chosen)
        );
        MapReplicas = new StoreDeployment(
            deployment.World,
            $"{deployment.Name}.map",
            chosen,
            deployment.Truth
        ).DeployReplicas((place, replicas) => new MapReplica(place, replicas, this, ledger, store.Raft));
        IReshardable.Install(deployment.World, deployment.Name, this);
        CircumstanceLog.Of(deployment.World).Reading += ReportMissingKeeper;
    }

    /// <summary>Returns the progress of a ledger's latest change.</summary>
    public MoveProgress ProgressOf(MapLedger ledger) => _operations[ledger.ChangesStarted - 1].Progress;

    /// <summary>Returns the shard whose copy of a key counts. Only for measurements.</summary>
    public int OwnerOf(string key) => Slots?.OwnerOf(key) ?? CurrentMap.OwnerOf(key);

    public KeyOwnership OwnershipOf(int shard)
    {
        while (_ownerships.Count <= shard)
        {
            _ownerships.Add(new KeyOwnership());
        }

        return _ownerships[shard];
    }

    /// <inheritdoc/>
    public FaultShortfall? FindObstacle(ShardCommand command) =>
        NeedsNodes(command) && !HasNodesForShard()
            ? new(
                "no dedicated nodes are reserved for another shard",
                "write a fault for each new shard under 'faults'"
            )
            : null;

    /// <summary>Returns whether a change adds a shard that does not share the nodes of an existing one.</summary>
    public bool NeedsNodes(ShardCommand command) =>
        command.Operation == ShardOperation.Add
        || (command.Operation == ShardOperation.Split && !plan.Rules.SplitsInPlace);

    /// <inheritdoc/>
    public int AddShard(Bandwidth rate)
    {
        shards.DeployShard(beside: null);
        RequestChange(new(ShardChange.Add, ShardCount - 1, ShardCount - 1, rate));
        return ShardCount - 1;
    }

    /// <inheritdoc/>
    public int SplitShard(int shard, Bandwidth rate)
    {
        // The new group's nodes depend on the shard, so the choice cannot wait for the controller's survey.
        shard = shard < 0 && plan.Rules.SplitsInPlace ? EstimateBusiestShard() : shard;
        shards.DeployShard(plan.Rules.SplitsInPlace ? shard : null);
        RequestChange(
            new(ShardChange.Split, shard, ShardCount - 1, rate) { IsInPlace = plan.Rules.SplitsInPlace }
        );
        return ShardCount - 1;
    }

    /// <inheritdoc/>
    public void RemoveShard(int shard, Bandwidth rate) =>
        RequestChange(new(ShardChange.Remove, shard, shard, rate));

    /// <summary>Queues a change and notifies the map's replicas.</summary>
    public void RequestChange(ReshardingRequest change)
    {
        foreach (int shard in Enumerable.Range(0, ShardCount))
        {
            OwnershipOf(shard).Keys ??= key => OwnerOf(key) == shard;
            Slots?.Vacate(shard);
        }

        if (!IsResharding)
        {
            _keeperSeenAt = deployment.World.Loop.Now;
        }

        LatestProgress = new(deployment.World, deployment.Name, change.Describe(), () =>
            [.. Enumerable.Range(0, ShardCount).Select(shards.RequestsOf)]
        )
        {
            Shard = change.Kind is ShardChange.Add or ShardChange.Split or ShardChange.Remove
                ? change.NewShard
                : null,
            IsRemoval = change.Kind == ShardChange.Remove,
        };
        if (_operations is not [.., var last] || !last.TryInclude(change, LatestProgress))
        {
            _operations.Add(new(change, LatestProgress));
        }

        NotifyController();
    }

    /// <summary>Records that the map's group has a leader with a quorum.</summary>
    public void OnKeeperSeen()
    {
        ReportMissingKeeper();
        _keeperSeenAt = deployment.World.Loop.Now;
    }

    public void NotifyController()
    {
        foreach (ProcessRef replica in MapReplicas)
        {
            replica.Tell(new ShardingMessage.ChangeWanted(), Akka.Actor.ActorRefs.NoSender);
        }
    }

    /// <summary>Records a ledger that a replica has applied. A group of one starts over if its disk is wiped.</summary>
    public void OnCommitted(MapLedger ledger)
    {
        bool isNew = ledger.Map.Epoch > CurrentMap.Epoch;
        CurrentMap = isNew || MapReplicas.Count == 1 ? ledger.Map : CurrentMap;
        if (isNew && ledger.Batch is { } batch)
        {
            OnDecided(batch, ledger);
        }

        if (ledger.ChangesStarted == 0)
        {
            return;
        }

        MoveProgress progress = ProgressOf(ledger);
        if (ledger is not { Targets.Count: 0, Relocation: null })
        {
            if (
                progress.Begun is null
                && (ledger.Relocation is not null || ledger.NextPartitionToMove() >= 0)
            )
            {
                progress.Enter(MovePhase.Copy);
            }
        }
        else if (progress.Begun is null)
        {
            progress.Skip(
                "the database found nothing that it could move",
                "select a shard that has keys and a destination for them"
            );
        }
    }

    /// <summary>
    /// Records that a ledger's change is done. Returns false if an earlier controller has done so, or if an operator's
    /// request moved nothing. Ranges can split and merge without moving.
    /// </summary>
    public bool TryFinish(MapLedger ledger)
    {
        MoveProgress progress = ProgressOf(ledger);
        if (progress is not { Begun: not null, Ended: null })
        {
            return progress.Ended is null
                && _operations[ledger.ChangesStarted - 1].First.Kind is ShardChange.Halve or ShardChange.Join;
        }

        progress.Finish();
        ResizeTables();
        return true;
    }

    /// <summary>Records the commit that switches or cancels a batch. Its mover may not live to see it.</summary>
    private void OnDecided(MoveBatch batch, MapLedger ledger)
    {
        if (Checkpoint.FencedAt is { } fencedAt)
        {
            Metrics.FreezeTime.Record(deployment.World.Loop.Now - fencedAt);
            Checkpoint.FencedAt = null;
        }

        if (!batch.IsSwitchedIn(CurrentMap))
        {
            ProgressOf(ledger).Enter(MovePhase.Waiting);
            return;
        }

        foreach (ShardTransfer transfer in batch.Transfers)
        {
            KeyOwnership.Transfer(OwnershipOf(transfer.Source), OwnershipOf(transfer.Target), stored =>
                stored.Where(CurrentMap.KeysOf(transfer.Parts))
            );
            Metrics.PartitionsMoved.Add(transfer.Parts.Count);
        }

        foreach (SourceCopy copy in Checkpoint.Sources.Values)
        {
            Metrics.KeysMoved.Add(copy.KeyCount);
            Sizes.ScheduleCleanUp(copy.InitialBytes);
        }

        ProgressOf(ledger).Enter(MovePhase.CleanUp);
        Checkpoint = new();
    }

    private void ReportMissingKeeper()
    {
        if (IsResharding && deployment.World.Loop.Now - _keeperSeenAt > KeeperAbsenceMax)
        {
            CircumstanceLog
                .Of(deployment.World)
                .Add(deployment.Name, Circumstance.MoveWithoutMapKeeper, _keeperSeenAt);
        }
    }

    private void ResizeTables()
    {
        if (DatabaseStorage.Of(deployment.World, deployment.Name) is not { } storage)
        {
            return;
        }

        if (CurrentMap.Ranges is null)
        {
            storage.Resize(
                Enumerable
                    .Range(0, ShardCount)
                    .Select(shard =>
                        (
                            shards.ReplicasOf(shard),
                            (double)CurrentMap.PartitionsOf(shard).Count / CurrentMap.PartitionCount
                        )
                    )
            );
        }
        else
        {
            RunNotes
                .Of(deployment.World)
                .Add(
                    "buffer-pools",
                    $"The buffer pools of '{deployment.Name}' assume its initial ranges, although some have moved."
                );
        }
    }

    private int EstimateBusiestShard() =>
        Enumerable
            .Range(0, CurrentMap.PartitionCount)
            .Select(CurrentMap.OwnerOf)
            .Distinct()
            .MaxBy(shard =>
                (shards.RequestsOf(shard) + 1.0)
                / (
                    1
                    + _operations.Count(one =>
                        one.First.Kind == ShardChange.Split && one.First.Shard == shard
                    )
                )
            );
}
