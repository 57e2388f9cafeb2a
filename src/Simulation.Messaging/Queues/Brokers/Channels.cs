using Simulation.Components.Queues.State;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>Handles the client connections of a queue broker.</summary>
/// <remarks>
/// Source: AMQP 0-9-1, and RabbitMQ 4.3 documentation, "Consumer Acknowledgements and Publisher Confirms",
/// "Memory and Disk Alarms" and "Detecting Dead TCP Connections with Heartbeats".
/// </remarks>
/// <param name="meters">Counts rejected publishes.</param>
internal sealed class Channels(IQueueBroker broker, QueueMeters meters)
{
    /// <summary>The event for a broker that starts to block publishers.</summary>
    public const string AlarmRaised = "memory-alarm-raised";

    /// <summary>The event for a broker that stops blocking publishers.</summary>
    public const string AlarmCleared = "memory-alarm-cleared";

    /// <summary>RabbitMQ's <c>heartbeat</c> timeout, after which an idle peer is considered dead.</summary>
    public static readonly SimDuration HeartbeatTimeout = 60.Seconds;

    /// <summary>The heartbeat interval, which is half the timeout.</summary>
    public static readonly SimDuration HeartbeatInterval = HeartbeatTimeout / 2;

    private readonly List<Channel> _channels = [];
    private readonly Dictionary<Connection, Channel> _byConnection = [];
    private readonly Dictionary<long, Channel> _consumers = [];
    private long _lastSubscriberNumber;
    private SimTime _nextHeartbeatAt;
    private bool _hasAlarm;

    /// <summary>The number and last delivery tag of each consumer, in connection order.</summary>
    public IEnumerable<KeyValuePair<long, long>> LastTags =>
        _channels
            .Where(channel => channel.SubscriberNumber != 0)
            .Select(channel => KeyValuePair.Create(channel.SubscriberNumber, channel.LastTag));

    /// <summary>The number of connected clients.</summary>
    public int Count => _channels.Count;

    /// <summary>
    /// Discards a new connection that its client closed while the broker was paused. A client publishes nothing until
    /// the broker has answered its handshake, which otherwise takes no time. Source: AMQP 0-9-1, section 2.2.4.
    /// </summary>
    public static void DiscardIfAbandoned(Connection connection)
    {
        if (!connection.IsInitiator && !connection.Peer.IsListening)
        {
            connection.Close();
        }
    }

