using System.Globalization;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.DataTier.Sharding.Indexing;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// The router for all shards that have a replica on this node. It serves a request only if the newest known
/// map assigns its key to a local shard, and otherwise forwards or redirects it. <see cref="MapFollower"/>
/// supplies the map.
/// </summary>
internal sealed class ShardServer(ShardedStore store) : ComposedProcess
{
    private static readonly SimDuration RefreshInterval = 200.Milliseconds;

    private readonly List<(ProcessRef Client, KvRequest Request)> _deferredRequests = [];
    private readonly ServerLoad _load = new();
    private MapView _mapView = null!;
    private ReplicaDispatcher _dispatcher = null!;
    private RequestForwarder _forwarder = null!;
    private ScatterGather _scatterGather = null!;
    private AsyncIndexUpdater? _indexUpdater;
    private MapFollower? _mapFollower;
    private SlotRouter? _slots;

    private ShardMap Map => _mapView.Map!;

    /// <summary>Sends or receives the data of a replica that moves between nodes.</summary>
    private SliceRelay ReplicaCopy => field ??= new(this);

    private ProcessTimer RefreshTimer => field ??= CreateTimer("refresh-map", RefreshMap);

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"epoch {_mapView.Map?.Epoch ?? 0} pending {_dispatcher.PendingCount} "
                + $"passed {_forwarder.Count} held {_deferredRequests.Count}"
        );

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("server");
        _mapView = new MapView(store, Address.Node);
        _forwarder = new RequestForwarder(this, store, _mapView);
        _scatterGather = new ScatterGather(this, store, _mapView, _forwarder);
        if (store.Plan.Index is { Kind: IndexKind.Global, Update: IndexUpdate.Async })
        {
            _indexUpdater = new AsyncIndexUpdater(this, store, _mapView, _forwarder);
        }

        _slots = store.Resharder?.Slots is null ? null : new SlotRouter(this, store, _mapView, Serve);
        _dispatcher = new ReplicaDispatcher(this, store, _mapView, Serve, _indexUpdater)
        {
            Hold = Hold,
            Slots = _slots,
        };
        if (store.Resharder is { } resharder)
        {
            _mapFollower = new MapFollower(this, resharder, OnMapAdopted);
            _mapFollower.Start();
        }
        else
        {
            OnMapAdopted(store.InitialMap);
        }
    }

    /// <inheritdoc/>
    internal override bool TryQueueFor(ProcessRef part, ProcessRef source, object message) =>
        _dispatcher?.TryQueue(part, source, message) == true;

    /// <inheritdoc/>
    protected override void OnSynced(long ticket) => _mapFollower?.OnSynced(ticket);

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest request:
                Serve(source, request.Received(Monotonic));
                break;
            case RoutedRequest routed:
                ServeRouted(source, routed);
                break;
            case KvReply reply when _indexUpdater?.TryHandle(reply) == true:
                break;
            case KvReply reply when store.IsServer(source):
                _forwarder.OnReply(source, reply);
                break;
            case KvReply reply:
                _dispatcher.Reply(reply);
                break;
            case ShardingMessage.Moved moved:
                _forwarder.Reroute(source, moved);
                break;
            case ShardingMessage.AskLoad ask:
                Send(source, _load.CreateReport(ask.Round));
                break;
            case MoveSlice slice:
                ReplicaCopy.Handle(slice);
                break;
            case var _ when _slots?.Migrator.TryHandle(message) == true:
                break;
            case ShardingMessage aboutMap:
                _mapFollower!.Handle(source, aboutMap);
                break;
            default:
                throw new InvariantViolation($"a shard server cannot handle {message.GetType().Name}");
        }
    }

    /// <summary>
    /// Treats a request that was rejected in transit as not executed, so another replica can be tried.
    /// </summary>
    protected override void OnRefused(ProcessRef target, object message)
    {
        if (message is KvRequest request)
        {
            OnMessage(target, KvReply.Unreachable(request));
        }
    }

    private void Serve(ProcessRef client, KvRequest request)
    {
        bool isForwarded = store.IsServer(client);
        if (_mapView.Map is not { } map)
        {
            if (isForwarded)
            {
                LostMessages.Report(Address, client, new DroppedRequest(request.Operation));
            }
            else
            {
                Send(client, KvReply.RedirectOnce(request.Operation, null));
            }

            return;
        }

        if ((request.Token as ShardTokens)?.MapEpoch > map.Epoch)
        {
            Hold(client, request);
            return;
        }

        if (PartitionQuery.PartsOf(request) is { } parts)
        {
            ServePartitions(client, request, parts);
            return;
        }

        if (request.Function is KvFunction.Query or KvFunction.Scan)
        {
            BeginQuery(client, request);
            return;
        }

        (request, map) = WithForgottenMap(request, map);
        ServeKey(client, request, map, isForwarded);
    }

    private void ServeKey(ProcessRef client, KvRequest request, ShardMap map, bool isForwarded)
    {
        int part = map.PartitionOf(request.Key);
        int owner = map.OwnerOf(part);
        if (!isForwarded && store.Plan.Routing == RoutingRule.Proxy)
        {
            _forwarder.Forward(client, request, owner);
            return;
        }

        if (_slots?.TryIntercept(client, request, out owner) == true)
        {
            return;
        }

        if (!_mapView.IsLocal(owner))
        {
            Redirect(client, request.Operation, owner);
        }
        else
        {
            _load.RecordRequest(part, map.Ranges is null ? null : request.Key);
            _dispatcher.Enqueue(new ShardRequest(client, request, owner, World.Loop.Now));
        }
    }

    /// <summary>Serves another server's query for some partitions of a local shard.</summary>
    private void ServePartitions(ProcessRef server, KvRequest request, PartitionSet parts)
    {
        int shard = parts.GroupByShard(Map)[0].Shard;
        if (!parts.IsOwned(Map, shard) || !_mapView.IsLocal(shard))
        {
            store.ReshardingMetrics.Redirects.Add();
            Send(server, new ShardingMessage.Moved(request.Operation, shard));
        }
        else
        {
            foreach (int part in parts.PartitionsIn(Map))
            {
                _load.RecordRequest(part, key: null);
            }

            _dispatcher.Enqueue(new ShardRequest(server, request, shard, World.Loop.Now));
        }
    }

    private void BeginQuery(ProcessRef client, KvRequest request)
    {
        if (_scatterGather.IsInFlight(request.Operation) || _forwarder.IsInFlight(request.Operation))
        {
            Address.Postpone(client, request);
            return;
        }

        if (request.Function == KvFunction.Scan)
        {
            _scatterGather.Begin(client, request, PartitionSet.Of(Map, request.Key, request.Argument.AsText));
            return;
        }

        switch (store.Plan.Index?.Kind)
        {
            case IndexKind.Local:
            case null when store.Plan.Limits.HasStorage:
                _scatterGather.Begin(client, request, PartitionSet.Of(Map));
                MechanismLog
                    .Record(Address, "scatter-gather", Symptoms.Difference)
                    ?.Text = "a query went to every shard, because there is no global index";
                break;
            case IndexKind.Global:
                string term = Records.TermOf(request.Argument.AsNumber);
                store.QueryMetrics.Queries.Add();
                store.QueryMetrics.ShardRequests.Add();
                KvRequest lookUp = request with
                {
                    Function = KvFunction.Read,
                    OfState = IndexFunctions.Read,
                    Key = term,
                };
                _forwarder.Forward(client, lookUp, Map.OwnerOf(term));
                break;
            default:
                Send(client, KvReply.Refused(request.Operation, "the database has no index"));
                break;
        }
    }

    /// <summary>
    /// Serves a request from a client with its own map. The client must have addressed the owning shard, even
    /// if both shards are local. Otherwise its map would never be refreshed.
    /// </summary>
    private void ServeRouted(ProcessRef client, RoutedRequest routed)
    {
        KvRequest request = routed.Request;
        if (_mapView.Map is not { } map)
        {
            Send(client, KvReply.RedirectOnce(request.Operation, null));
        }
        else if (routed.Shard == map.OwnerOf(request.Key) || _slots?.IsAheadOfMap(request.Key) == true)
        {
            Serve(client, request);
        }
        else if (
            _dispatcher.SkipsOwnershipCheck(request)
            && routed.Shard >= 0
            && _mapView.IsLocal(routed.Shard)
        )
        {
            _dispatcher.Enqueue(new ShardRequest(client, request, routed.Shard, World.Loop.Now));
        }
        else
        {
            if (routed.Epoch > 0)
            {
                store.ReshardingMetrics.Redirects.Add();
                store.ReshardingMetrics.StaleMaps.Add();
            }

            SendMap(client, request.Operation);
        }
    }

    private void Redirect(ProcessRef client, int operation, int owner)
    {
        store.ReshardingMetrics.Redirects.Add();
        if (store.IsServer(client))
        {
            Send(client, new ShardingMessage.Moved(operation, owner));
        }
        else if (store.ClientRouting.IsShardAware(client, operation))
        {
            SendMap(client, operation);
        }
        else
        {
            Send(client, store.ClientRouting.RedirectToShard(operation, Map, owner));
        }
    }

    private void SendMap(ProcessRef client, int operation)
    {
        store.ReshardingMetrics.MapsSent.Add();
        Send(client, store.ClientRouting.CreateMovedReply(operation, Map));
    }

    /// <summary>Plants forget-ownership: a restarted server's initial map decides, and no fence checks it.</summary>
    private (KvRequest Request, ShardMap Map) WithForgottenMap(KvRequest request, ShardMap map) =>
        store.Plan.PlantedBug == PlantedDatabaseBug.ForgetOwnership
        && (
            ReferenceEquals(request.Route, MapStamp.Unchecked)
            || (Address.Incarnation > 1 && ReferenceEquals(map, store.InitialMap))
        )
            ? (request with { Route = MapStamp.Unchecked }, store.InitialMap)
            : (request, map);

    private void Hold(ProcessRef client, KvRequest request)
    {
        request.Waits.Begin(Address, "a migration");
        _deferredRequests.Add((client, request));
        if (!RefreshTimer.IsSet)
        {
            RefreshTimer.Set(RefreshInterval);
        }
    }

    private void RefreshMap()
    {
        if (_deferredRequests.Count > 0)
        {
            _mapFollower!.Refresh();
            RefreshTimer.Set(RefreshInterval);
        }
    }

    /// <summary>Follows a newer map, and routes the held requests again.</summary>
    private void OnMapAdopted(ShardMap map)
    {
        ShardMap? before = _mapView.Map;
        _mapView.Map = map;
        _load.OnMapChanged(Map);
        if (before is not null && !ReferenceEquals(Map.MovedReplicas, before.MovedReplicas))
        {
            _forwarder.ResetRoutes();
        }

        (ProcessRef Client, KvRequest Request)[] held = [.. _deferredRequests];
        _deferredRequests.Clear();
        foreach ((ProcessRef client, KvRequest request) in held)
        {
            Serve(client, request);
        }
    }
}
