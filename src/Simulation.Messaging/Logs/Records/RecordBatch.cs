using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Components.Logs.Records;

/// <summary>A record of a log.</summary>
/// <param name="Key">What compaction and partitioning go by.</param>
/// <param name="Value">What it says.</param>
/// <param name="Write">The send's index in the history; <see cref="Applied.Nothing"/> for the broker's own.</param>
internal readonly record struct LogRecord(string Key, Value Value, int Write)
{
    /// <summary>Lengths, a timestamp and an offset, each relative to the batch.</summary>
    private const int OverheadBytes = 8;

    public long SizeBytes => OverheadBytes + Payload.Of(Key, Value);
}

/// <summary>How a transaction of a producer ended, as a partition notes it.</summary>
internal enum TransactionMark
{
    /// <summary>It is no end of a transaction.</summary>
    None,

    Committed,

    Aborted,
}

/// <summary>Records that were sent together, and stay together: what leaders append and followers copy.</summary>
/// <remarks>Source: Apache Kafka documentation, "Message Format", record batches of version 2.</remarks>
internal sealed record RecordBatch : ISized
{
    /// <summary>Stands for a producer that has no identity.</summary>
    public const long Nobody = -1;

    /// <summary>Stands for a batch without a number: a producer's offsets, which may come twice.</summary>
    public const int Unnumbered = -1;

    /// <summary>What a batch needs beside its records.</summary>
    public const int HeaderBytes = 61;

    public required LogRecord[] Records { get; init; }

    /// <summary>The offset of the first record; the leader gives it.</summary>
    public long FirstOffset { get; init; }

    /// <summary>How many offsets it takes; more than it has records where some were compacted away.</summary>
    public int OffsetCount { get; init; }

    /// <summary>Where its records stand, counted from the first offset; null where none is missing.</summary>
    public IReadOnlyList<int>? Places { get; init; }

    /// <summary>Under which leader it was appended.</summary>
    public int LeaderEpoch { get; init; }

    /// <summary>When it was appended, by the leader's clock.</summary>
    public SimTime AppendedAt { get; init; }

    /// <summary>Who sent it, where the leader is to recognise what it has.</summary>
    public long Producer { get; init; } = Nobody;

    /// <summary>Grows when the producer begins anew: what comes from an older one is refused.</summary>
    public int ProducerEpoch { get; init; }

    /// <summary>Counts the producer's records in the partition, from 0.</summary>
    public int FirstSequence { get; init; }

    /// <summary>Whether it counts only once its producer's transaction has committed.</summary>
    public bool IsTransactional { get; init; }

    /// <summary>Where it is no data, but the end of a transaction.</summary>
    public TransactionMark Mark { get; init; }

    public bool HasProducer => Producer != Nobody;

    public long EndOffset => FirstOffset + OffsetCount;

    public int LastSequence => FirstSequence + OffsetCount - 1;

    /// <inheritdoc/>
    public long PayloadBytes { get; init; }

    /// <summary>A batch that has not been appended yet.</summary>
    public static RecordBatch Of(LogRecord[] records) =>
        Of(records, Simulation.Components.Payload.Sum(records, record => record.SizeBytes));

    /// <summary>The same, of records whose size is known.</summary>
    public static RecordBatch Of(LogRecord[] records, long sizeBytes) =>
        new()
        {
            Records = records,
            OffsetCount = records.Length,
            PayloadBytes = HeaderBytes + sizeBytes,
        };

    /// <summary>The end of a producer's transaction.</summary>
    public static RecordBatch MarkOf(long producer, int producerEpoch, TransactionMark mark) =>
        new()
        {
            Records = [],
            OffsetCount = 1,
            PayloadBytes = HeaderBytes,
            Producer = producer,
            ProducerEpoch = producerEpoch,
            Mark = mark,
        };

    /// <summary>The offset of the record at a place among those that are left.</summary>
    public long OffsetOf(int place) => FirstOffset + (Places is null ? place : Places[place]);

    /// <summary>The batch without the records at which a test fails; null when none is left.</summary>
    public RecordBatch? Where(Func<LogRecord, long, bool> isKept)
    {
        int[] kept =
        [
            .. Enumerable.Range(0, Records.Length).Where(place => isKept(Records[place], OffsetOf(place))),
        ];
        return kept.Length == Records.Length ? this
            : kept.Length == 0 ? null
            : Of([.. kept.Select(place => Records[place])]) with
            {
                FirstOffset = FirstOffset,
                OffsetCount = OffsetCount,
                Places = [.. kept.Select(place => (int)(OffsetOf(place) - FirstOffset))],
                LeaderEpoch = LeaderEpoch,
                AppendedAt = AppendedAt,
                Producer = Producer,
                ProducerEpoch = ProducerEpoch,
                FirstSequence = FirstSequence,
                IsTransactional = IsTransactional,
            };
    }
}
