using Simulation.Components;
using Simulation.Components.Queues.State;
using Simulation.Kernel.Networking;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>The first message from a broker to its queue's leader.</summary>
/// <param name="Broker">The broker's index.</param>
/// <param name="Incarnation">The broker's incarnation.</param>
/// <param name="Tags">The last delivery tag of each of its consumers.</param>
internal sealed record Hello(int Broker, int Incarnation, IReadOnlyList<KeyValuePair<long, long>> Tags)
    : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Mark + Tags.Count * Payload.Mark;
}

/// <summary>Reports that the receiver of a request is not the leader.</summary>
internal sealed record NotLeading;

/// <summary>
/// Reports the last of a broker's requests that the queue has applied, and whether the queue is full.
/// </summary>
internal sealed record Progressed(long Number, bool IsFull);

/// <summary>Passes a delivery to the consumer's broker.</summary>
internal sealed record Assigned(long Subscriber, long Tag, HeldMessage Message) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Number + Message.PayloadBytes;
}

/// <summary>Instructs a broker to cancel a consumer after an acknowledgement timeout.</summary>
internal sealed record Revoked(long Subscriber);

/// <summary>Passes message counts to the consumer's broker.</summary>
internal sealed record Counted(long Subscriber, QueueCount Count);
