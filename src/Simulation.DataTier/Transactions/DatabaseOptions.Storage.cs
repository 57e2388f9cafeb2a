using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.DataTier.Sharding;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.DataTier.StorageEngines;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Simulation.DataTier.Transactions;

/// <content>The storage engine.</content>
internal sealed partial record DatabaseOptions : IStorageOwner, ICpuOptions, IReplicaLimits
{
    [Option(
        "The table, indexes and buffer pool, which give each request a cost in disk I/O. If off, only the log "
            + "uses the disk. See 'simlab explain storage-engines'."
    )]
    public StorageEngineOptions? Storage { get; init; }

    CpuPlan? ICpuOptions.CpuPlan => DatabaseCpu.PlanOf(this);

    /// <inheritdoc/>
    IReadOnlyList<string>? IStorageOwner.QueryPrefixes =>
        Storage?.Queries.Select(query => query.Prefix).ToArray();

    /// <summary>The processing limits of each replica.</summary>
    internal ProcessingLimits Limits =>
        new(
            Capacity,
            ServiceTime,
            Workers ?? (Storage is null ? null : DatabaseStorage.DefaultWorkers),
            Queue
        )
        {
            HasStorage = Storage is not null,
        };

    bool IReplicaLimits.IsServedByAnyReplica(RequestType request, Node node) =>
        DatabaseLimits.IsServedByAnyReplica(this, request, node);

    double IReplicaLimits.ServiceSecondsOf(RequestType request) => ServiceTime?.EstimateMeanSeconds() ?? 0;

    double IReplicaLimits.BusySecondsOf(RequestType request, Node node) =>
        DatabaseLimits.BusySecondsOf(this, request, node);

    /// <summary>Creates the disks and buffer pools, if the database has <see cref="Storage"/>.</summary>
    internal void DeployStorage(ComponentDeployment deployment)
    {
        if (Storage is null)
        {
            return;
        }

        Func<string, int>? shardOf =
            Partition.By == PartitionRule.Range ? ShardMap.CreateInitial(Partition, Shards).OwnerOf : null;
        new DatabaseStorage(deployment, Shards, shardOf)
        {
            Options = Storage with { Indexes = Storage.Indexes + (Index is null ? 0 : 1) },
            Disk = Disk,
            FollowersForward = Raft.Forward,
        }.Install();
    }
}
