using System.Globalization;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Consumers;

/// <summary>Finds the records that a consumer group may still process, for the write audit.</summary>
internal static class GroupBacklog
{
    /// <summary>
    /// Returns the writes of the records that the group has not committed, or that a running member has not
    /// processed. Returns null if that is unknown, for example because a partition has no leader.
    /// </summary>
    public static IEnumerable<int>? Of(GroupConfig group, IEnumerable<ProcessRef> members)
    {
        LogLayout topic = group.Log;
        ILookup<int, PartitionLog> leaders = topic
            .Brokers.Select(broker => broker.CurrentProcess)
            .OfType<LogBroker>()
            .SelectMany(broker => broker.Replicas)
            .Where(replica => replica.IsLeading)
            .ToLookup(replica => replica.Partition, replica => replica.Log);
        if (
            group.CommitMode == CommitRule.Transaction
            || members.Any(member => member.CurrentProcess is GroupMember { HasOutputInFlight: true })
            || leaders[topic.OffsetsPartition].Take(2).ToArray() is not [PartitionLog offsets]
            || !Enumerable.Range(0, topic.Progress.PartitionCount).All(leaders.Contains)
        )
        {
            return null;
        }

        Dictionary<string, long> committed = ReadCommittedOffsets(offsets);
        long FirstUnfinished(int partition) =>
            Math.Min(
                group.Tracker.PositionOf(partition) ?? long.MaxValue,
                committed.GetValueOrDefault(
                    string.Create(CultureInfo.InvariantCulture, $"{group.Name}/{partition}")
                )
            );
        return Enumerable
            .Range(0, topic.Progress.PartitionCount)
            .SelectMany(partition =>
                leaders[partition].SelectMany(log => WritesFrom(log, FirstUnfinished(partition)))
            );
    }

    /// <summary>Returns the last offset of each group and partition that was committed outside a transaction.</summary>
    private static Dictionary<string, long> ReadCommittedOffsets(PartitionLog offsets)
    {
        Dictionary<string, long> committed = new(StringComparer.Ordinal);
        foreach (RecordBatch batch in offsets.Batches.Where(batch => !batch.IsTransactional))
        {
            foreach (LogRecord record in batch.Records.Where(record => record.Value.IsNumber))
            {
                committed[record.Key] = record.Value.AsNumber;
            }
        }

        return committed;
    }

    private static IEnumerable<int> WritesFrom(PartitionLog log, long offset) =>
        log.Read(Math.Max(offset, log.StartOffset), log.EndOffset, long.MaxValue)
            .SelectMany(batch => batch.Records.Where((_, index) => batch.OffsetOf(index) >= offset))
            .Select(record => record.Write);
}
