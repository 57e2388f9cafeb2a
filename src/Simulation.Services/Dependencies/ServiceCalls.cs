using Polly;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Mesh.Sidecars;
using Simulation.Services.Options;
using Simulation.Services.Policies;
using Simulation.Services.Routing;

namespace Simulation.Services.Dependencies;

/// <summary>Makes a service replica's outgoing calls, through its policy if it has one.</summary>
internal sealed class ServiceCalls
{
    private readonly ReplicaContext _context;
    private readonly ServiceOptions _options;
    private readonly IReadOnlyList<Component> _components;
    private readonly Action<Call, KvReply?> _onCallEnded;
    private readonly List<IDependency> _dependencies = [];
    private readonly RpcDependency[] _rpcDependencies;

    /// <summary>The recorder of each key-value dependency. Other clients record their own writes.</summary>
    private readonly WriteRecorder?[] _writes;
    private readonly DriverSession?[] _sessions;
    private readonly MeshRules? _meshRules;
    private readonly CountSeries _callCount;
    private readonly CallPolicy? _policy;

    /// <summary>Creates the clients for one incarnation of a replica.</summary>
    /// <param name="context">The replica's context.</param>
    /// <param name="options">The service's options.</param>
    /// <param name="components">The dependencies in configured order.</param>
    /// <param name="onEnd">Called with the final reply to a call, or null if its outcome is unknown.</param>
    public ServiceCalls(
        ReplicaContext context,
        ServiceOptions options,
        IReadOnlyList<Component> components,
        Action<Call, KvReply?> onEnd
    )
    {
        _context = context;
        _options = options;
        _components = components;
        Open = new OpenCallCounts(components);
        Pools = options.Pools.Count == 0 ? null : new ConnectionPools(context, options, components);
        _onCallEnded = (call, reply) =>
        {
            Open.End(call);
            onEnd(call, reply);
        };
        MetricRegistry metrics = context.World.Metrics;
        _callCount = metrics.Counts(context.ServiceName, "calls");
        MeshState? mesh = MeshState.FindByMember(context.World, context.ServiceName);
        SidecarSlot? sidecar = mesh?.SidecarOf(context.Self);
        sidecar?.Start(() => new SidecarProxy(mesh!, context, options, components));
        _meshRules =
            mesh is not null && sidecar is null
                ? new MeshRules(
                    mesh,
                    new MeshCaller(
                        context.World,
                        context.Self,
                        context.Number,
                        context.Line,
                        context.Connect,
                        context.Random.Split("rules")
                    )
                )
                : null;
        CreateDependencies(components, mesh, sidecar);
        var ledger = WriteLedger.Of(context.World);
        _writes =
        [
            .. components.Select(target =>
                target.ClientFactory is null ? ledger.RecorderFor(context.ServiceName, target.Name) : null
            ),
        ];
        _sessions =
        [
            .. components.Select(one => options.ForwardSessionTokens ? null : DriverSession.For(one)),
        ];
        _rpcDependencies = [.. _dependencies.OfType<RpcDependency>()];
        _policy = options.Policy is { } policy
            ? context.CreatePolicy(policy, context.Random.Split("policy"))
            : null;
    }

    /// <summary>The calls in flight, for reports.</summary>
    public OpenCallCounts Open { get; }

    /// <summary>The connection pools, or null if the service has none.</summary>
    public ConnectionPools? Pools { get; }

    /// <summary>The number of dependencies.</summary>
    public int ComponentCount => _dependencies.Count;

    /// <summary>Returns the client for the dependency with the given index.</summary>
    public IDependency DependencyAt(int index) => _dependencies[index];

    /// <summary>Starts a call under the service's policy.</summary>
    public void Begin(Call call) => Begin(call, _policy);

    /// <summary>Starts a call through a pipeline, or with null as a single attempt.</summary>
    public void Begin(Call call, CallPolicy? policy)
    {
        _callCount.Add();
        call.Redispatches ??= _options.Policy?.Redispatches;
        Open.Begin(call);
        call.Request.Endpoint?.Entry?.Reach(_components[call.Dependency].Name);
        _writes[call.Dependency]?.Sent(call.Request);
        if (policy is null)
        {
            BeginAttempt(call);
        }
        else
        {
            call.Job.Cancellation ??= _options.PropagatesDeadlines ? new CancellationTokenSource() : null;
            _ = RunPolicy(policy, call);
        }
    }

    /// <summary>Starts another attempt of a call that has no pipeline.</summary>
    public void Retry(Call call)
    {
        Open.Begin(call);
        call.BeginRetry(_context.World.Network.NextTryId(), isHedge: false);
        BeginAttempt(call);
    }

    /// <summary>Cancels all outstanding calls of an abandoned request.</summary>
    public void CancelCalls(Job job)
    {
        job.Cancellation?.Cancel();
        Pools?.Cancel(job);
        foreach (IDependency dependency in _dependencies)
        {
            while (dependency.AttemptFor(job) is { } attempt)
            {
                Call call = attempt.Call!;
                attempt.MarkUnanswered();
                dependency.Abandon(attempt);
                attempt.TakeConnection()?.Invoke();
                _onCallEnded(call, null);
            }
        }
    }

