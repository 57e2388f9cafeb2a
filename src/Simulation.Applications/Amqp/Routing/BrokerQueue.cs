using Simulation.Applications.Amqp.Wire;
using Simulation.Components.Queues.State;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp.Routing;

/// <summary>Connects one instance of the queue model to AMQP consumers and to the broker's store.</summary>
internal sealed class BrokerQueue : IQueueEffects
{
    /// <summary>The highest priority that a quorum queue treats as normal.</summary>
    private const int NormalPriorityMax = 4;

    private readonly VirtualHost _host;
    private readonly QueueRules _rules;
    private readonly QueueState _state;

    /// <summary>All subscriptions by ID, including cancelled ones that still have deliveries.</summary>
    private readonly Dictionary<long, Consumer> _subscriptions = [];

    /// <summary>The consumers that have not been cancelled, oldest first.</summary>
    private readonly List<Consumer> _consumers = [];
    private SimTime _usedAt;

    public BrokerQueue(VirtualHost host, QueueDefinition definition, IReadOnlyList<HeldMessage> recovered)
    {
        (_host, Definition, _rules) = (host, definition, definition.ToRules());
        _state = new QueueState(_rules, this);
        _state.Restore(
            QueueImage.Empty with
            {
                Entered = recovered.Count,
                Waiting = [.. recovered.Select((held, index) => held with { Id = index + 1 })],
            }
        );
        foreach (HeldMessage held in recovered.Where(one => !one.IsRedelivered && !definition.IsQuorum))
        {
            StoreUndelivered(held);
        }

        Touch();
        Resume();
    }

    public QueueDefinition Definition { get; }

    public int ReadyCount => _state.ReadyCount;

    public int ConsumerCount => _consumers.Count;

    public bool IsDeleted { get; private set; }

    /// <summary>The time until a message or the queue expires, or null if neither will.</summary>
    public SimDuration? DueIn => Broker.Sooner(_state.NextExpiry - Node.Now, DeleteAt - Node.Monotonic);

    private SimTime? DeleteAt => _consumers.Count == 0 ? _usedAt + Definition.IdleTimeout : null;

    private IBrokerNode Node => _host.Broker.Node;

    /// <summary>Restarts the period after which an unused queue is deleted.</summary>
    public void Touch() => _usedAt = Node.Monotonic;

    /// <summary>Returns whether the queue writes a message to disk.</summary>
    public bool Stores(AmqpMessage message) =>
        Definition.IsQuorum || (Definition.IsDurable && message.Properties.IsPersistent);

    /// <summary>Adds a copy of a message. Returns false if the queue is full and rejects it.</summary>
    public bool TryEnqueue(AmqpMessage message)
    {
        if (Definition.IsQuorum && message.Priority > NormalPriorityMax)
        {
            throw new UnsupportedFeatureException("message priorities in a quorum queue");
        }

        bool wouldOverflow =
            ReadyCount >= _rules.MaxLength || _state.ReadyBytes + message.BodyBytes > _rules.MaxBytes;
        if (Definition.IsQuorum ? _state.IsFull : wouldOverflow && _rules.RejectsOverflow)
        {
            if (Definition.DeadLettersOverflow)
            {
                _host.DeadLetter(Definition, message, DeathReason.MaxLength);
            }

            return false;
        }

        long id = Node.NextId();
        Apply(new QueueCommand.Enqueue(message with { Id = id, FirstId = message.FirstId ?? id }));
        return true;
    }

    /// <summary>Adds a consumer, which gets messages from the next <see cref="Resume"/> on.</summary>
    public void Consume(Consumer consumer)
    {
        if (!Definition.IsQuorum && _consumers.Exists(other => other.IsExclusive || consumer.IsExclusive))
        {
            throw new AmqpException(ReplyCode.AccessRefused, $"{Definition.Label} in exclusive use");
        }

        Subscribe(consumer);
        _consumers.Add(consumer);
        consumer.IsOpen = true;
    }

    /// <summary>Delivers one message for <c>basic.get</c>. Returns false if none is ready.</summary>
    public bool TryGet(Consumer reader)
    {
        Touch();
        Subscribe(reader);
        reader.IsOpen = true;
        Resume();
        bool hasDelivered = !reader.IsOpen;
        reader.IsOpen = false;
        UnsubscribeIfDone(reader);
        return hasDelivered;
    }

    /// <summary>Ends the deliveries to a consumer, and optionally requeues those that it has not settled.</summary>
    public void Cancel(Consumer consumer, bool requeues)
    {
        consumer.IsOpen = false;
        UnsubscribeIfDone(consumer, requeues);
        if (!_consumers.Remove(consumer))
        {
            return;
        }

        Touch();
        Resume();
        if (_consumers.Count == 0 && Definition.AutoDeletes)
        {
            _host.Delete(this);
        }
    }

