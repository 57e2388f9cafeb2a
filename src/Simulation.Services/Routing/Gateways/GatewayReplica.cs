using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Spans;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Services.Dependencies;
using Simulation.Services.Jobs;
using Simulation.Services.Mesh.Sidecars;
using Simulation.Services.Options;

namespace Simulation.Services.Routing.Gateways;

/// <summary>
/// A gateway replica, which checks each request, calls its backends and combines their responses.
/// </summary>
/// <param name="number">The replica's index.</param>
/// <param name="name">The gateway's name.</param>
/// <param name="options">The gateway's options.</param>
/// <param name="backends">The backends in route order.</param>
/// <param name="find">Returns a component by name.</param>
internal sealed class GatewayReplica(
    int number,
    string name,
    GatewayOptions options,
    IReadOnlyList<Component> backends,
    Func<string, Component> find
) : Process
{
    private readonly Dictionary<(GatewayRoute, string, RequestConsistency?), GatewayRequest> _inFlightReads =
    [];
    private readonly Dictionary<GatewayRoute, AdmissionControl> _admissionByRoute = [];
    private GatewayMeters _meters = null!;
    private CallContext _callContext = null!;
    private ServiceCalls _calls = null!;
    private GatewayChecks _checks = null!;
    private SpanCollector? _spans;
    private int _inFlightCount;

    /// <inheritdoc/>
    internal override bool NamesTries => true;

    /// <inheritdoc/>
    public override string Describe() => $"{_inFlightCount} open";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _spans = SpanCollector.In(World);
        _meters = new GatewayMeters(World, name);
        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _callContext = MeshState.Intercept(callContext, Address, name);
        var tools = new ReplicaContext(World, Address, number, name, callContext, Random, Announce, target =>
            Connect(target)
        );
        _calls = new ServiceCalls(
            tools,
            new ServiceOptions
            {
                Calls = options.Backends,
                CallTimeout = options.Timeout,
                Balance = options.Balance,
                ForwardSessionTokens = true,
            },
            backends,
            OnCallEnded
        );
        _checks = new GatewayChecks(tools, options, find, _meters, Forward, Refuse);
        if (options.Shed is { } shed)
        {
            foreach (GatewayRoute route in options.Routes)
            {
                _admissionByRoute[route] = new AdmissionControl(shed, Random.Split($"shed/{route.Keys}"));
            }
        }
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest request:
                HandleRequest(source, request);
                break;
            case Inbound inbound:
                OnMessage(inbound.Peer, inbound.Message);
                break;
            case HealthProbe probe:
                _callContext.Send(
                    source,
                    new HealthAnswer(probe.Number, IsHealthy: !Address.Node.IsDraining)
                );
                break;
            case KvReply reply when _checks.TryHandle(source, reply):
            case IRoutingUpdate directions when _checks.TryHandle(source, directions):
            case Cancel:
                break;
            default:
                _calls.Handle(source, message);
                break;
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

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection) => _calls.TryHandleConnected(connection);

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message) =>
        _calls.Handle(connection, message);

    /// <inheritdoc/>
    protected override void OnReset(Connection connection) => _calls.TryReset(connection);

    private void HandleRequest(ProcessRef source, KvRequest request)
    {
        var job = new Job(source, request.WithoutDeadline(), Monotonic)
        {
            Span = _spans?.StartServerSpan(Address, request),
        };
        _inFlightCount++;
        _meters.Requests.Add();
        if (Address.Node.IsDraining)
        {
            Refuse(job, KvReply.Draining, FailureKind.Unavailable);
        }
        else if (options.Routes.FirstOrDefault(route => route.Matches(request.Key)) is not { } route)
        {
            Refuse(job, $"no route takes '{request.Key}'", FailureKind.NotFound);
        }
        else if (route.Together.Count > 0 && !KvFunctions.IsRead(request.Function))
        {
            Refuse(job, "this route only reads", FailureKind.NotFound);
        }
        else
        {
            _checks.Begin(new GatewayRequest(job, route));
        }
    }

    /// <summary>Sends an accepted request to its backends, unless it is coalesced or shed.</summary>
    private void Forward(GatewayRequest routed)
    {
        Job job = routed.Job;
        (GatewayRoute, string, RequestConsistency?) read = (
            routed.Route,
            job.Request.Key,
            job.Request.Consistency
        );
        bool isShared = options.Coalesce && job.Request.Function == KvFunction.Read;
        if (isShared && _inFlightReads.TryGetValue(read, out GatewayRequest? open))
        {
            _meters.Coalesced.Add();
            open.CoalescedReads.Add(job);
            job.Request.Waits.BeginCall(
                Address,
                backends[IndexOf(routed.Route.To)].StoreFor(job.Request.Key).Replicas[0]
            );
            return;
        }

        if (
            _admissionByRoute.TryGetValue(routed.Route, out AdmissionControl? admission)
            && !admission.ShouldAdmit(Monotonic)
        )
        {
            _meters.Shed.Add();
            Refuse(job, "the gateway sheds load", FailureKind.Unavailable);
            return;
        }

        if (isShared)
        {
            _inFlightReads.Add(read, routed);
        }

        // Set the count first, so that a call that ends synchronously does not trigger the response.
        job.Owner = routed;
        job.PendingCallCount = routed.Route.AllBackends.Count;
        foreach (string backend in routed.Route.AllBackends)
        {
            bool isAnswer = ReferenceEquals(backend, routed.Route.To);
            _calls.Begin(new Call(job, IndexOf(backend), job.Request, replicaIndex: null, isAnswer));
        }
    }

    private int IndexOf(string backend)
    {
        int index = 0;
        while (!string.Equals(backends[index].Name, backend, StringComparison.Ordinal))
        {
            index++;
        }

        return index;
    }

    /// <summary>Handles a backend's reply, which is null if the outcome is unknown.</summary>
    private void OnCallEnded(Call call, KvReply? reply)
    {
        Job job = call.Job;
        if (reply is null or { Status: KvStatus.Refused })
        {
            string backendName = backends[call.Dependency].Name;
            job.FailedIn ??= reply?.FailedIn ?? backendName;
            job.FailureReason ??= call.ReasonForScript(reply);
            job.FailureReason ??= reply?.Reason is { } reason
                ? $"{backendName}: {reason}"
                : $"{backendName} did not answer";
            job.Failure = reply?.Failure switch
            {
                null => FailureKind.GatewayTimeout,
                FailureKind.ConnectFailure => FailureKind.Unavailable,
                { } failure => failure,
            };
        }
        else if (call.ProvidesResponse)
        {
            job.Reply = reply;
        }

        job.PendingCallCount--;
        if (job.PendingCallCount == 0)
        {
            Reply((GatewayRequest)job.Owner!);
        }
    }

    private void Reply(GatewayRequest routed)
    {
        Job first = routed.Job;
        if (_admissionByRoute.TryGetValue(routed.Route, out AdmissionControl? admission))
        {
            admission.RecordOutcome(Monotonic, first.FailureReason is null);
        }

        (GatewayRoute, string, RequestConsistency?) read = (
            routed.Route,
            first.Request.Key,
            first.Request.Consistency
        );
        if (ReferenceEquals(_inFlightReads.GetValueOrDefault(read), routed))
        {
            _inFlightReads.Remove(read);
        }

        KvReply reply = first.BuildReply();
        Reply(first, reply);
        foreach (Job job in routed.CoalescedReads)
        {
            Reply(
                job,
                reply with
                {
                    Operation = job.Request.Operation,
                    Client = job.Request.Client,
                    TryId = job.Request.TryId,
                }
            );
        }
    }

    private void Refuse(Job job, string reason, FailureKind failure) =>
        Reply(job, KvReply.To(job.Request, KvStatus.Refused, reason, failure));

    private void Reply(Job job, KvReply reply)
    {
        _inFlightCount--;
        _meters.Latency.Record(Monotonic - job.ArrivedAt);
        job.Span?.Close(reply.Reason ?? "ok");
        _callContext.Send(job.Source, reply);
    }
}
