using Simulation.Applications.Amqp.Routing;
using Simulation.Applications.Amqp.Wire;
using Simulation.Applications.Servers;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp.Sessions;

/// <summary>The broker's end of one AMQP connection. It turns input into output, and has no socket.</summary>
/// <param name="consumerTimeout">The time within which a delivery must be acknowledged.</param>
/// <param name="onConfirmed">Called when a confirm has been added to the output.</param>
internal sealed class AmqpSession(Broker broker, SimDuration consumerTimeout, Action<Commit> onConfirmed)
{
    /// <summary>The version of RabbitMQ whose behaviour the broker has.</summary>
    private const string Version = "4.2.5";

    private const int FrameBytesMin = 8_192;
    private const int FrameBytesMax = 131_072;
    private const int ChannelsMax = 2_047;
    private const int HeartbeatSeconds = 60;
    private const int BasicClass = 60;

    /// <summary>The amount of unsent output at which deliveries stop.</summary>
    private const int OutputBytesMax = 256 * 1024;

    private static readonly string[] Capabilities =
    [
        "publisher_confirms",
        "exchange_exchange_bindings",
        "basic.nack",
        "consumer_cancel_notify",
        "consumer_priorities",
        "per_consumer_qos",
        "direct_reply_to",
    ];

    private readonly AmqpWriter _input = new();
    private readonly AmqpWriter _output = new();
    private readonly OrderedDictionary<int, AmqpChannel> _channels = [];
    private readonly SessionTimers _timers = new(broker.Node);
    private Phase _phase;
    private int _frameBytes = FrameBytesMax;

    private enum Phase
    {
        Header,
        Starting,
        Tuning,
        Opening,
        Open,
        Closing,
        Closed,
    }

    /// <summary>The virtual host, which is set before any channel opens.</summary>
    public VirtualHost Host { get; private set; } = null!;

    public string User { get; private set; } = "";

    /// <summary>The bytes that have not been sent yet.</summary>
    public ReadOnlyMemory<byte> Output => _output.Written;

    public bool IsCongested => Output.Length > OutputBytesMax;

    /// <summary>Whether the socket should be closed.</summary>
    public bool IsClosed => _phase == Phase.Closed;

    /// <summary>The time until <see cref="CheckTimers"/> has something to do.</summary>
    public SimDuration? DueIn => _timers.DueIn;

    public void Receive(ReadOnlySpan<byte> bytes)
    {
        _timers.OnReceived();
        ReadOnlyMemory<byte> rest = _input.Bytes(bytes).Written;
        if (_phase == Phase.Header && rest.Length >= Frame.ProtocolHeader.Length)
        {
            Greet(rest.Span);
            rest = rest[Frame.ProtocolHeader.Length..];
        }

        try
        {
            while (
                _phase is not (Phase.Header or Phase.Closed) && Frame.Parse(rest, _frameBytes) is { } frame
            )
            {
                rest = rest[frame.SizeBytes..];
                Handle(frame);
                broker.RunDeferred();
            }
        }
        catch (AmqpException error)
        {
            // The next frame cannot be found, so the client's reply cannot be awaited.
            Fail(error, Method.None);
            Close();
        }

        _input.Discard(_input.Written.Length - rest.Length);
    }

    /// <summary>Removes the output that the socket has taken.</summary>
    public void OnSent(int count)
    {
        bool wasCongested = IsCongested;
        _output.Discard(count);
        if (wasCongested && !IsCongested)
        {
            ForEachChannel(channel => channel.Consumers.Resume());
        }
    }

    public void CheckTimers()
    {
        if (_timers.CheckTimeout() is { } reason)
        {
            broker.Node.Log($"closing a connection: {reason}");
            Close();
        }
        else if (_timers.TakeHeartbeat())
        {
            new Frame(FrameType.Heartbeat, 0, default).WriteTo(_output);
        }

        if (_timers.TakeChannelTick())
        {
            ForEachChannel(channel => channel.CheckTimeout(consumerTimeout));
        }
    }

    /// <summary>Sends a method, and the message that it carries if there is one.</summary>
    public void Send(int channel, AmqpWriter method, AmqpMessage? message = null)
    {
        new Frame(FrameType.Method, channel, method.Written).WriteTo(_output);
        if (message is null)
        {
            return;
        }

        AmqpWriter header = new AmqpWriter().Short(BasicClass).Short(0).LongLong(message.Body.Length);
        new Frame(FrameType.Header, channel, message.Properties.WriteTo(header).Written).WriteTo(_output);
        foreach (byte[] part in message.Body.Chunk(_frameBytes - Frame.OverheadBytes))
        {
            new Frame(FrameType.Body, channel, part).WriteTo(_output);
        }
    }

    public void OnConfirmed(Commit confirm) => onConfirmed(confirm);

    /// <summary>Ends the connection at once.</summary>
    public void Close() => Release(Phase.Closed);

    /// <summary>Starts to close the connection with an error, given the method that caused it.</summary>
    public void Fail(AmqpException error, Method cause)
    {
        if (_phase < Phase.Closing)
        {
            broker.Node.Log($"closing a connection: {error.Message}");
            Release(Phase.Closing);
            Send(0, error.ToClose(cause));
            _timers.OnClosing();
        }
    }

