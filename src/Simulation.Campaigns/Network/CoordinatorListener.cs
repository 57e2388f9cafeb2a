using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;

namespace Simulation.Campaigns.Network;

/// <summary>
/// A coordinator's TCP listener. Other coordinators and workers connect to the same port, and a coordinator
/// never connects to a worker.
/// </summary>
internal sealed class CoordinatorListener : IDisposable
{
    private const int LoggedRefusalsMax = 100;

    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(5);

    private readonly TcpListener _listener;
    private readonly Entrance _entrance;
    private readonly HashSet<string> _loggedRefusals = new(StringComparer.Ordinal);
    private readonly TaskCompletionSource<Action<FramedConnection, IPEndPoint>> _memberHandler = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );
    private readonly TaskCompletionSource<Action<FramedConnection, IPEndPoint>> _workerHandler = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );

    /// <summary>Starts listening.</summary>
    /// <exception cref="IOException">The address cannot be bound.</exception>
    public CoordinatorListener(Entrance entrance)
    {
        NodeAddress own = entrance.Own;
        _entrance = entrance;
        _listener = new TcpListener(IPAddress.Parse(own.Host), own.Port);
        try
        {
            _listener.Start();
        }
        catch (SocketException refusal)
        {
            throw new IOException($"cannot listen on {own}: {refusal.Message}", refusal);
        }

        Address = own with { Port = ((IPEndPoint)_listener.LocalEndpoint).Port };
        _ = AcceptAsync();
    }

    /// <summary>The bound address, with the actual port.</summary>
    public NodeAddress Address { get; }

    /// <summary>The key that peers must hold.</summary>
    public ClusterKey Key => _entrance.Key;

    /// <summary>Sets the handler for connections from coordinators, which wait until it is set.</summary>
    public void SetMemberHandler(Action<FramedConnection, IPEndPoint> handler) =>
        _memberHandler.TrySetResult(handler);

    /// <summary>Sets the handler for connections from workers, which wait until it is set.</summary>
    public void SetWorkerHandler(Action<FramedConnection, IPEndPoint> handler) =>
        _workerHandler.TrySetResult(handler);

    /// <inheritdoc/>
    public void Dispose() => _listener.Dispose();

    private async Task AcceptAsync()
    {
        while (true)
        {
            try
            {
                Socket caller = await _listener.AcceptSocketAsync().ConfigureAwait(false);
                _ = ReceiveAsync(caller);
            }
            catch (Exception end) when (end is ObjectDisposedException or InvalidOperationException)
            {
                return;
            }
            catch (SocketException) when (_listener.Server.IsBound)
            {
                // The peer has disconnected, or this process has too many open files.
                await Task.Delay(TimeSpan.FromMilliseconds(50)).ConfigureAwait(false);
            }
            catch (SocketException)
            {
                return;
            }
        }
    }

    private async Task ReceiveAsync(Socket caller)
    {
        bool isHandedOver = false;
        IPEndPoint? from = null;
        try
        {
            caller.NoDelay = true;
            from = (IPEndPoint)caller.RemoteEndPoint!;
            using var limit = new CancellationTokenSource(HandshakeTimeout);
            await HandshakeAsync(caller, from, limit.Token).ConfigureAwait(false);
            isHandedOver = true;
        }
        catch (AuthenticationException)
        {
            LogRefusal(from!, "its secret or certificate is missing or differs from this process's");
        }
        catch (Exception gone)
            when (gone
                    is IOException
                        or SocketException
                        or OperationCanceledException
                        or ObjectDisposedException
            )
        {
            // The peer timed out or disconnected.
        }
        finally
        {
            if (!isHandedOver)
            {
                caller.Dispose();
            }
        }
    }

    private async Task HandshakeAsync(Socket caller, IPEndPoint from, CancellationToken limit)
    {
        SslStream stream = new(new NetworkStream(caller, ownsSocket: true));
        await stream.AuthenticateAsServerAsync(Key.ServerOptions(), limit).ConfigureAwait(false);
        byte[] greeting = new byte[Handshake.LengthBytes];
        await stream.ReadExactlyAsync(greeting, limit).ConfigureAwait(false);
        string? refusal = Handshake.Read(greeting) is null
            ? "all nodes of a cluster must run the same version of simlab"
            : null;
        var connection = new FramedConnection(stream);
        connection.Write(Encoding.UTF8.GetBytes(refusal ?? ""));
        if (refusal is not null)
        {
            LogRefusal(from, refusal);
            connection.Close();
            return;
        }

        await DispatchAsync(Handshake.Read(greeting)!.Value, connection, from).ConfigureAwait(false);
    }

    private async Task DispatchAsync(PeerRole caller, FramedConnection connection, IPEndPoint from)
    {
        switch (caller)
        {
            case PeerRole.Member:
                (await _memberHandler.Task.ConfigureAwait(false))(connection, from);
                break;
            case PeerRole.Worker:
                (await _workerHandler.Task.ConfigureAwait(false))(connection, from);
                break;
            default:
                connection.Close();
                break;
        }
    }

    /// <summary>
    /// Logs why a peer was refused. Peers retry, so each reason is logged once per address.
    /// </summary>
    private void LogRefusal(IPEndPoint caller, string reason)
    {
        string message = $"refused a connection from {caller.Address}: {reason}";
        lock (_loggedRefusals)
        {
            if (_loggedRefusals.Count >= LoggedRefusalsMax || !_loggedRefusals.Add(message))
            {
                return;
            }
        }

        _entrance.Say(message);
    }
}
