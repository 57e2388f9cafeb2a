using Simulation.Kernel.Time;

namespace Simulation.Components.Queues.State;

/// <summary>A consumer with its prefetch limit and unacknowledged messages.</summary>
internal sealed class Subscriber(SubscriberId id, int prefetch)
{
    public SubscriberId Id => id;

    public int Prefetch => prefetch;

    /// <summary>The last delivery tag.</summary>
    public long LastTag { get; set; }

    /// <summary>The unacknowledged messages, by delivery tag.</summary>
    public SortedDictionary<long, UnackedMessage> Unacked { get; } = [];

    /// <summary>The delivery time of the oldest unacknowledged message, or null if there is none.</summary>
    public SimTime? OldestDeliveryAt => Unacked.Count > 0 ? Unacked.First().Value.Since : null;

    /// <summary>Whether the consumer's broker is unreachable.</summary>
    public bool IsSuspected { get; set; }

    /// <summary>Whether the consumer was removed, or cancelled after an acknowledgement timeout.</summary>
    public bool IsCancelled { get; set; }

    /// <summary>Whether the consumer is in the round-robin queue.</summary>
    public bool IsScheduled { get; set; }

    /// <summary>
    /// A further condition for deliveries, or null. Snapshots omit it, so only a single broker can use it. That
    /// broker applies <see cref="QueueCommand.Trust"/> when the condition may have become true.
    /// </summary>
    public Func<bool>? IsReady { get; init; }

    /// <summary>Whether the consumer can receive another message.</summary>
    public bool HasCapacity =>
        !IsSuspected && !IsCancelled && Unacked.Count < prefetch && IsReady?.Invoke() != false;

    /// <summary>Restores a consumer from a snapshot.</summary>
    public static Subscriber FromImage(SubscriberImage image)
    {
        var subscriber = new Subscriber(image.Id, image.Prefetch)
        {
            LastTag = image.LastTag,
            IsSuspected = image.IsSuspected,
            IsCancelled = image.IsLate,
        };
        foreach ((long tag, UnackedMessage taken) in image.Taken)
        {
            subscriber.Unacked.Add(tag, taken);
        }

        return subscriber;
    }

    /// <summary>Takes a snapshot.</summary>
    public SubscriberImage ToImage() => new(id, prefetch, LastTag, IsSuspected, IsCancelled, [.. Unacked]);
}

/// <summary>An unacknowledged message and its delivery time.</summary>
internal readonly record struct UnackedMessage(HeldMessage Message, SimTime Since);
