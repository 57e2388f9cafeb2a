using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;

namespace Simulation.DataTier.Sharding;

/// <summary>Keeps a router's copy of the shard map up to date and on its disk.</summary>
/// <remarks>The copy is only a hint, because the shards' fences reject what a stale map sends them.</remarks>
/// <param name="context">The router.</param>
/// <param name="resharder">The database.</param>
/// <param name="adopted">Called with each newer map.</param>
internal sealed class MapFollower(IProcessContext context, Resharder resharder, Action<ShardMap> adopted)
{
    private DiskCell<ShardMap?> _stored = null!;
    private ShardMap? _map;
    private MapRecovery? _recovery;
    private long _syncTicket;
    private bool _isSyncing;
    private ProcessRef? _ackTarget;
    private int _requestCount;

    /// <summary>Loads the map from the disk, or from the configuration on the first start.</summary>
    public void Start()
    {
        bool isFirstStart = context.Address.Incarnation == 1;
        _stored = context.Disk.OpenCell("shard-map", isFirstStart ? resharder.InitialMap : null);
        if (_stored.Value is null && resharder.Shards is ShardedStore { SupportsMigration: true } store)
        {
            _recovery = new MapRecovery(context, store, Adopt);
            return;
        }

        ShardMap stored = _stored.Value ?? resharder.InitialMap;
        _map =
            resharder.Plan.PlantedBug == PlantedDatabaseBug.ForgetOwnership ? resharder.InitialMap : stored;
        adopted(_map);
        if (!isFirstStart)
        {
            // The map may have changed while this node was down, and the controller may be gone by now.
            MapRecovery.RequestFromPeers(context, resharder.Shards.Routers, stored.Epoch);
        }
    }

    /// <summary>Requests a newer map from the controller and from one other router, for a held request.</summary>
    public void Refresh()
    {
        IReadOnlyList<ProcessRef> routers = resharder.Shards.Routers;
        MapRecovery.RequestFromPeers(
            context,
            [.. resharder.MapReplicas, routers[_requestCount++ % routers.Count]],
            _map!.Epoch
        );
    }

    /// <summary>Handles a message about the map from the controller or from another router.</summary>
    public void Handle(ProcessRef source, ShardingMessage message)
    {
        switch (message)
        {
            case ShardingMessage.AskMap ask when _map?.Epoch > ask.KnownVersion:
                context.Send(source, new ShardingMessage.TellMap(ask.Incarnation, _map));
                break;
            case ShardingMessage.TellMap answer when answer.Incarnation != context.Address.Incarnation:
            case ShardingMessage.AskMap:
                break;
            case ShardingMessage.TellMap answer
                when _recovery is not null && (_map is null || resharder.MapReplicas.Contains(source)):
                _recovery.OnReply(source, answer.Map);
                break;
            case ShardingMessage.TellMap answer:
                Adopt(answer.Map);
                break;
            case ShardingMessage.MapChanged changed:
                Adopt(changed.Map);
                _ackTarget = source;
                Acknowledge();
                break;
            default:
                throw new InvariantViolation($"a router cannot handle {message.GetType().Name}");
        }
    }

    /// <summary>Handles a completed sync of the router's disk.</summary>
    public void OnSynced(long ticket)
    {
        _isSyncing = ticket < _syncTicket;
        Acknowledge();
    }

    private void Acknowledge()
    {
        if (!_isSyncing && _ackTarget is not null)
        {
            context.Send(_ackTarget, new ShardingMessage.MapNoted(_map!.Epoch));
            _ackTarget = null;
        }
    }

    private void Adopt(ShardMap map)
    {
        if (map.Epoch <= _map?.Epoch)
        {
            return;
        }

        _stored.Value = _map = map;
        _syncTicket = context.Disk.Sync();
        _isSyncing = true;
        adopted(map);
    }
}
