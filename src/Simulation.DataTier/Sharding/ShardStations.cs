using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.Raft;
using Simulation.DataTier.StorageEngines;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Sharding;

/// <summary>The request queues of a server's local replicas, one per shard.</summary>
/// <param name="context">The server.</param>
/// <param name="store">The sharded store.</param>
/// <param name="done">Called with each request once it is ready for the replica.</param>
internal sealed class ShardStations(IProcessContext context, ShardedStore store, Action<ShardRequest> done)
{
    private readonly List<ShardStation<ShardJob>?> _stations = [];

    /// <summary>Returns a shard's queue, creating it on first use.</summary>
    public ShardStation<ShardJob> GetStation(int shard)
    {
        while (_stations.Count <= shard)
        {
            _stations.Add(null);
        }

        return _stations[shard] ??= Create(shard);
    }

    /// <summary>
    /// Charges a local replica for a quorum operation or for replicated writes. Returns true if the message waits.
    /// </summary>
    public bool TryCharge(int shard, ProcessRef replica, ProcessRef source, object message)
    {
        if (message is IRequestMessage)
        {
            GetStation(shard)
                .EnqueueAdmitted(new ShardJob(Request: null, new PendingDelivery(source, replica, message)));
            return true;
        }

        // Replicated writes delay the requests behind them. If they waited too, their sender would send them again.
        for (int left = (message as IReplicatedWrites)?.CountAt(replica) ?? 0; left > 0; left--)
        {
            GetStation(shard).EnqueueAdmitted(default);
        }

        return false;
    }

    private ShardStation<ShardJob> Create(int shard)
    {
        ShardStation<ShardJob> station = null!;
        station = new ShardStation<ShardJob>(
            store.Plan.Limits.AtServer(store.Plan.Protocol),
            context.Address.Node.Clock,
            context.CreateTimer,
            context.Random,
            store.Groups[shard].GaugeOf(context.Address),
            job =>
                job.Request?.Request is { } request
                    ? StorageAccess.Of(request, FollowerServes(request.Consistency))
                    : null,
            End
        )
        {
            IsAdmitted = job => job.Request is null,
            OnStarted = Start,
        };
        ShardGroup group = store.Groups[shard];
        station.Register(context.Address, shard, group.ReplicaOn(context.Address.Node) ?? group.Replicas[0]);
        return station;
    }

    /// <summary>Returns whether a follower serves a read itself, so that its own storage pays for it.</summary>
    private bool FollowerServes(RequestConsistency? read) =>
        read switch
        {
            { From: { } source } => source != ReadFrom.Primary,
            _ when store.Plan.Protocol.Name == PrimaryBackupStore.Name => store.Plan.Store.PrimaryBackup.Reads
                != ReadSource.Primary,
            { MaxStaleness: not null } or { ReadLevel.Kind: not LevelKind.Linearizable } => true,
            _ when store.Plan.Protocol.Consistency != "linearizable" => true,
            _ => store.Plan.Store.Raft
                is { FollowersCommit: true }
                    or { Reads: not (RaftReads.ReadIndex or RaftReads.Lease) },
        };

    /// <summary>
    /// Delivers a coordinator's operation as soon as it has a worker. Its request has waited for one service time at
    /// the coordinator, and must not wait for a second.
    /// </summary>
    private static void Start(ShardJob job)
    {
        if (job.Request is null)
        {
            job.Held?.Release();
        }
    }

    private void End(ShardJob job)
    {
        if (job.Request is not { } request)
        {
            return;
        }

        if (job.Held is { } forwarded)
        {
            forwarded.Release();
        }
        else
        {
            done(request);
        }
    }
}

/// <summary>Work in a shard's queue. A replicated write has neither a request nor a message.</summary>
/// <param name="Request">The request that the replica executes when the work ends, or null.</param>
/// <param name="Held">The message from another replica that waits for the work, or null.</param>
internal readonly record struct ShardJob(ShardRequest? Request, PendingDelivery? Held = null);
