using Simulation.Components.Calls;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Records;
using Simulation.Messaging.Producers;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// Publishes the events that a node's services have committed, and deletes their outbox rows once the broker
/// acknowledges them. It also polls for rows left by a crashed relay.
/// </summary>
/// <remarks>Source: Richardson, "Microservices Patterns", 2018, section 3.3.7.</remarks>
internal sealed class OutboxRelay : ISendListener
{
    /// <summary>
    /// How many poll intervals to wait before publishing another node's rows, which that node normally
    /// publishes itself.
    /// </summary>
    private const int ForeignRowDelayFactor = 3;

    private readonly ChoreographyLayout _layout;
    private readonly ProcessRef _self;
    private readonly CallContext _context;
    private readonly CallIdAllocator _callIds;
    private readonly ProcessTimer _pollTimer;
    private readonly HashSet<string> _knownRowKeys = new(StringComparer.Ordinal);
    private readonly SortedDictionary<int, Committed> _inFlight = [];
    private readonly Outbox?[] _outboxes;
    private int _sentCount;

    /// <summary>Creates the relay for a gateway process.</summary>
    public OutboxRelay(
        ChoreographyLayout layout,
        ProcessRef self,
        CallContext callContext,
        ProducerContext sender
    )
    {
        _layout = layout;
        _self = self;
        _context = callContext;
        _callIds = CallIdAllocator.Of(layout.World);
        _pollTimer = callContext.CreateTimer("poll", Poll);
        long identity = ((long)self.Index << 20) | (uint)self.Incarnation;
        Sender = new RecordSender(layout.Topic, new ProducerOptions(), sender, identity, this);
        _outboxes =
        [
            .. Enumerable
                .Range(0, layout.StepCount)
                .Select(place =>
                    layout.Options.Outbox is not null && layout.FirstWithStoreOf(place) == place
                        ? new Outbox(
                            place,
                            layout.CreateStoreCaller(place, self, callContext, end =>
                                OnCallResult(_outboxes![place]!, end)
                            ),
                            _callIds
                        )
                        : null
                ),
        ];
    }

    /// <summary>The producer. The gateway routes the producer's responses to it.</summary>
    public RecordSender Sender { get; }

    /// <summary>Starts the producer and polls the outboxes.</summary>
    public void Begin()
    {
        Sender.Begin(_self.Index);
        Poll();
    }

    /// <summary>Publishes an event that a service has committed.</summary>
    public void OnCommitted(Committed committed)
    {
        if (committed.Row is { } row)
        {
            if (!_knownRowKeys.Add(row.Key))
            {
                return;
            }

            if (_layout.Options.Planted == PlantedSagaBug.SentBeforeItIs)
            {
                DeleteRows(committed);
                return;
            }
        }

        Publish(committed);
    }

    /// <summary>Records for the report the events that a crash of the process loses.</summary>
    public void OnKilled()
    {
        if (_inFlight.Values.Count(one => one.Row is null) is > 0 and int count)
        {
            _layout
                .Meters.Explain("unpublished-event", Explained.Undelivered, count)
                ?.Text =
                    $"{_self.Node.Name} stopped after committing {Phrases.Some(count, "step")} and before "
                    + "the broker had acknowledged the events; without an outbox, nothing sends them again";
        }
    }

    /// <summary>Handles a database reply. Returns false if it is not for this instance.</summary>
    public bool TryHandle(ProcessRef source, object message)
    {
        if (
            message is not TransactionReply reply
            || Array.Find(_outboxes, one => one?.Caller.IsOpen(reply.Operation) == true) is not { } outbox
        )
        {
            return false;
        }

        outbox.Caller.TryHandle(source, reply);
        return true;
    }

    void ISendListener.OnSent(in SentRecord record, Outcome outcome, long offset, string? reason)
    {
        _inFlight.Remove(record.Operation, out Committed? committed);
        if (committed!.Row is not { } row || _layout.Options.Planted == PlantedSagaBug.SentBeforeItIs)
        {
            return;
        }

        if (outcome == Outcome.Succeeded)
        {
            DeleteRows(committed);
        }
        else
        {
            // The row is still in the outbox, where the next poll will find it.
            _knownRowKeys.Remove(row.Key);
        }
    }

    private void Publish(Committed committed)
    {
        string key = _layout.RecordKeyOf(committed.Event.Saga);
        _inFlight.Add(++_sentCount, committed);
        Sender.Send(
            Sender.PartitionOf(key),
            new LogRecord(key, committed.Event.ToValue(), Applied.Nothing),
            new SentRecord(_sentCount, 0, _layout.World.Loop.Now)
        );
    }

