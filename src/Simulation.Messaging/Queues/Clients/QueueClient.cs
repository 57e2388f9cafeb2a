using Simulation.Components.Calls;
using Simulation.Components.Queues.State;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Producers;

namespace Simulation.Messaging.Queues.Clients;

/// <summary>Publishes to a queue with publisher confirms.</summary>
internal sealed class QueueClient : PublishingClient
{
    private readonly QueuePublisher _publisher;
    private readonly ProcessRef _self;
    private readonly ProcessRef _broker;

    public QueueClient(QueueLayout layout, ClientContext context)
        : base(context)
    {
        (_self, _broker) = (context.Address, layout.Brokers[0]);
        _publisher = new QueuePublisher(
            (timers, onSilent) =>
                new(context.Address, layout.Brokers, target => context.Connect(target), timers, onSilent),
            new ProducerOptions(),
            CreateTimer,
            context.Address.Node.Clock,
            context.Random,
            this
        );
        _publisher.Connect();
    }

    /// <inheritdoc/>
    public override void OnConnected(Connection connection) => _ = _publisher.TryHandleConnected(connection);

    /// <inheritdoc/>
    public override void OnReset(Connection connection) => _ = _publisher.TryHandleReset(connection);

    /// <inheritdoc/>
    protected override long Publish(KvRequest request, in SentRecord sent)
    {
        long number = _publisher.Add(
            new QueuedMessage(request.Key, request.Argument, request.Operation)
            {
                Identity = request.Identity,
            },
            sent
        );
        _publisher.Drain();
        return number;
    }

    /// <inheritdoc/>
    protected override bool Withdraw(long ticket) => _publisher.Withdraw(ticket);

    protected override OpenWait BeginWait(KvRequest request) => request.Waits.BeginCall(_self, _broker);

    /// <inheritdoc/>
    protected override void HandleMessage(Connection connection, object message) =>
        _ = _publisher.TryHandle(connection, message);
}
