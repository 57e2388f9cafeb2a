using Simulation.Applications.Amqp.Routing;
using Simulation.Applications.Amqp.Wire;
using Simulation.Applications.Servers;

namespace Simulation.Applications.Amqp.Sessions;

/// <summary>Assembles the messages that a channel publishes, routes them, and sends returns and confirms.</summary>
internal sealed class ChannelPublisher(AmqpChannel channel)
{
    /// <summary>RabbitMQ's default <c>max_message_size</c>.</summary>
    private const int BodyBytesMax = 16 * 1024 * 1024;

    private readonly AmqpWriter _body = new();
    private string _exchange = "";
    private string _routingKey = "";
    private bool _isMandatory;
    private MessageProperties _properties = null!;
    private long _bodyBytes;

    /// <summary>The number of messages since <c>confirm.select</c>, or null if confirms are off.</summary>
    private long? _sequenceNumber;

    public FrameType ExpectedFrame { get; private set; } = FrameType.Method;

    public void SelectConfirms(AmqpReader reader)
    {
        _sequenceNumber ??= 0;
        channel.Reply(new AmqpWriter(Method.ConfirmSelectOk), noWait: reader.Bit());
    }

    public void Begin(AmqpReader reader)
    {
        (_exchange, _routingKey) = (reader.FirstName(), reader.ShortString());
        (_isMandatory, bool isImmediate, _, _, _) = reader.Bits();
        ExpectedFrame = isImmediate
            ? throw new AmqpException(ReplyCode.NotImplemented, "immediate=true")
            : FrameType.Header;
    }

    public void AddContent(Frame frame)
    {
        if (frame.Type == FrameType.Header)
        {
            // The header starts with the class ID and an unused weight.
            var reader = new AmqpReader(frame.Payload);
            (_, _bodyBytes, _properties) = (reader.Long(), reader.LongLong(), MessageProperties.Read(reader));
            ExpectedFrame = _bodyBytes is >= 0 and <= BodyBytesMax
                ? FrameType.Body
                : throw AmqpException.Precondition(
                    $"message size {_bodyBytes} is larger than configured max size {BodyBytesMax}"
                );
        }
        else if (_body.Bytes(frame.Payload.Span).Written.Length > _bodyBytes)
        {
            throw new AmqpException(ReplyCode.FrameError, "the body is longer than its header states");
        }

        if (_body.Written.Length == _bodyBytes)
        {
            ExpectedFrame = FrameType.Method;
            Publish(CreateMessage());
            _body.Discard(_body.Written.Length);
        }
    }

    private AmqpMessage CreateMessage()
    {
        if (_properties[Property.UserId] is string user && user != channel.Session.User)
        {
            throw AmqpException.Precondition(
                $"user_id property set to '{user}' but authenticated user was '{channel.Session.User}'"
            );
        }

        if (_properties[Property.ReplyTo] is ChannelConsumers.ReplyQueue)
        {
            _properties = _properties.With(
                Property.ReplyTo,
                channel.Consumers.ReplyAddress
                    ?? throw AmqpException.Precondition("fast reply consumer does not exist")
            );
        }

        var message = new AmqpMessage(
            _exchange,
            [_routingKey, .. KeysIn("CC"), .. KeysIn("BCC")],
            _properties,
            _body.Written.ToArray()
        )
        {
            Confirm = _sequenceNumber is null ? null : new Commit(writes: 1, channel.Node.Now),
        };
        if (_properties[Property.Expiration] is string expiration && message.Ttl is null)
        {
            throw AmqpException.Precondition($"invalid expiration '{expiration}'");
        }

        return _properties.Headers.ContainsKey("BCC") ? message.WithHeader("BCC", null) : message;
    }

    private IEnumerable<string> KeysIn(string header) =>
        _properties.Headers.Find(header) switch
        {
            null => [],
            object[] keys => keys.OfType<string>(),
            _ => throw AmqpException.Precondition($"invalid message: the header {header} must be an array"),
        };

    private void Publish(AmqpMessage message)
    {
        if (channel.Host.RequireExchange(_exchange) is { IsInternal: true } exchange)
        {
            throw new AmqpException(ReplyCode.AccessRefused, $"cannot publish to internal {exchange.Label}");
        }

        BrokerQueue[] queues = channel.Host.Route(message);
        if (_exchange.Length == 0 && channel.Host.ReplyConsumers.GetValueOrDefault(_routingKey) is { } reply)
        {
            reply(message);
        }
        else if (queues.Length == 0 && _isMandatory)
        {
            channel.Send(
                new AmqpWriter(Method.BasicReturn)
                    .Short((int)ReplyCode.NoRoute)
                    .ShortString("NO_ROUTE")
                    .ShortString(_exchange)
                    .ShortString(_routingKey),
                message
            );
        }

        int accepted = queues.Count(queue => queue.TryEnqueue(message));
        if (++_sequenceNumber is not { } number)
        {
            return;
        }

        if (accepted < queues.Length)
        {
            channel.Send(new AmqpWriter(Method.BasicNack).LongLong(number).Bit(false));
        }
        else if (queues.Any(queue => queue.Stores(message)))
        {
            channel.Node.AfterSync(() => Confirm(number, message));
        }
        else
        {
            Confirm(number, message);
        }
    }

    private void Confirm(long number, AmqpMessage message)
    {
        if (channel.IsOpen)
        {
            channel.Send(new AmqpWriter(Method.BasicAck).LongLong(number).Bit(false));
            channel.Session.OnConfirmed(message.Confirm!);
        }
    }
}
