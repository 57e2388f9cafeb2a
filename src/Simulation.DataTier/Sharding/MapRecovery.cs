using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// Fetches the shard map for a wiped server. The controller answers with a linearizable read. If the map's
/// Raft group has no quorum, the other servers supply their copies.
/// </summary>
internal sealed class MapRecovery
{
    private static readonly SimDuration ControllerPollInterval = 200.Milliseconds;
    private static readonly SimDuration PeerPollInterval = 4.Seconds;

    private readonly IProcessContext _context;
    private readonly ShardedStore _store;
    private readonly Action<ShardMap> _adopt;
    private readonly ProcessTimer _controllerPollTimer;
    private readonly ProcessTimer _peerPollTimer;
    private readonly List<ProcessRef> _respondedPeers = [];
    private ShardMap? _newestMap;

    /// <summary>Starts requesting the map.</summary>
    /// <param name="context">The server.</param>
    /// <param name="store">The sharded store.</param>
    /// <param name="adopt">Called with each map to serve from.</param>
    public MapRecovery(IProcessContext context, ShardedStore store, Action<ShardMap> adopt)
    {
        _context = context;
        _store = store;
        _adopt = adopt;
        _controllerPollTimer = context.CreateTimer("ask-map", RequestFromController);
        _peerPollTimer = context.CreateTimer("ask-peers", ResendToPeers);
        _peerPollTimer.Set(PeerPollInterval);
        RequestFromController();
    }

    /// <summary>Asks the other servers for a map that is newer than <paramref name="knownVersion"/>.</summary>
    public static void RequestFromPeers(
        IProcessContext context,
        IEnumerable<ProcessRef> peers,
        long knownVersion
    )
    {
        var ask = new ShardingMessage.AskMap(context.Address.Incarnation, knownVersion);
        foreach (ProcessRef peer in peers.Where(peer => !ReferenceEquals(peer, context.Address)))
        {
            context.Send(peer, ask);
        }
    }

    /// <summary>Handles an answer from the controller or from another server.</summary>
    public void OnReply(ProcessRef source, ShardMap map)
    {
        if (!_store.IsServer(source))
        {
            _controllerPollTimer.Cancel();
            _peerPollTimer.Cancel();
            _adopt(map);
            return;
        }

        _respondedPeers.Add(source);
        _newestMap = _newestMap?.Epoch > map.Epoch ? _newestMap : map;
        if (HasPeerOfEveryLocalShard(_newestMap))
        {
            // The server keeps asking the controller, whose map may be newer.
            _peerPollTimer.Cancel();
            _adopt(_newestMap);
        }
    }

    private bool HasPeerOfEveryLocalShard(ShardMap map) =>
        Enumerable
            .Range(0, map.PartitionCount)
            .Select(map.OwnerOf)
            .Distinct()
            .Where(shard => _store.HasReplicaOn(map, shard, _context.Address.Node))
            .All(shard => _store.ServersOf(map, shard).Any(_respondedPeers.Contains));

    private void RequestFromController()
    {
        var ask = new ShardingMessage.AskMap(_context.Address.Incarnation, KnownVersion: 0);
        foreach (ProcessRef replica in _store.Resharder!.MapReplicas)
        {
            _context.Send(replica, ask);
        }

        _controllerPollTimer.Set(ControllerPollInterval);
    }

    private void ResendToPeers()
    {
        _respondedPeers.Clear();
        RequestFromPeers(_context, _store.Servers, knownVersion: 0);
        _peerPollTimer.Set(PeerPollInterval);
    }
}
