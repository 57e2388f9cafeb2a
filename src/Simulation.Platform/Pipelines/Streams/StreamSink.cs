using Simulation.Components.Calls;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// Logs each request to disk before acknowledging it, and publishes results according to the sink mode. With
/// a result store, the disk is a write-ahead log: a request completes once the store has all its results, and
/// a crash rewrites them under the same keys.
/// </summary>
internal sealed class StreamSink(StreamLayout layout) : Process
{
    private const int StoreSessions = 32;

    private readonly Queue<Delivery> _deliveries = new();
    private readonly Queue<(long Ticket, Connection Connection, SinkRequest Order)> _awaitingSync = new();
    private readonly SortedDictionary<
        (int Worker, long Attempt, long Checkpoint),
        (long Position, SinkRequest.Prepare Order)
    > _prepared = [];
    private readonly HashSet<(long Window, long Key, Value Name)> _publishedRecordIds = layout.ResultStore
        is null
        ? []
        : layout.StoredRecordIds;
    private StoreClient? _store;
    private DiskLog<SinkRequest> _log = null!;
    private StreamHistory? _history;
    private long _nextApplyPosition;

    /// <inheritdoc/>
    public override string Describe() => $"{_prepared.Count} transactions open";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("sink");
        _history = StreamHistory.CreateIfRecorded(layout, Address);
        _log = Disk.OpenLog<SinkRequest>("results", size: request => request.PayloadBytes);
        if (layout.ResultStore is { } store)
        {
            var callContext = new CallContext(
                (target, message) => Send(target, message),
                CreateTimer,
                Address
            );
            _store = new StoreClient(layout, store, Address, callContext, StoreSessions);
        }

        _log.CutDamaged();
        _nextApplyPosition = _log.First;
        while (_nextApplyPosition < _log.End)
        {
            Apply(_log[_nextApplyPosition], client: null);
        }
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (_store is null)
        {
            throw new InvariantViolation($"a sink understands {message}");
        }

        _store.TryHandle(source, message);
    }

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message)
    {
        SinkRequest request = (SinkRequest)message with { LoggedAt = World.Loop.Now };
        _log.Append(request);
        _awaitingSync.Enqueue((Disk.Sync(), connection, request));
    }

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        while (
            _awaitingSync.TryPeek(out (long Ticket, Connection Connection, SinkRequest Order) next)
            && next.Ticket <= ticket
        )
        {
            _awaitingSync.Dequeue();
            Apply(next.Order, next.Connection);
        }

        TrimLog();
    }

    /// <summary>Applies the next log entry. Entries replayed after a crash are not audited again.</summary>
    private void Apply(SinkRequest request, Connection? client)
    {
        long position = _nextApplyPosition++;
        var delivery = new Delivery(position, request, client);
        switch (request)
        {
            case SinkRequest.Publish show:
                delivery.ResultBatches.Add((show.Results, show.Watermark));
                break;
            case SinkRequest.Prepare prepare:
                _prepared[KeyOf(prepare.Transaction)] = (position, prepare);
                break;
            case SinkRequest.Commit commit:
                Commit(commit.Transactions, delivery);
                break;
            case SinkRequest.Recover recover:
                Commit(recover.Transactions, delivery);
                foreach (
                    var key in _prepared
                        .Keys.Where(key => key.Worker == recover.Worker && key.Attempt < recover.Attempt)
                        .ToArray()
                )
                {
                    _prepared.Remove(key);
                }

                break;
        }

        _deliveries.Enqueue(delivery);
        Write(delivery);
        CompleteDeliveries();
    }

    private void Write(Delivery delivery)
    {
        if (_store is null)
        {
            return;
        }

        foreach (WindowResult result in delivery.ResultBatches.SelectMany(part => part.Results))
        {
            delivery.PendingWrites++;
            _store.Save(layout.KeyOf(result), Value.Of(result.Total), OnWritten);
        }

        void OnWritten()
        {
            delivery.PendingWrites--;
            CompleteDeliveries();
        }
    }

    /// <summary>Acknowledges, in log order, the requests whose results have all been written.</summary>
    private void CompleteDeliveries()
    {
        while (_deliveries.TryPeek(out Delivery? next) && next.PendingWrites == 0)
        {
            _deliveries.Dequeue();
            bool isNew = next.Position >= layout.AuditedSinkEntries;
            layout.AuditedSinkEntries = Math.Max(layout.AuditedSinkEntries, next.Position + 1);
            foreach ((WindowResult[] results, long watermark) in next.ResultBatches)
            {
                Publish(next.Request.Worker, results, watermark, isNew);
            }

            if (isNew)
            {
                next.Expired.ForEach(prepare => layout.Audit.OnTransactionExpired(prepare.Results.Length));
            }

            next.Client?.Send(new SinkAck(next.Request.Number));
        }
    }

    private static (int Worker, long Attempt, long Checkpoint) KeyOf(SinkTransaction transaction) =>
        (transaction.Worker, transaction.Attempt, transaction.Checkpoint);

    private void Commit(IReadOnlyList<SinkTransaction> transactions, Delivery delivery)
    {
        foreach (SinkTransaction transaction in transactions)
        {
            if (_prepared.Remove(KeyOf(transaction), out (long Position, SinkRequest.Prepare Order) prepared))
            {
                bool hasExpired = delivery.Request.LoggedAt > prepared.Order.ExpiresAt;
                if (hasExpired)
                {
                    delivery.Expired.Add(prepared.Order);
                }

                delivery.ResultBatches.Add(
                    (hasExpired ? [] : prepared.Order.Results, prepared.Order.Watermark)
                );
                delivery.ReplayPosition = Math.Min(delivery.ReplayPosition, prepared.Position);
            }
        }
    }

    private void Publish(int worker, WindowResult[] results, long watermark, bool isNew)
    {
        bool replaces = layout.Setting.Sink == SinkRule.Idempotent || _store is not null;
        foreach (WindowResult result in results)
        {
            Value[] names = result.Names ?? [];
            for (int index = replaces ? 0 : names.Length - (int)result.New; index < names.Length; index++)
            {
                if (
                    (!replaces || _publishedRecordIds.Add((result.Window, result.Key, names[index]))) && isNew
                )
                {
                    _history?.RecordEffect(names[index]);
                }
            }

            if (isNew)
            {
                layout.Audit.OnResult(result, replaces, World.Loop.Now);
            }
        }

        if (isNew)
        {
            layout.Audit.OnSinkWatermark(worker, watermark);
        }
    }

    /// <summary>Trims published entries from the log, unless they are needed for deduplication.</summary>
    private void TrimLog()
    {
        if (layout.Setting.Sink != SinkRule.Idempotent || _store is not null)
        {
            long first = _nextApplyPosition;
            foreach ((long position, _) in _prepared.Values)
            {
                first = Math.Min(first, position);
            }

            foreach (Delivery delivery in _deliveries)
            {
                first = Math.Min(first, delivery.ReplayPosition);
            }

            _log.TrimBefore(first);
        }
    }

    /// <summary>A logged request and the results that it publishes.</summary>
    private sealed record Delivery(long Position, SinkRequest Request, Connection? Client)
    {
        public List<(WindowResult[] Results, long Watermark)> ResultBatches { get; } = [];

        /// <summary>The transactions that the request commits too late.</summary>
        public List<SinkRequest.Prepare> Expired { get; } = [];

        /// <summary>The first log position needed to replay the request.</summary>
        public long ReplayPosition { get; set; } = Position;

        public int PendingWrites { get; set; }
    }
}
