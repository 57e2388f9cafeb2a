using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// The controller that changes the shard map one step at a time: it migrates a partition, moves a replica or
/// checks the sizes of ranges. It runs on the leader of the map's Raft group for one term, and resumes the
/// change that the committed ledger describes. Without a controller the shards keep serving, but nothing moves.
/// </summary>
internal sealed class ShardMapController
{
    /// <summary>The event raised when resharding starts. The detail describes the change.</summary>
    public const string ChangeBegun = "resharding-begun";

    /// <summary>The event raised when resharding completes.</summary>
    public const string ChangeDone = "resharding-done";

    /// <summary>
    /// The event raised when a migration is postponed because of a failover, or a fence that has timed out.
    /// </summary>
    public const string MigrationPostponed = "hand-over-put-off";

    /// <summary>The event raised when a hot or large range is split. The detail is the split key.</summary>
    public const string RangeSplit = "range-split";

    /// <summary>
    /// The event raised when two adjacent underused ranges are merged. The detail is their boundary key.
    /// </summary>
    public const string RangesJoined = "ranges-joined";

    private static readonly SimDuration ResendInterval = 200.Milliseconds;

    private readonly ShardMapControllerTerm _term;
    private readonly Resharder _resharder;
    private readonly ShardMapStore _mapStore;
    private readonly ShardLogClient? _logClient;
    private readonly MoveStepClient _rangeReader;
    private readonly LoadSurvey _loadSurvey;
    private readonly SliceSender _slices;
    private readonly IPartitionMover _mover;
    private readonly ReplicaRelocation? _relocation;
    private readonly RangeMonitor _rangeMonitor;
    private readonly ProcessTimer _resendTimer;
    private bool _isBusy;
    private int _measurementCount;

    /// <summary>Creates the controller of a term, from the last ledger that earlier leaders committed.</summary>
    public ShardMapController(ShardMapControllerTerm term, Resharder resharder, MapLedger committed)
    {
        _term = term;
        _resharder = resharder;
        _mapStore = new ShardMapStore(term, resharder, committed);
        _loadSurvey = new LoadSurvey(term, resharder.Shards.Routers, _mapStore, ResendInterval * 2);
        _slices = new SliceSender(term);
        _mover = resharder is { Slots: { } slots, Shards: ShardedStore cluster }
            ? new SlotMover(cluster, slots, _mapStore, OnStepDone)
            : new ShardMover(term, resharder, _mapStore, _slices, OnStepDone);
        if (resharder.Shards is ShardedStore { SupportsMigration: true } store)
        {
            _logClient = new ShardLogClient(term, store);
            _relocation = new ReplicaRelocation(
                term,
                store,
                _mapStore,
                _logClient,
                _slices,
                OnStepDone,
                FinishChange
            );
        }

        _rangeReader = new MoveStepClient(term, resharder.Shards);
        _rangeMonitor = new RangeMonitor(term, resharder, _mapStore, _loadSurvey, MeasureRange, OnStepDone);
        _resendTimer = term.CreateTimer("repeat", OnTick);
    }

    private MapLedger Ledger => _mapStore.Ledger;

    /// <summary>The ledger with the operator's next request marked as begun.</summary>
    private MapLedger LedgerWithNextChange =>
        Ledger with
        {
            ChangesStarted = Ledger.ChangesStarted + 1,
            ChangeBegun = _term.World.Loop.Now,
        };

    /// <summary>Resumes the change in progress, if there is one.</summary>
    public void Start()
    {
        _resendTimer.Set(ResendInterval);
        _mapStore.SendToStaleServers();
        StartNextStep();
    }

    /// <summary>Handles a message from a server, a shard's replica or the operator.</summary>
    public void Handle(ProcessRef source, object message)
    {
        switch (message)
        {
            case ShardingMessage.MapNoted noted:
                _mapStore.OnAcknowledged(source, noted.Epoch);
                break;
            case MoveStepReply { Epoch: 0 } measured:
                _rangeReader.OnReply(source, measured);
                break;
            case SliceStored stored:
                _slices.OnStored(stored);
                break;
            case var _ when _mover.TryHandle(source, message):
                break;
            case ShardingMessage.TellLoad report:
                _loadSurvey.OnReport(source, report);
                break;
            case MembersAnswer answer:
                _relocation!.OnReply(source, answer);
                break;
            case ShardingMessage.ChangeWanted:
                StartNextStep();
                break;
            case KvReply reply:
                _logClient?.OnReply(source, reply);
                break;
            default:
                throw new InvariantViolation(
                    $"the shard map controller cannot handle {message.GetType().Name}"
                );
        }
    }

    /// <summary>Continues after the controller's write has committed.</summary>
    public void OnCommitted() => _mapStore.OnCommitted();

