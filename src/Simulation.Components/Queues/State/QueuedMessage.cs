using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Components.Queues.State;

/// <summary>A message as published.</summary>
/// <param name="Key">The message key.</param>
/// <param name="Value">The payload.</param>
/// <param name="Write">The write's number.</param>
internal record QueuedMessage(string Key, Value Value, int Write) : ISized
{
    /// <summary>
    /// The size of the frame and properties, such as exchange, routing key and delivery mode.
    /// </summary>
    private const int HeaderBytes = 32;

    /// <summary>The dead-letter information, or null if the message came from a producer.</summary>
    public Death? Death { get; init; }

    /// <summary>The idempotency key in the message's properties, or null if a workload published it.</summary>
    internal IdempotencyKey? Identity { get; init; }

    /// <summary>The message's own TTL, or null. The shorter of this and the queue's TTL applies.</summary>
    internal virtual SimDuration? Ttl => null;

    /// <summary>The priority in a queue with <see cref="QueueRules.MaxPriority"/>. Higher ones go first.</summary>
    internal virtual int Priority => 0;

    /// <summary>The size that counts against <see cref="QueueRules.MaxBytes"/>.</summary>
    internal virtual int BodyBytes => 0;

    /// <inheritdoc/>
    public long PayloadBytes => HeaderBytes + Payload.Of(Key, Value);
}

/// <summary>The source queue and reason of a dead letter, like RabbitMQ's <c>x-death</c> header.</summary>
internal sealed record Death(string Queue, DeathReason Reason);

/// <summary>The reason for dead-lettering, with RabbitMQ's names.</summary>
internal enum DeathReason
{
    /// <summary>A consumer rejected the message.</summary>
    Rejected,

    /// <summary>The message exceeded the delivery limit.</summary>
    DeliveryLimit,

    /// <summary>The queue exceeded its maximum length.</summary>
    MaxLength,

    /// <summary>The message was in the queue for longer than the TTL.</summary>
    Expired,
}

/// <summary>A message stored in a queue.</summary>
/// <param name="Id">The enqueue sequence number, starting at 1.</param>
/// <param name="Message">The published message.</param>
/// <param name="At">The enqueue time, by the accepting broker's clock.</param>
/// <param name="Failures">The number of failed deliveries.</param>
/// <param name="IsRedelivered">Whether the message may have been delivered before.</param>
internal sealed record HeldMessage(
    long Id,
    QueuedMessage Message,
    SimTime At,
    int Failures,
    bool IsRedelivered
) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Mark + Message.PayloadBytes;
}
