using Simulation.Histories;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// Tracks the broker records that a stream has finished with: they will not be replayed and their windows are
/// closed. This is simulator bookkeeping, used only for histories.
/// </summary>
internal sealed class SettledRecords(StreamSetting setting, int partitions)
{
    private readonly SortedDictionary<long, CheckpointState> _checkpoints = [];

    /// <summary>
    /// The offset and event time of each record whose window was still open at the last check.
    /// </summary>
    private readonly Queue<(long Offset, long Happened)>[] _unsettledRecords =
    [
        .. Enumerable.Range(0, partitions).Select(_ => new Queue<(long, long)>()),
    ];

    /// <summary>Records the first read of a record.</summary>
    public void OnRead(int partition, long offset, long eventTime)
    {
        if (setting.Window is not null)
        {
            _unsettledRecords[partition].Enqueue((offset, eventTime));
        }
    }

    /// <summary>Records a worker's source positions and watermark in a checkpoint.</summary>
    public void OnSnapshot(long checkpoint, Value positions, long watermark)
    {
        if (!_checkpoints.TryGetValue(checkpoint, out CheckpointState? cut))
        {
            cut = new CheckpointState();
            _checkpoints.Add(checkpoint, cut);
        }

        cut.Watermark = Math.Min(cut.Watermark, watermark);
        foreach (Value entry in positions.Items)
        {
            cut.Positions[(int)entry.Items[0].AsNumber] = entry.Items[1].AsNumber;
        }
    }

    /// <summary>
    /// Returns the settled offset of each partition once the sink has committed a checkpoint.
    /// </summary>
    public IReadOnlyList<(int Partition, long Offset)> Settle(long checkpoint)
    {
        if (!_checkpoints.TryGetValue(checkpoint, out CheckpointState? cut))
        {
            return [];
        }

        foreach (long older in _checkpoints.Keys.TakeWhile(key => key <= checkpoint).ToArray())
        {
            _checkpoints.Remove(older);
        }

        return
        [
            .. cut.Positions.Select(entry =>
                (entry.Key, SettledOffsetOf(entry.Key, entry.Value, cut.Watermark))
            ),
        ];
    }

    private long SettledOffsetOf(int partition, long position, long watermark)
    {
        if (setting.Window is not { } window)
        {
            return position;
        }

        Queue<(long Offset, long Happened)> open = _unsettledRecords[partition];
        while (open.TryPeek(out (long Offset, long Happened) first))
        {
            long closed =
                WindowCounter.WindowStartOf(first.Happened, window.Nanoseconds)
                + window.Nanoseconds
                + setting.AllowedLateness.Nanoseconds;
            if (first.Offset >= position || watermark == WatermarkGenerator.Unknown || closed > watermark)
            {
                return first.Offset;
            }

            open.Dequeue();
        }

        return position;
    }

    private sealed class CheckpointState
    {
        public long Watermark { get; set; } = long.MaxValue;

        public SortedDictionary<int, long> Positions { get; } = [];
    }
}
