using Simulation.Kernel.Networking;

namespace Simulation.Components.Queues.State;

/// <summary>An immutable snapshot of a queue.</summary>
internal sealed record QueueImage : ISized
{
    /// <summary>The initial state.</summary>
    public static QueueImage Empty { get; } = new();

    public long Version { get; init; }

    public long Entered { get; init; }

    public long Left { get; init; }

    /// <summary>The history index of the last enqueue.</summary>
    public int LastWrite { get; init; } = Histories.Applied.Nothing;

    public bool IsFull { get; init; }

    /// <summary>The requeued messages, which are delivered first.</summary>
    public IReadOnlyList<HeldMessage> Returned { get; init; } = [];

    /// <summary>The other ready messages.</summary>
    public IReadOnlyList<HeldMessage> Waiting { get; init; } = [];

    /// <summary>The dead letters that are not yet confirmed.</summary>
    public IReadOnlyList<DeadMessage> Dead { get; init; } = [];

    public IReadOnlyList<SubscriberImage> Subscribers { get; init; } = [];

    /// <summary>The round-robin order of consumers.</summary>
    public IReadOnlyList<SubscriberId> Turns { get; init; } = [];

    /// <summary>Each broker's incarnation and last applied request.</summary>
    public IReadOnlyList<BrokerProgress> Brokers { get; init; } = [];

    /// <inheritdoc/>
    public long PayloadBytes =>
        Payload.Sum(Returned, one => one.PayloadBytes)
        + Payload.Sum(Waiting, one => one.PayloadBytes)
        + Payload.Sum(Dead, one => one.Message.PayloadBytes)
        + Payload.Sum(Subscribers, one =>
            Payload.Mark + Payload.Sum(one.Taken, taken => taken.Value.Message.PayloadBytes)
        )
        + (Turns.Count + Brokers.Count) * Payload.Mark;
}

/// <summary>A dead-lettered message and the reason for it.</summary>
internal readonly record struct DeadMessage(HeldMessage Message, DeathReason Reason);

/// <summary>A broker's incarnation and the number of its last applied request.</summary>
internal readonly record struct BrokerProgress(int Broker, int Incarnation, long Last);

/// <summary>An immutable snapshot of a consumer.</summary>
internal sealed record SubscriberImage(
    SubscriberId Id,
    int Prefetch,
    long LastTag,
    bool IsSuspected,
    bool IsLate,
    IReadOnlyList<KeyValuePair<long, UnackedMessage>> Taken
);