    /// <summary>Reads each outbox to find unsent rows.</summary>
    private void Poll()
    {
        if (_layout.Options.Outbox is not { } options)
        {
            return;
        }

        _pollTimer.Set(options.Poll);
        foreach (Outbox? outbox in _outboxes)
        {
            if (outbox is { IsReading: false })
            {
                outbox.IsReading = true;
                var range = new TransactionStep(
                    TransactionFunction.ReadRange,
                    _layout.OutboxRangeStart,
                    Value.Of(_layout.OutboxRangeEnd)
                );
                RunTransaction(outbox, outbox.ReaderClientId, [range], isRead: true);
            }
        }
    }

    /// <summary>Queues a row for batched deletion.</summary>
    private void DeleteRows(Committed committed)
    {
        Outbox outbox = _outboxes[_layout.FirstWithStoreOf(committed.Row!.Place)]!;
        outbox.RowsToDelete.Enqueue(committed);
        DeleteRows(outbox);
    }

    private void DeleteRows(Outbox outbox)
    {
        if (outbox.RowsBeingDeleted.Count > 0)
        {
            return;
        }

        while (
            outbox.RowsBeingDeleted.Count < _layout.Options.Outbox!.Batch
            && outbox.RowsToDelete.TryDequeue(out Committed? next)
        )
        {
            outbox.RowsBeingDeleted.Add(next);
        }

        if (outbox.RowsBeingDeleted.Count > 0)
        {
            RunTransaction(
                outbox,
                outbox.WriterClientId,
                [
                    .. outbox.RowsBeingDeleted.Select(one => new TransactionStep(
                        TransactionFunction.Write,
                        one.Row!.Key,
                        Value.Nil
                    )),
                ],
                isRead: false
            );
        }
    }

    private void RunTransaction(
        Outbox outbox,
        int client,
        IReadOnlyList<TransactionStep> steps,
        bool isRead
    ) =>
        outbox.Caller.Begin(
            new TransactionRequest(_callIds.NextTransaction(), client, 0, steps, TransactionEnd.Commit),
            _layout.Options.AttemptTimeout,
            isRead
        );

    private void OnCallResult(Outbox outbox, in TransactionCallResult end)
    {
        bool isDone = end.Status == TransactionStatus.Done;
        if ((bool)end.State!)
        {
            outbox.IsReading = false;
            PublishLeftovers(outbox, isDone ? end.Results[0].AsList ?? [] : []);
            return;
        }

        Committed[] cleared = [.. outbox.RowsBeingDeleted];
        outbox.RowsBeingDeleted.Clear();
        foreach (Committed one in cleared)
        {
            if (!isDone)
            {
                outbox.RowsToDelete.Enqueue(one);
                continue;
            }

            _knownRowKeys.Remove(one.Row!.Key);
            if (_layout.Options.Planted == PlantedSagaBug.SentBeforeItIs)
            {
                Publish(one);
            }
        }

        DeleteRows(outbox);
    }

    /// <summary>
    /// Publishes leftover rows: this node's after one poll interval, and other nodes' later.
    /// </summary>
    private void PublishLeftovers(Outbox outbox, IReadOnlyList<Value> rows)
    {
        foreach (Value found in rows)
        {
            var row = OutboxRow.Of(outbox.StepIndex, found);
            bool isOwn = row.Key.StartsWith(_layout.OutboxPrefixOf(_self.Node), StringComparison.Ordinal);
            SimDuration minAge = _layout.Options.Outbox!.Poll * (isOwn ? 1 : ForeignRowDelayFactor);
            if (_context.Clock.Now >= row.Since + minAge && !_knownRowKeys.Contains(row.Key))
            {
                _layout.Meters.LeftoverOutboxRows.Add();
                _layout
                    .Meters.Explain("outbox-resend", Explained.Duplicates)
                    ?.Text =
                        $"the relay on {_self.Node.Name} published an event that was still in the outbox, without "
                        + "knowing whether it had been sent before";
                OnCommitted(new Committed(row.Event, row));
            }
        }
    }

    /// <summary>The outbox in one database.</summary>
    private sealed class Outbox(int place, TransactionCaller caller, CallIdAllocator numbers)
    {
        /// <summary>The first step that uses this database.</summary>
        public int StepIndex => place;

        public TransactionCaller Caller => caller;

        /// <summary>The client ID for polling.</summary>
        public int ReaderClientId { get; } = numbers.Next();

        /// <summary>The client ID for deleting rows.</summary>
        public int WriterClientId { get; } = numbers.Next();

        public bool IsReading { get; set; }

        /// <summary>The rows waiting to be deleted.</summary>
        public Queue<Committed> RowsToDelete { get; } = new();

        /// <summary>The rows being deleted.</summary>
        public List<Committed> RowsBeingDeleted { get; } = [];
    }
}