    /// <summary>
    /// Handles a newly established connection. Returns false if this instance does not own it.
    /// </summary>
    public bool TryHandleConnected(Connection connection)
    {
        if (_meshRules?.Owns(connection) != true)
        {
            return Array.Exists(_rpcDependencies, called => called.Owns(connection));
        }

        _meshRules.OnConnected();
        return true;
    }

    /// <summary>Handles a message on an outgoing connection.</summary>
    public void Handle(Connection connection, object message)
    {
        if (_meshRules?.Owns(connection) == true)
        {
            if (_meshRules.Apply(message) is { } config)
            {
                foreach (IDependency called in _dependencies)
                {
                    _ = called.TryHandle(connection.Remote, config);
                }
            }
        }
        else if (
            (message is KvReply && _options.Rpc?.KeepAlive is null) || !TryHandleRpc(connection, message)
        )
        {
            // Only keepalive needs to know which connection a reply arrived on.
            Handle(connection.Remote, message);
        }
    }

    private bool TryHandleRpc(Connection connection, object message)
    {
        foreach (RpcDependency called in _rpcDependencies)
        {
            if (called.TryTake(connection, message))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Handles a closed connection. Returns false if this instance does not own it.</summary>
    public bool TryReset(Connection connection)
    {
        if (_meshRules?.Owns(connection) != true)
        {
            return Array.Exists(_rpcDependencies, called => called.TryReset(connection));
        }

        _meshRules.Reset();
        return true;
    }

    /// <summary>Handles a message from a dependency, a sidecar or service discovery.</summary>
    public void Handle(ProcessRef source, object message)
    {
        foreach (IDependency dependency in _dependencies)
        {
            switch (message)
            {
                case HealthAnswer answer when dependency.TryHandle(source, answer):
                case IRoutingUpdate directions when dependency.TryHandle(source, directions):
                    return;
                case KvReply reply when dependency.HandleReply(source, reply) is { } ended:
                    CompleteAttempt(dependency, ended, reply);
                    return;
                case OutboundReply passed when (dependency as SidecarDependency)?.Handle(passed) is { } ended:
                    CompleteAttempt(dependency, ended, passed.Reply);
                    return;
                case SidecarReset reset:
                    (dependency as SidecarDependency)?.Handle(reset);
                    break;
            }
        }
    }

    private void OnTimedOut(Attempt attempt) =>
        CompleteAttempt(
            _dependencies[attempt.Call!.Dependency],
            attempt,
            attempt.DefiniteFailureReason is { } reason
                ? KvReply.Refused(attempt.Request!.Operation, reason) with
                {
                    Failure = FailureKind.Unavailable,
                }
                : null
        );

    private void CreateDependencies(
        IReadOnlyList<Component> components,
        MeshState? mesh,
        SidecarSlot? sidecar
    )
    {
        World world = _context.World;
        CountSeries attempts = world.Metrics.Counts(_context.ServiceName, "attempts");
        var caller = new DependencyFactory(
            world,
            _context.ServiceName,
            _options,
            _context.Self,
            _context.Number,
            _context.Random,
            OnTimedOut
        );
        foreach (Component component in components)
        {
            MeshTarget? rules = _meshRules?.TargetFor(component.Name);
            _dependencies.Add(
                !component.IsKeyValue ? new ClientDependency(component, _context, _options, CompleteAttempt)
                : sidecar is not null && mesh!.IndexOf(component.Name) >= 0
                    ? new SidecarDependency(
                        sidecar,
                        _context.Line,
                        _options.CallTimeout,
                        CallIdAllocator.Of(world),
                        OnTimedOut
                    )
                : caller.Create(component, _context.Line, attempts, _context.Announce, _context.Rpc, rules)
            );
        }
    }

    private ConnectionPool? PoolOf(Call call) =>
        call.HasConnection ? null : Pools?.Find(_components[call.Dependency].Name, call.Request.Key);

    private void BeginAttempt(Call call)
    {
        call.Join(_sessions[call.Dependency]);
        if (PoolOf(call) is { } pool)
        {
            BeginAttemptIn(pool, call);
        }
        else
        {
            _dependencies[call.Dependency].Begin(call);
        }
    }

    private void BeginAttemptIn(ConnectionPool pool, Call call) =>
        pool.Acquire(call.Job, call.Request.Waits, isGranted =>
        {
            if (isGranted)
            {
                _dependencies[call.Dependency].Begin(call).ReleaseConnection = pool.UseFor(call);
            }
            else
            {
                _onCallEnded(call, ConnectionPool.RefusalOf(call.Request, _context.ServiceName));
            }
        });

    /// <summary>Runs a call through the policy. An exception in the policy ends the run.</summary>
    private async Task RunPolicy(CallPolicy policy, Call call)
    {
        int incarnation = _context.Self.Incarnation;

        // A transaction records a wait for each statement instead.
        RequestWaits waits = call.Request.Interactive is null ? call.Request.Waits : default;
        OpenWait wait = waits.BeginCall(
            _context.Self,
            _components[call.Dependency].StoreFor(call.Request.Key).Replicas[0]
        );
        try
        {
            KvReply? reply = await policy
                .Run(call, (open, token) => RunAttempt(open, incarnation, token))
                .ConfigureAwait(false);
            if (IsAlive(incarnation))
            {
                wait.End(reply is null ? OpenWait.NoReply : reply.AttemptError);
                _onCallEnded(call, reply);
            }
        }
#pragma warning disable CA1031 // The task is not awaited, so an uncaught exception would go unnoticed.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            _context.World.Loop.Fail(exception);
        }
    }

    private async ValueTask<Outcome<KvReply?>> RunAttempt(Call call, int incarnation, CancellationToken token)
    {
        if (!IsAlive(incarnation) || call.Job.IsAbandoned || call is { CanRetry: false, WasAttempted: true })
        {
            return Outcome.FromException<KvReply?>(new OperationCanceledException("nobody waits any more"));
        }

        ConnectionPool? pool = PoolOf(call);
        if (pool is not null && !await pool.Acquire(call.Request.Waits, token).ConfigureAwait(false))
        {
            return token.IsCancellationRequested
                ? Outcome.FromException<KvReply?>(new OperationCanceledException(token))
                : Outcome.FromResult<KvReply?>(ConnectionPool.RefusalOf(call.Request, _context.ServiceName));
        }

        IDependency dependency = _dependencies[call.Dependency];
        var completion = new TaskCompletionSource<Outcome<KvReply?>>();
        call.Join(_sessions[call.Dependency]);
        bool isHedge = call.WasAttempted && dependency.AttemptFor(call.Job) is not null;
        Attempt attempt = dependency.Begin(call.ForAttempt(_context.World.Network, isHedge));
        attempt.Completion = completion;
        attempt.ReleaseConnection = pool?.UseFor(call);
        using CancellationTokenRegistration registration = token.Register(() =>
        {
            if (ReferenceEquals(attempt.Completion, completion))
            {
                attempt.MarkUnanswered();
                dependency.Abandon(attempt);
                attempt.TakeConnection()?.Invoke();
                completion.SetResult(Outcome.FromException<KvReply?>(new OperationCanceledException(token)));
            }
            else if (call.Work is not null && !completion.Task.IsCompleted)
            {
                // The store finishes its work on the connection, but the policy does not wait for it.
                call.Job.MayHaveTakenEffect |= !KvFunctions.IsRead(call.Request.Function);
                completion.SetResult(Outcome.FromException<KvReply?>(new OperationCanceledException(token)));
            }
        });
        return await completion.Task.ConfigureAwait(false);
    }

    private bool IsAlive(int incarnation) =>
        _context.Self.Incarnation == incarnation && _context.Self.IsAlive;

    /// <summary>Ends an attempt and passes its reply to the policy or the caller.</summary>
    private void CompleteAttempt(IDependency dependency, Attempt attempt, KvReply? reply)
    {
        Call call = attempt.Call!;
        TaskCompletionSource<Outcome<KvReply?>>? completion = attempt.Completion;
        call.Job.UnknownReply = reply?.Status == KvStatus.Unknown ? reply : null;
        reply = attempt.ResultOf(_sessions[call.Dependency]?.Capture(reply) ?? reply);
        if (reply is null)
        {
            attempt.MarkUnanswered();
        }

        SimDuration? sinceDuplicate = _context.World.Loop.Now - _context.Self.LastDuplicatedAt;
        attempt.MarkIfDuplicated(reply, sinceDuplicate, _options.CallTimeout);
        (call.IsAudited ? _writes[call.Dependency] : null)?.Completed(call.Request, reply);
        if (call.Work is not null && reply is { Status: KvStatus.Done })
        {
            DeliverAfterWork(attempt, reply);
            dependency.Free(attempt);
            return;
        }

        dependency.Free(attempt);
        attempt.TakeConnection()?.Invoke();
        Deliver(call, completion, reply);
    }

    /// <summary>Takes over the connection of an attempt, and keeps it until the store's work is done.</summary>
    private void DeliverAfterWork(Attempt attempt, KvReply reply)
    {
        (Call call, var completion, Action? release) = (
            attempt.Call!,
            attempt.Completion,
            attempt.TakeConnection()
        );
        void End(KvReply? result)
        {
            call.Job.MayHaveTakenEffect |= result is null && !KvFunctions.IsRead(call.Request.Function);
            release?.Invoke();
            Deliver(call, completion, result);
        }

        call.Work!.Perform(reply, attempt.TimeRemaining(_context.Line.Monotonic), End);
    }

    private void Deliver(Call call, TaskCompletionSource<Outcome<KvReply?>>? completion, KvReply? reply)
    {
        if (completion is not null)
        {
            completion.TrySetResult(Outcome.FromResult<KvReply?>(reply));
        }
        else
        {
            _onCallEnded(call, reply);
        }
    }
}
