using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Consumers;

namespace Simulation.Messaging.Queues.Clients;

/// <summary>Creates the consumers of a queue.</summary>
internal sealed class QueueConsumers
{
    private readonly QueueLayout _layout;

    private QueueConsumers(QueueLayout layout) => _layout = layout;

    /// <summary>Returns the factory for a component, or null if it is not a queue.</summary>
    public static QueueConsumers? Find(World world, string component) =>
        QueueLayout.Find(world, component) is { } layout ? new QueueConsumers(layout) : null;

    /// <summary>Returns a function that creates the consumer with a given zero-based index.</summary>
    public Func<int, Process> CreateFactory(
        ConsumersOptions options,
        ConsumerEffects effects,
        ConsumerMeters meters
    )
    {
        _layout.Meters.ReportLagTo(meters.Lag);
        return member => new QueueConsumer(member, _layout, options, effects, meters);
    }
}
