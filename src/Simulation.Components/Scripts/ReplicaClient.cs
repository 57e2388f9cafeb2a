using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Components.Scripts;

/// <summary>A script's call of a method on one replica.</summary>
/// <param name="Id">The id of the call, or 0 if the caller wants no reply.</param>
internal sealed record ReplicaRequest(
    int Id,
    [property: WrittenAs(nameof(ReplicaRequest.Text))] string Method
) : ISized
{
    public long PayloadBytes => Payload.Of(Method, Arguments);

    internal required Value Arguments { get; init; }

    internal required ActorOrigin Origin { get; init; }

    /// <inheritdoc cref="ScriptCall.Token"/>
    internal required object Token { get; init; }

    internal string Text => ScriptCallText.Describe(Method, Arguments);
}

/// <summary>The outcome of a <see cref="ReplicaRequest"/>.</summary>
internal sealed record ReplicaReply(int Id, [property: WrittenAs(nameof(ReplicaReply.Text))] KvReply Result)
    : ISized
{
    public long PayloadBytes => Result.PayloadBytes;

    internal string Text => Result.AttemptError ?? ScriptCallText.Describe(Result.Result);
}

/// <summary>Sends the calls of one process to single replicas. It never resends or redirects a call.</summary>
internal sealed class ReplicaClient : IComponentClient
{
    private readonly Dictionary<int, (Action<KvReply> OnReply, ProcessTimer Timer)> _open = [];
    private readonly ClientContext _context;
    private readonly CallIdAllocator _ids;
    private readonly TimerPool<ReplicaRequest> _timers;

    public ReplicaClient(ProcessRef caller)
    {
        _context = new ClientContext(caller, _ => { });
        _context.Attach(this, "");
        (_ids, _timers) = (CallIdAllocator.Of(caller.World), new(_context.Calls, "call", TimeOut));
    }

    /// <summary>Sends a call. A one-way call succeeds at once.</summary>
    public void Send(ScriptTask task, ScriptCall call, SimDuration timeout, Action<KvReply> onReply)
    {
        var request = new ReplicaRequest(call.IsOneWay ? 0 : _ids.Next(), call.Key)
        {
            Arguments = call.Argument,
            Origin = task.Origin,
            Token = call.Token,
        };
        _context.Send(call.Replica!, call.IsAdmin ? new AdminRequest(request.Id, call.Key) : request);
        if (call.IsOneWay)
        {
            onReply(KvReply.Done(0));
        }
        else
        {
            _open.Add(request.Id, (onReply, _timers.Start(request, timeout)));
        }
    }

    public bool TryHandle(ProcessRef source, object message)
    {
        if (message is ReplicaReply(int id, KvReply reply))
        {
            End(id, reply.Status == KvStatus.Redirect ? KvReply.Refused(id, "redirected") : reply);
        }

        return message is ReplicaReply;
    }

    public bool TryHandleRefusal(ProcessRef target, object message)
    {
        if (((message as ReplicaRequest)?.Id ?? (message as AdminRequest)?.Id) is not { } id)
        {
            return false;
        }

        End(id, KvReply.Refused(id, "connection refused"));
        return true;
    }

    private void TimeOut(ReplicaRequest request)
    {
        if (_open.Remove(request.Id, out var open))
        {
            open.OnReply(KvReply.Unknown(request.Id, "timeout"));
        }
    }

    void IComponentClient.Begin(KvRequest request, SimDuration timeout, object? state) =>
        throw new InvariantViolation("a call to one replica names a method");

    void IComponentClient.Cancel(int operation) { }

    private void End(int id, KvReply reply)
    {
        if (_open.Remove(id, out var open))
        {
            _timers.Stop(open.Timer);
            open.OnReply(reply);
        }
    }
}
