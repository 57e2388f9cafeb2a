using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Sharding;

/// <summary>
/// What the keeper of a map asks of the logs of the shards: one question at a time, until it is answered.
/// </summary>
internal sealed class LogCalls
{
    /// <summary>The keeper's number as a client of the shards; those of workloads are not negative.</summary>
    private const int KeeperClient = -1;

    private static readonly SimDuration Limit = 30.Seconds;

    private readonly ShardCallers _callers;
    private readonly CallNumbers _numbers;
    private KvCaller? _calling;
    private Action<Value> _answered = _ => { };
    private int _shard;

    /// <summary>Begins without a question.</summary>
    /// <param name="context">The keeper.</param>
    /// <param name="store">The shards.</param>
    public LogCalls(IProcessContext context, ShardedStore store)
    {
        _numbers = CallNumbers.Of(context.World);
        _callers = new ShardCallers(
            new CallLine(context.Send, name => context.CreateTimer(name, OnTimer), context.Address),
            shard => [.. store.Groups[shard].Replicas],
            store.Plan.RepeatAfter
        );
    }

    /// <summary>Asks a shard's log.</summary>
    /// <param name="shard">Which shard.</param>
    /// <param name="function">What.</param>
    /// <param name="argument">About what.</param>
    /// <param name="sequence">The same for a repeated question, which then changes nothing; grows.</param>
    /// <param name="answered">Gets the answer.</param>
    public void Ask(int shard, StateFunction function, Value argument, long sequence, Action<Value> answered)
    {
        _shard = shard;
        _answered = answered;
        _calling = _callers.Of(shard);
        _calling.Begin(function.Ask(_numbers.Next(), KeeperClient, sequence, "", argument), Limit, null);
    }

    /// <summary>Replicas have moved: they are looked up anew.</summary>
    public void Renew() => _callers.Renew();

    /// <summary>A replica has answered.</summary>
    public void Take(ProcessRef source, KvReply reply)
    {
        if (_calling is not null && _calling.TryTake(source, reply, out KvCallEnd end))
        {
            End(end);
        }
    }

    private void OnTimer(ProcessTimer timer)
    {
        if (_callers.OwnerOf(timer)!.TryExpire(timer, out KvCallEnd end))
        {
            End(end);
        }
    }

    private void End(in KvCallEnd end)
    {
        if (end.Reply is { Status: KvStatus.Done } reply)
        {
            _answered(reply.Result);
        }
        else
        {
            KvRequest asked = end.Request;
            Ask(_shard, asked.OfState!, asked.Argument, asked.Sequence, _answered);
        }
    }
}
