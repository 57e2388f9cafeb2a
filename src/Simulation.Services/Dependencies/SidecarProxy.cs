using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Spans;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Services.Jobs;
using Simulation.Services.Mesh.Sidecars;
using Simulation.Services.Options;
using Simulation.Services.Routing;

namespace Simulation.Services.Dependencies;

/// <summary>
/// A replica's sidecar proxy. It applies the mesh rules to outgoing calls and forwards incoming calls to the
/// replica. Its configuration, certificate, ejections and budgets are lost when it stops.
/// </summary>
/// <param name="replica">The replica that it serves.</param>
/// <param name="options">The options of the replica's service.</param>
/// <param name="components">The replica's dependencies in configured order.</param>
internal sealed class SidecarProxy(
    MeshState mesh,
    ReplicaContext replica,
    ServiceOptions options,
    IReadOnlyList<Component> components
) : Process
{
    private readonly SidecarSlot _slot = mesh.SidecarOf(replica.Self)!;
    private readonly Dictionary<int, Attempt> _pendingAttempts = [];

    /// <summary>The client for each dependency, or null for one outside the mesh.</summary>
    private IDependency?[] _upstreams = [];
    private MeshRules _meshRules = null!;
    private SpanCollector? _spans;

    /// <inheritdoc/>
    internal override bool NamesTries => true;

    /// <inheritdoc/>
    public override string Describe() =>
        $"{_pendingAttempts.Count} calls open, rules {_meshRules.Config?.Number ?? 0}";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        // The rules address replicas, but messages are delivered to their proxies.
        var callContext = new CallContext(
            (target, message) => Send(mesh.SidecarOf(target)!.Proxy, message),
            CreateTimer,
            Address
        )
        {
            Hop = target => mesh.SidecarOf(target)!.Proxy,
        };
        _spans = SpanCollector.In(World);
        _meshRules = new MeshRules(
            mesh,
            new MeshCaller(
                World,
                replica.Self,
                replica.Number,
                callContext,
                target => Connect(target),
                Random
            )
        );
        var caller = new DependencyFactory(
            World,
            replica.ServiceName,
            options,
            replica.Self,
            replica.Number,
            Random,
            OnTimedOut
        );
        CountSeries attempts = World.Metrics.Counts(replica.ServiceName, "attempts");
        _upstreams =
        [
            .. components.Select(component =>
                _meshRules.TargetFor(component.Name) is { } rules
                    ? caller.Create(component, callContext, attempts, Announce, rpc: null, rules)
                    : null
            ),
        ];
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case OutboundCall call:
                BeginCall(call);
                break;
            case Cancel cancel when ReferenceEquals(source, replica.Self):
                if (_pendingAttempts.Remove(cancel.Attempt, out Attempt? cancelled))
                {
                    cancelled.Call!.Job.Span?.Close("given up");
                    _upstreams[cancelled.Call.Dependency]!.Abandon(cancelled);
                }

                break;
            case Inbound answer:
                Send(answer.Peer, answer.Message);
                break;
            case KvReply or HealthAnswer:
                OnUpstreamReply(mesh.SidecarOf(source)!.Replica, message);
                break;
            case SidecarReset:
                OnPeerReset(mesh.SidecarOf(source)!.Replica);
                break;
            default:
                _slot.Accept(source);
                _slot.SendToReplica(new Inbound(source, message));
                break;
        }
    }

    /// <summary>Handles a refused connection. The attempt had no effect and may be retried.</summary>
    protected override void OnRefused(ProcessRef target, object message)
    {
        if (message is KvRequest request)
        {
            OnMessage(target, ConnectionRefused(request));
        }
        else if (message is Inbound { Message: KvRequest passed } inbound)
        {
            Send(inbound.Peer, ConnectionRefused(passed));
        }
    }

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection) => _meshRules.OnConnected();

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message)
    {
        if (_meshRules.Apply(message) is { } config)
        {
            Array.ForEach(_upstreams, upstream => upstream?.TryHandle(connection.Remote, config));
        }
    }

    /// <inheritdoc/>
    protected override void OnReset(Connection connection) => _meshRules.Reset();

    private void OnTimedOut(Attempt attempt) =>
        EndCall(
            attempt,
            KvReply.To(
                attempt.Request!,
                attempt.DefiniteFailureReason is null ? KvStatus.Unknown : KvStatus.Refused,
                attempt.DefiniteFailureReason ?? "timed out",
                FailureKind.Unavailable
            )
        );

    private static KvReply ConnectionRefused(KvRequest request) =>
        KvReply.To(request, KvStatus.Refused, "connection refused", FailureKind.ConnectFailure);

    private void BeginCall(OutboundCall call)
    {
        var job = new Job(replica.Self, call.Request, Monotonic)
        {
            AttemptId = call.Number,
            Span = _spans?.StartServerSpan(Address, call.Request),
        };
        IDependency upstream = _upstreams[call.Dependency]!;
        _pendingAttempts.Add(
            call.Number,
            upstream.Begin(
                new Call(job, call.Dependency, call.Request, replicaIndex: null, providesResponse: true)
                {
                    Timeout = call.Timeout,
                }
            )
        );
    }

    private void OnUpstreamReply(ProcessRef source, object message)
    {
        foreach (IDependency? upstream in _upstreams)
        {
            if (message is HealthAnswer answer)
            {
                upstream?.TryHandle(source, answer);
            }
            else if (upstream?.HandleReply(source, (KvReply)message) is { } ended)
            {
                EndCall(ended, (KvReply)message);
                return;
            }
        }
    }

    /// <summary>Fails the tries at a replica whose proxy crashed. They may have taken effect.</summary>
    private void OnPeerReset(ProcessRef other)
    {
        KvRequest[] lost =
        [
            .. _pendingAttempts
                .OrderByDescending(pair => pair.Key)
                .Select(pair => pair.Value)
                .Where(attempt => attempt.IsAwaiting(other))
                .Select(attempt => attempt.Request!),
        ];
        foreach (KvRequest request in lost)
        {
            OnUpstreamReply(
                other,
                KvReply.To(request, KvStatus.Unknown, "connection reset", FailureKind.Reset)
            );
        }
    }

    private void EndCall(Attempt attempt, KvReply reply)
    {
        Call call = attempt.Call!;
        int number = call.Job.AttemptId!.Value;
        reply = attempt.ResultOf(reply) ?? KvReply.To(call.Request, KvStatus.Unknown, reply.Reason);
        _pendingAttempts.Remove(number);
        _upstreams[call.Dependency]!.Free(attempt);
        call.Job.Span?.Close(reply.Reason ?? "ok");
        _slot.SendToReplica(new OutboundReply(number, reply));
    }
}
