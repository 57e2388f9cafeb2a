using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.DataTier.StorageEngines;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>Queues the row accesses of one incarnation of a replica for its workers and its disk.</summary>
internal sealed class ReplicaTable : IReplicaTable
{
    private readonly IProcessContext _replica;
    private readonly ShardMetrics _metrics;
    private readonly ShardStation<Job> _station;
    private int _accessCount;

    public ReplicaTable(IProcessContext replica, ProcessingLimits limits, int shard, ShardGroup group)
    {
        _replica = replica;
        _metrics = group.Metrics;

        // The server that received the client's request has charged the capacity and the service time.
        _station = new ShardStation<Job>(
            limits with
            {
                Capacity = null,
                ServiceTime = null,
            },
            replica.Address.Node.Clock,
            replica.CreateTimer,
            replica.Random,
            group.GaugeOf(replica.Address),
            job => job.Access,
            job => job.Then?.Invoke()
        );
        _station.Register(replica.Address, shard, replica.Address);
    }

    /// <inheritdoc/>
    public void Serve(ProcessRef client, KvRequest request, Action<ProcessRef, KvRequest> serve)
    {
        StorageAccess access = StorageAccess.Of(request, followersRead: true) with { IsLocal = true };
        Enqueue(new Job(access, () => serve(client, request), client));
        request.Waits.BeginQueue(_replica.Address, _station.Backlog);
    }

    /// <inheritdoc/>
    public void Read(string key, Action? then = null) => Enqueue(AccessKind.Read, key, then);

    /// <inheritdoc/>
    public void Write(string key, Action? then = null) => Enqueue(AccessKind.Write, key, then);

    /// <summary>Gives the access a number that no client operation has, so that it fetches its own row.</summary>
    private void Enqueue(AccessKind kind, string key, Action? then) =>
        Enqueue(
            new Job(
                new StorageAccess(kind, key, int.MaxValue - _accessCount++, IsLocal: true, Waits: default),
                then,
                Client: null
            )
        );

    private void Enqueue(Job job)
    {
        if (_station.Enqueue(job) is not { Then: not null } rejected)
        {
            return;
        }

        _metrics.Rejected.Add();
        if (rejected.Client is { } client)
        {
            _replica.Send(client, KvReply.Refused(rejected.Access.Operation, "the shard's queue is full"));
        }
    }

    private readonly record struct Job(StorageAccess Access, Action? Then, ProcessRef? Client);
}
