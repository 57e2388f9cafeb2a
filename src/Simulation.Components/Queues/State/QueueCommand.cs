using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Components.Queues.State;

/// <summary>A consumer's response to a delivery.</summary>
/// <remarks>
/// Source: RabbitMQ 4.3, where <c>basic.reject</c> counts as a failure and <c>basic.nack</c> does not.
/// </remarks>
internal enum Settlement
{
    /// <summary>Acknowledged (<c>basic.ack</c>).</summary>
    Accepted,

    /// <summary>Requeued without counting as a failure (<c>basic.nack</c> with <c>requeue</c>).</summary>
    Released,

    /// <summary>Requeued as a failed delivery (<c>basic.reject</c> with <c>requeue</c>).</summary>
    Failed,

    /// <summary>Dead-lettered (<c>basic.reject</c> without <c>requeue</c>).</summary>
    Rejected,
}

/// <summary>Identifies a consumer by its broker and a number that the broker assigns.</summary>
internal readonly record struct SubscriberId(int Broker, long Number) : IComparable<SubscriberId>
{
    /// <inheritdoc/>
    public int CompareTo(SubscriberId other) => (Broker, Number).CompareTo((other.Broker, other.Number));
}

/// <summary>A command of the queue state machine.</summary>
internal closed record QueueCommand : ISized
{
    private QueueCommand() { }

    /// <inheritdoc/>
    public virtual long PayloadBytes => Payload.Number;

    /// <summary>
    /// Announces a broker's new incarnation, which removes the consumers of the previous one.
    /// </summary>
    internal sealed record Begin : QueueCommand;

    /// <summary>A no-op that replaces an abandoned request.</summary>
    internal sealed record Skip : QueueCommand;

    /// <summary>Enqueues a message.</summary>
    internal sealed record Enqueue(QueuedMessage Message) : QueueCommand
    {
        /// <inheritdoc/>
        public override long PayloadBytes => Message.PayloadBytes;
    }

    /// <summary>Adds a consumer with a prefetch limit.</summary>
    internal sealed record Subscribe(long Number, int Prefetch) : QueueCommand
    {
        /// <inheritdoc cref="Subscriber.IsReady"/>
        internal Func<bool>? IsReady { get; init; }
    }

    /// <summary>Removes all ready messages.</summary>
    internal sealed record Purge : QueueCommand;

    /// <summary>Removes a consumer whose connection has closed.</summary>
    internal sealed record Unsubscribe(long Number) : QueueCommand;

    /// <summary>Acknowledges or rejects a delivery.</summary>
    internal sealed record Settle(long Number, long Tag, Settlement How) : QueueCommand;

    /// <summary>Requests the message counts.</summary>
    internal sealed record Count(long Number) : QueueCommand;

    /// <summary>Pauses deliveries to the consumers of an unreachable broker.</summary>
    internal sealed record Suspect(int Broker) : QueueCommand;

    /// <summary>Resumes deliveries to the consumers of a reconnected broker.</summary>
    internal sealed record Trust(int Broker) : QueueCommand;

    /// <summary>
    /// Requeues the unacknowledged messages of a broker that has been unreachable for too long.
    /// </summary>
    internal sealed record Release(int Broker) : QueueCommand;

    /// <summary>Requeues the messages whose acknowledgement has timed out.</summary>
    internal sealed record Expire : QueueCommand;

    /// <summary>Advances the queue's time, so that messages older than the TTL expire.</summary>
    internal sealed record ExpireMessages : QueueCommand;

    /// <summary>Removes a dead letter that the dead-letter queue has confirmed.</summary>
    internal sealed record ConfirmDeadLetter(long Id) : QueueCommand;
}

/// <summary>
/// A log entry: a command and the time at which the leader received it, by the leader's clock.
/// </summary>
internal sealed record QueueEntry(SimTime At, QueueCommand Command) : ISized, IRequestMessage
{
    /// <summary>The broker index of the leader's own commands, which have no sequence number.</summary>
    public const int NoBroker = -1;

    /// <summary>The originating broker.</summary>
    public int Broker { get; init; } = NoBroker;

    /// <summary>The broker's incarnation.</summary>
    public int Incarnation { get; init; }

    /// <summary>The request's sequence number within that incarnation, starting at 1.</summary>
    public long Number { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes => Payload.Mark + Command.PayloadBytes;
}
