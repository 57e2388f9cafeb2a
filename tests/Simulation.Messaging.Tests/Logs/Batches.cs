using Simulation.Histories;
using Simulation.Kernel.Storage;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Tests.Logs;

/// <summary>Factory methods for record batches and partition logs.</summary>
internal static class Batches
{
    public static PartitionLog Log() => new(new DiskLog<RecordBatch>(null, isMirrored: false, null));

    /// <summary>Returns a batch without a producer id or sequence numbers.</summary>
    public static RecordBatch Of(int count, string key = "k") =>
        RecordBatch.Of([
            .. Enumerable.Range(0, count).Select(value => new LogRecord(key, Value.Of(value), value)),
        ]);

    /// <summary>Returns a batch from an idempotent producer.</summary>
    public static RecordBatch From(int epoch, int firstSequence, int count, bool isTransactional = false) =>
        Of(count) with
        {
            Producer = 7,
            ProducerEpoch = epoch,
            FirstSequence = firstSequence,
            IsTransactional = isTransactional,
        };

    /// <summary>Appends a batch as a leader would, assigning its offset and leader epoch.</summary>
    public static RecordBatch AppendAsLeader(this PartitionLog log, int epoch, RecordBatch batch)
    {
        RecordBatch appended = batch with { FirstOffset = log.EndOffset, LeaderEpoch = epoch };
        log.Append(appended);
        return appended;
    }
}