    public void Settle(Consumer consumer, long tag, Settlement how)
    {
        Apply(new QueueCommand.Settle(consumer.Id, tag, how));
        UnsubscribeIfDone(consumer);
    }

    /// <summary>Offers messages to the consumers that could not take any before.</summary>
    public void Resume() => Apply(new QueueCommand.Trust(QueueEntry.NoBroker));

    public void Purge() => Apply(new QueueCommand.Purge());

    /// <summary>Stores which messages have never been delivered, as a clean shutdown does.</summary>
    public void StoreDeliveryFlags()
    {
        foreach (HeldMessage held in _state.Messages.Where(one => !one.IsRedelivered && !Definition.IsQuorum))
        {
            Store(held);
        }
    }

    /// <summary>Removes the expired messages, or the whole queue if it has expired.</summary>
    public void Expire()
    {
        Apply(new QueueCommand.ExpireMessages());
        if (DeleteAt <= Node.Monotonic)
        {
            _host.Delete(this);
        }
    }

    /// <summary>Discards all messages and cancels the consumers. Later commands are ignored.</summary>
    public void OnDeleted()
    {
        IsDeleted = true;
        foreach (HeldMessage held in _state.Messages)
        {
            OnRemoved(held);
        }

        _consumers.ForEach(consumer => consumer.Channel.OnQueueDeleted(consumer));
        _consumers.Clear();
    }

    public void OnEnqueued(HeldMessage message)
    {
        StoreUndelivered(message);
        if (Definition is { Owner: null, AutoDeletes: false })
        {
            _host.Broker.Ledger.Add((AmqpMessage)message.Message);
        }
    }

    public void OnRemoved(HeldMessage message)
    {
        var copy = (AmqpMessage)message.Message;
        Node.Store(copy.Id, null);
        _host.Broker.Ledger.Remove(copy);
    }

    public void Assign(SubscriberId subscriber, long tag, HeldMessage message)
    {
        Consumer consumer = _subscriptions[subscriber.Number];
        consumer.IsOpen = consumer.Tag is not null;
        if (Definition.IsQuorum)
        {
            Store(message with { IsRedelivered = true, Failures = message.Failures + 1 });
        }

        consumer.Channel.Deliver(consumer, tag, message);
        if (consumer.AutoAcknowledges)
        {
            _host.Broker.Defer(() => Settle(consumer, tag, Settlement.Accepted));
        }

        if (_consumers.Exists(other => other.Priority < consumer.Priority))
        {
            _host.Broker.Defer(Resume);
        }
    }

    public void DeadLetter(HeldMessage message, DeathReason reason) =>
        _host.DeadLetter(Definition, (AmqpMessage)message.Message, reason);

    public void Revoke(SubscriberId subscriber) =>
        throw new InvariantViolation("channels time out their own deliveries");

    public void SendCount(SubscriberId subscriber, long ready, long taken) =>
        throw new InvariantViolation("channels read the counts directly");

    private void Subscribe(Consumer consumer)
    {
        if (_subscriptions.TryAdd(consumer.Id, consumer))
        {
            Apply(
                new QueueCommand.Subscribe(consumer.Id, consumer.Prefetch)
                {
                    IsReady = () => IsReady(consumer),
                }
            );
        }
    }

    private void UnsubscribeIfDone(Consumer consumer, bool requeues = false)
    {
        if (
            !consumer.IsOpen
            && (requeues || UnackedCountOf(consumer) == 0)
            && _subscriptions.Remove(consumer.Id)
        )
        {
            Apply(new QueueCommand.Unsubscribe(consumer.Id));
        }
    }

    private bool IsReady(Consumer consumer) =>
        consumer.Tag is null ? consumer.IsOpen
        : Definition.HasSingleActiveConsumer ? CanTake(consumer) && consumer == _consumers[0]
        : CanTake(consumer)
            && !_consumers.Exists(other => other.Priority > consumer.Priority && CanTake(other));

    private bool CanTake(Consumer consumer) =>
        consumer.IsOpen
        && UnackedCountOf(consumer) < consumer.Prefetch
        && consumer.Channel.CanDeliver(consumer);

    private int UnackedCountOf(Consumer consumer) =>
        _state.Find(new SubscriberId(QueueEntry.NoBroker, consumer.Id))?.Unacked.Count ?? 0;

    /// <summary>Stores a message. A classic queue records no deliveries, so a crash redelivers all.</summary>
    private void StoreUndelivered(HeldMessage held) =>
        Store(held with { IsRedelivered = !Definition.IsQuorum });

    private void Store(HeldMessage held)
    {
        if (held.Message is AmqpMessage message && Stores(message))
        {
            Node.Store(message.Id, new StoredMessage(Definition, held));
        }
    }

    private void Apply(QueueCommand command)
    {
        if (!IsDeleted)
        {
            _state.Apply(new QueueEntry(Node.Now, command));
        }
    }
}
