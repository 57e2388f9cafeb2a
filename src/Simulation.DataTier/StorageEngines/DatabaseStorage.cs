using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.StorageEngines;

/// <summary>
/// The disks and buffer pools of a database. It only delays requests and holds no data, so it belongs to the
/// simulator. It is also the event that samples the disks.
/// </summary>
/// <param name="deployment">The database's name and planned load.</param>
/// <param name="shards">The initial number of shards.</param>
/// <param name="shardOf">Returns the shard of a key, or is null if every key's rows are spread evenly.</param>
internal sealed class DatabaseStorage(ComponentDeployment deployment, int shards, Func<string, int>? shardOf)
    : SimEvent
{
    /// <summary>The default number of workers, which is PostgreSQL's default max_connections.</summary>
    public const int DefaultWorkers = 100;

    private const string PartPrefix = "storage of ";

    private static readonly SimDuration SampleInterval = 1.Seconds;

    /// <summary>The time after the first election in which a move to the preferred leader is no failover.</summary>
    private static readonly SimDuration StartUp = 2.Seconds;

    private readonly World _world = deployment.World;
    private readonly Dictionary<(int Shard, double Fraction), TableLayout> _layouts = [];
    private readonly Dictionary<(int Shard, string Region), double> _ringFractions = [];
    private readonly OrderedDictionary<Node, (DataDisk Disk, double SampledNanoseconds)> _disks = [];
    private readonly Dictionary<ProcessRef, ReplicaStorage> _replicas = new(
        ReferenceEqualityComparer.Instance
    );
    private (int ProcessCount, ILookup<string, ProcessRef> ByName) _groups;
    private readonly Dictionary<string, double> _scaleByGroup = new(StringComparer.Ordinal);
    private readonly HashSet<(int Process, int Incarnation)> _warmReplicas = [];

    public required StorageEngineOptions Options { get; init; }

    public required DiskOptions Disk { get; init; }

    /// <summary>Whether a follower passes the requests that it cannot serve to the leader.</summary>
    public required bool FollowersForward { get; init; }

    public StorageMetrics Metrics { get; } = new(deployment.World.Metrics, deployment.Name);

    /// <summary>Returns the storage of a replica in the group <c>DATABASE</c> or <c>DATABASE.SHARD</c>.</summary>
    public static DatabaseStorage Of(ProcessRef replica) =>
        replica.World.Installed<DatabaseStorage>(PartPrefix + replica.GroupName)
        ?? replica.World.Installed<DatabaseStorage>(
            PartPrefix + replica.GroupName[..replica.GroupName.LastIndexOf('.')]
        )!;

    /// <summary>Returns the storage of a database, or null if it is not modelled.</summary>
    public static DatabaseStorage? Of(World world, string database) =>
        world.Installed<DatabaseStorage>(PartPrefix + database);

    /// <summary>Registers this storage so that <see cref="Of(ProcessRef)"/> finds it, and starts sampling.</summary>
    public void Install()
    {
        _world.Install(PartPrefix + deployment.Name, this);
        Metrics.StoredBytes.Set((long)Enumerable.Range(0, shards).Sum(shard => LayoutOf(shard).StoredBytes));

        // Each sample falls into the second that it describes.
        _world.Loop.After(SampleInterval - 1.Nanoseconds, this);
    }

    /// <summary>Records the fraction of a shard that each node holds, given the replicas of its key ranges.</summary>
    public void SpreadOverRing(int shard, IReadOnlyList<Node> nodes, IReadOnlyList<ReplicaGroup> ranges)
    {
        foreach (
            (string region, int count) in nodes.CountBy(node => node.Place.Region, StringComparer.Ordinal)
        )
        {
            _ringFractions[(shard, region)] =
                ranges.Average(range => range.Replicas.Count(node => node.Place.Region == region)) / count;
        }
    }

    /// <summary>
    /// Rebuilds the buffer pools on some nodes for their new fraction. A cold pool is left to warm up.
    /// </summary>
    public void ResizePools(IEnumerable<Node> nodes)
    {
        foreach (
            ProcessRef replica in nodes.SelectMany(node => node.Processes).Where(one => one.Incarnation == 1)
        )
        {
            _replicas.Remove(replica);
        }
    }

    /// <summary>Gives each replica group its fraction of the table after resharding. Running pools stay warm.</summary>
    public void Resize(IEnumerable<(IReadOnlyList<ProcessRef> Replicas, double Fraction)> groups)
    {
        foreach (
            (IReadOnlyList<ProcessRef> replicas, double fraction) in groups.Where(one => one.Fraction > 0)
        )
        {
            _scaleByGroup[replicas[0].GroupName] = fraction * shards;
            foreach (ProcessRef replica in replicas)
            {
                if (_replicas.Remove(replica, out ReplicaStorage? old))
                {
                    _warmReplicas.Add((replica.Index, old.Incarnation));
                }
            }
        }
    }

    /// <summary>Returns the waits of a request at a replica. A request that is only redirected has none.</summary>
    public IEnumerable<StorageWait> Run(ProcessRef replica, int shard, in StorageAccess access)
    {
        ProcessRef? server =
            access.IsLocal || _world.Roles.IsLeading(replica) ? replica
            : FollowersForward ? GroupOf(replica).FirstOrDefault(_world.Roles.IsLeading)
            : null;

        // A write pays for its entry in a global index at the record's shard.
        if (server is null || (access.IsWrite && Records.IsTerm(access.Key)))
        {
            return [];
        }

        if (
            !_replicas.TryGetValue(server, out ReplicaStorage? storage)
            || storage.Incarnation != server.Incarnation
        )
        {
            _replicas[server] = storage = Open(server, shard);
        }

        return storage.Run(access);
    }

    /// <summary>Returns the disks of a replica and of the running replicas that replay its log.</summary>
    public IEnumerable<DataDisk> DisksOfGroup(ProcessRef replica) =>
        replica.CurrentProcess is TableReplica
            ? [DiskOf(replica.Node)]
            : GroupOf(replica)
                .Where(one =>
                    one.IsUp
                    && one.CurrentProcess is not ReplicatedProcess { IsWitness: true }
                    && _world.Roles.Of(one) is "leader" or "primary" or RaftStore.ReplicaRole or "backup"
                )
                .Select(one => DiskOf(one.Node));

    /// <summary>Returns the disk on a node, creating it on first use.</summary>
    public DataDisk DiskOf(Node node)
    {
        if (_disks.TryGetValue(node, out var known))
        {
            return known.Disk;
        }

        var disk = new DataDisk(node, Disk, _world.Loop);
        _disks.Add(node, (disk, 0));
        string setting = disk.LimitOf(Options.IsLsm ? DataDisk.SequentialBytes : TableLayout.PageBytes);
        _world.Resources?.Add(
            new Resource("disk", setting, disk.Read)
            {
                Component = deployment.Name,
                Node = node,
                DelaysWorkers = true,
            }
        );
        return disk;
    }

    /// <inheritdoc/>
    public override void Fire(object? message, object? sender, long tag)
    {
        (double busiest, double debt) = (0, 0);
        for (int index = 0; index < _disks.Count; index++)
        {
            (DataDisk disk, double before) = _disks.GetAt(index).Value;
            double busy = disk.Read().BusyNanoseconds;
            _disks.SetAt(index, (disk, busy));
            (busiest, debt) = (Math.Max(busiest, busy - before), Math.Max(debt, disk.DebtBytes));
        }

        Metrics.DiskBusy.Add((long)Math.Round(busiest));
        Metrics.DiskTime.Add(SampleInterval.Nanoseconds);
        if (Options.IsLsm)
        {
            Metrics.CompactionDebt.Set((long)debt);
        }

        if (_world.Loop.Now + SampleInterval < deployment.LoadEnd)
        {
            _world.Loop.After(SampleInterval, this);
        }
    }

    private IEnumerable<ProcessRef> GroupOf(ProcessRef replica)
    {
        if (_groups.ProcessCount != _world.Processes.Count)
        {
            _groups = (
                _world.Processes.Count,
                _world.Processes.ToLookup(one => one.GroupName, StringComparer.Ordinal)
            );
        }

        return _groups.ByName[replica.GroupName];
    }

    private TableLayout LayoutOf(int shard, double fraction = 1)
    {
        bool isEven = shardOf is null || shard >= shards;
        int id = isEven ? -1 : shard;
        if (!_layouts.TryGetValue((id, fraction), out TableLayout? layout))
        {
            _layouts[(id, fraction)] = layout = new TableLayout(Options, deployment.TableLoads, key => isEven
                    ? fraction / shards
                : shardOf!(key) == shard ? fraction
                : 0);
        }

        return layout;
    }

    private ReplicaStorage Open(ProcessRef replica, int shard)
    {
        TableLayout layout = LayoutOf(
            shard,
            _ringFractions.GetValueOrDefault((shard, replica.Node.Place.Region), 1)
                * _scaleByGroup.GetValueOrDefault(replica.GroupName, 1)
        );
        RandomStream random = _world.Random.Split("storage/" + replica.ActorName);
        var pool = new BufferPool(
            layout.Classes,
            Options.Memory.Bytes / TableLayout.PageBytes,
            Options.Checkpoint,
            random
        );
        if (
            Options.Prewarm
            || _warmReplicas.Contains((replica.Index, replica.Incarnation))
            || (shard < shards && replica.Incarnation == 1 && !WasPromoted(replica))
        )
        {
            pool.Warm(_world.Loop.Now);
        }
        else
        {
            MechanismLog
                .Record(replica, "cold-buffer-pool", Symptoms.Failures | Symptoms.Metrics)
                ?.Text =
                    $"{replica.Node.Name} started to serve with an empty buffer pool, so reads went "
                    + "to the disk until it filled";
        }

        WorkloadPlan? records = deployment
            .TableLoads.Select(load => load.Plan)
            .FirstOrDefault(plan => plan.Kind.AsksQueries);
        var pages = new PageCounter(Options, layout, pool, random, _world.Loop)
        {
            QueryRows = Math.Max(1, records?.KeyCount / records?.Records.Attributes / shards ?? 1),
            RangeRows = records?.Records.Stretch ?? 1,
        };
        return new ReplicaStorage(this, replica, layout, pages, random);
    }

    /// <summary>Returns whether a replica has taken over from its group's first leader.</summary>
    private bool WasPromoted(ProcessRef replica)
    {
        LeaderChange[] elections =
        [
            .. _world.Roles.LeaderChanges.Where(one =>
                one.Leads && one.Process.GroupName == replica.GroupName
            ),
        ];
        int own = Array.FindIndex(elections, one => ReferenceEquals(one.Process, replica));
        return own > 0 && (elections[own].Time - elections[0].Time > StartUp || !elections[0].Process.IsUp);
    }
}
