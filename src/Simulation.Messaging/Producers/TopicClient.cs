using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Producers;

/// <summary>Publishes to a topic through a producer with Kafka's defaults: idempotent, with <c>acks=all</c>.</summary>
internal sealed class TopicClient : PublishingClient
{
    /// <summary>Producer IDs start here, above those of workloads and transaction coordinators.</summary>
    private const long FirstProducerId = 1L << 62;

    private readonly RecordSender _sender;
    private readonly ProcessRef _self;
    private readonly ProcessRef _broker;

    public TopicClient(LogLayout layout, ClientContext context)
        : base(context)
    {
        (_self, _broker) = (context.Address, layout.Brokers[0]);
        _sender = new RecordSender(
            layout,
            new ProducerOptions(),
            new ProducerContext(
                broker => context.Connect(layout.Brokers[broker]),
                CreateTimer,
                context.Random,
                context.Address.Node.Clock
            ),
            FirstProducerId - CallIdAllocator.Of(context.World).Next(),
            this
        );
        _sender.Begin(context.Address.Index);
    }

    /// <inheritdoc/>
    public override void OnReset(Connection connection) => _ = _sender.TryHandleReset(connection);

    /// <inheritdoc/>
    protected override long Publish(KvRequest request, in SentRecord sent)
    {
        _sender.Send(
            _sender.PartitionOf(request.Key),
            new LogRecord(request.Key, request.Argument, request.Operation) { Identity = request.Identity },
            sent
        );
        return 0;
    }

    /// <inheritdoc/>
    /// <remarks>A Kafka producer keeps retrying a buffered record until its delivery timeout.</remarks>
    protected override bool Withdraw(long ticket) => false;

    protected override OpenWait BeginWait(KvRequest request) =>
        request.Waits.BeginCall(_self, _broker, _sender.PartitionOf(request.Key));

    /// <inheritdoc/>
    protected override void HandleMessage(Connection connection, object message) =>
        _ = _sender.TryHandle(connection, message);
}
