using Simulation.Components.Sharding.Partitioning;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Consumers;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Cluster;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>Reads a broker's log like a consumer, but tracks its own offsets.</summary>
internal sealed class BrokerFeed : ISourceFeed
{
    private readonly LogLayout _logLayout;
    private readonly bool _hasRecordIds;
    private readonly Value[] _partitions;
    private readonly BrokerConnections _connections;
    private readonly RecordFetcher _fetcher;
    private readonly SortedDictionary<int, long> _positions = [];

    /// <summary>
    /// Creates a reader with no partitions. <c>hasNames</c> is set if records need ids for a history.
    /// </summary>
    public BrokerFeed(
        StreamLayout layout,
        LogLayout log,
        int worker,
        bool hasRecordIds,
        Func<ProcessRef, Connection> connect,
        TimerFactory createTimer,
        NodeClock clock
    )
    {
        _logLayout = log;
        _hasRecordIds = hasRecordIds;
        _partitions =
        [
            .. Enumerable.Range(0, log.PartitionCount).Select(partition => Value.Of(log.KeyOf(partition))),
        ];
        _connections = new BrokerConnections(
            broker => connect(log.Brokers[broker]),
            worker,
            createTimer,
            log.Brokers.Count
        );
        _fetcher = new RecordFetcher(
            _connections,
            StartRule.Earliest,
            onlyCommitted: layout.Setting.Checkpoint.Mode == DeliveryGuarantee.ExactlyOnce,
            new NoLedger(),
            clock,
            createTimer,
            (partition, offset) => _positions[partition] = offset
        );
        _connections.RequestMetadata();
    }

    /// <summary>Always null, because brokers respond when more records are available.</summary>
    public SimDuration? PollInterval => null;

    /// <inheritdoc/>
    public void Seek(int partition, long position)
    {
        _positions[partition] = position;
        _fetcher.StartFetching(partition, position);
    }

    /// <inheritdoc/>
    public long PositionOf(int partition) => _positions[partition];

    /// <inheritdoc/>
    public int Poll(int partition, int maxCount, RecordHandler take)
    {
        List<FetchedRecord> taken = _fetcher.Take(partition, maxCount);
        foreach (FetchedRecord one in taken)
        {
            long time = one.AppendedAt.Nanoseconds;
            take(
                new SourceRecord(
                    one.Offset,
                    time,
                    time,
                    (long)(KeyHash.Of(one.Record.Key) >> 1),
                    _hasRecordIds ? StreamHistory.RecordIdOf(_partitions[partition], one.Record.Value) : null
                )
            );
            _positions[partition] = one.Offset + 1;
        }

        return taken.Count;
    }

    /// <summary>Fetches more records for partitions whose buffer is empty.</summary>
    public void Fetch() => _fetcher.SendFetch();

    /// <summary>
    /// Handles a broker's message. Returns false if this instance does not own the connection.
    /// </summary>
    public bool TryHandle(Connection connection, object message)
    {
        if (_connections.BrokerOf(connection) is not { } broker)
        {
            return false;
        }

        if (message is ClusterImage image)
        {
            _connections.OnMetadata(image);
        }
        else
        {
            _fetcher.Take(broker, (FetchReply)message);
        }

        return true;
    }

    /// <summary>Handles a closed connection. Returns false if it is not a broker connection.</summary>
    public bool TryReset(Connection connection)
    {
        if (_connections.BrokerOf(connection) is not { } broker)
        {
            return false;
        }

        _connections.Disconnect(broker);
        _fetcher.OnBrokerLost(broker);
        return true;
    }

    /// <summary>Closes all broker connections.</summary>
    public void Close()
    {
        for (int broker = 0; broker < _logLayout.Brokers.Count; broker++)
        {
            _connections.Disconnect(broker);
        }
    }

    private sealed class NoLedger : IReadTracker
    {
        public void RecordGap(int partition, long start, long end) { }

        public void RecordDelivery(int partition, long offset) { }

        public void RecordSkipToEnd() { }
    }
}
