using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Sharding;

/// <summary>Who has a server ask other shards, and is not a client.</summary>
internal interface IShardAsker
{
    /// <summary>A shard has answered.</summary>
    /// <param name="reply">The answer; null when there will be none.</param>
    void OnAnswer(KvReply? reply);

    /// <summary>The shard has not what was asked for any more, or not yet; false to have the request follow.</summary>
    bool OnMoved(KvRequest request);
}

/// <summary>What a server asks the servers of other shards, for its clients and for itself.</summary>
internal sealed class PassedRequests
{
    /// <summary>How long one may take.</summary>
    public static readonly SimDuration Limit = 5.Seconds;

    private const int HopsMax = 8;

    private readonly IProcessContext _context;
    private readonly Dictionary<int, Passed> _open = [];
    private readonly ShardCallers _callers;

    /// <summary>Begins without any.</summary>
    /// <param name="context">The server.</param>
    /// <param name="store">The shards.</param>
    /// <param name="view">Says where they are.</param>
    public PassedRequests(IProcessContext context, ShardedStore store, MapView view)
    {
        _context = context;
        _callers = new ShardCallers(
            new CallLine(context.Send, name => context.CreateTimer(name, OnTimer), context.Address),
            shard =>
                CandidateOrder.ByNearness(
                    context.Address.Node.Place,
                    context.Address.Index,
                    store.ServersOf(view.Map!, shard)
                ),
            store.Plan.RepeatAfter
        );
    }

    /// <summary>How many wait for an answer.</summary>
    public int Count => _open.Count;

    /// <summary>Whether a request waits for an answer.</summary>
    public bool Has(int operation) => _open.ContainsKey(operation);

    /// <summary>Replicas have moved: new requests go to their new servers.</summary>
    public void Renew() => _callers.Renew();

    /// <summary>Passes a client's request on; one that asks once more waits for the same answer.</summary>
    public void Pass(ProcessRef client, KvRequest request, int shard)
    {
        if (!Has(request.Operation))
        {
            Begin(request, shard, new Passed(null!, client, null, Limit, Hops: 0));
        }
    }

    /// <summary>Asks a shard on the server's own account.</summary>
    public void Ask(IShardAsker asker, KvRequest request, int shard, SimDuration limit) =>
        Begin(request, shard, new Passed(null!, _context.Address, asker, limit, Hops: 0));

    /// <summary>Another server has answered.</summary>
    public void Take(ProcessRef source, KvReply reply)
    {
        if (
            _open.TryGetValue(reply.Operation, out Passed passed)
            && passed.Caller.TryTake(source, reply, out KvCallEnd end)
        )
        {
            End(end);
        }
    }

    /// <summary>The shard that was asked has not the key any more, or not yet.</summary>
    public void Reroute(ShardingMessage.Moved moved)
    {
        if (
            !_open.Remove(moved.Operation, out Passed passed)
            || passed.Caller.Withdraw(moved.Operation) is not { } call
            || passed.Asker?.OnMoved(call.Request) == true
        )
        {
            return;
        }

        if (passed.Hops < HopsMax)
        {
            Begin(call.Request, moved.Shard, passed with { Hops = passed.Hops + 1 });
        }
        else if (passed.Asker is { } asker)
        {
            asker.OnAnswer(null);
        }
        else
        {
            _context.Send(passed.Client, KvReply.RedirectOnce(moved.Operation, null));
        }
    }

    private void Begin(KvRequest request, int shard, in Passed passed)
    {
        KvCaller caller = _callers.Of(shard);
        _open.Add(request.Operation, passed with { Caller = caller });
        caller.Begin(request, passed.Limit, null);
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
        int operation = end.Request.Operation;
        _open.Remove(operation, out Passed passed);
        if (passed.Asker is { } asker)
        {
            asker.OnAnswer(end.Reply);
        }
        else
        {
            _context.Send(passed.Client, end.Reply ?? KvReply.Unknown(operation, "the shard is silent"));
        }
    }

    private readonly record struct Passed(
        KvCaller Caller,
        ProcessRef Client,
        IShardAsker? Asker,
        SimDuration Limit,
        int Hops
    );
}
