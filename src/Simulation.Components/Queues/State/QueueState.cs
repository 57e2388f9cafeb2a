using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Components.Queues.State;

/// <summary>
/// The deterministic state machine of a queue: ready messages, consumers and unacknowledged deliveries.
/// </summary>
/// <remarks>
/// Source: RabbitMQ 4.3 documentation, "Quorum Queues", "Queue Length Limit", "Consumer Timeouts" and
/// "Time-to-Live and Expiration".
/// </remarks>
/// <param name="rules">The queue's options.</param>
/// <param name="effects">Performs the side effects.</param>
internal sealed class QueueState(QueueRules rules, IQueueEffects effects)
{
    /// <summary>
    /// A full queue accepts messages again when it shrinks to this percentage of its maximum length.
    /// </summary>
    private const int ResumePercent = 80;

    private readonly RequestOrder _requestOrder = new();
    private readonly SortedDictionary<SubscriberId, Subscriber> _subscribers = [];
    private readonly SortedDictionary<long, DeadMessage> _deadLetters = [];
    private readonly Queue<Subscriber> _roundRobinQueue = new();
    private readonly ReadyMessages _readyMessages = new(rules);
    private long _enteredCount;
    private long _removedCount;

    /// <summary>The number of entries applied.</summary>
    public long Version { get; private set; }

    /// <summary>The number of ready messages.</summary>
    public int ReadyCount => _readyMessages.Count;

    /// <inheritdoc cref="ReadyMessages.Bytes"/>
    public long ReadyBytes => _readyMessages.Bytes;

    /// <summary>The number of unacknowledged messages.</summary>
    public long UnackedCount { get; private set; }

    /// <summary>The total number of messages enqueued.</summary>
    public long EnteredCount => _enteredCount;

    /// <summary>The history index of the last enqueue.</summary>
    public int LastWrite { get; private set; } = Applied.Nothing;

    /// <summary>Whether publishes are rejected because the queue is full.</summary>
    public bool IsFull { get; private set; }

    /// <inheritdoc cref="ReadyMessages.NextExpiry"/>
    public SimTime? NextExpiry => _readyMessages.NextExpiry;

    /// <summary>The number of ready, unacknowledged and retained messages.</summary>
    public long HeldCount => _enteredCount - _removedCount;

    /// <summary>The consumers, ordered by ID.</summary>
    public IEnumerable<Subscriber> Subscribers => _subscribers.Values;

    /// <summary>The dead letters that are not yet confirmed, oldest first.</summary>
    public IEnumerable<DeadMessage> DeadLetters => _deadLetters.Values;

    /// <summary>All ready and unacknowledged messages, in no particular order.</summary>
    public IEnumerable<HeldMessage> Messages =>
        _readyMessages
            .Returned.Concat(_readyMessages.Waiting)
            .Concat(_subscribers.Values.SelectMany(one => one.Unacked.Values.Select(taken => taken.Message)));

    /// <summary>Returns a broker's incarnation and last applied request.</summary>
    public BrokerProgress ProgressOf(int broker) => _requestOrder.ProgressOf(broker);

    /// <summary>Returns a consumer, or null if it has been removed.</summary>
    public Subscriber? Find(SubscriberId id) => _subscribers.GetValueOrDefault(id);

    /// <summary>Applies a log entry.</summary>
    public void Apply(QueueEntry entry)
    {
        Version++;
        if (_requestOrder.IsNewIncarnation(entry))
        {
            // The previous incarnation's deliveries count as failed, because one of them may have caused the
            // crash.
            ConsumersOn(entry.Broker).ForEach(one => RemoveSubscriber(one, hasFailed: true));
        }

        if (_requestOrder.TryAdvance(entry))
        {
            Execute(entry);
            DispatchMessages(entry.At);
            EnforceLengthLimit();
        }

        Invariant.That(_enteredCount == _removedCount + ReadyCount + UnackedCount + _deadLetters.Count);
    }

    /// <summary>Takes a snapshot.</summary>
    public QueueImage ToImage() =>
        new()
        {
            Version = Version,
            Entered = _enteredCount,
            Left = _removedCount,
            LastWrite = LastWrite,
            IsFull = IsFull,
            Returned = _readyMessages.Returned,
            Waiting = _readyMessages.Waiting,
            Dead = [.. _deadLetters.Values],
            Subscribers = [.. _subscribers.Values.Select(one => one.ToImage())],
            Turns = [.. _roundRobinQueue.Select(one => one.Id).Where(_subscribers.ContainsKey)],
            Brokers = _requestOrder.All,
        };

