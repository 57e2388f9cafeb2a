using System.Net.Sockets;
using Simulation.Applications.Threading;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Tracing;
using Simulation.Runtime;

namespace Simulation.Applications.Sockets;

/// <summary>
/// One end of a TCP connection. The kernel's <see cref="Connection"/> supplies ordering, retransmission and resets.
/// This class adds buffers, flow control, half-close and the error codes of Linux.
/// </summary>
/// <remarks>Window updates are not messages: a sender sees at once how much its peer has read.</remarks>
internal sealed class TcpStream
{
    private const int SegmentBytesMax = 64 * 1024;

    private readonly Connection _connection;
    private readonly TcpOptions _options;
    private readonly Action _onChanged;
    private readonly TcpProber _prober;
    private readonly Queue<byte[]> _received = new();

    /// <summary>The number of bytes that have been read from the first array in <see cref="_received"/>.</summary>
    private int _readOffset;

    /// <summary>The number of sent bytes that the remote application has not read.</summary>
    private long _unreadByPeer;
    private bool _isReceiveEnded;
    private bool _isSendEnded;
    private ObservedConnection? _observed;

    /// <summary>Whether the kernel's connection has ended.</summary>
    private bool _isDisconnected;

    public TcpStream(Connection connection, ProcessScheduler process, TcpOptions options, Action onChanged)
    {
        _connection = connection;
        _options = options;
        _onChanged = onChanged;
        _prober = new TcpProber(connection, process, options, Fail);
        connection.Owner = this;
    }

    public bool IsConnecting => !WasEstablished && !_isDisconnected;

    public bool WasEstablished { get; private set; }

    /// <summary>The number of received bytes that have not been read.</summary>
    public int Available { get; private set; }

    /// <summary>The error that the next operation returns (SO_ERROR).</summary>
    public SocketError PendingError { get; private set; }

    /// <summary>The number of sent bytes that the remote application has read.</summary>
    public long BytesReadByPeer { get; private set; }

    /// <summary>What this end sends if the bytes differ in every run, such as TLS, or else null.</summary>
    public string? OpaqueContent { get; set; }

    /// <summary>Whether the fingerprint covers only the lengths of the data, in both directions.</summary>
    public bool IsOpaque => (OpaqueContent ?? Peer?.OpaqueContent) is not null;

    public bool IsReadable => Available > 0 || _isReceiveEnded;

    public bool IsWritable => _isSendEnded || _isDisconnected || (WasEstablished && Window > 0);

    /// <summary>The process at the other end.</summary>
    public ProcessRef RemoteProcess => _connection.Peer.Local;

    private TcpStream? Peer => _connection.Peer.Owner as TcpStream;

    /// <summary>The number of bytes that still fit into the send buffer and the peer's receive buffer.</summary>
    private long Window => (long)_options.SendBufferBytes + Peer!._options.ReceiveBufferBytes - _unreadByPeer;

    /// <summary>Records the handshake and all later use, if this end belongs to an application.</summary>
    public void Observe(ProcessRef target)
    {
        _observed ??= ObservedLinks.Of(target.World).Connect(_connection.Local, target);
        _observed?.OnSent();
    }

    /// <summary>Observes the client's end, and this one between peers, which call in both directions.</summary>
    public void OnAccepted(ProcessRef server)
    {
        Peer?.Observe(server);
        if (server.GroupName == RemoteProcess.GroupName)
        {
            _observed = ObservedLinks.Of(server.World).Connect(server, RemoteProcess);
        }
    }

    /// <summary>Records that the owner is about to close this end.</summary>
    public void OnAbandoned() => _observed?.OnClosed(hasFailed: _isDisconnected);

    public SocketError TakeError()
    {
        SocketError error = PendingError;
        PendingError = SocketError.Success;
        return error;
    }

    /// <summary>Sends as many bytes as fit. Returns <see cref="SocketError.WouldBlock"/> if not all did.</summary>
    public SocketError Send(ReadOnlySpan<byte> bytes, out int sentCount)
    {
        sentCount = 0;
        _observed?.OnSent();
        if (PendingError != SocketError.Success || _isSendEnded)
        {
            return PendingError != SocketError.Success ? TakeError() : SocketError.Shutdown;
        }

        if (_isDisconnected && bytes.Length > 0)
        {
            // The peer has closed its socket. The first send succeeds, and the peer answers it with a reset.
            (sentCount, _isSendEnded) = (bytes.Length, true);
            return SocketError.Success;
        }

        OpaqueContent ??= TcpData.IsClientHello(bytes) ? "TLS" : null;
        while (sentCount < bytes.Length && WasEstablished && Window > 0)
        {
            int length = (int)Math.Min(Math.Min(bytes.Length - sentCount, SegmentBytesMax), Window);
            Transmit(
                new TcpData(bytes.Slice(sentCount, length).ToArray(), OpaqueContent ?? Peer!.OpaqueContent)
            );
            sentCount += length;
            _unreadByPeer += length;
        }

        _prober.IsWindowClosed = sentCount < bytes.Length && WasEstablished;
        return sentCount < bytes.Length ? SocketError.WouldBlock : SocketError.Success;
    }

