using Simulation.Components.Calls;
using Simulation.Components.Scrapes;
using Simulation.Components.Spans;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Dependencies;
using Simulation.Services.Handlers;
using Simulation.Services.Jobs;
using Simulation.Services.Mesh.Sidecars;
using Simulation.Services.Options;
using Simulation.Services.Policies;
using Simulation.Services.Routing;
using Simulation.Services.Rpc;
using Simulation.Services.Scaling;
using Simulation.Services.Workers;

namespace Simulation.Services;

/// <summary>
/// A service replica. Each request waits for a worker, is processed and then calls the dependencies. The
/// response is the last dependency's reply, or an unknown outcome if a failed write may have taken effect.
/// </summary>
/// <param name="number">The replica's index.</param>
/// <param name="name">The service's name.</param>
/// <param name="options">The service's options.</param>
/// <param name="called">The components that the service calls.</param>
/// <param name="set">The autoscaler's desired replicas, or null without autoscaling.</param>
internal sealed partial class ServiceReplica(
    int number,
    string name,
    ServiceOptions options,
    CalledComponents called,
    ReplicaSet? set = null
) : Process
{
    private const string AbandonedReason = "nobody waits any more";

    private IRequestWorkers _workers = null!;
    private RequestHandler _handler = null!;
    private BacklogTracker _backlog = null!;
    private CallContext _callContext = null!;
    private CallerDeadlines? _deadlines;
    private ProcessTimer _startupTimer = null!;
    private SpanCollector? _spans;
    private readonly ScrapeMetrics _scrapeMetrics = new(options.Version);
    private bool _isDesired;
    private ModelSlot? _model;
    private RpcServer? _rpcServer;
    private RpcMeters? _rpcMeters;

    /// <inheritdoc/>
    internal override bool NamesTries => true;

    /// <inheritdoc/>
    public override string Describe() => $"{_workers.BusyCount} served, {_workers.QueuedCount} waiting";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _model = ModelSlot.Of(World, Address);
        _model?.OnReplicaStart?.Invoke(IsWarm);
        _workers = RequestWorkersFactory.Create(
            World,
            Address,
            CreateTimer,
            name,
            options,
            Random,
            _model,
            job => _handler.ServiceTimeOf(job),
            job => _handler.OnProcessed(job)
        );
        _spans = SpanCollector.In(World);
        _backlog = new BacklogTracker(Address, options.Batch is null ? options.Workers : 0);
        InFlight = new InFlightRequests(options.Memory, _model, World.Metrics, name);
        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _callContext = MeshState.Intercept(callContext, Address, name);
        if (options.Rpc is { } rpc)
        {
            _rpcMeters = new RpcMeters(World, name);
            _rpcServer = new RpcServer(rpc, _callContext, Random.Split("rpc/server"));
        }

        RpcContext? channels = _rpcMeters is null
            ? null
            : new RpcContext(callContext, OpenConnection, Random.Split("rpc"), _rpcMeters);
        var tools = new ReplicaContext(
            World,
            Address,
            number,
            name,
            callContext,
            Random,
            Announce,
            OpenConnection,
            channels
        );
        _handler = called.CreateHandler(tools, options, Complete);
        _deadlines = options.ObservesDeadlines
            ? new CallerDeadlines(callContext, World.Metrics.Counts(name, "cancelled"), Abandon)
            : null;
        BeginStartup();
    }

    private void BeginStartup()
    {
        _startupTimer = CreateTimer("cold", BecomeReady);
        _isDesired = set?.IsDesired(number) != false;
        long cold = options.ColdStart.Draw(Random) + (options.Batch?.WarmUp ?? SimDuration.Zero).Nanoseconds;
        if (cold > 0 && !IsWarm)
        {
            _startupTimer.Set(new SimDuration(cold));
        }

        if (options.StartupCpu > SimDuration.Zero && !IsWarm)
        {
            _startupWork = new StartupWork(_workers.Cpu!, CreateTimer, options.StartupCpu);
        }

        _load.ReadyAt = Monotonic;
        set?.SetReady(number, isReady: cold <= 0);
        if (options.CrashAfter is { } life)
        {
            _crashTimer = CreateTimer("defect", () => Abort(SimDuration.Zero));
            _crashTimer.Set(life);
        }
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest request:
                HandleRequest(source, request, connection: null);
                break;
            case Inbound inbound:
                OnMessage(inbound.Peer, inbound.Message);
                break;
            case HealthProbe probe:
                new HealthEndpoint(this, options, _workers, _callContext).Handle(source, probe);
                break;
            case ProbeRequest probe:
                HandleProbe(source, probe);
                break;
            case LoadProbe probe:
                ReportLoad(source, probe);
                break;
            case Scrape scrape:
                Send(source, _scrapeMetrics.Collect(scrape, _workers.BusyCount, _workers.QueuedCount));
                break;
            case Cancel cancel:
                Abandon(_deadlines?.TakeAbandoned(cancel));
                _rpcServer?.StopStreams(cancel.Attempt);
                break;
            case HealthAnswer
            or IRoutingUpdate
            or KvReply
            or TransactionReply
            or OutboundReply
            or SidecarReset:
                _handler.Calls.Handle(source, message);
                break;
            default:
                throw new InvariantViolation($"a service received an unexpected message: {message}");
        }
    }

    /// <summary>Handles a refused connection, which fails the call immediately and has no effect.</summary>
    protected override void OnRefused(ProcessRef target, object message)
    {
        if (message is KvRequest request)
        {
            OnMessage(target, KvReply.ConnectionRefused(request));
        }
        else if (message is HealthProbe probe)
        {
            OnMessage(target, new HealthAnswer(probe.Number, IsHealthy: false));
        }
    }

    private void BecomeReady()
    {
        _load.ReadyAt = Monotonic;
        set?.SetReady(number, isReady: true);
    }

    private void HandleRequest(ProcessRef source, KvRequest request, Connection? connection)
    {
        options.Arrivals?.Add();
        var job = new Job(source, _handler.Received(request, Monotonic), Monotonic)
        {
            Connection = connection,
            CallerDeadline = _deadlines is null ? null : Monotonic + request.TimeLeft,
            Span = _spans?.StartServerSpan(Address, request),
            AttemptId = request.Attempt,
        };
        _handler.OnArrived(job);
        if (IsDraining || (_isStopping && connection is not null))
        {
            _rpcServer?.DrainAll();
            Refuse(job, KvReply.Draining);
            return;
        }

        if (!IsOpen)
        {
            string reason = _isStopping ? ServiceErrors.Stopping : ServiceErrors.Starting;
            Refuse(job, reason, FailureKind.ConnectFailure);
            return;
        }

        if ((_rpcServer is not null && _deadlines!.IsLate(job)) || !TryAllocate(job))
        {
            return;
        }

        _deadlines?.Begin(job);
        int queued = _workers.QueuedCount;
        bool isAccepted = _workers.TryEnter(job, out bool hasShed, out Job? shed);
        if (_backlog.OnArrival(queued, isServed: isAccepted && _workers.QueuedCount == 0) is { } backlog)
        {
            bool holdsWorkers = options.WhileWaiting == WaitingWorkers.Held;
            backlog = holdsWorkers ? _handler.Calls.Open.WithBlocker(backlog) : backlog;
            job.QueueWait = request.Waits.BeginQueue(Address, backlog);
        }

        if (!isAccepted)
        {
            InFlight.Release();
            Refuse(job, "the service is overloaded");
        }

        if (hasShed)
        {
            InFlight.Release();
            Refuse(shed!, "the service sheds load");
        }
    }

    /// <summary>Allocates a request's memory, or rejects it or crashes the replica and returns false.</summary>
    private bool TryAllocate(Job job)
    {
        AllocationResult allocation = InFlight.Allocate();
        if (allocation == AllocationResult.TurnedAway)
        {
            Refuse(job, "the service is out of memory");
        }
        else if (allocation == AllocationResult.Fatal)
        {
            Announce(Service.OutOfMemory, $"{InFlight.Count} requests in hand");
            Abort(options.Memory!.RestartAfter);
        }

        return allocation == AllocationResult.Taken;
    }

    private void Refuse(Job job, string reason, FailureKind failure = FailureKind.Unavailable)
    {
        _deadlines?.End(job);
        job.Span?.Close("refused: " + reason);
        Reply(job, KvReply.To(job.Request, KvStatus.Refused, reason, failure));
    }

    /// <summary>Handles a request whose caller has abandoned it.</summary>
    private void Abandon(Job? job)
    {
        if (job is null)
        {
            return;
        }

        if (_workers.Withdraw(job))
        {
            InFlight.Release();
            job.Span?.Close(AbandonedReason);
        }
        else if (options.PropagatesDeadlines)
        {
            job.IsAbandoned = true;
            job.FailureReason = AbandonedReason;
            _handler.CancelCalls(job);
        }
        else
        {
            job.IsWasted = true;
        }
    }

    /// <summary>Completes a request after its calls have ended, and responds unless it was abandoned.</summary>
    private void Complete(Job job)
    {
        InFlight.Release();
        _workers.Release(job);
        _deadlines?.End(job);
        job.Span?.Close(job.IsAbandoned ? AbandonedReason : job.FailureReason ?? "ok");
        if (!job.IsAbandoned && job.QueueWait.Request.HasEnded)
        {
            MechanismLog
                .Record(Address, "expired-work", Symptoms.SingleFailures)
                ?.Text = "a worker finished a queued request after its client had given up";
        }

        if (job.IsAbandoned || job.IsWasted)
        {
            _rpcMeters?.Wasted.Add(job.IsWasted ? 1 : 0);
            return;
        }

        _handler.LatencyOf(job).Record(Monotonic - job.ArrivedAt);
        Reply(job, job.BuildReply());
    }
}
