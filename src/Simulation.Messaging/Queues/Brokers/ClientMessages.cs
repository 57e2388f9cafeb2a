using Simulation.Components.Queues.State;
using Simulation.Kernel.Networking;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>Publishes a message (<c>basic.publish</c>).</summary>
/// <param name="Number">The publish sequence number.</param>
/// <param name="WantsConfirm">Whether the client expects a publisher confirm.</param>
internal sealed record Publish(long Number, QueuedMessage Message, bool WantsConfirm) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Message.PayloadBytes;
}

/// <summary>A publisher confirm, either an ack or a nack.</summary>
internal sealed record Confirmed(long Number, bool IsAck);

/// <summary>Notifies a publisher that the broker has stopped reading (<c>connection.blocked</c>).</summary>
internal sealed record ConnectionBlocked;

/// <summary>Notifies a publisher that the broker reads again (<c>connection.unblocked</c>).</summary>
internal sealed record ConnectionUnblocked;

/// <summary>Starts a consumer (<c>basic.qos</c> and <c>basic.consume</c>).</summary>
/// <param name="Prefetch">The maximum number of unacknowledged messages.</param>
internal sealed record Consume(int Prefetch);

/// <summary>Delivers a message with its delivery tag (<c>basic.deliver</c>).</summary>
internal sealed record Delivery(long Tag, HeldMessage Message) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Message.PayloadBytes;
}

/// <summary>Acknowledges or rejects a delivery.</summary>
internal sealed record Settled(long Tag, Settlement How);

/// <summary>Cancels a consumer after an acknowledgement timeout (<c>basic.cancel</c>).</summary>
internal sealed record Cancelled;

/// <summary>Requests the message counts (a passive <c>queue.declare</c>).</summary>
internal sealed record CountRequest;

/// <summary>The numbers of ready and unacknowledged messages.</summary>
internal sealed record QueueCount(long Ready, long Unacked);

/// <summary>A heartbeat from a client or broker.</summary>
internal sealed record Heartbeat;
