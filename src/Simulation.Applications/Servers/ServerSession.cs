using System.Buffers;
using Simulation.Applications.Servers.Native;

namespace Simulation.Applications.Servers;

/// <summary>simlab's own connection to a server, outside the simulated network. It has one query at a time.</summary>
/// <param name="socket">The socket, or null if the server refused the connection.</param>
internal abstract class ServerSession(ServerMachine machine, ServerSocket? socket) : IDisposable
{
    private const int ReadBytes = 16_384;
    private const int ReplyBytesMax = 64 << 20;

    private readonly ArrayBufferWriter<byte> _received = new();
    private ReadOnlyMemory<byte> _unsent;

    /// <summary>Whether the session can take a query.</summary>
    public bool IsOpen { get; private set; } = socket is not null;

    /// <summary>Sends a query and returns its result, or an error if the server cannot answer at once.</summary>
    public QueryResult Query(string text)
    {
        Send(text);
        if (Poll() is { } result)
        {
            return result;
        }

        Dispose();
        return QueryResult.Failed("the query had to wait, for example for a lock");
    }

    /// <summary>Starts a query.</summary>
    public void Send(string text)
    {
        _received.ResetWrittenCount();
        _unsent = Encode(text);
        SendRest();
    }

    /// <summary>Lets the server run. Returns the result of the query, or null if it has not finished.</summary>
    public QueryResult? Poll()
    {
        int count = 0;
        while (IsOpen)
        {
            machine.Run();
            SendRest();
            count = socket!.Receive(_received.GetSpan(ReadBytes));
            if (count <= 0)
            {
                break;
            }

            _received.Advance(count);
            if (_received.WrittenCount > ReplyBytesMax)
            {
                Dispose();
                return QueryResult.Failed($"the reply is larger than {ReplyBytesMax >> 20} MB");
            }
        }

        if (count == ServerSocket.Closed)
        {
            Dispose();
        }

        return Parse(_received.WrittenSpan)
            ?? (IsOpen ? null : QueryResult.Failed("the server does not accept connections"));
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        IsOpen = false;
        socket?.Dispose();
    }

    protected abstract byte[] Encode(string text);

    /// <summary>Returns the result in the bytes received since the query, or null if they are incomplete.</summary>
    protected abstract QueryResult? Parse(ReadOnlySpan<byte> bytes);

    private void SendRest()
    {
        while (IsOpen && _unsent.Length > 0 && socket!.Send(_unsent.Span) is > 0 and var count)
        {
            _unsent = _unsent[count..];
            machine.Run();
        }
    }
}
