using Simulation.Components;
using Simulation.Components.Queues.State;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues;

/// <summary>The configuration shared by the brokers and clients of a queue.</summary>
internal sealed class QueueLayout(World world, string name, QueueRules rules)
{
    /// <summary>The queue's name in histories.</summary>
    public const string Key = "q";

    private const string PowerFailure = "a classic queue had not synced them when the power failed";

    /// <summary>The writes that a power failure has undone, until their publishers send them again.</summary>
    private readonly HashSet<int> _lostWrites = [];

    /// <summary>The logical process that records dead-lettering in histories.</summary>
    private int? _deadLetterProcess;

    public string Name => name;

    public QueueRules Rules => rules;

    /// <summary>The brokers in index order. The list is complete after deployment.</summary>
    public List<ProcessRef> Brokers { get; } = [];

    public QueueMeters Meters { get; } = new(world, name);

    /// <summary>How long the consumers of an unreachable broker keep their unacknowledged messages.</summary>
    public required SimDuration DisconnectedTimeout { get; init; }

    /// <summary>The dead-letter queue, or null if dead letters are dropped.</summary>
    public required QueueLayout? DeadLetters { get; init; }

    /// <summary>
    /// Returns the queue with the given component name, or null if the component is not a queue.
    /// </summary>
    public static QueueLayout? Find(World world, string component) =>
        world.Installed<QueueLayout>(PartName(component));

    /// <summary>Registers this queue for <see cref="Find"/>.</summary>
    public void Install() => world.Install(PartName(name), this);

    /// <summary>
    /// If an enqueued message is a dead letter, records its move in the histories of both queues.
    /// </summary>
    public void OnEntered(QueuedMessage message)
    {
        if (_lostWrites.Remove(message.Write))
        {
            // The publisher had not received the confirm, and has sent the message again.
            WriteLedger
                .Of(world)
                .RecorderFor(name, name, PowerFailure)
                .Add(LedgerEvent.Resent, message.Write);
        }

        if (message is not { Death: { } death, Identity: null })
        {
            return;
        }

        Record(name, Functions.Enqueue, message.Value, Value.Nil);
        if (death.Reason != DeathReason.Rejected)
        {
            // A rejected message was already recorded as dequeued by its consumer.
            Record(death.Queue, Functions.Dequeue, Value.Nil, message.Value);
        }
    }

    /// <summary>
    /// Counts a dead-lettered message. The audit counts it as lost if no queue will receive it, unless it expired in
    /// a queue that has no dead-letter queue.
    /// </summary>
    /// <param name="reason">Why it left the queue.</param>
    /// <param name="isLeading">Whether the broker is the leader, which alone publishes dead letters.</param>
    public void OnDeadLettered(QueuedMessage message, DeathReason reason, bool isLeading)
    {
        Meters.RecordDeadLetter(isKept: DeadLetters is not null);
        if (reason == DeathReason.Expired)
        {
            Meters.RecordExpired();
        }

        if (reason == DeathReason.Expired && DeadLetters is null)
        {
            WriteLedger.Of(world).Expired(name, message.Write, "message-ttl");
            if (message.Identity is null)
            {
                Record(name, Functions.Dequeue, Value.Nil, message.Value);
            }
        }
        else if (DeadLetters is null || (!isLeading && !rules.RetainsDeadLetters))
        {
            string cause = reason switch
            {
                _ when DeadLetters is not null => "at-most-once dead-lettering during a leader change",
                DeathReason.MaxLength => "drop-head",
                DeathReason.DeliveryLimit => "delivery-limit without a dead-letter queue",
                _ => "rejection without a dead-letter queue",
            };
            WriteLedger.Of(world).Dropped(name, message.Write, cause);
        }
    }

    /// <summary>Counts a message of a classic queue as lost.</summary>
    public void OnLostInPowerFailure(HeldMessage held)
    {
        _lostWrites.Add(held.Message.Write);
        WriteLedger.Of(world).Dropped(name, held.Message.Write, PowerFailure);
    }

    private static string PartName(string component) => "queue " + component;

    private void Record(string component, string function, Value argument, Value result)
    {
        if (DataHistory.OfMessages(world, component) is { } history)
        {
            _deadLetterProcess ??= history.Processes.Begin(Brokers[0]);
            int operation = history.Recorder.Invoke(
                _deadLetterProcess.Value,
                function,
                Key,
                argument,
                world.Loop.Now
            );
            history.Recorder.Complete(operation, Outcome.Succeeded, result, world.Loop.Now);
        }
    }
}
