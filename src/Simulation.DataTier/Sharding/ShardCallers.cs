using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>The per-shard clients of a process that calls several shards.</summary>
/// <param name="callContext">Sends messages and creates timers.</param>
/// <param name="serversOf">Returns a shard's servers, nearest first.</param>
/// <param name="plan">The store's timeouts.</param>
/// <param name="onEnded">Receives the result of each call.</param>
internal sealed class ShardCallers(
    CallContext callContext,
    Func<int, ProcessRef[]> serversOf,
    ShardedStorePlan plan,
    Action<KvCallResult> onEnded
)
{
    private readonly List<PeerCaller?> _callers = [];

    /// <summary>Returns a shard's client, creating it on first use.</summary>
    public PeerCaller GetCaller(int shard)
    {
        while (_callers.Count <= shard)
        {
            _callers.Add(null);
        }

        return _callers[shard] ??= new(callContext, serversOf(shard), plan.ResendAfter, onEnded)
        {
            OutageTimeout = plan.FailoverWait,
        };
    }

    /// <summary>
    /// Discards the cached clients after shards have moved. In-flight calls keep their old targets.
    /// </summary>
    public void Reset() => _callers.Clear();
}