    /// <summary>Restores a snapshot.</summary>
    public void Restore(QueueImage image)
    {
        _requestOrder.Restore(image.Brokers);
        _subscribers.Clear();
        _deadLetters.Clear();
        _roundRobinQueue.Clear();
        Version = image.Version;
        LastWrite = image.LastWrite;
        IsFull = image.IsFull;
        _enteredCount = image.Entered;
        _removedCount = image.Left;
        _readyMessages.Restore(image);
        UnackedCount = 0;
        foreach (DeadMessage dead in image.Dead)
        {
            _deadLetters.Add(dead.Message.Id, dead);
        }

        foreach (SubscriberImage one in image.Subscribers)
        {
            _subscribers.Add(one.Id, Subscriber.FromImage(one));
            UnackedCount += one.Taken.Count;
        }

        // Include consumers without spare capacity, so that the order matches the other replicas.
        foreach (SubscriberId turn in image.Turns)
        {
            _subscribers[turn].IsScheduled = true;
            _roundRobinQueue.Enqueue(_subscribers[turn]);
        }
    }

    private void Execute(QueueEntry entry)
    {
        switch (entry.Command)
        {
            case QueueCommand.Begin or QueueCommand.Skip or QueueCommand.ExpireMessages:
                break;
            case QueueCommand.Enqueue enqueue:
                _enteredCount++;
                LastWrite = enqueue.Message.Write == Applied.Nothing ? LastWrite : enqueue.Message.Write;
                var message = new HeldMessage(
                    _enteredCount,
                    enqueue.Message,
                    entry.At,
                    0,
                    IsRedelivered: false
                );
                _readyMessages.Add(message);
                effects.OnEnqueued(message);
                break;
            case QueueCommand.Subscribe subscribe:
                var id = new SubscriberId(entry.Broker, subscribe.Number);
                _subscribers.Add(id, new Subscriber(id, subscribe.Prefetch) { IsReady = subscribe.IsReady });
                ScheduleConsumer(_subscribers[id]);
                break;
            case QueueCommand.Unsubscribe end:
                RemoveSubscriber(Find(entry, end.Number), hasFailed: true);
                break;
            case QueueCommand.Settle settle:
                Settle(Find(entry, settle.Number), settle);
                break;
            case QueueCommand.Count count:
                effects.SendCount(new SubscriberId(entry.Broker, count.Number), ReadyCount, UnackedCount);
                break;
            case QueueCommand.ConfirmDeadLetter bury:
                if (_deadLetters.Remove(bury.Id, out DeadMessage dead))
                {
                    RemoveMessage(dead.Message);
                }

                break;
            default:
                ExecuteLeaderCommand(entry);
                break;
        }
    }

    private void ExecuteLeaderCommand(QueueEntry entry)
    {
        switch (entry.Command)
        {
            case QueueCommand.Suspect suspect:
                ConsumersOn(suspect.Broker).ForEach(one => one.IsSuspected = true);
                break;
            case QueueCommand.Trust trust:
                foreach (Subscriber subscriber in ConsumersOn(trust.Broker))
                {
                    subscriber.IsSuspected = false;
                    ScheduleConsumer(subscriber);
                }

                break;
            case QueueCommand.Release release:
                ConsumersOn(release.Broker).ForEach(one => RequeueAll(one, hasFailed: false));
                break;
            case QueueCommand.Purge:
                while (ReadyCount > 0)
                {
                    RemoveMessage(_readyMessages.Take());
                }

                break;
            case QueueCommand.Expire:
                Expire(entry.At);
                break;
            default:
                throw new InvariantViolation("every command has a case");
        }
    }

    private Subscriber? Find(QueueEntry entry, long number) => Find(new SubscriberId(entry.Broker, number));

    private List<Subscriber> ConsumersOn(int broker) =>
        [.. _subscribers.Values.Where(one => one.Id.Broker == broker)];

    private void RemoveSubscriber(Subscriber? subscriber, bool hasFailed)
    {
        if (subscriber is not null)
        {
            _subscribers.Remove(subscriber.Id);
            subscriber.IsCancelled = true;
            RequeueAll(subscriber, hasFailed);
        }
    }

