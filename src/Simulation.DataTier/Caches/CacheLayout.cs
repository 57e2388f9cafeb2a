using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>
/// The processes of a cache, and the measurement state that the simulator keeps across their crashes.
/// </summary>
internal sealed class CacheLayout(CacheOptions options, CacheMetrics metrics, Component store)
{
    private readonly List<ProcessRef> _nodes = [];
    private readonly List<(Node Node, CacheNode Living)> _instances = [];
    private readonly List<ProcessRef> _applications = [];
    private readonly Dictionary<Node, int> _dirtyCountByNode = [];

    /// <summary>
    /// The gauges of each node. They are cached because a node updates them on every message.
    /// </summary>
    private readonly Dictionary<Node, (LevelSeries Entries, LevelSeries Dirty)> _gaugesByNode = [];

    /// <summary>The cache's name in the scenario.</summary>
    public string Name { get; init; } = "";

    /// <summary>All cache nodes, including those that have not joined yet or have left.</summary>
    public IReadOnlyList<ProcessRef> Nodes => _nodes;

    /// <summary>The current assignment of keys. By default, it uses all nodes.</summary>
    public CacheKeyMap Map
    {
        get => field ??= new CacheKeyMap(options, _nodes);
        set;
    }

    /// <summary>Adds and removes nodes. Null if no fault does that.</summary>
    public CacheResharder? Resharder { get; set; }

    public CacheOptions Options => options;

    public CacheMetrics Metrics => metrics;

    public CacheMechanisms Mechanisms { get; } = new(options);

    public UnawaitedUpdates UnawaitedUpdates { get; } = new();

    /// <summary>The near cache and invalidation metrics, or null if neither feature is used.</summary>
    public NearMetrics? NearCacheMetrics { get; init; }

    /// <summary>
    /// The simulation time at which each undelivered invalidation was published, by invalidation number.
    /// </summary>
    public Dictionary<int, SimTime> PendingPublishTimes { get; } = [];

    /// <summary>The application processes, one per node.</summary>
    public IReadOnlyList<ProcessRef> Applications => _applications;

    /// <summary>The entries with which the nodes start, or null if they start empty.</summary>
    public WarmEntries? WarmEntries =>
        field ??=
            options.Warm && PreloadedData.In(_nodes[0].World) is { } data
                ? new WarmEntries(this, Map.Nodes, data)
                : null;

    /// <summary>The latest <see cref="CacheMessage.Copy.Order"/>.</summary>
    public long LastCopyOrder { get; set; }

    /// <summary>The backing store.</summary>
    public Component Store => store;

    /// <summary>Records the writes to the backing store for the write audit.</summary>
    public WriteRecorder? StoreWrites { get; init; }

    /// <summary>Creates a client of the backing store for one of the cache's processes.</summary>
    public ComponentCaller NewStoreCaller(
        CallContext callContext,
        RandomStream random,
        Action<CallResult> onCompleted
    ) => new(store, callContext, random, onCompleted) { Writes = StoreWrites };

    /// <summary>The tables of all cache nodes that have ever started, in node order.</summary>
    public IEnumerable<(Node Node, CacheTable Table)> Tables =>
        _instances.OrderBy(entry => entry.Node.Index).Select(entry => (entry.Node, entry.Living.Table));

    /// <inheritdoc cref="CacheKeyMap.OwnerOf"/>
    public ProcessRef OwnerOf(string key) => Map.OwnerOf(key);

    /// <inheritdoc cref="CacheKeyMap.ReplicasOf"/>
    public IReadOnlyList<ProcessRef> ReplicasOf(string key) => Map.ReplicasOf(key);

    /// <summary>Counts a request to a cache node for the report on resharding.</summary>
    public void CountRequest(ProcessRef node) => Resharder?.CountRequest(_nodes.IndexOf(node));

    public bool IsCacheNode(ProcessRef process) => _nodes.Contains(process);

    /// <summary>Registers a cache node. Must be called before any process starts.</summary>
    public void AddCacheNode(ProcessRef node) => _nodes.Add(node);

    /// <summary>Registers an application. Must be called before any process starts.</summary>
    public void AddApplication(ProcessRef application) => _applications.Add(application);

    /// <summary>
    /// Records the delivery of an invalidation. Returns its publication time, or null for a duplicate.
    /// </summary>
    public SimTime? RecordDelivery(int number, SimTime now)
    {
        if (!PendingPublishTimes.Remove(number, out SimTime published))
        {
            return null;
        }

        NearCacheMetrics!.InvalidationsReceived.Add();
        NearCacheMetrics.InvalidationTime.Record(now - published);
        return published;
    }

    /// <summary>Registers a newly started cache node in place of its previous incarnation.</summary>
    public void OnStarted(CacheNode instance, Node node)
    {
        _instances.RemoveAll(entry => ReferenceEquals(entry.Node, node));
        _instances.Add((node, instance));
    }

    /// <summary>Records a node's current number of entries and dirty writes.</summary>
    public void UpdateGauges(Node node, int entries, int dirty)
    {
        if (!_gaugesByNode.TryGetValue(node, out (LevelSeries Entries, LevelSeries Dirty) levels))
        {
            levels = (metrics.EntriesGauge(node.Name), metrics.DirtyGauge(node.Name));
            _gaugesByNode.Add(node, levels);
        }

        levels.Entries.Set(entries);
        levels.Dirty.Set(dirty);
        _dirtyCountByNode[node] = dirty;
    }

    /// <summary>Returns and resets the number of dirty writes that a node held when it crashed.</summary>
    public int TakeDirtyCount(Node node) => _dirtyCountByNode.Remove(node, out int dirty) ? dirty : 0;
}
