using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Routing;
using Simulation.Services.Rpc;

namespace Simulation.Services.Dependencies;

/// <summary>
/// A client for a component that is called over gRPC. Each attempt is a call on the channel.
/// </summary>
internal sealed class RpcDependency : IDependency, IRpcCaller
{
    private readonly CallContext _callContext;
    private readonly SimDuration _callTimeout;
    private readonly CountSeries _attemptCount;
    private readonly Route _route;
    private readonly bool _watchesEndpoints;
    private readonly CallIdAllocator _callIds;
    private readonly RpcNameResolver _resolver;
    private readonly RpcChannel _channel;
    private readonly AttemptTracker _tracker;
    private readonly Queue<Attempt> _unresolvedAttempts = new();

    /// <summary>Creates the client for one incarnation of a caller.</summary>
    /// <param name="tools">The caller's context.</param>
    /// <param name="options">The caller's gRPC options.</param>
    /// <param name="replicas">All possible replicas.</param>
    /// <param name="callTimeout">The call timeout.</param>
    /// <param name="attempts">Counts attempts.</param>
    /// <param name="route">The caller's service discovery.</param>
    /// <param name="callIds">The source of IDs for cancelling calls.</param>
    public RpcDependency(
        RpcContext tools,
        RpcOptions options,
        ProcessRef[] replicas,
        SimDuration callTimeout,
        CountSeries attempts,
        Route route,
        CallIdAllocator callIds,
        Action<Attempt> onTimedOut
    )
    {
        _callContext = tools.Line;
        _callTimeout = callTimeout;
        _attemptCount = attempts;
        _route = route;
        _watchesEndpoints = options.Resolver == RpcResolver.Xds;
        _callIds = callIds;
        _tracker = new AttemptTracker(_callContext, onTimedOut, replicas[0], route);
        route.WhenLookupFails(StartUnresolved);
        _resolver = new RpcNameResolver(replicas, route, options.Resolver, _callContext.Clock);
        _channel = new RpcChannel(tools, options, _resolver, this);
        ReplicaCount = replicas.Length;
    }

    /// <inheritdoc/>
    public int ReplicaCount { get; }

    /// <inheritdoc/>
    public int FirstAddressable() => -1;

    /// <inheritdoc/>
    public bool IsAddressable(int index) => false;

    /// <inheritdoc/>
    public Attempt Begin(Call call)
    {
        SimDuration timeout = call.Timeout ?? _callTimeout;
        Attempt attempt = _tracker.Open(call, _callContext.Monotonic + timeout);
        attempt.Timer.Set(timeout);
        _attemptCount.Add();
        if (_route.HasNoEndpoints && (_watchesEndpoints || _channel.NeedsResolution))
        {
            // A channel that resolved its addresses through DNS keeps using its connections.
            attempt.Refuse(Route.NoEndpoints);
        }
        else if (_channel.NeedsResolution && !_route.IsFresh)
        {
            _unresolvedAttempts.Enqueue(attempt);
            _route.Resolve();
        }
        else
        {
            StartOnChannel(attempt);
        }

        return attempt;
    }

    /// <inheritdoc/>
    public bool TryHandle(ProcessRef source, IRoutingUpdate directions)
    {
        if (!_route.TryHandle(source, directions))
        {
            return false;
        }

        _resolver.OnDnsAnswer();
        StartUnresolved();
        return true;
    }

    /// <inheritdoc/>
    public bool TryHandle(ProcessRef source, HealthAnswer answer) => false;

    /// <summary>Returns whether a connection belongs to this client.</summary>
    public bool Owns(Connection connection) => _channel.Owns(connection);

    /// <summary>
    /// Handles a server's control message. Returns false for a reply or for another client's connection.
    /// </summary>
    public bool TryTake(Connection connection, object message) => _channel.TryTake(connection, message);

    /// <summary>Handles a closed connection. Returns false if it does not belong to this client.</summary>
    public bool TryReset(Connection connection) => _channel.TryReset(connection);

    /// <inheritdoc/>
    public Attempt? HandleReply(ProcessRef source, KvReply reply)
    {
        Attempt? attempt = _tracker.Find(source, reply);
        attempt?.CloseSpan(reply);
        if (attempt is null || !reply.IsDraining)
        {
            return attempt;
        }

        _channel.Drain(attempt);
        if (attempt.RedirectCount > 0)
        {
            return attempt;
        }

        // The server did not start the call, so retry it once on another connection.
        _channel.End(attempt);
        attempt.RecordReply();
        _ = attempt.Redirect(source, null, ReplicaCount);
        attempt.Timer.Set(
            attempt.Pause(_callContext.Monotonic, attempt.TimeRemaining(_callContext.Monotonic))
        );
        StartOnChannel(attempt);
        return null;
    }

    /// <inheritdoc/>
    public Attempt? AttemptFor(Job job) => _tracker.FindByJob(job);

    /// <inheritdoc/>
    public void Abandon(Attempt attempt)
    {
        if (attempt is { IsWaiting: true, Link: { } link })
        {
            link.Connection.Send(new Cancel(attempt.AttemptId!.Value));
        }

        Free(attempt);
    }

    /// <inheritdoc/>
    public void Free(Attempt attempt)
    {
        _channel.End(attempt);
        _tracker.Close(attempt);
    }

    /// <inheritdoc/>
    void IRpcCaller.SendCall(IRpcCall call, RpcLink link)
    {
        var attempt = (Attempt)call;
        ProcessRef replica = link.Connection.Remote;
        attempt.SentAt = _callContext.Monotonic;
        SimDuration wait = attempt.StartAttempt(
            replica,
            _callContext.Monotonic,
            attempt.TimeRemaining(_callContext.Monotonic)
        );
        attempt.AttemptId = _callIds.Next();
        KvRequest sent = attempt.Request! with
        {
            TimeLeft = attempt.Request!.LimitTimeout(wait, _callContext.Monotonic),
            Attempt = attempt.AttemptId,
            Deadline = null,
        };
        attempt.Span = attempt.Call!.Job.Span?.StartClientSpan(replica.Name, sent);
        link.Connection.Send(sent);
        attempt.Timer.Set(wait);
    }

    /// <inheritdoc/>
    void IRpcCaller.Refuse(IRpcCall call)
    {
        var attempt = (Attempt)call;
        attempt.BlockedReason = "no replica can be reached";
        attempt.Timer.Set(SimDuration.Zero);
    }

    /// <inheritdoc/>
    void IRpcCaller.OnConnectionLost(IRpcCall call) => ((Attempt)call).Timer.Set(SimDuration.Zero);

    private void StartOnChannel(Attempt attempt)
    {
        attempt.BlockedReason = "no connection was free in time";
        _channel.Begin(attempt);
    }

    private void StartUnresolved()
    {
        while (_unresolvedAttempts.TryDequeue(out Attempt? attempt))
        {
            // An abandoned attempt may have been reused for another call and queued again.
            if (attempt is { IsUnresolved: true, BlockedReason: null })
            {
                StartOnChannel(attempt);
            }
        }
    }
}
