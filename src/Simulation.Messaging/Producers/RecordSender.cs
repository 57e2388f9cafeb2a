using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Cluster;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Producers;

/// <summary>Receives the results of sending records.</summary>
internal interface ISendListener
{
    /// <summary>
    /// Called when a send completes. The offset is -1 if unknown, and the reason is null on success.
    /// </summary>
    void OnSent(in SentRecord record, Outcome outcome, long offset, string? reason);

    /// <summary>Called when a new transaction can start, with whether the previous one committed.</summary>
    void OnReady(bool wasCommitted) { }
}

/// <summary>
/// A log producer embedded in a process. It batches records and sends them to partition leaders until they
/// are acknowledged or the delivery timeout expires.
/// </summary>
internal sealed class RecordSender : IBatchListener
{
    private readonly LogLayout _layout;
    private readonly ProducerOptions _options;
    private readonly ISendListener _listener;
    private readonly PartitionQueue[] _queues;
    private readonly BatchSender _sender;
    private readonly CoordinatorLink? _coordinator;
    private readonly Queue<ProducerBatch> _batchesByExpiry = new();
    private readonly ProcessTimer _expiryTimer;
    private readonly ProducerContext _context;

    /// <summary>Creates a producer without metadata.</summary>
    /// <param name="options">The producer options.</param>
    /// <param name="producerContext">The host process's connections, timers and clock.</param>
    /// <param name="identity">The producer ID to use without transactions.</param>
    /// <param name="listener">Receives the results.</param>
    /// <param name="transactional">The transactional ID, or null without transactions.</param>
    public RecordSender(
        LogLayout layout,
        ProducerOptions options,
        ProducerContext producerContext,
        long identity,
        ISendListener listener,
        string? transactional = null
    )
    {
        _layout = layout;
        _options = options;
        _listener = listener;
        _context = producerContext;
        _expiryTimer = producerContext.CreateTimer("expiry", ExpireBatches);
        _queues =
        [
            .. Enumerable
                .Range(0, layout.PartitionCount)
                .Select(partition => new PartitionQueue(partition, identity, options)),
        ];
        _sender = new BatchSender(
            this,
            options,
            _queues,
            [.. layout.Brokers.Select((_, broker) => new BrokerLink(broker))],
            producerContext
        );
        if (transactional is not null)
        {
            _coordinator = new CoordinatorLink(
                layout,
                producerContext,
                options.AttemptTimeout,
                _sender.RefreshMetadata
            );
            Transaction = new ProducerTransaction(
                transactional,
                options,
                layout,
                _coordinator,
                _queues,
                DropUnsent,
                listener
            );
        }
    }

    /// <summary>The transaction state, or null if the producer is not transactional.</summary>
    public ProducerTransaction? Transaction { get; }

    /// <summary>Requests metadata from the given bootstrap broker.</summary>
    public void Begin(int first) => _sender.Begin(first);

    /// <summary>Returns the partition for a record key, according to the producer's metadata.</summary>
    public int PartitionOf(string key) => _layout.PartitionOf(key, _sender.Metadata);

    /// <summary>Sends a record, within the open transaction if the producer is transactional.</summary>
    public void Send(int partition, in LogRecord record, in SentRecord sent)
    {
        Transaction?.RegisterSend(partition);
        ProducerBatch? begun = _queues[partition]
            .Add(record, sent, _context.Clock.Monotonic, out bool isFull);
        if (begun is not null)
        {
            _batchesByExpiry.Enqueue(begun);
            if (!_expiryTimer.IsSet)
            {
                _expiryTimer.Set(_options.Timeout);
            }
        }

        if (begun is not null || isFull)
        {
            _sender.Drain();
        }
    }

    /// <summary>Handles a response. Returns false if this instance does not own the connection.</summary>
    public bool TryHandle(Connection connection, object message)
    {
        if (_coordinator?.TryHandle(connection, message, out var ended) == true)
        {
            if (ended is { } end)
            {
                Transaction!.OnResponse(end.Asked, end.Answer);
            }

            _sender.Drain();
            return true;
        }

        if (!_sender.Owns(connection))
        {
            return false;
        }

        if (message is ClusterImage image)
        {
            _sender.Handle(image);
            _coordinator?.OnMetadata(image);
        }
        else
        {
            _sender.Handle(connection, (ProduceReply)message);
        }

        return true;
    }

    /// <summary>
    /// Handles a connection reset. Returns false if this instance does not own the connection.
    /// </summary>
    public bool TryHandleReset(Connection connection) =>
        _coordinator?.TryHandleReset(connection) == true || _sender.TryHandleReset(connection);

    void IBatchListener.OnAppended(ProducerBatch batch, long offset)
    {
        Forget(batch);
        if (Transaction is not null)
        {
            Transaction.OnAppended(batch, offset);
            return;
        }

        for (int place = 0; place < batch.SentRecords.Count; place++)
        {
            _listener.OnSent(
                batch.SentRecords[place],
                Outcome.Succeeded,
                offset < 0 ? offset : offset + place,
                null
            );
        }
    }

    void IBatchListener.OnFailed(ProducerBatch batch, string reason) => Fail(batch, reason);

    private void Fail(ProducerBatch batch, string reason)
    {
        if (batch.Content is not null)
        {
            _queues[batch.Partition].Abandon(batch);
        }

        Forget(batch);
        if (Transaction is not null)
        {
            Transaction.OnFailed(batch, reason);
            return;
        }

        foreach (SentRecord record in batch.SentRecords)
        {
            _listener.OnSent(record, batch.MayBeAppended ? Outcome.Lost : Outcome.Refused, -1, reason);
        }
    }

    private void DropUnsent(string reason)
    {
        foreach (PartitionQueue queue in _queues)
        {
            queue.IsHeld = false;
            foreach (ProducerBatch batch in queue.UnsentBatches)
            {
                Fail(batch, reason);
            }
        }
    }

    /// <summary>
    /// Fails the batches that have exceeded the delivery timeout, even if they are in flight.
    /// </summary>
    private void ExpireBatches()
    {
        while (_batchesByExpiry.TryPeek(out ProducerBatch? oldest))
        {
            SimTime now = _context.Clock.Monotonic;
            if (!oldest.IsComplete && oldest.CreatedAt + _options.Timeout > now)
            {
                _expiryTimer.Set(oldest.CreatedAt + _options.Timeout - now);
                return;
            }

            _batchesByExpiry.Dequeue();
            if (!oldest.IsComplete)
            {
                // A batch in flight may still be appended.
                oldest.MayBeAppended |= _queues[oldest.Partition].IsInFlight(oldest);
                Fail(oldest, "not sent in time");
            }
        }
    }

    private void Forget(ProducerBatch batch)
    {
        batch.IsComplete = true;
        _queues[batch.Partition].Drop(batch);
        while (_batchesByExpiry.TryPeek(out ProducerBatch? oldest) && oldest.IsComplete)
        {
            _batchesByExpiry.Dequeue();
        }
    }
}
