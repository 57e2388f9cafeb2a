using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Producers;

/// <summary>A workload client that sends records to a log, optionally in transactions.</summary>
internal sealed class Producer(Workload workload, int number, LogLayout layout) : Process, ISendListener
{
    private readonly ProducerOptions _options = workload.Plan.Producer;
    private readonly Queue<(int Partition, LogRecord Record, SentRecord Sent)> _backlog = new();
    private RecordSender _sender = null!;
    private Arrivals _arrivals = null!;
    private SendHistory _history = null!;
    private ProcessTimer _commitTimer = null!;
    private int _sendsInTransaction;

    /// <inheritdoc/>
    public override string Describe() => $"{_history.PendingCount} open";

    void ISendListener.OnSent(in SentRecord record, Outcome outcome, long offset, string? reason)
    {
        Value result = outcome == Outcome.Succeeded && offset >= 0 ? Value.Of(offset) : Value.Nil;
        _history.End(record, outcome, result, reason);
        _arrivals.OnEnded();
    }

    void ISendListener.OnReady(bool wasCommitted)
    {
        _sendsInTransaction = 0;
        SendBacklog();
    }

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("client");
        _history = new SendHistory(workload, World, Address);
        long identity = ((long)Address.Index << 20) | (uint)Address.Incarnation;
        _sender = new RecordSender(
            layout,
            _options,
            new ProducerContext(
                broker => Connect(layout.Brokers[broker]),
                CreateTimer,
                Random,
                Address.Node.Clock
            ),
            identity,
            this,
            _options.Transaction is null ? null : Address.Name
        );
        _commitTimer = CreateTimer("rest", EndTransaction);
        _arrivals = new Arrivals(World, workload, number, Address, CreateTimer, planned => Begin(planned));
        _arrivals.Start();
        _sender.Begin(number);
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message) =>
        throw new InvariantViolation($"a producer understands {message}");

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message) =>
        _ = _sender.TryHandle(connection, message);

    /// <inheritdoc/>
    protected override void OnReset(Connection connection) => _ = _sender.TryHandleReset(connection);

    private void Begin(in PlannedOperation planned)
    {
        string key = workload.KeyAt(planned.Question.Key);
        int partition = _sender.PartitionOf(key);
        SentRecord sent = _history.Begin(Functions.Send, layout.KeyOf(partition), out Value value, partition);
        var record = new LogRecord(key, value, sent.Operation);
        if (_sender.Transaction is null)
        {
            _sender.Send(partition, record, sent);
            return;
        }

        _backlog.Enqueue((partition, record, sent));
        SendBacklog();
    }

    /// <summary>Sends queued records in the open transaction, and commits it when it is full.</summary>
    private void SendBacklog()
    {
        ProducerTransaction transaction = _sender.Transaction!;
        int maxSends = _options.Transaction!.Sends;
        while (
            transaction.IsReady
            && _sendsInTransaction < maxSends
            && _backlog.TryDequeue(out (int Partition, LogRecord Record, SentRecord Sent) next)
        )
        {
            _sendsInTransaction++;
            _sender.Send(next.Partition, next.Record, next.Sent);
            if (_sendsInTransaction == maxSends)
            {
                _commitTimer.Cancel();
                transaction.End();
            }
            else if (_sendsInTransaction == 1)
            {
                _commitTimer.Set(_options.Transaction.Timeout / 2);
            }
        }
    }

    /// <summary>Commits a partly filled transaction before it times out.</summary>
    private void EndTransaction()
    {
        if (_sendsInTransaction > 0 && _sendsInTransaction < _options.Transaction!.Sends)
        {
            _sendsInTransaction = _options.Transaction.Sends;
            _sender.Transaction!.End();
        }
    }
}
