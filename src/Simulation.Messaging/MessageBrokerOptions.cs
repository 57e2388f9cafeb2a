using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Queues.State;

namespace Simulation.Messaging;

/// <summary>The type of message broker.</summary>
internal enum BrokerMode
{
    /// <summary>A partitioned log, like a Kafka topic.</summary>
    Log,

    /// <summary>A replicated queue, like a RabbitMQ quorum queue.</summary>
    QuorumQueue,

    /// <summary>A queue on one node, like a RabbitMQ classic queue.</summary>
    ClassicQueue,
}

/// <summary>An increase of a topic's partition count during a run.</summary>
internal sealed record AddPartitionsOptions
{
    [Option("The time at which the partitions are added.", Min = "1ms")]
    public required SimDuration At { get; init; }

    [Option("The number of partitions afterwards.", Min = "2", Max = "100000")]
    public required int Total { get; init; }
}

/// <summary>The options of <c>kind: message-broker</c>, which describe one topic or queue.</summary>
internal sealed record MessageBrokerOptions : IValidatedOptions
{
    [Option("The nodes that brokers can run on.", Names = NameKind.Place, Default = "all nodes")]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option("The type of broker: log (a Kafka topic), quorum-queue or classic-queue (RabbitMQ queues).")]
    [Decision("quorum-queue", IsOnlyIfSet = true)]
    public BrokerMode Mode { get; init; }

    [Option("The number of partitions (log mode).", Min = "1", Max = "100000", Default = "1")]
    [Decision(IsMain = true)]
    public int? Partitions { get; init; }

    [Option(
        "Adds partitions during the run, like 'kafka-topics.sh --alter' (log mode). Keys then map to other "
            + "partitions. Clients notice at their next metadata refresh; see 'metadata-max-age'."
    )]
    public AddPartitionsOptions? AddPartitions { get; init; }

    [Option(
        "The replication factor: the number of brokers that store each partition or the queue.",
        Min = "1",
        Max = "1000",
        Default = "1, or 3 for a quorum queue"
    )]
    [Decision("3", IsMain = true)]
    public int? Replicas { get; init; }

    [Option("How to place the replicas of a partition or queue" + PlacementOptions.Choices)]
    public PlacementOptions Placement { get; init; } = new();

    [Option(
        "The minimum number of in-sync replicas required to accept a write with 'acks: all' (log mode). "
            + "With fewer, the high watermark stops, so consumers get no new records.",
        Min = "1",
        Default = "1"
    )]
    [Decision(IsMain = true)]
    public int? MinInSync { get; init; }

    [Option(
        "The number of replicas of the partition that stores committed offsets (log mode). Its leader "
            + "coordinates all consumer groups.",
        Min = "1",
        Default = "3, or the number of brokers if that is less"
    )]
    public int? OffsetReplicas { get; init; }

    [Option(
        "The number of replicas of the partition that stores the state of transactions (log mode).",
        Min = "1",
        Default = "3, or the number of brokers if that is less"
    )]
    public int? TransactionReplicas { get; init; }

    [Option(
        "Whether an out-of-sync replica can become leader if no in-sync replica is available, which can "
            + "lose committed records (log mode).",
        Default = "false"
    )]
    [Decision(IsMain = true)]
    public bool? UncleanElection { get; init; }

    [Option(
        "Whether a replica that leaves the in-sync replicas while they fall below 'min-in-sync' can still "
            + "become leader, unless it has restarted uncleanly (log mode). Models eligible leader replicas "
            + "(KIP-966).",
        Default = "false"
    )]
    [Decision]
    public bool? EligibleLeaders { get; init; }

    [Option(
        "Whether a broker hands over its partitions when its node starts to drain for a restart (log mode). "
            + "If false, leaders move only when the broker's session expires or it registers again.",
        Default = "true"
    )]
    [Decision]
    public bool? ControlledShutdown { get; init; }

    [Option(
        "How long a follower can lag before it is removed from the in-sync replicas (log mode).",
        Min = "100ms",
        Default = "30s"
    )]
    [Decision]
    public SimDuration? LagMax { get; init; }

    [Option(
        "How long a follower waits for the response to a fetch before it reconnects (log mode).",
        Min = "1s",
        Default = "30s"
    )]
    public SimDuration? ReplicaFetchTimeout { get; init; }

    [Option(
        "How long the group coordinator waits for an offset commit to be replicated before it fails the commit "
            + "(log mode).",
        Min = "1ms",
        Default = "5s"
    )]
    public SimDuration? OffsetCommitTimeout { get; init; }

    [Option(
        "The interval between a broker's heartbeats to the controller (log mode).",
        Min = "10ms",
        Default = "2s"
    )]
    [AlsoWritten("heartbeat-interval")]
    public SimDuration? Heartbeat { get; init; }

    [Option(
        "The broker session timeout (log mode). A broker that sends no heartbeat for this long is fenced "
            + "and its partitions get new leaders.",
        Min = "30ms",
        Default = "9s"
    )]
    [Decision]
    public SimDuration? Session { get; init; }

    [Option(
        "When records are flushed to disk (log mode): never (left to the operating system, so a machine "
            + "failure can lose up to 30s of writes) or always (before they are acknowledged).",
        Default = "never"
    )]
    [Decision]
    public FlushRule? Flush { get; init; }

    [Option(
        "The interval between background flushes to disk, which limits what a machine failure loses (log "
            + "mode). Acknowledgements do not wait for them. The operating system flushes every 30s.",
        Min = "1ms",
        Max = "30s",
        Default = "30s"
    )]
    public SimDuration? FlushEvery { get; init; }

    [Option(
        "The number of unflushed records at which a replica flushes to disk (log mode). The append that "
            + "reaches this number waits for the flush.",
        Min = "1",
        Default = "unlimited"
    )]
    public int? FlushMessages { get; init; }

    [Option(
        "How long records are retained (log mode). Older records are deleted every 'retention-check'.",
        Min = "1s",
        Default = "168h"
    )]
    [Decision]
    public SimDuration? Retention { get; init; }

    [Option(
        "The interval at which brokers delete records older than 'retention' (log mode).",
        Min = "100ms",
        Default = "5m"
    )]
    public SimDuration? RetentionCheck { get; init; }

    [Option(
        "The cleanup policy (log mode): delete (remove records older than 'retention'), compact (keep "
            + "the latest record of each key) or compact-delete (both).",
        Default = "delete"
    )]
    public CleanupRule? Cleanup { get; init; }

    [Option(
        "The percentage of the log that must be uncompacted before compaction runs, with 'cleanup: "
            + "compact' or 'compact-delete'.",
        Min = "0%",
        Max = "100%",
        Default = "50%"
    )]
    public Ratio? From { get; init; }

    [Option(
        "How a follower truncates its log after a leader change (log mode): leader-epoch, or watermark "
            + "(to its high watermark, a deliberate bug).",
        Default = "leader-epoch"
    )]
    [Decision(IsOnlyIfSet = true)]
    public TruncateRule? TruncateBy { get; init; }

    [Option(
        "A deliberate bug for testing the checkers (log mode): unfenced-leader (the leader changes the "
            + "in-sync replicas without the controller), forget-prepared (a new coordinator does not "
            + "complete prepared transactions), forget-sequences (a restarted broker does not recognize retried "
            + "batches) or dedup-last-batch (a leader recognizes a retry of only a producer's latest batch)."
    )]
    public PlantedLogBug? Planted { get; init; }

    [Option(
        "The number of broker nodes that also run a controller (log mode).",
        Min = "1",
        Max = "9",
        Default = "3"
    )]
    public int? Masters { get; init; }

    [Option(
        "The number of failed deliveries allowed before a message is dead-lettered, or -1 for unlimited "
            + "(quorum queue). A delivery fails if the consumer rejects the message or disconnects.",
        Min = "-1",
        Max = "1000000",
        Default = "20"
    )]
    [Decision]
    public int? DeliveryLimit { get; init; }

    [Option(
        "The message-broker to use as the dead-letter queue (queue mode). It receives messages that are "
            + "rejected, expire, exceed the delivery limit or overflow the queue. If omitted, they are dropped.",
        Names = NameKind.Component
    )]
    public string? DeadLetter { get; init; }

    [Option(
        "The delivery guarantee for 'dead-letter' (quorum queue): at-most-once, or at-least-once, which "
            + "keeps a message until the dead-letter queue confirms it.",
        Default = "at-most-once"
    )]
    [Decision]
    public DeadLetterRule? DeadLetterStrategy { get; init; }

    [Option(
        "The maximum number of ready messages (queue mode).",
        Min = "0",
        Max = "1000000000",
        Default = "unlimited"
    )]
    [Decision]
    public int? Length { get; init; }

    [Option(
        "What a queue does when it reaches 'length': drop-head (drop or dead-letter the oldest message) "
            + "or reject-publish (reject new messages).",
        Default = "drop-head"
    )]
    [Decision]
    public OverflowRule? Overflow { get; init; }

    [Option(
        "How long a message can wait in the queue before it is dead-lettered or dropped (queue mode). A "
            + "delivered message expires only if it is requeued. With 0s, a message expires unless a consumer "
            + "can take it immediately.",
        Min = "0s",
        Default = "unlimited"
    )]
    public SimDuration? MessageTtl { get; init; }

    [Option(
        "The memory use above which a broker raises a memory alarm and blocks publishers until consumers "
            + "catch up (queue mode). Each ready or unacknowledged message uses 'message-memory'.",
        Min = "1B",
        Default = "unlimited"
    )]
    public ByteSize? MemoryLimit { get; init; }

    [Option(
        "The memory that a broker uses for each message in the queue, with 'memory-limit'. The default is the "
            + "minimum for a quorum queue, which keeps message bodies on disk.",
        Min = "1B",
        Default = "32B"
    )]
    public ByteSize? MessageMemory { get; init; }

    [Option(
        "How long a consumer can hold a message without acknowledging it (quorum queue).",
        Min = "1s",
        Default = "30m"
    )]
    [Decision]
    public SimDuration? AckTimeout { get; init; }

    [Option(
        "How long the leader waits before requeuing the unacknowledged messages of consumers whose "
            + "broker is unreachable (quorum queue).",
        Min = "0s",
        Default = "60s"
    )]
    public SimDuration? DisconnectedTimeout { get; init; }

    [Option(
        "The nodes that run a dedicated controller and no broker (log mode). If empty, 'placement' "
            + "chooses 'masters' broker nodes that also run a controller.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> MastersOn { get; init; } = [];

    [Option("The disks of the brokers.")]
    public DiskOptions Disk { get; init; } = new();

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate() => MessageBrokerRules.Validate(this);

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        foreach ((string key, string message) in MessageBrokerRules.UnusedRetention(this))
        {
            yield return (key, message);
        }

        if (Masters is 2 or 4 or 6 or 8)
        {
            yield return ("masters", $"{Masters} controllers tolerate no more failures than {Masters - 1}");
        }
    }
}
