using Simulation.Components.Queues.State;

namespace Simulation.Applications.Amqp.Routing;

/// <summary>A channel's subscription to a queue. It outlives its cancellation while it has deliveries.</summary>
/// <param name="tag">The consumer tag, or null for the subscription through which <c>basic.get</c> reads.</param>
internal sealed class Consumer(long id, string? tag, BrokerQueue queue, IConsumerChannel channel)
{
    public long Id => id;

    public string? Tag => tag;

    public BrokerQueue Queue => queue;

    public IConsumerChannel Channel => channel;

    public int Prefetch { get; init; } = int.MaxValue;

    public long Priority { get; init; }

    public bool IsExclusive { get; init; }

    /// <summary>Whether a message counts as acknowledged as soon as it is sent.</summary>
    public bool AutoAcknowledges { get; set; }

    /// <summary>The channel's tag for the consumer's last delivery.</summary>
    public long LastDeliveryTag { get; set; }

    /// <summary>Whether the client is waiting for messages.</summary>
    public bool IsOpen { get; set; }
}

/// <summary>A channel as its queues see it.</summary>
internal interface IConsumerChannel
{
    /// <summary>Returns whether the limits of the channel and its connection allow a delivery.</summary>
    bool CanDeliver(Consumer consumer);

    /// <summary>Sends a message. The queue's tag identifies the delivery when it is settled.</summary>
    void Deliver(Consumer consumer, long queueTag, HeldMessage held);

    void OnQueueDeleted(Consumer consumer);
}
