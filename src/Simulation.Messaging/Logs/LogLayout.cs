using System.Globalization;
using Simulation.Components.Placement;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Logs.Cluster;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Logs;

/// <summary>The configuration shared by all brokers and clients of a log.</summary>
internal sealed class LogLayout
{
    /// <summary>Kafka's <c>transaction.state.log.min.isr</c>.</summary>
    private const int InternalMinInSync = 2;

    private readonly string[] _partitionKeys;
    private readonly RecordPacker<RecordBatch>?[] _packers;

    /// <summary>
    /// Creates the layout from the options and the initial metadata, and names the partitions.
    /// </summary>
    public LogLayout(LogOptions options, ClusterImage first)
    {
        Options = options;
        InitialMetadata = first;
        _partitionKeys =
        [
            .. Enumerable
                .Range(0, options.Partitions)
                .Select(partition => "p" + partition.ToString(CultureInfo.InvariantCulture)),
            "offsets",
            "transactions",
        ];
        Progress = new TopicProgress(options.InitialPartitions, options.Partitions);
        _packers = new RecordPacker<RecordBatch>?[_partitionKeys.Length];
    }

    /// <summary>The component's name.</summary>
    public required string Component { get; init; }

    public LogOptions Options { get; }

    public ClusterImage InitialMetadata { get; }

    /// <summary>The brokers in index order. The list is complete after deployment.</summary>
    public required IReadOnlyList<ProcessRef> Brokers { get; init; }

    /// <summary>The controllers. The list is complete after deployment.</summary>
    public required IReadOnlyList<ProcessRef> Controllers { get; init; }

    public required LogMeters Meters { get; init; }

    /// <summary>The topic's offsets, for measuring consumer lag.</summary>
    public TopicProgress Progress { get; }

    /// <summary>The leader of each partition epoch so far.</summary>
    public EpochLeaders Leaders { get; } = new();

    /// <summary>Looks up the brokers of any log by component name.</summary>
    public required Func<string, IReadOnlyList<ProcessRef>> BrokersOf { get; init; }

    /// <summary>The factories for each broker's group and transaction coordinators.</summary>
    public required IReadOnlyList<Func<LogBroker, BrokerService>> Services { get; init; }

    /// <summary>
    /// The number of topic partitions, including those added during the run. The internal partitions follow them.
    /// </summary>
    public int PartitionCount => Options.Partitions;

    /// <summary>The internal partition for committed offsets. Its leader is the group coordinator.</summary>
    public int OffsetsPartition => Options.Partitions;

    /// <summary>
    /// The internal partition for transaction state. Its leader is the transaction coordinator.
    /// </summary>
    public int TransactionsPartition => Options.Partitions + 1;

    /// <summary>Assigns replicas to brokers and returns the initial metadata.</summary>
    public static ClusterImage CreateMetadata(LogOptions options, IReadOnlyList<Node> brokers)
    {
        var placement = new ReplicaPlacement(brokers, options.Placement);
        IReadOnlyList<IReadOnlyList<int>> topic = placement.ChooseGroups(
            options.Partitions,
            options.Replicas,
            []
        );
        IReadOnlyList<IReadOnlyList<int>> own = placement.ChooseGroups(
            2,
            Math.Max(options.OffsetReplicas, options.TransactionReplicas),
            topic
        );
        var image = ClusterImage.Initial(
            [
                .. topic,
                [.. own[0].Take(options.OffsetReplicas)],
                [.. own[1].Take(options.TransactionReplicas)],
            ],
            brokers.Count
        );
        return image with
        {
            TopicPartitions = options.InitialPartitions,
            Partitions = new PartitionTable(image.Partitions.Select(Configure)),
        };

        PartitionState Configure(PartitionState state, int partition) =>
            partition < options.InitialPartitions ? state with { MinInSync = options.MinInSync }
            : partition < options.Partitions
                ? state with
                {
                    MinInSync = options.MinInSync,
                    IsCreated = false,
                    Leader = PartitionState.NoLeader,
                    InSync = [],
                }
            : partition == options.Partitions ? state
            : state with { MinInSync = Math.Min(InternalMinInSync, state.Replicas.Count) };
    }

    /// <summary>Returns the other brokers that share a partition with the given broker.</summary>
    public IEnumerable<int> FetchSourcesOf(int number) =>
        InitialMetadata
            .Partitions.Where(state => state.Replicas.Contains(number))
            .SelectMany(state => state.Replicas)
            .Where(broker => broker != number)
            .Distinct()
            .Order();

    /// <summary>Returns the partition for a record key, as a client with the given metadata computes it.</summary>
    /// <param name="key">The record key.</param>
    /// <param name="metadata">The client's metadata. A real client without any waits for it, so null means the
    /// current partition count.</param>
    public int PartitionOf(string key, ClusterImage? metadata) =>
        (int)(KeyHash.Of(key) % (ulong)(metadata?.TopicPartitions ?? Progress.PartitionCount));

    /// <summary>Returns a partition's name in histories.</summary>
    public string KeyOf(int partition) => _partitionKeys[partition];

    /// <summary>Returns the packer for a partition's old batches, which all its replicas share.</summary>
    public RecordPacker<RecordBatch> PackerOf(int partition) => _packers[partition] ??= new(new BatchCodec());
}
