using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Logs.Records;

/// <summary>A record in a log.</summary>
/// <param name="Key">The key used for partitioning and compaction.</param>
/// <param name="Value">The payload.</param>
/// <param name="Write">The write's number, or <see cref="Applied.Nothing"/> for an internal record.</param>
internal readonly record struct LogRecord(string Key, Value Value, int Write)
{
    /// <summary>Lengths, a timestamp and an offset, each relative to the batch.</summary>
    private const int OverheadBytes = 8;

    public long SizeBytes => OverheadBytes + Payload.Of(Key, Value);

    /// <summary>The idempotency key in the record's header, or null if a workload sent the record.</summary>
    internal IdempotencyKey? Identity { get; init; }
}

/// <summary>The type of a transaction marker.</summary>
internal enum TransactionMarker
{
    /// <summary>The batch is not a marker.</summary>
    None,

    Committed,

    Aborted,
}

/// <summary>A batch of records, which is the unit of appending and replication.</summary>
/// <remarks>Source: Apache Kafka documentation, "Message Format", record batches of version 2.</remarks>
internal sealed record RecordBatch : ISized
{
    /// <summary>The producer ID of a non-idempotent producer.</summary>
    public const long NoProducerId = -1;

    /// <summary>The sequence of a batch that is not deduplicated, such as transactional offsets.</summary>
    public const int NoSequence = -1;

    /// <summary>The size of the batch header.</summary>
    public const int HeaderBytes = 61;

    public required LogRecord[] Records { get; init; }

    /// <summary>The offset of the first record, assigned by the leader.</summary>
    public long FirstOffset { get; init; }

    /// <summary>
    /// The number of offsets that the batch spans. It exceeds the record count after compaction.
    /// </summary>
    public int OffsetCount { get; init; }

    /// <summary>Each record's offset relative to the first offset, or null if there are no gaps.</summary>
    public IReadOnlyList<int>? OffsetDeltas { get; init; }

    /// <summary>The leader epoch in which the batch was appended.</summary>
    public int LeaderEpoch { get; init; }

    /// <summary>The append time on the leader's clock.</summary>
    public SimTime AppendedAt { get; init; }

    /// <summary>The producer ID, used for deduplication.</summary>
    public long Producer { get; init; } = NoProducerId;

    /// <summary>The producer epoch. Batches from older epochs are rejected.</summary>
    public int ProducerEpoch { get; init; }

    /// <summary>The producer's zero-based sequence number of the first record in this partition.</summary>
    public int FirstSequence { get; init; }

    /// <summary>Whether the batch belongs to a transaction.</summary>
    public bool IsTransactional { get; init; }

    /// <summary>The marker type, if this is a control batch that ends a transaction.</summary>
    public TransactionMarker Mark { get; init; }

    public bool HasProducer => Producer != NoProducerId;

    public long EndOffset => FirstOffset + OffsetCount;

    public int LastSequence => FirstSequence + OffsetCount - 1;

    /// <inheritdoc/>
    public long PayloadBytes { get; init; }

    /// <summary>Creates a batch that has not been appended yet.</summary>
    public static RecordBatch Of(LogRecord[] records) =>
        Of(records, Payload.Sum(records, record => record.SizeBytes));

    /// <summary>Creates a batch from records whose total size is known.</summary>
    public static RecordBatch Of(LogRecord[] records, long sizeBytes) =>
        new()
        {
            Records = records,
            OffsetCount = records.Length,
            PayloadBytes = HeaderBytes + sizeBytes,
        };

    /// <summary>Creates a commit or abort marker.</summary>
    public static RecordBatch MarkOf(long producer, int producerEpoch, TransactionMarker mark) =>
        new()
        {
            Records = [],
            OffsetCount = 1,
            PayloadBytes = HeaderBytes,
            Producer = producer,
            ProducerEpoch = producerEpoch,
            Mark = mark,
        };

    /// <summary>Returns the offset of the record at an index.</summary>
    public long OffsetOf(int index) => FirstOffset + (OffsetDeltas is null ? index : OffsetDeltas[index]);

    /// <summary>Returns a batch with only the matching records. It spans the same offsets.</summary>
    public RecordBatch Where(Func<LogRecord, long, bool> isKept)
    {
        int[] kept =
        [
            .. Enumerable.Range(0, Records.Length).Where(index => isKept(Records[index], OffsetOf(index))),
        ];
        return kept.Length == Records.Length
            ? this
            : Of([.. kept.Select(index => Records[index])]) with
            {
                FirstOffset = FirstOffset,
                OffsetCount = OffsetCount,
                OffsetDeltas = [.. kept.Select(index => (int)(OffsetOf(index) - FirstOffset))],
                LeaderEpoch = LeaderEpoch,
                AppendedAt = AppendedAt,
                Producer = Producer,
                ProducerEpoch = ProducerEpoch,
                FirstSequence = FirstSequence,
                IsTransactional = IsTransactional,
            };
    }
}
