using Simulation.Applications.Amqp.Routing;
using Simulation.Applications.Amqp.Wire;
using Simulation.Components.Queues.State;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp.Sessions;

/// <summary>A channel's consumers, prefetch limits and unacknowledged deliveries.</summary>
internal sealed class ChannelConsumers(AmqpChannel channel) : IConsumerChannel
{
    /// <summary>The pseudo-queue for direct replies.</summary>
    public const string ReplyQueue = "amq.rabbitmq.reply-to";

    /// <summary>A quorum queue's limit if none is set: <c>UNLIMITED_PREFETCH_COUNT</c> in rabbit_fifo_client.</summary>
    private const int QuorumPrefetch = 2_000;

    private readonly OrderedDictionary<string, Consumer> _consumers = new(StringComparer.Ordinal);
    private readonly SortedDictionary<long, Delivery> _unacked = [];

    /// <summary>The subscriptions through which <c>basic.get</c> reads.</summary>
    private readonly Dictionary<BrokerQueue, Consumer> _readers = [];
    private long _lastTag;
    private string? _replyTag;

    // A limit of zero means none. Neither limit applies to basic.get.
    private int _consumerPrefetch;
    private int _channelPrefetch;
    private int _prefetchedCount;

    /// <summary>The routing key that reaches this channel's consumer of direct replies, or null.</summary>
    public string? ReplyAddress { get; private set; }

    public void SetPrefetch(AmqpReader reader)
    {
        if (reader.Long() != 0)
        {
            throw new AmqpException(ReplyCode.NotImplemented, "prefetch_size!=0");
        }

        (int count, bool isGlobal) = (reader.Short(), reader.Bit());
        (_consumerPrefetch, _channelPrefetch) = isGlobal ? (_consumerPrefetch, count) : (count, 0);
        channel.Send(new AmqpWriter(Method.BasicQosOk));
        Resume();
    }

    public void Consume(AmqpReader reader)
    {
        string name = channel.ReadQueueName(reader);
        string tag = reader.ShortString() is { Length: > 0 } chosen
            ? chosen
            : channel.Host.Broker.GenerateName("amq.ctag-");
        (_, bool noAck, bool isExclusive, bool noWait, _) = reader.Bits();
        if (_consumers.ContainsKey(tag) || tag == _replyTag)
        {
            throw new AmqpException(ReplyCode.NotAllowed, $"attempt to reuse consumer tag '{tag}'");
        }

        if (name == ReplyQueue)
        {
            ConsumeReplies(tag, noAck);
        }
        else
        {
            BrokerQueue queue = channel.RequireQueue(name);
            if (queue.Definition.IsQuorum && _channelPrefetch > 0)
            {
                throw new AmqpException(
                    ReplyCode.NotImplemented,
                    $"{queue.Definition.Label} does not support global qos"
                );
            }

            var consumer = new Consumer(channel.Node.NextId(), tag, queue, this)
            {
                Prefetch =
                    noAck ? int.MaxValue
                    : _consumerPrefetch > 0 ? _consumerPrefetch
                    : queue.Definition.IsQuorum ? QuorumPrefetch
                    : int.MaxValue,
                Priority = PriorityOf(reader.Table(), queue.Definition),
                AutoAcknowledges = noAck,
                IsExclusive = isExclusive,
            };
            queue.Consume(consumer);
            _consumers.Add(tag, consumer);
            channel.Host.Broker.Defer(queue.Resume);
        }

        channel.Reply(new AmqpWriter(Method.BasicConsumeOk).ShortString(tag), noWait);
    }

    public void Cancel(AmqpReader reader)
    {
        (string tag, bool noWait) = (reader.ShortString(), reader.Bit());
        if (_consumers.Remove(tag, out Consumer? consumer))
        {
            consumer.Queue.Cancel(consumer, requeues: false);
        }
        else if (tag == _replyTag)
        {
            CancelReplies();
        }

        channel.Reply(new AmqpWriter(Method.BasicCancelOk).ShortString(tag), noWait);
    }

    public void Get(AmqpReader reader)
    {
        BrokerQueue queue = channel.RequireQueue(channel.ReadQueueName(reader));
        if (queue.Definition is { IsQuorum: true, HasSingleActiveConsumer: true })
        {
            throw new AmqpException(
                ReplyCode.ResourceLocked,
                $"{queue.Definition.Label} has a single active consumer"
            );
        }

        _readers.TryAdd(queue, new Consumer(channel.Node.NextId(), tag: null, queue, this));
        _readers[queue].AutoAcknowledges = reader.Bit();
        if (!queue.TryGet(_readers[queue]))
        {
            channel.Send(new AmqpWriter(Method.BasicGetEmpty).ShortString(""));
        }
    }

    public void Ack(AmqpReader reader) =>
        Settle(reader.LongLong(), isMultiple: reader.Bit(), Settlement.Accepted);

    public void Reject(AmqpReader reader) =>
        Settle(reader.LongLong(), isMultiple: false, reader.Bit() ? Settlement.Failed : Settlement.Rejected);

    public void Nack(AmqpReader reader)
    {
        long tag = reader.LongLong();
        (bool isMultiple, bool requeues, _, _, _) = reader.Bits();
        Settle(tag, isMultiple, requeues ? Settlement.Failed : Settlement.Rejected);
    }

    public void Recover(AmqpReader reader, bool noWait)
    {
        if (!reader.Bit())
        {
            throw new AmqpException(ReplyCode.NotImplemented, "requeue=false");
        }

        channel.Reply(new AmqpWriter(Method.BasicRecoverOk), noWait);
        Settle(0, isMultiple: true, Settlement.Failed);
    }