    /// <summary>Handles a client message. Returns false for any other type of message.</summary>
    public bool TryHandle(Connection connection, object message)
    {
        switch (message)
        {
            case Publish publish:
                Publish(GetOrCreate(connection), publish);
                return true;
            case Consume consume:
                Channel consumer = GetOrCreate(connection);
                Invariant.That(consumer.SubscriberNumber == 0);
                consumer.SubscriberNumber = ++_lastSubscriberNumber;
                _consumers.Add(consumer.SubscriberNumber, consumer);
                broker.Submit(new QueueCommand.Subscribe(consumer.SubscriberNumber, consume.Prefetch));
                return true;
            case Settled settled:
                broker.Submit(
                    new QueueCommand.Settle(
                        GetOrCreate(connection).SubscriberNumber,
                        settled.Tag,
                        settled.How
                    )
                );
                return true;
            case CountRequest:
                broker.Submit(new QueueCommand.Count(GetOrCreate(connection).SubscriberNumber));
                return true;
            case Heartbeat:
                GetOrCreate(connection);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Handles a closed connection. Returns false if it was not a client's.</summary>
    public bool TryHandleClose(Connection connection)
    {
        if (!_byConnection.Remove(connection, out Channel? channel))
        {
            return false;
        }

        _channels.Remove(channel);
        broker.Abandon(channel);
        if (channel.SubscriberNumber != 0)
        {
            _consumers.Remove(channel.SubscriberNumber);
            broker.Submit(new QueueCommand.Unsubscribe(channel.SubscriberNumber));
        }

        return true;
    }

    /// <summary>Delivers a message, unless the consumer is gone or already has this delivery tag.</summary>
    public void Deliver(long subscriber, long tag, HeldMessage message)
    {
        if (_consumers.TryGetValue(subscriber, out Channel? channel) && tag > channel.LastTag)
        {
            channel.LastTag = tag;
            channel.Connection.Send(new Delivery(tag, message));
        }
    }

    /// <summary>Notifies a consumer that it has been cancelled.</summary>
    public void Cancel(long subscriber) =>
        _consumers.GetValueOrDefault(subscriber)?.Connection.Send(new Cancelled());

    /// <summary>Sends the queue's message counts to a consumer.</summary>
    public void SendCount(long subscriber, QueueCount count) =>
        _consumers.GetValueOrDefault(subscriber)?.Connection.Send(count);

    /// <summary>Sends heartbeats if they are due, and closes connections that have timed out.</summary>
    public void SendHeartbeats(SimTime now)
    {
        if (now < _nextHeartbeatAt)
        {
            return;
        }

        _nextHeartbeatAt = now + HeartbeatInterval;
        foreach (Channel channel in _channels.ToArray())
        {
            if (channel.BlockedPublishes is null && now - channel.LastReceivedAt > HeartbeatTimeout)
            {
                channel.Connection.Close();
                TryHandleClose(channel.Connection);
            }
            else
            {
                channel.Connection.Send(new Heartbeat());
            }
        }
    }

    /// <summary>Raises or clears the memory alarm. Clearing it handles the publishes that were blocked.</summary>
    public void SetMemoryAlarm(bool isRaised)
    {
        if (isRaised == _hasAlarm)
        {
            return;
        }

        _hasAlarm = isRaised;
        broker.ReportEvent(isRaised ? AlarmRaised : AlarmCleared);
        foreach (Channel channel in _channels)
        {
            if (channel.BlockedPublishes is { } blocked)
            {
                channel.BlockedPublishes = null;
                channel.LastReceivedAt = broker.Time;
                channel.Connection.Send(new ConnectionUnblocked());
                while (blocked.TryDequeue(out Publish? publish))
                {
                    Publish(channel, publish);
                }
            }
        }
    }

    /// <summary>Passes on the publishes that waited for their channel's registration, if it has completed.</summary>
    public void ForwardRegistered()
    {
        foreach (Channel channel in _channels.Where(one => one.IsRegistered))
        {
            while (channel.UnregisteredPublishes.TryDequeue(out Publish? publish))
            {
                Forward(channel, publish);
            }
        }
    }

    private void Publish(Channel channel, Publish publish)
    {
        // Dead letters move inside the broker, so an alarm does not block them.
        if (_hasAlarm && publish.Message.Death is null)
        {
            if (channel.BlockedPublishes is null)
            {
                channel.BlockedPublishes = [];
                channel.Connection.Send(new ConnectionBlocked());
            }

            channel.BlockedPublishes.Enqueue(publish);
            return;
        }

        // A channel first registers with the leader, so it forwards nothing to one that does not answer. Otherwise each
        // reconnection would leave another copy of its messages. Source: RabbitMQ, enqueue in rabbit_fifo_client.erl.
        if (!channel.IsRegistered && channel.UnregisteredPublishes.Count == 0)
        {
            broker.Register(channel);
        }

        if (channel.IsRegistered && channel.UnregisteredPublishes.Count == 0)
        {
            Forward(channel, publish);
        }
        else
        {
            channel.UnregisteredPublishes.Enqueue(publish);
        }
    }

    private void Forward(Channel channel, Publish publish)
    {
        if (broker.IsFull)
        {
            meters.RecordRejectedPublish();
            if (publish.WantsConfirm)
            {
                channel.Connection.Send(new Confirmed(publish.Number, IsAck: false));
            }

            return;
        }

        broker.Submit(
            new QueueCommand.Enqueue(publish.Message),
            publish.WantsConfirm ? channel : null,
            publish.Number
        );
    }

    /// <summary>
    /// Returns the channel of a connection, creating it if necessary, and records activity on it.
    /// </summary>
    private Channel GetOrCreate(Connection connection)
    {
        if (!_byConnection.TryGetValue(connection, out Channel? channel))
        {
            channel = new Channel(connection);
            _channels.Add(channel);
            _byConnection.Add(connection, channel);
        }

        channel.LastReceivedAt = broker.Time;
        return channel;
    }
}
