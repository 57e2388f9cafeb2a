using System.Globalization;
using Simulation.Components.Logs.Cluster;
using Simulation.Components.Logs.Records;
using Simulation.Components.Placement;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Logs;

/// <summary>What all brokers and clients of a log know from the start.</summary>
internal sealed class LogLayout
{
    private const int OwnReplicas = 3;

    /// <summary>Kafka's <c>transaction.state.log.min.isr</c>.</summary>
    private const int OwnMinInSync = 2;

    private readonly string[] _keys;
    private readonly RecordPacker<RecordBatch>?[] _packers;

    /// <summary>Names the partitions.</summary>
    /// <param name="options">How the log behaves.</param>
    /// <param name="first">The cluster as it is set up.</param>
    public LogLayout(LogOptions options, ClusterImage first)
    {
        Options = options;
        First = first;
        _keys =
        [
            .. Enumerable
                .Range(0, options.Partitions)
                .Select(partition => "p" + partition.ToString(CultureInfo.InvariantCulture)),
            "offsets",
            "transactions",
        ];
        _packers = new RecordPacker<RecordBatch>?[_keys.Length];
    }

    /// <summary>What the scenario calls it.</summary>
    public required string Component { get; init; }

    public LogOptions Options { get; }

    public ClusterImage First { get; }

    /// <summary>The brokers, by their numbers; complete once all are deployed.</summary>
    public required IReadOnlyList<ProcessRef> Brokers { get; init; }

    /// <summary>The controllers; complete once all are deployed.</summary>
    public required IReadOnlyList<ProcessRef> Controllers { get; init; }

    public required LogMeters Meters { get; init; }

    /// <summary>Who has led what.</summary>
    public LeaderBook Leaders { get; } = new();

    /// <summary>The brokers of any log, by its component's name.</summary>
    public required Func<string, IReadOnlyList<ProcessRef>> BrokersOf { get; init; }

    /// <summary>What runs on each broker beside its partitions: the coordinators of groups and transactions.</summary>
    public required IReadOnlyList<Func<LogBroker, BrokerService>> Services { get; init; }

    /// <summary>How many partitions clients use; the brokers' own come behind them.</summary>
    public int PartitionCount => Options.Partitions;

    /// <summary>The partition in which groups keep how far they are; whoever leads it coordinates them.</summary>
    public int OffsetsPartition => Options.Partitions;

    /// <summary>The partition in which transactions are kept; whoever leads it coordinates them.</summary>
    public int TransactionsPartition => Options.Partitions + 1;

    /// <summary>Who keeps each partition, the first of them as its preferred leader.</summary>
    /// <remarks>The two internal partitions have 3 replicas, like <c>offsets.topic.replication.factor</c>.</remarks>
    public static IReadOnlyList<IReadOnlyList<int>> HomesOf(LogOptions options, IReadOnlyList<Node> brokers)
    {
        var placement = new ReplicaPlacement(brokers, options.Placement);
        IReadOnlyList<IReadOnlyList<int>> topic = placement.ChooseGroups(
            options.Partitions,
            options.Replicas,
            []
        );
        return [.. topic, .. placement.ChooseGroups(2, OwnReplicas, topic)];
    }

    /// <summary>How many replicas of a partition must be in sync, for those who want to be sure.</summary>
    public int MinInSyncOf(int partition) =>
        partition < Options.Partitions ? Options.MinInSync
        : partition == TransactionsPartition
            ? Math.Min(OwnMinInSync, First.Partitions[partition].Replicas.Count)
        : 1;

    /// <summary>The other brokers that may lead a partition of which one has a copy.</summary>
    public IEnumerable<int> SourcesOf(int number) =>
        First
            .Partitions.Where(state => state.Replicas.Contains(number))
            .SelectMany(state => state.Replicas)
            .Where(broker => broker != number)
            .Distinct()
            .Order();

    /// <summary>The partition that records of a key go to.</summary>
    public int PartitionOf(string key) => (int)(KeyHash.Of(key) % (ulong)PartitionCount);

    /// <summary>What a partition is called in histories.</summary>
    public string KeyOf(int partition) => _keys[partition];

    /// <summary>What packs the old batches of a partition, for all its replicas.</summary>
    public RecordPacker<RecordBatch> PackerOf(int partition) => _packers[partition] ??= new(new BatchCodec());
}
