using Simulation.Components.Sharding;
using Simulation.Kernel.Nodes;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Sharding;

/// <summary>Starts the key-by-key moves of a Redis Cluster, and publishes the partitions that they complete.</summary>
/// <remarks>A running move does not depend on the controller, because Redis Cluster has none.</remarks>
internal sealed class SlotMover(ShardedStore store, SlotTable table, ShardMapStore mapStore, Action done)
    : IPartitionMover
{
    private const int RedisSlots = 16_384;

    private bool _isActive;

    private MapLedger Ledger => mapStore.Ledger;

    private Resharder Resharder => store.Resharder!;

    private MoveProgress Progress => Resharder.ProgressOf(Ledger);

    /// <inheritdoc/>
    public void Begin()
    {
        _isActive = true;
        OnTick();
    }

    /// <inheritdoc/>
    public bool TryHandle(ProcessRef source, object message)
    {
        if (message is ShardingMessage.ChangeWanted)
        {
            OnTick();
        }

        return false;
    }

    /// <inheritdoc/>
    public void OnTick()
    {
        if (!_isActive || Resharder.IsSettling)
        {
            return;
        }

        if (Progress.Ended is null && table.Move?.Progress != Progress)
        {
            TryStart();
        }

        table.Move?.CheckMasters();
        ShardMap map = table.Owners.SequenceEqual(Ledger.Map.Slots)
            ? Ledger.Map
            : Ledger.Map with
            {
                Epoch = Ledger.Map.Epoch + 1,
                Slots = [.. table.Owners],
            };
        if (Progress.Ended is not null)
        {
            Publish(
                Ledger with
                {
                    Map = map,
                    Targets = [],
                    Members = [.. Ledger.Members.Union(map.Slots).Order()],
                }
            );
        }
        else if (map.Epoch > Ledger.Map.Epoch)
        {
            Publish(Ledger with { Map = map });
        }
    }

    private void Publish(MapLedger ledger)
    {
        _isActive = false;
        mapStore.Publish(ledger, done);
    }

    private void TryStart()
    {
        if (table.Transfer is not null)
        {
            // clusterManagerCommandReshard in redis-cli.c refuses a cluster with an open slot.
            Progress.Abandon("redis-cli refused to start, because an earlier move left a slot half moved");
            return;
        }

        SortedDictionary<int, SlotMaster> masters = [];
        foreach (int shard in table.Owners.Union(Ledger.Targets))
        {
            if (FindMaster(shard) is not { } master)
            {
                Progress.WaitingFor = $"shard {shard}";
                return;
            }

            masters.Add(shard, master);
        }

        foreach (SlotMaster master in masters.Values)
        {
            master.Replica.Group.PrimaryReplaced += () => table.OnReplaced(master);
        }

        long slotWidth =
            SlotTransfer.PartitionWidth
            / (table.Owners.Count == new PartitionOptions().Slots ? RedisSlots / table.Owners.Count : 1);
        IReadOnlyList<ShardTransfer> transfers = MoveBatch.Remaining(Ledger).Transfers;
        table.Move = new SlotMove(
            store,
            Progress,
            [.. masters.Values],
            new(
                transfers.Select(one => new SlotTransfer(
                    masters[one.Source],
                    masters[one.Target],
                    [.. one.Parts],
                    slotWidth
                ))
            )
        )
        {
            Rate = mapStore.Operation.Rate,
            PaidUntil = Ledger.ChangeBegun,
            CommandsDoneAt = Ledger.ChangeBegun,
            Epoch = Ledger.ChangesStarted,
        };
        table.Move.Start();
    }

    private SlotMaster? FindMaster(int shard) =>
        store
            .ReplicasOf(shard)
            .Select(
                (address, index) =>
                    address.CurrentProcess
                        is RegisterReplica { IsServing: true, IsClusterDown: false } replica
                    && replica.Group.LastPrimary.Index == index
                        ? new SlotMaster(shard, address, replica)
                        : null
            )
            .FirstOrDefault(master => master is not null);
}