    private void Settle(Subscriber? subscriber, QueueCommand.Settle settle)
    {
        // Ignore a delivery that has already been requeued.
        if (subscriber?.Unacked.Remove(settle.Tag, out UnackedMessage taken) != true)
        {
            return;
        }

        UnackedCount--;
        switch (settle.How)
        {
            case Settlement.Accepted:
                RemoveMessage(taken.Message);
                break;
            case Settlement.Rejected:
                DeadLetter(taken.Message, DeathReason.Rejected);
                break;
            case Settlement.Released or Settlement.Failed:
                Requeue(taken.Message, settle.How == Settlement.Failed);
                break;
            default:
                throw new InvariantViolation("every settlement has a case");
        }

        ScheduleConsumer(subscriber);
    }

    private void RequeueAll(Subscriber subscriber, bool hasFailed)
    {
        UnackedCount -= subscriber.Unacked.Count;
        foreach (UnackedMessage taken in subscriber.Unacked.Values)
        {
            Requeue(taken.Message, hasFailed);
        }

        subscriber.Unacked.Clear();
        ScheduleConsumer(subscriber);
    }

    private void Requeue(HeldMessage message, bool hasFailed)
    {
        int failures = message.Failures + (hasFailed ? 1 : 0);
        if (hasFailed && failures > rules.DeliveryLimit)
        {
            DeadLetter(message, DeathReason.DeliveryLimit);
        }
        else
        {
            _readyMessages.Return(message with { Failures = failures, IsRedelivered = true });
        }
    }

    private void DeadLetter(HeldMessage message, DeathReason reason)
    {
        if (rules.RetainsDeadLetters)
        {
            _deadLetters.Add(message.Id, new DeadMessage(message, reason));
        }
        else
        {
            RemoveMessage(message);
        }

        effects.DeadLetter(message, reason);
    }

    private void RemoveMessage(HeldMessage message)
    {
        _removedCount++;
        effects.OnRemoved(message);
    }

    /// <summary>Requeues only the deliveries that have timed out, and cancels their consumers.</summary>
    private void Expire(SimTime now)
    {
        foreach (Subscriber subscriber in _subscribers.Values)
        {
            KeyValuePair<long, UnackedMessage>[] late =
            [
                .. subscriber.Unacked.Where(taken => taken.Value.Since + rules.AckTimeout!.Value <= now),
            ];
            foreach ((long tag, UnackedMessage taken) in late)
            {
                subscriber.Unacked.Remove(tag);
                UnackedCount--;
                Requeue(taken.Message, hasFailed: false);
            }

            if (late.Length > 0 && !subscriber.IsCancelled)
            {
                subscriber.IsCancelled = true;
                effects.Revoke(subscriber.Id);
            }
        }
    }

    private void ScheduleConsumer(Subscriber subscriber)
    {
        if (!subscriber.IsScheduled && subscriber.HasCapacity)
        {
            subscriber.IsScheduled = true;
            _roundRobinQueue.Enqueue(subscriber);
        }
    }

    /// <summary>
    /// Delivers ready messages round-robin while any consumer has capacity, and removes expired ones from the head. A
    /// message that expires right now can still be delivered, as a TTL of zero requires.
    /// </summary>
    private void DispatchMessages(SimTime now)
    {
        while (_readyMessages.Count > 0)
        {
            if (NextExpiry < now || (_roundRobinQueue.Count == 0 && NextExpiry == now))
            {
                DeadLetter(_readyMessages.Take(), DeathReason.Expired);
                continue;
            }

            if (!_roundRobinQueue.TryDequeue(out Subscriber? subscriber))
            {
                return;
            }

            subscriber.IsScheduled = false;
            if (!subscriber.HasCapacity)
            {
                continue;
            }

            HeldMessage message = _readyMessages.Take();
            subscriber.LastTag++;
            subscriber.Unacked.Add(subscriber.LastTag, new UnackedMessage(message, now));
            UnackedCount++;
            Invariant.That(subscriber.Unacked.Count <= subscriber.Prefetch);
            effects.Assign(subscriber.Id, subscriber.LastTag, message);
            ScheduleConsumer(subscriber);
        }
    }

    /// <summary>Enforces the length limit, which excludes unacknowledged messages.</summary>
    private void EnforceLengthLimit()
    {
        if (rules is { MaxLength: null, MaxBytes: null })
        {
            return;
        }

        if (!rules.RejectsOverflow)
        {
            while (_readyMessages.Count > rules.MaxLength || ReadyBytes > rules.MaxBytes)
            {
                DeadLetter(_readyMessages.Take(), DeathReason.MaxLength);
            }

            return;
        }

        long length = _readyMessages.Count + _deadLetters.Count;
        long percent = IsFull ? ResumePercent : 100;
        IsFull = length * 100 > rules.MaxLength * percent || ReadyBytes * 100 > rules.MaxBytes * percent;
    }
}
