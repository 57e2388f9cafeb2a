using Simulation.Components.Logs.Records;
using Simulation.Kernel.Time;

namespace Simulation.Components.Producers;

/// <summary>Records for one partition that a producer sends together, and what became of them so far.</summary>
internal sealed class ProducerBatch(int partition, SimTime createdAt)
{
    private LogRecord[] _records = new LogRecord[2];
    private SentRecord[] _sent = new SentRecord[2];
    private int _count;

    public int Partition => partition;

    public SimTime CreatedAt => createdAt;

    public long SizeBytes { get; private set; }

    /// <summary>Whose records these are, in their order.</summary>
    public ArraySegment<SentRecord> Sent => new(_sent, 0, _count);

    /// <summary>What is sent, the same each time; null before the first.</summary>
    public RecordBatch? Content { get; private set; }

    /// <summary>How often it was tried in vain.</summary>
    public int Failures { get; set; }

    /// <summary>It is not sent again before.</summary>
    public SimTime NotBefore { get; set; }

    /// <summary>Whether a broker may have appended it without the producer knowing.</summary>
    public bool MayHappen { get; set; }

    /// <summary>Whether its fate is known, or given up.</summary>
    public bool IsOver { get; set; }

    private LogRecord[] Records => _count == _records.Length ? _records : _records[.._count];

    public void Add(in LogRecord record, in SentRecord sent)
    {
        if (_count == _records.Length)
        {
            Array.Resize(ref _records, 2 * _count);
            Array.Resize(ref _sent, 2 * _count);
        }

        _records[_count] = record;
        _sent[_count++] = sent;
        SizeBytes += record.SizeBytes;
    }

    /// <summary>Seals it without an identity.</summary>
    public void Seal() => Content ??= RecordBatch.Of(Records, SizeBytes);

    /// <summary>Seals it with the producer's numbers; these change when the producer has begun anew.</summary>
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

/// <summary>A record that is on its way.</summary>
/// <param name="Operation">The send's index in the history.</param>
/// <param name="Process">The logical process that sends.</param>
/// <param name="At">When it was asked for; real time.</param>
internal readonly record struct SentRecord(int Operation, int Process, SimTime At);
