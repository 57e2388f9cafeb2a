using Simulation.Applications.Amqp.Routing;
using Simulation.Applications.Amqp.Wire;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp.Sessions;

/// <summary>A channel, which passes each method to its handler and closes on an error.</summary>
internal sealed class AmqpChannel
{
    private readonly int _number;
    private readonly ChannelPublisher _publisher;
    private readonly TopologyMethods _topology;

    public AmqpChannel(AmqpSession session, int number)
    {
        (Session, _number) = (session, number);
        _publisher = new ChannelPublisher(this);
        _topology = new TopologyMethods(this);
        Consumers = new ChannelConsumers(this);
    }

    public AmqpSession Session { get; }

    public ChannelConsumers Consumers { get; }

    public VirtualHost Host => Session.Host;

    public IBrokerNode Node => Host.Broker.Node;

    /// <summary>Whether neither side has begun to close the channel. Afterwards, frames are discarded.</summary>
    public bool IsOpen { get; set; } = true;

    /// <summary>The queue that the channel declared last, which an empty name refers to.</summary>
    public string LastQueue { get; set; } = "";

    /// <summary>Reads the name of the queue with which a method starts.</summary>
    public string ReadQueueName(AmqpReader reader) =>
        reader.FirstName() is { Length: > 0 } name ? name : LastQueue;

    public BrokerQueue RequireQueue(string name) => Host.RequireQueue(name, Session);

    public void Send(AmqpWriter method, AmqpMessage? message = null)
    {
        if (IsOpen)
        {
            Session.Send(_number, method, message);
        }
    }

    /// <summary>Sends the reply to a method, unless the client has asked for none.</summary>
    public void Reply(AmqpWriter method, bool noWait)
    {
        if (!noWait)
        {
            Send(method);
        }
    }

    /// <summary>Handles a frame. The reader is positioned after the method's ID, if the frame has one.</summary>
    public void Handle(Frame frame, Method method, AmqpReader reader)
    {
        if (!IsOpen)
        {
            return;
        }

        if (frame.Type != _publisher.ExpectedFrame)
        {
            throw new AmqpException(
                ReplyCode.UnexpectedFrame,
                $"expected a {_publisher.ExpectedFrame} frame"
            );
        }

        try
        {
            if (frame.Type == FrameType.Method)
            {
                HandlerOf(method)(reader);
            }
            else
            {
                _publisher.AddContent(frame);
            }
        }
        catch (AmqpException error) when (!error.ClosesConnection)
        {
            Fail(error, frame.Type == FrameType.Method ? method : Method.BasicPublish);
        }
    }

    /// <summary>Closes the channel if its oldest delivery has not been acknowledged in time.</summary>
    public void CheckTimeout(SimDuration defaultTimeout)
    {
        if (Consumers.IsOverdue(defaultTimeout))
        {
            Fail(
                AmqpException.Precondition($"delivery acknowledgement on channel {_number} timed out"),
                Method.None
            );
        }
    }

    public void Release()
    {
        IsOpen = false;
        Consumers.Release();
    }

    private Action<AmqpReader> HandlerOf(Method method) =>
        method switch
        {
            Method.ExchangeDeclare => _topology.DeclareExchange,
            Method.ExchangeDelete => _topology.DeleteExchange,
            Method.ExchangeBind => _topology.BindExchange,
            Method.ExchangeUnbind => _topology.UnbindExchange,
            Method.QueueDeclare => _topology.DeclareQueue,
            Method.QueueBind => _topology.BindQueue,
            Method.QueueUnbind => _topology.UnbindQueue,
            Method.QueuePurge => _topology.PurgeQueue,
            Method.QueueDelete => _topology.DeleteQueue,
            Method.ConfirmSelect => _publisher.SelectConfirms,
            Method.BasicPublish => _publisher.Begin,
            Method.BasicQos => Consumers.SetPrefetch,
            Method.BasicConsume => Consumers.Consume,
            Method.BasicCancel => Consumers.Cancel,
            Method.BasicGet => Consumers.Get,
            Method.BasicAck => Consumers.Ack,
            Method.BasicNack => Consumers.Nack,
            Method.BasicReject => Consumers.Reject,
            Method.BasicRecover or Method.BasicRecoverAsync => reader =>
                Consumers.Recover(reader, noWait: method == Method.BasicRecoverAsync),
            Method.ChannelFlow => throw new UnsupportedFeatureException("channel.flow"),
            Method.TxSelect => throw new UnsupportedFeatureException("AMQP transactions (tx.select)"),
            Method.TxCommit or Method.TxRollback => throw AmqpException.Precondition(
                "channel is not transactional"
            ),
            Method.ChannelOpen => throw new AmqpException(
                ReplyCode.ChannelError,
                "second 'channel.open' seen"
            ),
            _ => throw new AmqpException(ReplyCode.CommandInvalid, $"unexpected method {method}"),
        };

    private void Fail(AmqpException error, Method cause)
    {
        Node.Log($"closing channel {_number}: {error.Message}");
        Send(error.ToClose(cause));
        Release();
    }
}
