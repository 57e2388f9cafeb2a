using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>A worker's source operator. It reads partitions and emits watermarks and barriers.</summary>
internal sealed class SourceTask
{
    /// <summary>
    /// Without windows, each record gets a unique key that has its partition in the bits from this one up.
    /// </summary>
    private const int PartitionShift = 50;

    private readonly StreamLayout _layout;
    private readonly NodeClock _clock;
    private readonly ISourceFeed _feed;
    private readonly OutputChannel[] _outputs;
    private readonly KeyPartitioner _partitioner;
    private readonly SortedDictionary<int, PartitionState> _partitionStates = [];
    private readonly int[] _partitions;
    private int _nextPartitionIndex;
    private long _emittedWatermark = WatermarkGenerator.Unknown;

    /// <summary>
    /// Starts reading at the positions in <c>snapshot</c>, or from the beginning if that is nil.
    /// </summary>
    public SourceTask(
        StreamLayout layout,
        int worker,
        ISourceFeed feed,
        OutputChannel[] outputs,
        Value snapshot,
        NodeClock clock
    )
    {
        _layout = layout;
        _clock = clock;
        _feed = feed;
        _outputs = outputs;
        _partitioner = new KeyPartitioner(outputs);
        for (int partition = worker; partition < layout.PartitionCount; partition += outputs.Length)
        {
            _partitionStates.Add(
                partition,
                new PartitionState(new WatermarkGenerator(layout.Setting.Watermark))
                {
                    LastRecordAt = clock.Monotonic,
                }
            );
            feed.Seek(partition, 0);
        }

        _partitions = [.. _partitionStates.Keys];
        foreach (Value entry in snapshot.Items)
        {
            int partition = (int)entry.Items[0].AsNumber;
            feed.Seek(partition, entry.Items[1].AsNumber);
            if (entry.Items[2].IsNumber)
            {
                _partitionStates[partition].Generator.Restore(entry.Items[2].AsNumber);
            }
        }
    }

    /// <summary>Whether reading is blocked by backpressure.</summary>
    public bool IsBlocked { get; private set; }

    /// <summary>Serializes the read positions for a snapshot.</summary>
    public Value ToValue() =>
        Value.Of([
            .. _partitionStates.Select(reading =>
                Value.Of(
                    Value.Of(reading.Key),
                    Value.Of(_feed.PositionOf(reading.Key)),
                    reading.Value.Generator.MaxEventTime == WatermarkGenerator.Unknown
                        ? Value.Nil
                        : Value.Of(reading.Value.Generator.MaxEventTime)
                )
            ),
        ]);

    /// <summary>Reads the available records until the output buffers are full.</summary>
    public void Read()
    {
        int finished = 0;
        int unsent = 0;
        while (finished < _partitions.Length && !IsFull())
        {
            // Resume with the partition that backpressure skipped, so that all watermarks advance.
            int partition = _partitions[_nextPartitionIndex];
            _nextPartitionIndex = (_nextPartitionIndex + 1) % _partitions.Length;
            int count = Read(partition, _partitionStates[partition]);
            finished = count == RecordBuffer.CountMax ? 0 : finished + 1;
            unsent += count;
            if (unsent >= RecordBuffer.CountMax)
            {
                _partitioner.Flush();
                unsent = 0;
            }
        }

        _partitioner.Flush();
        SetBlocked(isBlocked: finished < _partitions.Length);
        if (_layout.Setting.Watermark.Every == SimDuration.Zero)
        {
            EmitWatermark();
        }
    }

