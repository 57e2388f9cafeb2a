using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Consumers;

/// <summary>A fetched record with its partition and offset.</summary>
internal readonly record struct FetchedRecord(
    int Partition,
    long Offset,
    LogRecord Record,
    SimTime AppendedAt
);

/// <summary>Fetches records from partition leaders whenever a partition's buffer is empty.</summary>
/// <param name="brokerConnections">The broker connections and cluster metadata.</param>
/// <param name="start">Where to start in a partition without a valid committed offset.</param>
/// <param name="onlyCommitted">Whether the isolation level is read-committed.</param>
/// <param name="ledger">Tracks progress for metrics.</param>
/// <param name="clock">The node's clock.</param>
/// <param name="moved">Called with the partition and its new offset after an offset reset or log
/// truncation.</param>
internal sealed class RecordFetcher(
    BrokerConnections brokerConnections,
    StartRule start,
    bool onlyCommitted,
    IReadTracker ledger,
    NodeClock clock,
    TimerFactory createTimer,
    Action<int, long> moved
)
{
    private readonly SortedList<int, PartitionBuffer> _buffers = [];
    private readonly List<Leader> _leaders = [];
    private readonly List<FetchedRecord> _takenRecords = [];
    private long _lastRequestNumber;

    /// <summary>The index of the buffer at which the next poll starts.</summary>
    private int _nextBufferIndex;

    /// <summary>Fires on a request timeout or at the end of a backoff.</summary>
    private ProcessTimer Timer => field ??= createTimer("fetch", DropSilentBrokers);

    /// <summary>Starts fetching a partition at an offset. An offset of -1 applies the reset policy.</summary>
    public void StartFetching(int partition, long offset) =>
        _buffers[partition] = new PartitionBuffer { NextOffset = offset };

    /// <summary>Stops fetching a partition.</summary>
    public void StopFetching(int partition) => _buffers.Remove(partition);

    /// <summary>Rewinds a partition and pauses it until the given time.</summary>
    public void Seek(int partition, long offset, SimTime notBefore)
    {
        if (_buffers.ContainsKey(partition))
        {
            _buffers[partition] = new PartitionBuffer { NextOffset = offset, NotBefore = notBefore };
        }
    }

    /// <summary>
    /// Removes buffered records, partition by partition. A poll that follows a full one resumes where that ended, so
    /// no partition starves (KIP-41). The list is valid until the next call.
    /// </summary>
    public List<FetchedRecord> Take(int maxRecords)
    {
        _takenRecords.Clear();
        int index = _nextBufferIndex;
        for (int visited = 0; visited < _buffers.Count; visited++, index++)
        {
            index = index < _buffers.Count ? index : 0;
            PartitionBuffer buffer = _buffers.GetValueAtIndex(index);
            Take(_buffers.GetKeyAtIndex(index), buffer, _takenRecords, maxRecords);
            if (_takenRecords.Count == maxRecords)
            {
                _nextBufferIndex = buffer.HasMore ? index : index + 1;
                return _takenRecords;
            }
        }

        _nextBufferIndex = 0;
        return _takenRecords;
    }

    /// <summary>Removes buffered records of one partition.</summary>
    public List<FetchedRecord> Take(int partition, int maxRecords)
    {
        List<FetchedRecord> taken = [];
        Take(partition, _buffers[partition], taken, maxRecords);
        return taken;
    }

    /// <summary>
    /// Sends fetch requests for partitions that have no buffered records and no request in flight.
    /// </summary>
    public void SendFetch()
    {
        SimTime now = clock.Monotonic;
        bool isLeaderless = false;
        for (int place = 0; place < _buffers.Count; place++)
        {
            int partition = _buffers.GetKeyAtIndex(place);
            PartitionBuffer buffer = _buffers.GetValueAtIndex(place);
            if (buffer.HasMore || now < buffer.NotBefore)
            {
                continue;
            }

            if (brokerConnections.LeaderOf(partition) is not { } leader)
            {
                isLeaderless = true;
            }
            else if (LeaderAt(leader) is { HasRequestInFlight: false } idle)
            {
                idle.PartitionsToFetch.Add((partition, buffer));
            }
        }

        for (int broker = 0; broker < _leaders.Count; broker++)
        {
            if (_leaders[broker].PartitionsToFetch.Count > 0)
            {
                SendFetch(broker, now);
            }
        }

        if (isLeaderless)
        {
            brokerConnections.RefreshMetadata();
        }

        SetTimer(now);
    }

    /// <summary>Handles a fetch response.</summary>
    public void Take(int broker, FetchReply reply)
    {
        if (
            LeaderAt(broker) is not { HasRequestInFlight: true } leader
            || leader.RequestNumber != reply.Number
        )
        {
            return;
        }

        leader.RequestDeadline = SimTime.MaxValue;
        foreach (FetchedBatches one in reply.Partitions)
        {
            // Ignore the response if the position has changed since the request.
            if (
                _buffers.TryGetValue(one.Partition, out PartitionBuffer? buffer)
                && buffer.RequestNumber == reply.Number
            )
            {
                Take(buffer, one);
            }
        }
    }

    /// <summary>Abandons the request in flight to a broker and refreshes metadata.</summary>
    public void OnBrokerLost(int broker)
    {
        LeaderAt(broker).RequestDeadline = SimTime.MaxValue;
        brokerConnections.RefreshMetadata();
    }

    private void DropSilentBrokers()
    {
        SimTime now = clock.Monotonic;
        foreach (
            int broker in Enumerable
                .Range(0, _leaders.Count)
                .Where(one => _leaders[one].RequestDeadline <= now)
        )
        {
            brokerConnections.Disconnect(broker);
            OnBrokerLost(broker);
        }

        SendFetch();
    }

    private Leader LeaderAt(int broker)
    {
        while (_leaders.Count <= broker)
        {
            _leaders.Add(new Leader());
        }

        return _leaders[broker];
    }

    private void SendFetch(int broker, SimTime now)
    {
        Leader leader = _leaders[broker];
        leader.RequestNumber = ++_lastRequestNumber;
        leader.RequestDeadline = now + brokerConnections.RequestTimeout;
        var positions = new FetchPosition[leader.PartitionsToFetch.Count];
        for (int place = 0; place < positions.Length; place++)
        {
            (int partition, PartitionBuffer buffer) = leader.PartitionsToFetch[place];
            buffer.RequestNumber = _lastRequestNumber;
            positions[place] = new FetchPosition(partition, buffer.NextOffset, buffer.LastEpoch);
        }

        leader.PartitionsToFetch.Clear();
        brokerConnections.Send(broker, new FetchRequest(_lastRequestNumber, positions, onlyCommitted));
    }

    private void Take(int partition, PartitionBuffer buffer, List<FetchedRecord> taken, int maxRecords)
    {
        while (taken.Count < maxRecords && buffer.HasMore)
        {
            FetchedRecord record = buffer.Take(partition);
            taken.Add(record);
            ledger.RecordDelivery(partition, record.Offset);
        }
    }

    private void Take(PartitionBuffer buffer, FetchedBatches from)
    {
        switch (from.Error)
        {
            case LogError.None:
                long recordsEnd = buffer.Add(from);
                if (recordsEnd < from.Next)
                {
                    ledger.RecordGap(from.Partition, recordsEnd, from.Next);
                }

                break;
            case LogError.OffsetOutOfRange:
                if (start == StartRule.Latest && from.End > Math.Max(from.Start, buffer.NextOffset))
                {
                    ledger.RecordSkipToEnd();
                }

                buffer.MoveTo(start == StartRule.Latest ? from.End : from.Start);
                moved(from.Partition, buffer.NextOffset);
                break;
            case LogError.Parted:
                buffer.MoveTo(from.Next);
                moved(from.Partition, buffer.NextOffset);
                break;
            default:
                buffer.NotBefore = clock.Monotonic + BrokerConnections.RetryBackoff;
                brokerConnections.RefreshMetadata();
                break;
        }
    }

    private void SetTimer(SimTime now)
    {
        SimTime due = SimTime.MaxValue;
        foreach (Leader leader in _leaders)
        {
            due = leader.RequestDeadline < due ? leader.RequestDeadline : due;
        }

        for (int place = 0; place < _buffers.Count; place++)
        {
            SimTime notBefore = _buffers.GetValueAtIndex(place).NotBefore;
            due = notBefore > now && notBefore < due ? notBefore : due;
        }

        if (due != SimTime.MaxValue)
        {
            Timer.Set(due - now);
        }
    }

    /// <summary>The fetch state for one broker.</summary>
    private sealed class Leader
    {
        /// <summary>The partitions for the request being built. Empty at other times.</summary>
        public List<(int Partition, PartitionBuffer Supply)> PartitionsToFetch { get; } = [];

        /// <summary>The number of the last request.</summary>
        public long RequestNumber { get; set; }

        /// <summary>The deadline of the request in flight, or the maximum time if there is none.</summary>
        public SimTime RequestDeadline { get; set; } = SimTime.MaxValue;

        public bool HasRequestInFlight => RequestDeadline != SimTime.MaxValue;
    }

    /// <summary>The buffered records and fetch position of one partition.</summary>
    private sealed class PartitionBuffer
    {
        private readonly Queue<RecordBatch> _batches = new();
        private int _recordIndex;

        /// <summary>The next offset to fetch.</summary>
        public long NextOffset { get; set; }

        /// <summary>The leader epoch of the record before <see cref="NextOffset"/>, or -1 if unknown.</summary>
        public int LastEpoch { get; private set; } = -1;

        /// <summary>The number of the request that fetched from <see cref="NextOffset"/>.</summary>
        public long RequestNumber { get; set; }

        /// <summary>The earliest time of the next fetch.</summary>
        public SimTime NotBefore { get; set; }

        public bool HasMore => _batches.Count > 0;

        public void MoveTo(long offset)
        {
            NextOffset = offset;
            LastEpoch = -1;
        }

        /// <summary>Buffers the records and returns the offset after the last one.</summary>
        public long Add(FetchedBatches from)
        {
            long recordsEnd = NextOffset;
            LastEpoch = from.Batches.Length > 0 ? from.Batches[^1].LeaderEpoch : LastEpoch;
            foreach (RecordBatch batch in from.Batches)
            {
                if (batch.Records.Length > 0)
                {
                    _batches.Enqueue(batch);
                    recordsEnd = batch.OffsetOf(batch.Records.Length - 1) + 1;
                }
            }

            // The first batch may start before the requested offset.
            long asked = NextOffset;
            while (_batches.TryPeek(out RecordBatch? first) && first.OffsetOf(_recordIndex) < asked)
            {
                Advance(first);
            }

            NextOffset = from.Next;
            return recordsEnd;
        }

        public FetchedRecord Take(int partition)
        {
            RecordBatch batch = _batches.Peek();
            int place = _recordIndex;
            Advance(batch);
            return new FetchedRecord(
                partition,
                batch.OffsetOf(place),
                batch.Records[place],
                batch.AppendedAt
            );
        }

        private void Advance(RecordBatch first)
        {
            _recordIndex++;
            if (_recordIndex == first.Records.Length)
            {
                _batches.Dequeue();
                _recordIndex = 0;
            }
        }
    }
}
