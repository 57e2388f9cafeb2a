using Simulation.Components.Logs.Records;
using Simulation.Kernel.Time;

namespace Simulation.Components.Producers;

/// <summary>Records for one partition that a producer sends together, and what became of them so far.</summary>
internal sealed class ProducerBatch(int partition, SimTime createdAt)
{
    private readonly List<LogRecord> _records = new(2);
    private readonly List<SentRecord> _sent = new(2);

    public int Partition => partition;

    public SimTime CreatedAt => createdAt;

    public long SizeBytes { get; private set; }

    /// <summary>Whose records these are, in their order.</summary>
    public List<SentRecord> Sent => _sent;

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

    public void Add(in LogRecord record, in SentRecord sent)
    {
        _records.Add(record);
        _sent.Add(sent);
        SizeBytes += record.SizeBytes;
    }

    /// <summary>Seals it without an identity.</summary>
    public void Seal() => Content ??= RecordBatch.Of([.. _records], SizeBytes);

    /// <summary>Seals it with the producer's numbers; these change when the producer has begun anew.</summary>
    public void Seal(long producer, int epoch, int firstSequence, bool isTransactional)
    {
        Content = new RecordBatch
        {
            Records = Content?.Records ?? [.. _records],
            OffsetCount = _records.Count,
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