    private void OnTick()
    {
        if (_term.IsLeadershipConfirmed)
        {
            _resharder.OnKeeperSeen();
        }

        _mapStore.SendToStaleServers();
        _mover.OnTick();
        _slices.OnTick();
        _rangeReader.Resend();
        _loadSurvey.Resend();
        _relocation?.Resend();
        StartNextStep();
        if (!_isBusy && Ledger.Targets.Count == 0 && Ledger.Relocation is null && _rangeMonitor.IsCheckDue)
        {
            _isBusy = true;
            _rangeMonitor.BeginCheck();
        }

        _resendTimer.Set(ResendInterval);
    }

    /// <summary>Marks the current step as done and starts the next.</summary>
    private void OnStepDone()
    {
        _isBusy = false;
        StartNextStep();
    }

    /// <summary>If idle, starts the next step of the current change, or the next requested change.</summary>
    private void StartNextStep()
    {
        if (_isBusy)
        {
            return;
        }

        _isBusy = true;
        if (Ledger.Relocation is { } relocation)
        {
            _relocation!.Continue(relocation);
        }
        else if (Ledger.Targets.Count == 0)
        {
            BeginChange();
        }
        else if (Ledger.Batch is not null || Ledger.NextPartitionToMove() >= 0)
        {
            _mover.Begin();
        }
        else
        {
            EndChange();
        }
    }

    private void BeginChange()
    {
        if (Ledger.ChangesStarted == _resharder.Operations.Count)
        {
            _isBusy = false;
            return;
        }

        ReshardingOperation operation = _resharder.Operations[Ledger.ChangesStarted];
        operation.IsClosed = true;
        foreach (ReshardingRequest change in operation.Changes)
        {
            _term.Announce(ChangeBegun, change.ToString());
        }

        if (operation.Changes.Any(change => MovePlanner.DependsOnLoad(change, Ledger.Map)))
        {
            _loadSurvey.Begin(Ledger.ChangesStarted, Plan);
        }
        else if (operation.First.Kind == ShardChange.MoveReplica)
        {
            _relocation!.Begin(operation.First, LedgerWithNextChange);
        }
        else
        {
            Plan();
        }

        void Plan() =>
            _mapStore.Publish(
                new MovePlanner(_term, _resharder, _loadSurvey).Plan(operation, LedgerWithNextChange),
                OnStepDone
            );
    }

    /// <summary>Reads a range's key count and median key. Shards that have no such read export the range.</summary>
    private void MeasureRange(int part, Action<long, string?> measured)
    {
        ShardMap map = Ledger.Map;
        if (_logClient is not null)
        {
            _logClient.Call(
                map.OwnerOf(part),
                PartitionFunctions.Measure,
                map.DescribeRange(part),
                map.Epoch + 1,
                size => measured(size.Items[0].AsNumber, size.Items[1].AsText)
            );
            return;
        }

        // Epoch 0 precedes every move, so the step changes nothing.
        _rangeReader.Call(
            map.OwnerOf(part),
            new(Epoch: 0, --_measurementCount, MoveAction.Export) { Keys = map.KeysOf([part]) },
            (_, reply) =>
            {
                string[] keys =
                [
                    .. reply
                        .Rows!.Versions.Select(row => row.Key)
                        .Where(key => !Records.IsTerm(key))
                        .Order(StringComparer.Ordinal),
                ];
                measured(keys.Length, keys.Length < 2 ? null : keys[keys.Length / 2]);
            }
        );
    }

    private void EndChange()
    {
        ShardMap map = Ledger.Map;
        if (map.Ranges is { } ranges && MergeRanges(ranges) is { } merged && merged.Count < ranges.Count)
        {
            map = map with { Epoch = map.Epoch + 1, Ranges = merged };
        }

        FinishChange(Ledger with { Map = map, Targets = [] });
    }

    /// <summary>
    /// Merges adjacent ranges with the same owner. With automatic ranges, only a requested pair is merged.
    /// </summary>
    private RangeTable MergeRanges(RangeTable ranges) =>
        !_rangeMonitor.IsEnabled ? ranges.Merge()
        : _mapStore.Operation.First is { Kind: ShardChange.Join, Key: { } key } ? ranges.JoinAt(key)
        : ranges;

    /// <summary>Completes the current change. Its new owners are committed, so the last write only tidies up.</summary>
    private void FinishChange(MapLedger ledger)
    {
        if (_resharder.TryFinish(ledger))
        {
            foreach (ReshardingRequest _ in _mapStore.Operation.Changes)
            {
                _resharder.Metrics.ReshardingTime.Record(_term.World.Loop.Now - ledger.ChangeBegun);
                _term.Announce(ChangeDone);
            }
        }

        _mapStore.Publish(ledger, OnStepDone);
    }
}
