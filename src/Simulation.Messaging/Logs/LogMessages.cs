using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Kernel.Networking;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Logs;

/// <summary>The error codes of produce and fetch requests.</summary>
internal enum LogError
{
    None,

    /// <summary>The broker is not the partition's leader. Nothing was appended.</summary>
    NotLeader,

    /// <summary>The broker lost leadership after appending. The records may or may not survive.</summary>
    LostLeadership,

    /// <summary>The ISR is below its minimum size. Nothing was appended.</summary>
    NotEnoughReplicas,

    /// <summary>The sequence number is out of order. Nothing was appended.</summary>
    SequenceGap,

    /// <summary>The producer's epoch is stale. Nothing was appended.</summary>
    Fenced,

    /// <summary>The offset is before the start or after the end of the log.</summary>
    OffsetOutOfRange,

    /// <summary>The log was truncated and no longer has the consumer's last record.</summary>
    Parted,
}

/// <summary>Batches for the partitions that one broker leads.</summary>
internal sealed record ProduceRequest(long Number, ProducerAcks Acks, PartitionBatch[] Batches) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Batches, one => Payload.Number + one.Batch.PayloadBytes);
}

/// <summary>A batch for a partition.</summary>
internal readonly record struct PartitionBatch(int Partition, RecordBatch Batch);

/// <summary>The result of each batch, in request order.</summary>
internal sealed record ProduceReply(long Number, ProduceResult[] Results) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Results.Length * Payload.Mark;
}

/// <summary>The result of appending a batch. On success, the offset is that of its first record.</summary>
internal readonly record struct ProduceResult(LogError Error, long Offset);

/// <summary>A consumer's long-polling request for records.</summary>
/// <param name="Number">Matches the response to this request.</param>
/// <param name="Positions">The fetch position in each partition.</param>
/// <param name="OnlyCommitted">Whether to stop at the last stable offset and omit aborted records.</param>
internal sealed record FetchRequest(long Number, FetchPosition[] Positions, bool OnlyCommitted) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Positions.Length * Payload.Mark;
}

/// <summary>A consumer's position in a partition.</summary>
/// <param name="Offset">The next offset to read.</param>
/// <param name="LastEpoch">The leader epoch of the previous record, or -1 if none was read.</param>
internal readonly record struct FetchPosition(int Partition, long Offset, int LastEpoch = -1);

/// <summary>The response to a fetch. Partitions with neither records nor an error are omitted.</summary>
internal sealed record FetchReply(long Number, FetchedBatches[] Partitions) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes =>
        Payload.Sum(Partitions, one =>
            2 * Payload.Mark + Payload.Sum(one.Batches, batch => batch.PayloadBytes)
        );
}

/// <summary>The fetch result for one partition.</summary>
/// <param name="Error">The error code. With <see cref="LogError.OffsetOutOfRange"/>, the start and end are
/// still valid.</param>
/// <param name="Batches">The batches. The first may start before the requested offset.</param>
/// <param name="Next">The next offset to fetch. With <see cref="LogError.Parted"/>, the offset at which the
/// logs diverge.</param>
/// <param name="Start">The log start offset.</param>
/// <param name="End">The offset after the last record visible to this consumer.</param>
internal sealed record FetchedBatches(
    int Partition,
    LogError Error,
    RecordBatch[] Batches,
    long Next,
    long Start,
    long End
);

/// <summary>A follower's fetch request, which also reports its incarnation and log end offsets.</summary>
internal sealed record ReplicaFetch(int Broker, int Incarnation, ReplicaPosition[] Positions) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Positions.Length * 2 * Payload.Mark;
}

/// <summary>A follower's position in a partition.</summary>
/// <param name="LeaderEpoch">The leader epoch that the follower expects.</param>
/// <param name="Offset">The follower's log end offset.</param>
/// <param name="LastEpoch">The epoch of its last record, or -1 if it has none.</param>
/// <param name="Last">Its last batch. Kafka does not send this; simlab uses it to assert log
/// matching.</param>
internal readonly record struct ReplicaPosition(
    int Partition,
    int LeaderEpoch,
    long Offset,
    int LastEpoch,
    RecordBatch? Last
);

/// <summary>The response to a follower's fetch.</summary>
internal sealed record ReplicaFetched(ReplicaBatches[] Partitions) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes =>
        Payload.Sum(Partitions, one =>
            2 * Payload.Mark + Payload.Sum(one.Batches, batch => batch.PayloadBytes)
        );
}

/// <summary>A follower's fetch result for one partition.</summary>
/// <param name="LeaderEpoch">The leader epoch of the request.</param>
/// <param name="Error">The error code.</param>
/// <param name="Watermark">The high watermark.</param>
/// <param name="Start">The log start offset if the fetch offset is below it, and otherwise the log end
/// offset.</param>
/// <param name="DivergingEpoch">The end of the diverging epoch on the leader, or null if the logs match.</param>
/// <param name="Batches">The batches to append.</param>
internal readonly record struct ReplicaBatches(
    int Partition,
    int LeaderEpoch,
    LogError Error,
    long Watermark,
    long Start,
    EpochEnd? DivergingEpoch,
    RecordBatch[] Batches
);

/// <summary>Requests the cluster metadata that a broker currently has.</summary>
internal sealed record MetadataRequest;

/// <summary>Asks a broker for the group coordinator.</summary>
internal sealed record FindCoordinator;

/// <summary>The leader of the offsets partition in a broker's metadata, or null if it knows of none.</summary>
internal sealed record FoundCoordinator(int? Broker) : IControlMessage;
