using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Consumers;

/// <summary>The records of a consumer's last poll that it has not processed yet.</summary>
internal sealed class PolledRecords
{
    private readonly Queue<FetchedRecord> _records = new();
    private readonly HashSet<int> _pausedPartitions = [];

    public int Count => _records.Count;

    /// <summary>The offset of each partition's first record in the poll.</summary>
    public SortedList<int, long> StartOffsets { get; } = [];

    /// <summary>Returns the offset after each partition's last unprocessed record.</summary>
    public FetchPosition[] GetEndOffsets() =>
        [
            .. _records
                .GroupBy(record => record.Partition)
                .Select(group => new FetchPosition(group.Key, group.Last().Offset + 1)),
        ];

    /// <summary>Starts a new poll.</summary>
    public void Fill(List<FetchedRecord> records)
    {
        _pausedPartitions.Clear();
        StartOffsets.Clear();
        foreach (FetchedRecord record in records)
        {
            _records.Enqueue(record);
            StartOffsets.TryAdd(record.Partition, record.Offset);
        }
    }

    /// <summary>Removes the next record of a partition that is not paused.</summary>
    public bool TryTake(out FetchedRecord record)
    {
        while (_records.TryDequeue(out record))
        {
            if (!_pausedPartitions.Contains(record.Partition))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Skips the rest of a partition's records in this poll.</summary>
    public void Pause(int partition) => _pausedPartitions.Add(partition);

    /// <summary>Drops the unprocessed records.</summary>
    public void Clear() => _records.Clear();
}
