using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Sharding;

/// <summary>Decides whether a Redis Cluster node serves a key that may have moved, or answers ASK or MOVED.</summary>
internal sealed class SlotRouter
{
    private readonly IProcessContext _context;
    private readonly ShardedStore _store;
    private readonly SlotTable _table;
    private readonly MapView _view;
    private readonly Queue<(ProcessRef Client, KvRequest Request)> _blocked = new();

    /// <summary>Creates a server's router, which passes the requests that a step has blocked to a function.</summary>
    public SlotRouter(
        IProcessContext context,
        ShardedStore store,
        MapView view,
        Action<ProcessRef, KvRequest> serve
    )
    {
        (_context, _store, _table, _view) = (context, store, store.Resharder!.Slots!, view);
        Migrator = new SlotMigrator(context, store, _table, () =>
        {
            while (_blocked.TryDequeue(out (ProcessRef Client, KvRequest Request) next))
            {
                serve(next.Client, next.Request);
            }
        });
    }

    public SlotMigrator Migrator { get; }

    private Node Node => _context.Address.Node;

    /// <summary>Returns whether a key is no longer where the server's shard map has it.</summary>
    public bool IsAheadOfMap(string key) => _table.OwnerOf(key) != _view.Map!.OwnerOf(key);

    /// <summary>Returns whether a request that has waited in a shard's queue may still run there.</summary>
    public bool CanServe(KvRequest request, int shard) =>
        Locate(request).Shard == shard && !Migrator.Blocks(shard);

    /// <summary>Finds a request's shard. Returns true if the request was answered or has to wait.</summary>
    public bool TryIntercept(ProcessRef client, KvRequest request, out int shard)
    {
        (shard, SlotMaster? asked) = Locate(request);
        if (FindRefusal(shard, asked) is { } refusal)
        {
            _context.Send(client, KvReply.Refused(request.Operation, refusal));
            MechanismLog
                .Record(_context.Address, "open-slot", Symptoms.Failures)
                ?.Text =
                    "the target of the interrupted move refused a request, because a slot was still half moved";
        }
        else if (
            asked is null ? !_view.IsLocal(shard) && IsAheadOfMap(request.Key) : asked.Address.Node != Node
        )
        {
            _store.ReshardingMetrics.Redirects.Add();
            ProcessRef? master = asked?.Address
                ?? _store
                    .ReplicasOf(shard)
                    .FirstOrDefault(one => one.CurrentProcess is RegisterReplica { IsServing: true });
            _context.Send(
                client,
                KvReply.Redirect(request.Operation, _store.ServerOn(master?.Node)) with
                {
                    Hint = RedirectHint.KeyMoved,
                }
            );
        }
        else if (Migrator.Blocks(shard))
        {
            request.Waits.Begin(_context.Address, "a migration");
            _blocked.Enqueue((client, request));
        }
        else
        {
            return false;
        }

        return true;
    }

    /// <summary>Returns a key's shard, and the master that an ASK names if the source answers with one.</summary>
    private (int Shard, SlotMaster? Asked) Locate(KvRequest request)
    {
        long position = _table.PositionOf(request.Key);
        if (request.UpdatesStore)
        {
            _table.RecordWrite(request.Key, position);
        }

        if (
            _table.Transfer is not { Source: { IsReplaced: false } source } open
            || !open.IsInOpenSlot(position)
        )
        {
            return (_table.OwnerOf(request.Key, position), null);
        }

        if (
            source.Address.Node == Node
            && !Migrator.Blocks(source.Shard)
            && source.Address.CurrentProcess is RegisterReplica { IsServing: true } master
            && master.Machine.RowOf(request.Key) is null
            && !PreloadedData.Contains(source.Address, request.Key)
        )
        {
            open.AskedKeys.Add(request.Key);
        }

        return open.HasLeft(request.Key, position) ? (open.Target.Shard, open.Target) : (source.Shard, null);
    }

    /// <summary>Returns the error of the target's node after a failover during the move, or null.</summary>
    private string? FindRefusal(int shard, SlotMaster? asked) =>
        _table.Transfer switch
        {
            { IsOpen: true, Target: var target } open
                when target.Address.Node == Node && target.Shard == shard => open switch
            {
                // The target is now a replica, which sends the client back to the source.
                { Target.IsReplaced: true } => asked is null ? null : "too many redirects",

                // The target ignores the new owner of the slot that it imports, so it finds that slot uncovered.
                { Source.IsReplaced: true } when _store.Plan.Store.PrimaryBackup.Arbiter.FullCoverage =>
                    "the cluster is down",
                _ => null,
            },
            _ => null,
        };
}
