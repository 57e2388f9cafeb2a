using System.Diagnostics.CodeAnalysis;
using Simulation.Kernel.Networking;

namespace Simulation.Messaging.Logs;

/// <summary>
/// The broker's side of a client connection. It serves one request at a time and queues the rest, so
/// responses are in request order.
/// </summary>
/// <remarks>
/// Source: Kafka's <c>SocketServer</c>, which mutes a channel until its request is answered.
/// </remarks>
internal sealed class ClientChannel(Connection connection, Action<ClientChannel> freed)
{
    private readonly Queue<object> _queuedRequests = new();

    /// <summary>Whether a request is being served.</summary>
    public bool IsBusy { get; private set; }

    /// <summary>Starts serving a request, or queues it and returns false if the channel is busy.</summary>
    public bool TryBegin(object request)
    {
        if (IsBusy)
        {
            _queuedRequests.Enqueue(request);
            return false;
        }

        IsBusy = true;
        return true;
    }

    /// <summary>
    /// Starts serving the next queued request. Returns null if the channel is busy or none is queued.
    /// </summary>
    public object? TakeNext()
    {
        if (IsBusy || !_queuedRequests.TryDequeue(out object? next))
        {
            return null;
        }

        IsBusy = true;
        return next;
    }

    /// <summary>
    /// Closes the connection, which is how a producer with <c>acks=0</c> learns of an error.
    /// </summary>
    public void Close() => connection.Close();

    /// <summary>Completes the current request. Pass null if it has no response.</summary>
    public void Respond(object? answer)
    {
        if (answer is not null)
        {
            connection.Send(answer);
        }

        IsBusy = false;
        if (_queuedRequests.Count > 0)
        {
            freed(this);
        }
    }
}

/// <summary>The channels of all clients of a broker.</summary>
internal sealed class ClientChannels
{
    private readonly Dictionary<Connection, ClientChannel> _channelByConnection = new(
        ReferenceEqualityComparer.Instance
    );
    private readonly Queue<ClientChannel> _readyChannels = new();

    /// <summary>Whether any channel has become free and has queued requests.</summary>
    public bool HasReadyChannel => _readyChannels.Count > 0;

    /// <summary>Returns the channel of a connection, creating it on first use.</summary>
    public ClientChannel GetOrCreate(Connection connection)
    {
        if (!_channelByConnection.TryGetValue(connection, out ClientChannel? channel))
        {
            channel = new ClientChannel(connection, _readyChannels.Enqueue);
            _channelByConnection.Add(connection, channel);
        }

        return channel;
    }

    /// <summary>Removes the channel of a closed connection.</summary>
    public void Remove(Connection connection) => _channelByConnection.Remove(connection);

    /// <summary>Starts the next queued request. Returns false if the next free channel has none.</summary>
    public bool TryTakeNext(
        [NotNullWhen(true)] out ClientChannel? channel,
        [NotNullWhen(true)] out object? request
    )
    {
        request = _readyChannels.TryDequeue(out channel) ? channel.TakeNext() : null;
        return request is not null && channel is not null;
    }
}