    /// <summary>Requeues the unacknowledged messages, and deletes the exclusive queues.</summary>
    private void Release(Phase next)
    {
        _phase = next;
        ForEachChannel(channel => channel.IsOpen = false);
        ForEachChannel(channel => channel.Release());
        _channels.Clear();
        Array.ForEach([.. broker.Queues.Where(queue => queue.Definition.Owner == this)], queue =>
            Host.Delete(queue)
        );
        broker.RunDeferred();
    }

    private void ForEachChannel(Action<AmqpChannel> action)
    {
        Array.ForEach([.. _channels.Values], action);
        broker.RunDeferred();
    }

    private void Greet(ReadOnlySpan<byte> header)
    {
        if (header.StartsWith("AMQP"u8) && header[5..8] is [1, 0, 0])
        {
            throw new UnsupportedFeatureException("AMQP 1.0");
        }

        if (!header.StartsWith(Frame.ProtocolHeader))
        {
            _output.Bytes(Frame.ProtocolHeader);
            Close();
            return;
        }

        var properties = new FieldTable
        {
            ["capabilities"] = new FieldTable(
                Capabilities.Select(name => KeyValuePair.Create(name, (object)true))
            ),
            ["cluster_name"] = "simlab",
            ["platform"] = "simlab",
            ["product"] = "RabbitMQ",
            ["version"] = Version,
        };
        _phase = Phase.Starting;
        Send(
            0,
            new AmqpWriter(Method.ConnectionStart)
                .Octet(0)
                .Octet(9)
                .Table(properties)
                .LongString("PLAIN")
                .LongString("en_US")
        );
    }

    private void Handle(Frame frame)
    {
        var reader = new AmqpReader(frame.Payload);
        Method method = frame.Type == FrameType.Method ? (Method)reader.Long() : Method.None;
        try
        {
            if (frame.Channel != 0 && _phase == Phase.Open)
            {
                HandleOnChannel(frame, method, reader);
            }
            else if (frame.Type != FrameType.Heartbeat)
            {
                HandleOnConnection(method, reader);
            }
        }
        catch (AmqpException error)
        {
            Fail(error, method);
        }
    }

    private void HandleOnChannel(Frame frame, Method method, AmqpReader reader)
    {
        switch (_channels.GetValueOrDefault(frame.Channel), method)
        {
            case (null, Method.ChannelOpen) when frame.Channel > ChannelsMax:
                throw new AmqpException(ReplyCode.NotAllowed, $"channel_max ({ChannelsMax}) is exceeded");
            case (null, Method.ChannelOpen):
                _channels.Add(frame.Channel, new AmqpChannel(this, frame.Channel));
                Send(frame.Channel, new AmqpWriter(Method.ChannelOpenOk).LongString(""));
                break;
            case (null or { IsOpen: false }, Method.ChannelCloseOk):
                _channels.Remove(frame.Channel);
                break;
            case (null, _):
                throw new AmqpException(ReplyCode.ChannelError, "expected 'channel.open'");
            case ({ } channel, Method.ChannelClose):
                channel.Release();
                _channels.Remove(frame.Channel);
                Send(frame.Channel, new AmqpWriter(Method.ChannelCloseOk));
                break;
            case ({ } channel, _):
                channel.Handle(frame, method, reader);
                break;
        }
    }

    private void HandleOnConnection(Method method, AmqpReader reader)
    {
        switch (_phase, method)
        {
            case (Phase.Starting, Method.ConnectionStartOk):
                // The client's properties and the mechanism precede the PLAIN response.
                reader.Table();
                reader.ShortString();
                User = reader.LongString().Split('\0').ElementAtOrDefault(1) ?? "";
                _phase = Phase.Tuning;
                Send(
                    0,
                    new AmqpWriter(Method.ConnectionTune)
                        .Short(ChannelsMax)
                        .Long(FrameBytesMax)
                        .Short(HeartbeatSeconds)
                );
                break;
            case (Phase.Tuning, Method.ConnectionTuneOk):
                reader.Short();
                _frameBytes = reader.Long() is >= FrameBytesMin and <= FrameBytesMax and var size
                    ? size
                    : throw new AmqpException(
                        ReplyCode.NotAllowed,
                        $"frame_max must be from {FrameBytesMin} to {FrameBytesMax}"
                    );
                _timers.StartHeartbeats(1.Seconds * reader.Short());
                _phase = Phase.Opening;
                break;
            case (Phase.Opening, Method.ConnectionOpen):
                (Host, _phase) = (broker.HostOf(reader.ShortString()), Phase.Open);
                _timers.OnOpened();
                Send(0, new AmqpWriter(Method.ConnectionOpenOk).ShortString(""));
                break;
            case (Phase.Open, Method.ConnectionUpdateSecret):
                Send(0, new AmqpWriter(Method.ConnectionUpdateSecretOk));
                break;
            case (_, Method.ConnectionClose):
                // The client closes the socket when it has read the reply.
                Release(Phase.Closing);
                Send(0, new AmqpWriter(Method.ConnectionCloseOk));
                _timers.OnClosing();
                break;
            case (Phase.Closing, Method.ConnectionCloseOk):
                Close();
                break;
            default:
                Fail(new AmqpException(ReplyCode.CommandInvalid, $"unexpected method {method}"), method);
                break;
        }
    }
}
