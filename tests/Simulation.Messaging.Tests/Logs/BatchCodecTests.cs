using Simulation.Histories;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Tests.Logs;

public sealed class BatchCodecTests
{
    [Fact]
    public void Batch_round_trips_through_the_codec()
    {
        var value = Value.Of(Value.Of(1), Value.Of(2, new ValueSize(500)));
        RecordBatch batch = RecordBatch.Of([new("a", value, 3), new("b", Value.Nil, -1)]) with
        {
            OffsetDeltas = [1, 4],
            FirstOffset = 5,
            OffsetCount = 6,
            LeaderEpoch = 7,
            AppendedAt = new SimTime(8),
            Producer = 9,
            ProducerEpoch = 10,
            FirstSequence = 11,
            IsTransactional = true,
            Mark = TransactionMarker.Aborted,
        };
        var codec = new BatchCodec();
        var writer = new PackedWriter();

        codec.Write(writer, batch);
        var reader = new PackedReader(writer.Written);
        RecordBatch read = codec.Read(ref reader);

        Assert.Equal(batch.Records, read.Records);
        Assert.Equal(batch.Records[0].SizeBytes, read.Records[0].SizeBytes);
        Assert.Equal(batch.OffsetDeltas, read.OffsetDeltas);
        Assert.Equal(batch, read with { Records = batch.Records, OffsetDeltas = batch.OffsetDeltas });
    }
}
