using Simulation.Components.Calls;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Derived;

/// <summary>
/// Polls the outbox and deletes rows once the sink has them. A crash before the deletion causes redelivery.
/// </summary>
/// <param name="layout">The derived store.</param>
/// <param name="callContext">Sends messages and creates timers.</param>
/// <param name="self">The owning process.</param>
/// <param name="numbers">Provides call numbers.</param>
/// <param name="deliver">Receives each non-empty batch of events.</param>
/// <remarks>Source: Richardson, "Microservices Patterns", 2018, section 3.3.7.</remarks>
internal sealed class OutboxFeed(
    DerivedLayout layout,
    CallContext callContext,
    ProcessRef self,
    CallIdAllocator numbers,
    Action<IReadOnlyList<SourceEvent>> deliver
) : IEventFeed
{
    private readonly int _clientId = numbers.Next();
    private readonly List<string> _deliveredRows = [];

    private TransactionCaller Caller =>
        field ??= layout.CreateSourceCaller(callContext, self, OnTransactionEnded);

    private ProcessTimer PollTimer => field ??= callContext.CreateTimer("poll", DeleteOrPoll);

    /// <inheritdoc/>
    public void Start() => ReadOutbox();

    /// <inheritdoc/>
    public void OnMessage(ProcessRef source, object message)
    {
        if (message is TransactionReply reply)
        {
            Caller.TryHandle(source, reply);
        }
    }

    /// <inheritdoc/>
    public void OnDelivered()
    {
        layout.Metrics.Backlog.Add(-_deliveredRows.Count);
        DeleteOrPoll();
    }

    /// <summary>Deletes the delivered rows if there are any, and otherwise polls again.</summary>
    private void DeleteOrPoll()
    {
        if (_deliveredRows.Count > 0)
        {
            RunTransaction([
                .. _deliveredRows.Select(row => new TransactionStep(
                    TransactionFunction.Write,
                    row,
                    Value.Nil
                )),
            ]);
        }
        else
        {
            ReadOutbox();
        }
    }

    private void ReadOutbox() =>
        RunTransaction([
            new TransactionStep(
                TransactionFunction.ReadRange,
                SourceEvent.RowPrefix,
                Value.Of(SourceEvent.RowRangeEnd)
            ),
        ]);

    private void RunTransaction(IReadOnlyList<TransactionStep> steps)
    {
        int operation = numbers.NextTransaction();
        var request = new TransactionRequest(operation, _clientId, 0, steps, TransactionEnd.Commit);
        Caller.Begin(request, layout.Options.StoreTimeout, state: null);
    }

    private void OnTransactionEnded(TransactionCallResult end)
    {
        if (end.Status != TransactionStatus.Done)
        {
            PollTimer.Set(layout.Options.Poll);
        }
        else if (_deliveredRows.Count > 0)
        {
            _deliveredRows.Clear();
            ReadOutbox();
        }
        else
        {
            OnRowsRead(end.Results[0].AsList ?? []);
        }
    }

    private void OnRowsRead(IReadOnlyList<Value> rows)
    {
        // A script may keep an outbox of its own under the same prefix.
        rows = [.. rows.Where(row => row.Items[1].IsList)];
        layout.Metrics.Backlog.Set(rows.Count);
        if (rows.Count == 0)
        {
            PollTimer.Set(layout.Options.Poll);
            return;
        }

        SourceEvent[] events =
        [
            // Sort by version so that a partial batch contains each key's oldest events.
            .. rows.Select(row => SourceEvent.FromRow(row.Items[0].AsText!, row.Items[1]))
                .OrderBy(found => found.Version)
                .Take(layout.Options.Batch),
        ];
        _deliveredRows.AddRange(events.Select(found => found.Row!));
        deliver(events);
    }
}
