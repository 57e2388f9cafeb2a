using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Sharding;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>
/// Bootstraps and decommissions the nodes of a quorum ring. Each range streams from the replica that gives it up, so an
/// acknowledged write keeps its number of copies. Nothing is fenced, and a former owner keeps its rows.
/// </summary>
/// <remarks>
/// Source: Cassandra documentation, "Adding, replacing, moving and removing nodes"; the strict sources of
/// RangeStreamer; StorageService.unbootstrap.
/// </remarks>
internal sealed class RingResharder(
    ComponentDeployment deployment,
    NodePool pool,
    QuorumOptions options,
    PlacementOptions placement
) : NodeResharder(deployment.World, deployment.Name, pool, "replica")
{
    private readonly CountSeries _bytesMoved = deployment.World.Metrics.Counts(
        deployment.Name,
        "bytes-moved"
    );
    private readonly SampleSeries _moveTime = deployment.World.Metrics.Samples(deployment.Name, "move-time");

    /// <summary>The size of each key that the run has written, or 0 if it has only Paxos state.</summary>
    private readonly OrderedDictionary<string, long> _bytesByKey = new(StringComparer.Ordinal);
    private (NodeChange Change, StreamSchedule Schedule, long Keys)? _move;

    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.Count(
            "keys-moved",
            MetricUnit.Count,
            "Keys that finished moves copied to another node of a ring."
        ),
        ComponentMetric.Count("bytes-moved", MetricUnit.Bytes, "Data streamed between the nodes of a ring."),
        ComponentMetric.Samples(
            "move-time",
            MetricUnit.Duration,
            "The time to add or remove a node of a ring."
        ),
    ];

    public RingView Ring { get; } =
        new(PreferenceLists.CreateInitial(pool.Nodes, options, placement, pool.Members));

    /// <summary>The size of every row, or null if a row has the size of its key and value.</summary>
    public long? RowBytes { get; set; }

    public IRingStorage? Storage { get; private set; }

    /// <summary>Returns the resharder of a component, or null if it is not a ring that faults change.</summary>
    public static RingResharder? Of(World world, string component) =>
        IReshardable.Of(world, component) as RingResharder;

    public void UseStorage(IRingStorage storage)
    {
        Storage = storage;
        SpreadStorage(Pool.Members);
    }

    /// <summary>Returns the deployed ring, whose clients and faults use only its members.</summary>
    public Component Expose(Component ring)
    {
        var route = new MemberRoute(Pool, ring.Replicas);
        return ring with { RouteOf = _ => route, ShouldBeRunning = process => IsActive(process.Node) };
    }

    /// <summary>Records the load and the keys of a message that a replica handles.</summary>
    public void Observe(int replica, object message)
    {
        switch (message)
        {
            case Put { Stored: var row }:
                _bytesByKey[row.Key] = RowBytes ?? Payload.Of(row.Key, row.Version.Value);
                CountRequest(replica);
                break;
            case Get:
                CountRequest(replica);
                break;
            case PaxosPrepare prepare:
                _bytesByKey.TryAdd(prepare.Key, 0);
                break;
        }
    }

    /// <summary>Records that a slice is durable at its target, and switches to the new ring after the last.</summary>
    public void OnStored(StreamSlice slice)
    {
        if (_move is not var (change, schedule, keys) || !schedule.TryAcknowledge(slice))
        {
            return;
        }

        change.Progress.AddCopied(slice.Bytes);
        _bytesMoved.Add(slice.Bytes);
        if (schedule.IsComplete)
        {
            Switch(change, keys);
        }
    }

    protected override void Begin(NodeChange change)
    {
        PreferenceLists next = Ring.Current.WithMembers(MembersAfter(change));
        (RangeStream[] streams, long keys) = PlanStreams(next, change.Joins ? next : Ring.Current);
        Ring.BeginMove(next);
        change.Progress.TotalBytes = streams.Sum(stream => stream.Bytes);
        change.Progress.Enter(MovePhase.Copy);
        if (streams.Length == 0)
        {
            Switch(change, keys);
            return;
        }

        Array
            .Find(streams, stream => ReferenceEquals(stream.Source, Processes[change.Shard]))
            ?.CarriesHints = true;
        var schedule = new StreamSchedule(
            World,
            streams,
            change,
            options.Rules.AbandonsMoves ? Cancel : null
        );
        _move = (change, schedule, keys);
        World.Loop.After(options.Rules.RingDelay, schedule);
    }

    private void Switch(NodeChange change, long keys)
    {
        _move = null;
        Ring.EndMove(isFinished: true);
        SpreadStorage(MembersAfter(change));
        _moveTime.Record(World.Loop.Now - change.Progress.Begun!.Value);
        Finish(keys);
    }

    private void Cancel(ProcessRef failed)
    {
        NodeChange change = _move!.Value.Change;
        _move = null;
        if (change.Joins)
        {
            ProcessRef[] members = [.. Pool.Members.Select(member => Processes[member])];
            World.Loop.After(
                SimDuration.Zero,
                new FailedJoin(World, Ring, Processes[change.Shard], members, options.Rules.RingDelay)
            );
        }
        else
        {
            Ring.EndMove(isFinished: false);
        }

        Abandon($"streaming failed because {failed.Node.Name} was down");
    }

    private void SpreadStorage(IEnumerable<int> members) =>
        Storage?.Spread(
            NodesOf(members),
            [.. Ring.Current.ReplicaGroups.Select(range => new ReplicaGroup(NodesOf(range)))]
        );

    private Node[] NodesOf(IEnumerable<int> shards) => [.. shards.Select(shard => Pool.Nodes[shard])];

    /// <summary>Returns the streams and their key count. Preloaded data counts by its fraction of the ring.</summary>
    /// <param name="finer">The one of the two rings that has all tokens.</param>
    private (RangeStream[] Streams, long Keys) PlanStreams(PreferenceLists next, PreferenceLists finer)
    {
        (long preloadedKeys, long preloadedBytes) = PreloadedData.In(World)?.SizeOf(ComponentName) ?? default;
        preloadedBytes = Storage?.DataBytes ?? RowBytes * preloadedKeys ?? preloadedBytes;
        OrderedDictionary<(int Source, int Target), RangeStream> streams = [];
        double keys = 0;
        foreach ((ulong token, double fraction) in finer.Ranges())
        {
            foreach (
                (int Source, int Target) pair in Pair(Ring.Current.OwnersAt(token), next.OwnersAt(token))
            )
            {
                streams.TryAdd(pair, new RangeStream(Processes[pair.Source], Processes[pair.Target]));
                streams[pair].Bytes += (long)(fraction * preloadedBytes);
                keys += fraction * preloadedKeys;
            }
        }

        foreach ((string key, long bytes) in _bytesByKey)
        {
            bool isNew = bytes > 0 && !PreloadedData.Contains(Processes[0], key);
            foreach ((int, int) pair in Pair(Ring.Current.OwnersOf(key), next.OwnersOf(key)))
            {
                streams[pair].Keys.Add(key);
                streams[pair].Bytes += isNew && Storage is null ? bytes : 0;
                keys += isNew ? 1 : 0;
            }
        }

        return ([.. streams.Values], (long)Math.Round(keys));
    }

    /// <summary>Pairs each new owner with the one that it replaces, or with all if the range gains a copy.</summary>
    private IEnumerable<(int Source, int Target)> Pair(IEnumerable<int> before, IEnumerable<int> after)
    {
        int[] lost = [.. before.Except(after).OrderBy(node => Ring.Current.RegionOf[node])];
        int[] gained = [.. after.Except(before).OrderBy(node => Ring.Current.RegionOf[node])];
        return lost.Length == gained.Length
            ? lost.Zip(gained)
            : before.SelectMany(_ => gained, (source, target) => (source, target));
    }
}
