using System.Runtime.InteropServices;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Logs.Records;

/// <summary>Serializes old batches compactly to save memory in long logs.</summary>
internal sealed class BatchCodec : IRecordCodec<RecordBatch>
{
    private readonly PackedValues _values = new();

    /// <summary>
    /// Prefetches batches into the CPU cache, one level of references per pass, so that each pass finds its
    /// inputs loaded. A batch is archived long after its last use.
    /// </summary>
    public void Expect(ReadOnlySpan<RecordBatch> records)
    {
        if (!Prefetch.IsSupported)
        {
            return;
        }

        foreach (RecordBatch batch in records)
        {
            Prefetch.Fields(batch, 0, 64);
        }

        foreach (RecordBatch batch in records)
        {
            Prefetch.Fields(batch.Records, 0, 64);
        }

        foreach (RecordBatch batch in records)
        {
            foreach (ref readonly LogRecord record in batch.Records.AsSpan())
            {
                Prefetch.Element(ref MemoryMarshal.GetReference(record.Value.Items));
            }
        }
    }

    /// <inheritdoc/>
    public void Write(PackedWriter writer, RecordBatch record)
    {
        writer.Number(record.Records.Length);
        writer.Number(record.OffsetDeltas is null ? 0 : 1);
        for (int index = 0; index < record.Records.Length; index++)
        {
            writer.Text(record.Records[index].Key);
            _values.Write(writer, record.Records[index].Value);
            writer.Number(record.Records[index].Write);
            Write(writer, record.Records[index].Identity);
            if (record.OffsetDeltas is { } places)
            {
                writer.Number(places[index]);
            }
        }

        writer.Number(record.PayloadBytes);
        writer.Number(record.FirstOffset);
        writer.Number(record.OffsetCount);
        writer.Number(record.LeaderEpoch);
        writer.Number(record.AppendedAt.Nanoseconds);
        writer.Number(record.Producer);
        writer.Number(record.ProducerEpoch);
        writer.Number(record.FirstSequence);
        writer.Number(record.IsTransactional ? 1 : 0);
        writer.Number((int)record.Mark);
    }

    /// <inheritdoc/>
    public RecordBatch Read(ref PackedReader reader)
    {
        var records = new LogRecord[reader.Number()];
        int[]? places = reader.Number() == 0 ? null : new int[records.Length];
        for (int index = 0; index < records.Length; index++)
        {
            records[index] = new LogRecord(reader.Text(), _values.Read(ref reader), (int)reader.Number())
            {
                Identity = ReadIdentity(ref reader),
            };
            if (places is not null)
            {
                places[index] = (int)reader.Number();
            }
        }

        return new RecordBatch
        {
            Records = records,
            OffsetDeltas = places,
            PayloadBytes = reader.Number(),
            FirstOffset = reader.Number(),
            OffsetCount = (int)reader.Number(),
            LeaderEpoch = (int)reader.Number(),
            AppendedAt = new SimTime(reader.Number()),
            Producer = reader.Number(),
            ProducerEpoch = (int)reader.Number(),
            FirstSequence = (int)reader.Number(),
            IsTransactional = reader.Number() == 1,
            Mark = (TransactionMarker)reader.Number(),
        };
    }

    private static void Write(PackedWriter writer, IdempotencyKey? identity)
    {
        writer.Number(identity is null ? 0 : 1);
        if (identity is not null)
        {
            writer.Number(identity.Client);
            writer.Number(identity.Operation);
            writer.Number(identity.Step);
        }
    }

    private static IdempotencyKey? ReadIdentity(ref PackedReader reader) =>
        reader.Number() == 0 ? null : new((int)reader.Number(), reader.Number(), (int)reader.Number());
}
