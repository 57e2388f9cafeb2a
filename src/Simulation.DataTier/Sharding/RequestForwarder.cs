using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.DataTier.Sharding.Indexing;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>A part of a server that sends its own requests to other shards.</summary>
internal interface IShardRequester
{
    /// <summary>Handles a shard's reply.</summary>
    /// <param name="reply">The reply, or null if the request timed out or was redirected too often.</param>
    void OnReply(KvReply? reply);

    /// <summary>
    /// Called if the shard does not own the requested keys. Returns false to have the request rerouted
    /// automatically.
    /// </summary>
    bool OnMoved(KvRequest request);
}

/// <summary>
/// Sends a server's requests, and those that it forwards for clients, to the servers of other shards.
/// </summary>
internal sealed class RequestForwarder
{
    private const int MaxHops = 8;

    private readonly IProcessContext _context;
    private readonly Dictionary<int, ForwardedRequest> _inFlight = [];
    private readonly ShardCallers _callers;

    /// <summary>The callers for index updates, which stay in the region if it has its own log and index.</summary>
    private readonly ShardCallers _indexCallers;

    /// <summary>The callers for reads that any replica may serve, by the client's turn among the replicas.</summary>
    private readonly ShardCallers?[] _readCallers;
    private readonly Func<int, ShardCallers> _createReadCallers;
    private readonly Func<int, IEnumerable<ProcessRef>> _serversOf;
    private readonly SimDuration _timeout;

    public RequestForwarder(IProcessContext context, ShardedStore store, MapView view)
    {
        _context = context;
        _timeout = store.Plan.QueryTimeout;
        _serversOf = shard => store.ServersOf(view.Map!, shard);
        string region = context.Address.Node.Place.Region;
        _callers = CreateCallers(context.Address.Index, _ => true);
        _readCallers = new ShardCallers?[TurnsOf(store.Plan.ReplicationFactor)];
        _createReadCallers = turn => CreateCallers(turn, _ => true);
        _indexCallers = store.Plan.HasRegionalLogs
            ? CreateCallers(context.Address.Index, server => server.Node.Place.Region == region)
            : _callers;

        ShardCallers CreateCallers(int turn, Func<ProcessRef, bool> isCandidate) =>
            new(
                new CallContext(context.Send, context.CreateTimer, context.Address),
                shard =>
                    CandidateOrder.SortByProximity(
                        context.Address.Node.Place,
                        turn,
                        [.. store.ServersOf(view.Map!, shard).Where(isCandidate)]
                    ),
                store.Plan,
                OnCallEnded
            );
    }

    /// <summary>The number of in-flight requests.</summary>
    public int Count => _inFlight.Count;

    /// <summary>Returns whether a request is in flight.</summary>
    public bool IsInFlight(int operation) => _inFlight.ContainsKey(operation);

    /// <summary>Discards the cached server addresses after replicas have moved.</summary>
    public void ResetRoutes()
    {
        _callers.Reset();
        Array.ForEach(_readCallers, callers => callers?.Reset());
    }

    /// <summary>Forwards a client's request. A retry of an in-flight request is forwarded too.</summary>
    public void Forward(ProcessRef client, KvRequest request, int shard)
    {
        if (!_inFlight.TryGetValue(request.Operation, out ForwardedRequest forwarded))
        {
            Begin(request, shard, new ForwardedRequest(null!, client, null, _timeout, Hops: 0));
            return;
        }

        if (request.ReplacesEarlierTries)
        {
            _inFlight[request.Operation] = forwarded with { Client = client };
        }
        else
        {
            _context.Address.Postpone(client, request);
        }

        forwarded.Caller.Repeat(request);
    }

    /// <summary>Sends one of the server's own requests to a shard.</summary>
    public void Send(IShardRequester requester, KvRequest request, int shard, SimDuration timeout) =>
        Begin(request, shard, new ForwardedRequest(null!, _context.Address, requester, timeout, Hops: 0));

    /// <summary>Handles another server's reply.</summary>
    public void OnReply(ProcessRef source, KvReply reply) =>
        _inFlight.GetValueOrDefault(reply.Operation).Caller?.TryHandle(source, reply);

    /// <summary>Reroutes a request whose target shard does not own the key.</summary>
    public void Reroute(ProcessRef source, ShardingMessage.Moved moved)
    {
        if (
            !_inFlight.Remove(moved.Operation, out ForwardedRequest forwarded)
            || forwarded.Caller.Withdraw(moved.Operation) is not { } request
            || forwarded.Requester?.OnMoved(request) == true
        )
        {
            return;
        }

        // A server with a newer map may have named the leader of the key's new shard as that of its old one.
        if (
            !_serversOf(moved.Shard).Contains(source)
            && CallersFor(request, forwarded.Client).GetCaller(moved.Shard) == forwarded.Caller
        )
        {
            ResetRoutes();
        }

        if (forwarded.Hops < MaxHops)
        {
            Begin(request, moved.Shard, forwarded with { Hops = forwarded.Hops + 1 });
        }
        else if (forwarded.Requester is { } requester)
        {
            requester.OnReply(null);
        }
        else
        {
            _context.Send(forwarded.Client, KvReply.RedirectOnce(moved.Operation, null));
        }
    }

    private void Begin(KvRequest request, int shard, in ForwardedRequest forwarded)
    {
        PeerCaller caller = CallersFor(request, forwarded.Client).GetCaller(shard);
        _inFlight.Add(request.Operation, forwarded with { Caller = caller });
        caller.Begin(request, forwarded.Timeout, null);
    }

    /// <summary>Returns a number of turns that any number of equally near replicas divides, up to six.</summary>
    private static int TurnsOf(int replicas) =>
        replicas switch
        {
            <= 2 => replicas,
            3 => 6,
            4 => 12,
            _ => 60,
        };

    private ShardCallers CallersFor(KvRequest request, ProcessRef client)
    {
        if (!KvFunctions.IsRead(request.Function) || request.Consistency?.From is null or ReadFrom.Primary)
        {
            return request.OfState == IndexFunctions.Put ? _indexCallers : _callers;
        }

        // If the server chose for all of its clients, one of the equally near replicas would get their whole load.
        int turn = client.Index % _readCallers.Length;
        return _readCallers[turn] ??= _createReadCallers(turn);
    }

    private void OnCallEnded(KvCallResult end)
    {
        int operation = end.Request.Operation;
        _inFlight.Remove(operation, out ForwardedRequest forwarded);
        if (forwarded.Requester is { } requester)
        {
            requester.OnReply(end.Reply);
        }
        else
        {
            _context.Send(forwarded.Client, end.Reply ?? KvReply.Unknown(operation, "the shard is silent"));
        }
    }

    private readonly record struct ForwardedRequest(
        PeerCaller Caller,
        ProcessRef Client,
        IShardRequester? Requester,
        SimDuration Timeout,
        int Hops
    );
}
