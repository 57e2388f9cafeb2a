using Simulation.Components.Queues.State;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Producers;

namespace Simulation.Messaging.Queues.Clients;

/// <summary>A workload client that publishes to a queue.</summary>
internal sealed class QueueProducer(Workload workload, int number, QueueLayout layout)
    : Process,
        ISendListener
{
    private QueuePublisher _publisher = null!;
    private Arrivals _arrivals = null!;
    private SendHistory _history = null!;

    /// <summary>Returns the producer options that a queue does not support, each with a reason.</summary>
    public static IReadOnlyList<(string Key, string Message)> UnsupportedOptions(ProducerOptions options) =>
        [
            ("linger", "is a queue, so producers do not batch messages"),
            ("batch", "is a queue, so producers do not batch messages"),
            ("metadata-max-age", "is a queue, which has no partition metadata"),
            ("transaction", "is a queue, which does not support transactions"),
            .. options.Idempotent == true
                ? [("idempotent", "is a queue, which does not deduplicate messages")]
                : Array.Empty<(string, string)>(),
            .. options.Acks == ProducerAcks.One
                ?
                [
                    (
                        "acks",
                        "is a queue, which confirms after a majority write; use 'acks: all' or 'acks: none'"
                    ),
                ]
                : Array.Empty<(string, string)>(),
        ];

    /// <inheritdoc/>
    public override string Describe() => _publisher.Describe();

    void ISendListener.OnSent(in SentRecord record, Outcome outcome, long offset, string? reason)
    {
        _history.End(record, outcome, Value.Nil, reason);
        _arrivals.OnEnded();
    }

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("client");
        _history = new SendHistory(workload, World, Address);
        _publisher = new QueuePublisher(
            (timers, onSilent) => new(Address, layout.Brokers, target => Connect(target), timers, onSilent),
            workload.Plan.Producer,
            CreateTimer,
            Address.Node.Clock,
            Random,
            this
        );
        _arrivals = new Arrivals(World, workload, number, Address, CreateTimer, Begin);
        _arrivals.Start();
        _publisher.Connect();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message) =>
        throw new InvariantViolation($"a producer understands {message}");

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection) =>
        _ = _publisher.TryHandleConnected(connection);

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message) =>
        _ = _publisher.TryHandle(connection, message);

    /// <inheritdoc/>
    protected override void OnReset(Connection connection) => _ = _publisher.TryHandleReset(connection);

    private void Begin(PlannedOperation planned)
    {
        string key = workload.KeyAt(planned.Question.Key);
        SentRecord record = _history.Begin(Functions.Enqueue, QueueLayout.Key, out Value value);
        _publisher.Add(new QueuedMessage(key, value, record.Operation), record);
        _publisher.Drain();
    }
}