    /// <summary>Restarts the deliveries that a limit of the channel or its connection has stopped.</summary>
    public void Resume()
    {
        // The queue that has waited longest goes first, so that a busy one cannot starve the others.
        foreach (Consumer consumer in _consumers.Values.OrderBy(one => one.LastDeliveryTag))
        {
            consumer.Queue.Resume();
        }
    }

    /// <summary>Returns whether the oldest delivery has exceeded its consumer timeout.</summary>
    public bool IsOverdue(SimDuration defaultTimeout) =>
        _unacked.Values.FirstOrDefault() is { } oldest
        && channel.Node.Monotonic - oldest.SentAt
            > (oldest.Consumer.Queue.Definition.ConsumerTimeout ?? defaultTimeout);

    /// <summary>Cancels the consumers of a closed channel, and requeues their deliveries.</summary>
    public void Release()
    {
        Consumer[] all = [.. _unacked.Values.Select(delivery => delivery.Consumer).Union(_consumers.Values)];
        _unacked.Clear();
        _consumers.Clear();
        CancelReplies();
        Array.ForEach(all, consumer => consumer.Queue.Cancel(consumer, requeues: true));
    }

    public bool CanDeliver(Consumer consumer) =>
        channel.IsOpen
        && !channel.Session.IsCongested
        && (consumer.AutoAcknowledges || _channelPrefetch == 0 || _prefetchedCount < _channelPrefetch);

    public void Deliver(Consumer consumer, long queueTag, HeldMessage held)
    {
        var message = (AmqpMessage)held.Message;
        if (consumer.Queue.Definition.IsQuorum && held.Failures > 0)
        {
            message = message.WithHeader("x-delivery-count", Scalar.Of(held.Failures));
        }

        AmqpWriter method = NextDelivery(consumer.Tag, message, held.IsRedelivered);
        channel.Send(consumer.Tag is null ? method.Long(consumer.Queue.ReadyCount) : method, message);
        consumer.LastDeliveryTag = _lastTag;
        if (!consumer.AutoAcknowledges)
        {
            _unacked.Add(_lastTag, new Delivery(consumer, queueTag, channel.Node.Monotonic));
            _prefetchedCount += consumer.Tag is null ? 0 : 1;
        }
    }

    public void OnQueueDeleted(Consumer consumer)
    {
        _consumers.Remove(consumer.Tag!);
        channel.Send(new AmqpWriter(Method.BasicCancel).ShortString(consumer.Tag!).Bit(true));
    }

    private static long PriorityOf(FieldTable arguments, QueueDefinition queue)
    {
        // x-cancel-on-ha-failover applies only to mirrored queues.
        if (
            arguments.Keys.FirstOrDefault(key =>
                key is ['x', '-', ..] and not ("x-priority" or "x-cancel-on-ha-failover")
            ) is
            { } name
        )
        {
            throw new UnsupportedFeatureException($"the consumer argument {name}");
        }

        long priority = arguments.Integer("x-priority") ?? 0;
        return priority != 0 && queue.HasSingleActiveConsumer
            ? throw new UnsupportedFeatureException("x-priority with x-single-active-consumer")
            : priority;
    }

    /// <summary>Starts <c>basic.deliver</c>, or <c>basic.get-ok</c> if there is no consumer tag.</summary>
    private AmqpWriter NextDelivery(string? consumerTag, AmqpMessage message, bool isRedelivered) =>
        (
            consumerTag is null
                ? new AmqpWriter(Method.BasicGetOk)
                : new AmqpWriter(Method.BasicDeliver).ShortString(consumerTag)
        )
            .LongLong(++_lastTag)
            .Bit(isRedelivered)
            .ShortString(message.Exchange)
            .ShortString(message.RoutingKeys[0]);

    private void ConsumeReplies(string tag, bool noAck)
    {
        if (!noAck || _replyTag is not null)
        {
            throw AmqpException.Precondition(
                noAck ? "reply consumer already set" : "reply consumer cannot acknowledge"
            );
        }

        (_replyTag, ReplyAddress) = (tag, channel.Host.Broker.GenerateName(ReplyQueue + "."));
        channel.Host.ReplyConsumers[ReplyAddress] = reply =>
            channel.Send(NextDelivery(tag, reply, isRedelivered: false), reply);
    }

    private void CancelReplies()
    {
        channel.Host.ReplyConsumers.Remove(ReplyAddress ?? "");
        (_replyTag, ReplyAddress) = (null, null);
    }

    private void Settle(long tag, bool isMultiple, Settlement how)
    {
        bool isAll = isMultiple && tag == 0;
        if (!isAll && !_unacked.ContainsKey(tag))
        {
            throw AmqpException.Precondition($"unknown delivery tag {tag}");
        }

        long[] tags = isMultiple ? [.. _unacked.Keys.TakeWhile(one => isAll || one <= tag)] : [tag];
        int freedCount = 0;
        foreach (long settled in tags)
        {
            _unacked.Remove(settled, out Delivery? delivery);
            delivery!.Consumer.Queue.Settle(delivery.Consumer, delivery.QueueTag, how);
            freedCount += delivery.Consumer.Tag is null ? 0 : 1;
        }

        _prefetchedCount -= freedCount;
        if (_channelPrefetch > 0)
        {
            Resume();
        }
    }

    private sealed record Delivery(Consumer Consumer, long QueueTag, SimTime SentAt);
}