    /// <summary>Advances the watermarks and detects idle partitions.</summary>
    public void AdvanceWatermarks()
    {
        SimTime now = _clock.Monotonic;
        foreach ((int partition, PartitionState reading) in _partitionStates)
        {
            // A blocked source cannot determine whether a partition is idle.
            reading.LastRecordAt = IsBlocked ? now : reading.LastRecordAt;
            reading.Generator.Advance();
            reading.IsIdle =
                (_layout.Setting.IdleAfter is { } idleTimeout && now - reading.LastRecordAt >= idleTimeout)
                || (
                    _layout.Setting.PlantedBug == PlantedStreamBug.ForgetQuietPartitions
                    && now - reading.LastRecordAt >= 1.Seconds
                );
            if (!reading.IsIdle && !IsBlocked)
            {
                _layout.Mechanisms.RecordAwaited(partition);
            }
        }

        EmitWatermark();
    }

    /// <summary>Sends a barrier after all records read so far.</summary>
    public void SendBarrier(long checkpoint)
    {
        foreach (OutputChannel output in _outputs)
        {
            output.SendControl(new Barrier(checkpoint));
        }
    }

    /// <summary>Clears the backpressure metric when the task stops.</summary>
    public void Stop() => SetBlocked(isBlocked: false);

    private int Read(int partition, PartitionState reading)
    {
        long oldest = 0;
        bool hasWindows = _layout.Setting.Window is not null;
        int count = _feed.Poll(partition, RecordBuffer.CountMax, (in SourceRecord record) =>
        {
            oldest = oldest == 0 ? record.AppendTime : oldest;
            bool isInTime = reading.Generator.OnRecord(record.EventTime);
            if (_layout.Audit.TryCountRead(partition, record))
            {
                _layout.SettledTracker?.OnRead(partition, record.Position, record.EventTime);
                reading.NewRecordCount++;
                reading.BehindWatermarkCount += isInTime ? 0 : 1;
            }

            long counted = hasWindows ? record.Key : ((long)partition << PartitionShift) | record.Position;
            _partitioner.Add(record.Key, record.EventTime, counted, record.Name);
        });
        if (count > 0)
        {
            reading.LastRecordAt = _clock.Monotonic;
            reading.IsIdle = false;
            _layout.Mechanisms.RecordRead(partition);
            _layout.Meters.Lag.Record(new SimDuration(Math.Max(0, _clock.Now.Nanoseconds - oldest)));
            _layout.Meters.Records.Add(reading.NewRecordCount);
            _layout.Meters.ReplayedRecords.Add(count - reading.NewRecordCount);
            _layout.Meters.BehindWatermark.Add(reading.BehindWatermarkCount);
            reading.NewRecordCount = 0;
            reading.BehindWatermarkCount = 0;
        }

        return count;
    }

    /// <summary>
    /// Returns whether the backlog could exceed the receivers' buffer count. One read needs a buffer per
    /// output, plus one.
    /// </summary>
    private bool IsFull()
    {
        BufferOptions buffers = _layout.Setting.Buffers;
        int waiting = 0;
        foreach (OutputChannel output in _outputs)
        {
            waiting += output.Backlog;
        }

        return waiting > 0
            && waiting + _outputs.Length + 1 > buffers.PerChannel * _outputs.Length + buffers.Floating;
    }

    private void SetBlocked(bool isBlocked)
    {
        if (isBlocked != IsBlocked)
        {
            IsBlocked = isBlocked;
            _layout.Meters.BackPressure.Add(isBlocked ? 1 : -1);
        }
    }

    private void EmitWatermark()
    {
        long least = CombinedWatermark.IdleMarker;
        foreach (PartitionState reading in _partitionStates.Values)
        {
            least = reading.IsIdle ? least : Math.Min(least, reading.Generator.Watermark);
        }

        if (least != _emittedWatermark)
        {
            _emittedWatermark = least;
            foreach (OutputChannel output in _outputs)
            {
                output.SendControl(new WatermarkMoved(least));
            }
        }
    }

    private sealed class PartitionState(WatermarkGenerator clock)
    {
        public WatermarkGenerator Generator => clock;

        public SimTime LastRecordAt { get; set; }

        public bool IsIdle { get; set; }

        public int NewRecordCount { get; set; }

        public int BehindWatermarkCount { get; set; }
    }
}
