using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Simulation.Campaigns;

/// <summary>The network address of a cluster node.</summary>
/// <param name="Host">The IP address. Nodes identify each other by this exact string.</param>
/// <param name="Port">The TCP port, or 0 for any free port.</param>
internal sealed record NodeAddress(string Host, int Port)
{
    /// <summary>The loopback address with any free port.</summary>
    public static NodeAddress Loopback { get; } = new(IPAddress.Loopback.ToString(), 0);

    /// <summary>Whether the address is reachable only from this machine.</summary>
    public bool IsLoopback => IPAddress.IsLoopback(IPAddress.Parse(Host));

    /// <summary>Returns this machine's non-loopback IPv4 addresses with the given port.</summary>
    public static IReadOnlyList<NodeAddress> OfThisMachine(int port) =>
        [
            .. NetworkInterface
                .GetAllNetworkInterfaces()
                .Where(one => one.OperationalStatus == OperationalStatus.Up)
                .SelectMany(one => one.GetIPProperties().UnicastAddresses)
                .Select(one => one.Address)
                .Where(address =>
                    address.AddressFamily == AddressFamily.InterNetwork && !IPAddress.IsLoopback(address)
                )
                .Select(address => new NodeAddress(address.ToString(), port)),
        ];

    /// <summary>Parses <c>HOST:PORT</c>, where the host is a name or an IP address.</summary>
    /// <returns>Null if the text has another format or the host cannot be resolved.</returns>
    public static NodeAddress? Parse(string text)
    {
        int colon = text.LastIndexOf(':');
        return
            colon > 0
            && int.TryParse(
                text.AsSpan(colon + 1),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out int port
            )
            && port is > 0 and <= ushort.MaxValue
            && TryResolveHost(text[..colon]) is { } host
            ? new NodeAddress(host.ToString(), port)
            : null;
    }

    /// <summary>
    /// Returns the local address that this machine uses to reach this node, with any free port.
    /// </summary>
    public NodeAddress SeenFromHere()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.Connect(IPAddress.Parse(Host), Port);
        return new NodeAddress(((IPEndPoint)socket.LocalEndPoint!).Address.ToString(), 0);
    }

    /// <inheritdoc/>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Host}:{Port}");

    private static IPAddress? TryResolveHost(string host)
    {
        try
        {
            return Array.Find(Dns.GetHostAddresses(host), address =>
                address.AddressFamily == AddressFamily.InterNetwork && !address.Equals(IPAddress.Any)
            );
        }
        catch (SocketException)
        {
            return null;
        }
    }
}
