using System.Net.Sockets;
using Simulation.Applications.Amqp.Routing;
using Simulation.Applications.Amqp.Sessions;
using Simulation.Applications.Servers;
using Simulation.Applications.Sockets;

namespace Simulation.Applications.Amqp;

/// <summary>Moves the bytes between a simulated TCP connection and its AMQP session.</summary>
internal sealed class BrokerLink
{
    private readonly TcpSocket _socket;
    private readonly TcpStream _stream;
    private readonly MessageLedger _ledger;
    private long _sentBytes;
    private bool _hasConfirmed;

    public BrokerLink(TcpSocket socket, Broker broker, RabbitMqOptions options)
    {
        (_socket, _stream, _ledger) = (socket, socket.Stream!, broker.Ledger);
        Session = new AmqpSession(broker, options.ConsumerTimeout, OnConfirmed);
    }

    public AmqpSession Session { get; }

    public bool IsClosed => _socket.IsClosed;

    /// <summary>Passes all received bytes to the session.</summary>
    public void Receive()
    {
        while (!Session.IsClosed && _stream.IsReadable)
        {
            byte[] bytes = new byte[Math.Max(1, _stream.Available)];
            _stream.Receive(bytes, peeks: false, out int count);
            if (count == 0)
            {
                Session.Close();
            }
            else
            {
                Session.Receive(bytes.AsSpan(0, count));
            }
        }
    }

    /// <summary>Sends as much output as the client's window allows. Returns whether the link changed.</summary>
    public bool Send()
    {
        int count = 0;
        if (
            !Session.Output.IsEmpty
            && _socket.Send(Session.Output.Span, ref count)
                is not (SocketError.Success or SocketError.WouldBlock)
        )
        {
            Session.Close();
        }

        if (count > 0)
        {
            _sentBytes += count;
            Session.OnSent(count);
        }

        if (Session.IsClosed)
        {
            _socket.Close(isAbortive: false);
        }

        return count > 0 || IsClosed;
    }

    /// <summary>Resets the connection, which is what the clients of a killed RabbitMQ see.</summary>
    public void Abort() => _socket.Close(isAbortive: true);

    private void OnConfirmed(Commit confirm)
    {
        confirm.Acknowledgement = (_stream, _sentBytes + Session.Output.Length);
        if (!_hasConfirmed)
        {
            _hasConfirmed = true;
            _ledger.FirstConfirms.Add(confirm);
        }
    }
}
