using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;

namespace Simulation.Campaigns.Network;

/// <summary>Opens connections to coordinators.</summary>
internal static class CoordinatorConnector
{
    /// <summary>
    /// A coordinator that exits during the handshake appears to refuse, so a refusal must repeat to count.
    /// </summary>
    private const int RefusalsMax = 2;

    /// <summary>The timeout of one connection attempt, including the handshake.</summary>
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(300);

    /// <summary>Tries the addresses in turn until a coordinator accepts the connection.</summary>
    /// <returns>The coordinator's address and the connection.</returns>
    /// <exception cref="IOException">No coordinator accepted within the timeout.</exception>
    /// <exception cref="EntryRefusal">No coordinator accepted, and one refused twice in a row.</exception>
    public static async Task<(NodeAddress At, FramedConnection Line)> ConnectToAnyAsync(
        IReadOnlyList<NodeAddress> addresses,
        PeerRole role,
        ClusterKey key,
        TimeSpan timeout
    )
    {
        using var limit = new CancellationTokenSource(timeout > TimeSpan.Zero ? timeout : TimeSpan.Zero);
        ConnectFailure? reason = null;
        int refusals = 0;
        while (true)
        {
            ConnectFailure? worst = null;
            foreach (NodeAddress address in addresses)
            {
                try
                {
                    return (address, await OpenAsync(address, role, key, limit.Token).ConfigureAwait(false));
                }
                catch (ConnectFailure failure)
                {
                    // An attempt cut short by the overall timeout is less informative than earlier ones.
                    bool isInformative = reason is null || !limit.IsCancellationRequested;
                    worst = isInformative && (worst is null || failure.Kind > worst.Kind) ? failure : worst;
                }
            }

            reason = worst ?? reason;
            refusals = reason!.Kind == ConnectFailureKind.Refused ? refusals + 1 : 0;
            if (refusals == RefusalsMax)
            {
                throw new EntryRefusal(reason.Message, reason);
            }

            if (limit.IsCancellationRequested)
            {
                string all = string.Join(" or ", addresses);
                throw new IOException(
                    $"no coordinator responded at {all} within {timeout.TotalSeconds:0} s; {reason.Message}",
                    reason
                );
            }

            await Task.Delay(RetryDelay).ConfigureAwait(false);
        }
    }

    /// <summary>Connects to one coordinator and performs the handshake.</summary>
    /// <exception cref="ConnectFailure">The coordinator refused the connection or did not respond.</exception>
    public static async Task<FramedConnection> OpenAsync(
        NodeAddress to,
        PeerRole role,
        ClusterKey key,
        CancellationToken limit = default
    )
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(limit);
        timeout.CancelAfter(AttemptTimeout);
        Socket socket = await ConnectAsync(to, timeout.Token).ConfigureAwait(false);
        try
        {
            Stream stream = await EncryptAsync(
                    to,
                    new NetworkStream(socket, ownsSocket: true),
                    key,
                    timeout.Token
                )
                .ConfigureAwait(false);
            await stream.WriteAsync(Handshake.Encode(role), timeout.Token).ConfigureAwait(false);
            var connection = new FramedConnection(stream);
            byte[]? answer = await connection.ReadAsync(timeout.Token).ConfigureAwait(false);
            return answer switch
            {
                null => throw new ConnectFailure(ConnectFailureKind.Refused, KeyMismatchMessage(to)),
                { Length: 0 } => connection,
                _ => throw new ConnectFailure(
                    ConnectFailureKind.Refused,
                    $"{to} refused the connection: {Encoding.UTF8.GetString(answer)}"
                ),
            };
        }
        catch (OperationCanceledException silence)
        {
            socket.Dispose();
            throw new ConnectFailure(ConnectFailureKind.Mute, HandshakeFailedMessage(to), silence);
        }
        catch (ConnectFailure)
        {
            socket.Dispose();
            throw;
        }
        catch (Exception failure) when (failure is IOException or SocketException)
        {
            socket.Dispose();
            throw new ConnectFailure(ConnectFailureKind.Mute, HandshakeFailedMessage(to), failure);
        }
    }

    private static async Task<Socket> ConnectAsync(NodeAddress to, CancellationToken limit)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
        {
            NoDelay = true,
        };
        try
        {
            await socket.ConnectAsync(IPAddress.Parse(to.Host), to.Port, limit).ConfigureAwait(false);
            return socket;
        }
        catch (SocketException failure) when (failure.SocketErrorCode == SocketError.ConnectionRefused)
        {
            socket.Dispose();
            throw new ConnectFailure(
                ConnectFailureKind.NotListening,
                "nothing is listening on that port",
                failure
            );
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException)
        {
            socket.Dispose();
            throw new ConnectFailure(
                ConnectFailureKind.Unreached,
                $"cannot reach {to}; check that the machine is running and that no firewall blocks the port",
                failure
            );
        }
    }

    private static async Task<Stream> EncryptAsync(
        NodeAddress to,
        Stream stream,
        ClusterKey key,
        CancellationToken limit
    )
    {
        bool isKeyMismatch = false;
        var encrypted = new SslStream(stream);
        try
        {
            await encrypted
                .AuthenticateAsClientAsync(key.ClientOptions(() => isKeyMismatch = true), limit)
                .ConfigureAwait(false);
            return encrypted;
        }
        catch (Exception failure) when (failure is AuthenticationException or IOException)
        {
            await encrypted.DisposeAsync().ConfigureAwait(false);
            throw new ConnectFailure(
                isKeyMismatch ? ConnectFailureKind.Refused : ConnectFailureKind.Mute,
                isKeyMismatch ? KeyMismatchMessage(to) : HandshakeFailedMessage(to),
                failure
            );
        }
    }

    private static string HandshakeFailedMessage(NodeAddress to) =>
        $"the handshake with {to} failed; check that it is a sweep of this version with --listen {to}";

    private static string KeyMismatchMessage(NodeAddress to) =>
        $"{to} uses a different secret or certificate than this process; pass the file that its sweep printed "
        + "with --tls";
}

/// <summary>A coordinator refused to admit this node. Retrying will not help.</summary>
internal sealed class EntryRefusal(string message, Exception cause) : IOException(message, cause);

/// <summary>The reason why a connection attempt failed, from least to most informative.</summary>
internal enum ConnectFailureKind
{
    /// <summary>Nothing listens on the port.</summary>
    NotListening,

    /// <summary>The host did not respond. It is down, or the network drops the packets.</summary>
    Unreached,

    /// <summary>The port is open, but the peer did not complete the handshake.</summary>
    Mute,

    /// <summary>A coordinator refused to admit this node.</summary>
    Refused,
}

/// <summary>A failed connection attempt.</summary>
internal sealed class ConnectFailure(ConnectFailureKind silence, string message, Exception? cause = null)
    : IOException(message, cause)
{
    public ConnectFailureKind Kind { get; } = silence;
}
