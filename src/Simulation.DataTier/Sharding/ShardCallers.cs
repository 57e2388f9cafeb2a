using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>The per-shard clients of a process that calls several shards.</summary>
/// <param name="callContext">Sends messages and creates timers.</param>
/// <param name="serversOf">Returns a shard's servers, nearest first.</param>
/// <param name="plan">The store's timeouts.</param>
internal sealed class ShardCallers(
    CallContext callContext,
    Func<int, ProcessRef[]> serversOf,
    ShardedStorePlan plan
)
{
    private readonly List<KvCaller?> _callers = [];
    private readonly Dictionary<ProcessTimer, KvCaller> _callerByTimer = [];

    /// <summary>Returns a shard's client, creating it on first use.</summary>
    public KvCaller GetCaller(int shard)
    {
        while (_callers.Count <= shard)
        {
            _callers.Add(null);
        }

        return _callers[shard] ??= Create(shard);
    }

    /// <summary>Returns the client that owns a timer, or null if none does.</summary>
    public KvCaller? OwnerOf(ProcessTimer timer) => _callerByTimer.GetValueOrDefault(timer);

    /// <summary>
    /// Discards the cached clients after shards have moved. In-flight calls keep their old targets.
    /// </summary>
    public void Reset() => _callers.Clear();

    private KvCaller Create(int shard)
    {
        KvCaller caller = null!;
        CallContext own = callContext with
        {
            CreateTimer = name =>
            {
                ProcessTimer timer = callContext.CreateTimer(name);
                _callerByTimer.Add(timer, caller);
                return timer;
            },
        };
        return caller = new KvCaller(own, serversOf(shard), plan.ResendAfter)
        {
            OutageTimeout = plan.FailoverWait,
        };
    }
}
