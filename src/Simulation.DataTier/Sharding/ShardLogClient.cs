using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// Runs the map controller's requests on the shards' replicated logs, one at a time, retrying each until it
/// succeeds.
/// </summary>
internal sealed class ShardLogClient
{
    /// <summary>The controller's client id. Workload clients have non-negative ids.</summary>
    private const int KeeperClientId = -1;

    private readonly SimDuration _timeout;
    private readonly ShardCallers _callers;
    private readonly CallIdAllocator _callIds;
    private KvCaller? _activeCaller;
    private Action<Value> _onResult = _ => { };
    private int _shard;

    public ShardLogClient(IProcessContext context, ShardedStore store)
    {
        _callIds = CallIdAllocator.Of(context.World);
        _callers = new ShardCallers(
            new CallContext(context.Send, context.CreateTimer, context.Address),
            shard => [.. store.Groups[shard].Replicas],
            store.Plan,
            OnCallEnded
        );
        _timeout = store.Plan.QueryTimeout;
    }

    /// <summary>The replica that sent the latest reply, or null before the first.</summary>
    public ProcessRef? Responder { get; private set; }

    /// <summary>Runs a function on a shard's state machine.</summary>
    /// <param name="function">The function to run.</param>
    /// <param name="argument">The function's argument.</param>
    /// <param name="sequence">An increasing number. A retry reuses it and is deduplicated.</param>
    /// <param name="onResult">Receives the result.</param>
    public void Call(int shard, StateFunction function, Value argument, long sequence, Action<Value> onResult)
    {
        _shard = shard;
        _onResult = onResult;
        _activeCaller = _callers.GetCaller(shard);
        _activeCaller.Begin(
            function.CreateRequest(_callIds.Next(), KeeperClientId, sequence, "", argument),
            _timeout,
            null
        );
    }

    /// <summary>Discards the cached replica addresses after replicas have moved.</summary>
    public void ResetRoutes() => _callers.Reset();

    /// <summary>Handles a replica's reply.</summary>
    public void OnReply(ProcessRef source, KvReply reply)
    {
        if (_activeCaller?.IsOpen(reply.Operation) == true)
        {
            Responder = source;
            _activeCaller.TryHandle(source, reply);
        }
    }

    private void OnCallEnded(KvCallResult end)
    {
        if (end.Reply is { Status: KvStatus.Done } reply)
        {
            _onResult(reply.Result);
        }
        else
        {
            KvRequest request = end.Request;
            Call(_shard, request.OfState!, request.Argument, request.Sequence, _onResult);
        }
    }
}
