using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Producers;

/// <summary>A producer's batch for one partition, with its retry state.</summary>
internal sealed class ProducerBatch(int partition, SimTime createdAt)
{
    private LogRecord[] _records = new LogRecord[2];
    private SentRecord[] _sentRecords = new SentRecord[2];
    private int _count;

    public int Partition => partition;

    public SimTime CreatedAt => createdAt;

    public long SizeBytes { get; private set; }

    /// <summary>The history entries of the records, in order.</summary>
    public ArraySegment<SentRecord> SentRecords => new(_sentRecords, 0, _count);

    /// <summary>The sealed batch that every attempt sends, or null before the first attempt.</summary>
    public RecordBatch? Content { get; private set; }

    /// <summary>The number of failed attempts.</summary>
    public int FailureCount { get; set; }

    /// <summary>The earliest time of the next attempt.</summary>
    public SimTime NotBefore { get; set; }

    /// <summary>Whether a broker may have appended the batch without the producer knowing.</summary>
    public bool MayBeAppended { get; set; }

    /// <summary>Whether the batch has succeeded or failed permanently.</summary>
    public bool IsComplete { get; set; }

    private LogRecord[] Records => _count == _records.Length ? _records : _records[.._count];

    public void Add(in LogRecord record, in SentRecord sent)
    {
        if (_count == _records.Length)
        {
            Array.Resize(ref _records, 2 * _count);
            Array.Resize(ref _sentRecords, 2 * _count);
        }

        _records[_count] = record;
        _sentRecords[_count++] = sent;
        SizeBytes += record.SizeBytes;
    }

    /// <summary>Seals the batch without a producer ID.</summary>
    public void Seal() => Content ??= RecordBatch.Of(Records, SizeBytes);

    /// <summary>
    /// Seals the batch with a producer ID, epoch and sequence. It can be resealed after an epoch change.
    /// </summary>
    public void Seal(long producer, int epoch, int firstSequence, bool isTransactional)
    {
        Content = new RecordBatch
        {
            Records = Content?.Records ?? Records,
            OffsetCount = _count,
            PayloadBytes = RecordBatch.HeaderBytes + SizeBytes,
            Producer = producer,
            ProducerEpoch = epoch,
            FirstSequence = firstSequence,
            IsTransactional = isTransactional,
        };
    }
}

/// <summary>The history entry of a record being sent.</summary>
/// <param name="Operation">The send's index in the history.</param>
/// <param name="Process">The logical process in the history.</param>
/// <param name="At">The true time at which the send was invoked.</param>
internal readonly record struct SentRecord(int Operation, int Process, SimTime At);
