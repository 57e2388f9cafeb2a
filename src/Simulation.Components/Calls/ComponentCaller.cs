using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// Calls any component on behalf of a process that forwards or resends requests, and records the writes in the
/// ledger. A key-value target gets the request's own ids and deduplicates it. Any other target gets a new operation
/// id for each call, so a resent write can apply twice unless it is idempotent.
/// </summary>
internal sealed class ComponentCaller
{
    private readonly Dictionary<int, ForwardedCall> _callsByOperation = [];
    private readonly Action<CallResult> _onCompleted;
    private readonly ClientContext _context;
    private readonly IComponentClient _client;
    private readonly bool _isKeyValue;
    private readonly Component _target;
    private readonly DriverSession? _session;

    /// <summary>Creates the client of one target.</summary>
    /// <param name="target">The component to call.</param>
    /// <param name="callContext">The calling process.</param>
    /// <param name="random">The stream from which the client's own streams are split.</param>
    /// <param name="onCompleted">Receives each result, with the request that was passed in.</param>
    public ComponentCaller(
        Component target,
        CallContext callContext,
        RandomStream random,
        Action<CallResult> onCompleted
    )
    {
        _onCompleted = onCompleted;
        _isKeyValue = target.IsKeyValue;
        _target = target;
        _session = DriverSession.For(target);
        _context = new ClientContext(callContext.Address, OnCompleted)
        {
            Random = _isKeyValue ? random : random.Split($"client/{target.Name}"),
            Hosts = callContext.Hosts,
        };
        _client = target.CreateClient(_context);
    }

    /// <summary>The recorder of writes, or null to record nothing.</summary>
    public WriteRecorder? Writes { get; init; }

    /// <summary>Returns whether a call with this operation id is open.</summary>
    public bool IsOpen(int operation) => _callsByOperation.ContainsKey(operation);

    /// <summary>Records that a request waits for the target behind the call of another request.</summary>
    public void RecordWait(RequestWaits waits, string key)
    {
        if (_target.StoreFor(key).Replicas is [var callee, ..])
        {
            waits.BeginCall(_context.Address, callee);
        }
    }

    /// <summary>Starts a call for a request that the process received from its own caller.</summary>
    public void Forward(KvRequest request, SimDuration timeout, object? state) =>
        Begin(request.Parent is null ? request : request with { Parent = null }, timeout, state);

    /// <summary>Starts a call.</summary>
    /// <param name="request">The request. Its operation id must not be open.</param>
    /// <param name="timeout">The timeout for all attempts together.</param>
    /// <param name="state">A value to return with the result.</param>
    /// <param name="writes">The recorder to use instead of <see cref="Writes"/>, or null.</param>
    public void Begin(KvRequest request, SimDuration timeout, object? state, WriteRecorder? writes = null)
    {
        var call = new ForwardedCall(request, state, writes ?? Writes);
        _callsByOperation.Add(request.Operation, call);
        KvRequest sent = _isKeyValue
            ? request
            : _context.Forward(request) with
            {
                Parent = request.Parent ?? request.Operation,
            };
        call.Writes?.Sent(sent);
        _client.Begin(_session?.Attach(sent) ?? sent, timeout, call);
    }

    private void OnCompleted(CallResult result)
    {
        var call = (ForwardedCall)result.State!;
        _callsByOperation.Remove(call.Request.Operation);
        call.Writes?.Completed(result.Request, result.Reply);
        KvReply reply = _isKeyValue ? result.Reply : result.Reply.For(call.Request);
        _onCompleted(new CallResult(call.Request, _session?.Capture(reply) ?? reply, call.State));
    }

    private sealed record ForwardedCall(KvRequest Request, object? State, WriteRecorder? Writes);
}