    /// <summary>Reads the available bytes. A count of zero with a non-empty buffer is the end of the stream.</summary>
    public SocketError Receive(Span<byte> buffer, bool peeks, out int count)
    {
        count = 0;
        if (Available == 0)
        {
            return _isReceiveEnded ? TakeError() : SocketError.WouldBlock;
        }

        int offset = _readOffset;
        foreach (byte[] bytes in _received)
        {
            int length = Math.Min(bytes.Length - offset, buffer.Length - count);
            bytes.AsSpan(offset, length).CopyTo(buffer[count..]);
            (count, offset) = (count + length, 0);
            if (count == buffer.Length)
            {
                break;
            }
        }

        if (!peeks && count > 0)
        {
            Consume(count);
        }

        return SocketError.Success;
    }

    public void Shutdown(SocketShutdown how)
    {
        if (how != SocketShutdown.Receive && !_isSendEnded)
        {
            _isSendEnded = true;

            // A closed peer would answer the kernel's message with a reset, which a real FIN does not cause.
            if (!_isDisconnected && Peer is not { _isDisconnected: true })
            {
                Transmit(TcpData.Fin);
            }
        }

        _isReceiveEnded |= how != SocketShutdown.Send;
        _onChanged();
    }

    /// <summary>Closes this end. Like Linux, it resets the connection if received data is still unread.</summary>
    public void Close(bool isAbortive)
    {
        // A machine that has lost power sends nothing.
        if (!_isDisconnected && _connection.IsMachineAlive)
        {
            using var _ = HookTable.Suspend();
            if (isAbortive || Available > 0 || !WasEstablished)
            {
                _connection.Abort();
            }
            else
            {
                _connection.Close();
            }
        }

        _isDisconnected = _isSendEnded = _isReceiveEnded = true;
        _prober.Stop();
    }

    public void OnOptionsChanged()
    {
        if (WasEstablished && !_isDisconnected)
        {
            _prober.Restart();
        }
    }

    public void OnConnected()
    {
        WasEstablished = true;
        _observed?.EndWait();
        _prober.Restart();
        _onChanged();
    }

    public void OnData(TcpData data)
    {
        if (data.Bytes.Length == 0)
        {
            _isReceiveEnded = true;
        }
        else
        {
            _observed?.OnReceived();
            _received.Enqueue(data.Bytes);
            Available += data.Bytes.Length;
        }

        _prober.OnReceived();
        _onChanged();
    }

    /// <summary>Handles the end of the kernel's connection, for any cause but a local close.</summary>
    public void OnDisconnected()
    {
        if (_connection.Cause == ResetCause.Closed && WasEstablished)
        {
            _isDisconnected = _isReceiveEnded = true;

            // The peer answers data that is still in flight with a reset.
            _isSendEnded |= _unreadByPeer > 0;
            _prober.Stop();
            _onChanged();
        }
        else
        {
            Fail(
                _connection.Cause == ResetCause.TimedOut ? SocketError.TimedOut : SocketError.ConnectionReset
            );
        }
    }

    private void Fail(SocketError error)
    {
        if (error == SocketError.ConnectionReset && !WasEstablished)
        {
            error = SocketError.ConnectionRefused;
        }

        _observed?.OnFailed();

        // After the peer's FIN, a reset only makes sends fail.
        PendingError = error == SocketError.ConnectionReset && _isReceiveEnded ? SocketError.Success : error;
        Close(isAbortive: true);
        _onChanged();
    }

    private void Consume(int count)
    {
        Available -= count;
        _readOffset += count;
        while (_received.TryPeek(out byte[]? first) && _readOffset >= first.Length)
        {
            _readOffset -= _received.Dequeue().Length;
        }

        TcpStream sender = Peer!;
        bool wasFull = sender.Window <= 0;
        sender._unreadByPeer -= count;
        sender.BytesReadByPeer += count;
        if (wasFull)
        {
            sender._prober.IsWindowClosed = false;
            sender._onChanged();
        }
    }

    private void Transmit(TcpData data)
    {
        using var _ = HookTable.Suspend();
        World world = _connection.Local.World;
        world.Trace.Record(world.Loop.Now, TraceKind.Sent, _connection.Local.Index, -1, data.Hash);
        _connection.Send(data);
    }
}
