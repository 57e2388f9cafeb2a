using System.Net;
using System.Net.Sockets;
using Simulation.Applications.Threading;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Runtime;

namespace Simulation.Applications.Sockets;

/// <summary>
/// A TCP socket as Linux implements it. No method blocks: each returns <see cref="SocketError.WouldBlock"/> instead.
/// </summary>
internal sealed class TcpSocket
{
    /// <summary>The limit that Linux puts on a backlog (somaxconn).</summary>
    private const int BacklogMax = 4_096;

    private readonly TcpNetwork _network;
    private int _backlogLimit;
    private bool _isBound;

    public TcpSocket(TcpNetwork network, ProcessScheduler process, AddressFamily family)
    {
        _network = network;
        Process = process;
        Family = family;
        Reads = new OperationQueue(process);
        Writes = new OperationQueue(process);
    }

    /// <summary>The process that owns the socket.</summary>
    public ProcessScheduler Process { get; }

    public AddressFamily Family { get; }

    public TcpOptions Options { get; private init; } = new();

    /// <summary>The handles on which calls do not block. .NET keeps this mode for each handle.</summary>
    public List<SafeSocketHandle> NonBlockingHandles { get; } = [];

    public bool IsClosed { get; private set; }

    /// <summary>The local endpoint, or null if there is none yet. An IPv4 address is never mapped to IPv6.</summary>
    public IPEndPoint? Local { get; private set; }

    /// <summary>The remote endpoint, or null if there is none. An IPv4 address is never mapped to IPv6.</summary>
    public IPEndPoint? Remote { get; private set; }

    /// <summary>The connection, from the first handshake message on. Null if there is none.</summary>
    public TcpStream? Stream { get; private set; }

    /// <summary>The connections that have not been accepted yet, or null if the socket does not listen.</summary>
    public List<TcpSocket>? Backlog { get; private set; }

    /// <summary>The pending asynchronous receives and accepts.</summary>
    public OperationQueue Reads { get; }

    /// <summary>The pending asynchronous sends and connects.</summary>
    public OperationQueue Writes { get; }

    /// <summary>Called when an operation may be able to make progress, for an owner that has no threads.</summary>
    public Action? Observer { get; set; }

    public bool IsReadable => Backlog?.Exists(IsReady) ?? Stream?.IsReadable ?? true;

    public bool IsWritable => Backlog is null && (Stream?.IsWritable ?? true);

    /// <summary>The listener whose backlog holds this socket, or null.</summary>
    private TcpSocket? Listener { get; set; }

    private Node Node => Process.Address.Node;

    private PortTable Ports => _network.PortsOf(Node);

    /// <summary>Returns whether the local address includes another address.</summary>
    public bool Covers(IPAddress address)
    {
        bool isIPv4 = address.AddressFamily == AddressFamily.InterNetwork;
        return Local!.Address.Equals(address)
            || (Local.Address.Equals(IPAddress.Any) && isIPv4)
            || (Local.Address.Equals(IPAddress.IPv6Any) && !(isIPv4 && Options.IsIPv6Only));
    }

    public SocketError Bind(IPEndPoint local)
    {
        if (Local is not null)
        {
            return SocketError.InvalidArgument;
        }

        IPAddress address = TcpNetwork.Unmap(local.Address);
        if (
            !IsWildcard(address)
            && !TcpNetwork.IsLocalhost(address)
            && TcpNetwork.NodeIndexOf(address) != Node.Index
        )
        {
            return SocketError.AddressNotAvailable;
        }

        Local = new IPEndPoint(address, local.Port == 0 ? Ports.NextEphemeralPort() : local.Port);
        if (_network.IsInUse(this))
        {
            Local = null;
            return SocketError.AddressAlreadyInUse;
        }

        _isBound = true;
        Ports.Add(this);
        return SocketError.Success;
    }

    public SocketError Listen(int backlog)
    {
        if (Stream is not null)
        {
            return SocketError.InvalidArgument;
        }

        if (Local is null)
        {
            Bind(new IPEndPoint(Family == AddressFamily.InterNetwork ? IPAddress.Any : IPAddress.IPv6Any, 0));
        }

        if (Backlog is null && _network.IsInUse(this))
        {
            return SocketError.AddressAlreadyInUse;
        }

        _backlogLimit = backlog is < 0 or > BacklogMax ? BacklogMax : backlog;
        Backlog ??= [];
        Ports.RecordListening(Local!.Port, Process.Address);
        return SocketError.Success;
    }

    /// <summary>Takes the oldest established connection from the backlog.</summary>
    public SocketError Accept(out TcpSocket? accepted)
    {
        accepted = Backlog?.Find(IsReady);
        if (accepted is null)
        {
            return Backlog is null ? SocketError.InvalidArgument : SocketError.WouldBlock;
        }

        Backlog!.Remove(accepted);
        accepted.Listener = null;
        return SocketError.Success;
    }

    /// <summary>Starts the handshake. <see cref="FinishConnect"/> returns its result.</summary>
    public SocketError StartConnect(IPEndPoint remote)
    {
        if (Stream is not null)
        {
            return Stream.IsConnecting ? SocketError.AlreadyInProgress : SocketError.IsConnected;
        }

        IPAddress address = TcpNetwork.Unmap(remote.Address);
        IPAddress loopback =
            address.AddressFamily == AddressFamily.InterNetwork ? IPAddress.Loopback : IPAddress.IPv6Loopback;
        address = IsWildcard(address) ? loopback : address;
        if (
            (_network.SharedHostOf(address, remote.Port, Process.Address) ?? _network.NodeAt(address, Node))
            is not { } target
        )
        {
            return SocketError.NetworkUnreachable;
        }

        if (target.Processes.Count == 0)
        {
            return SocketError.ConnectionRefused;
        }

        Remote = new IPEndPoint(address, remote.Port);
        Local = new IPEndPoint(
            TcpNetwork.IsLocalhost(address) ? loopback : TcpNetwork.AddressOf(Node),
            Local?.Port ?? Ports.NextEphemeralPort()
        );

        // The request goes to the process that listens when it arrives. Any process serves as a placeholder.
        PortTable ports = _network.PortsOf(target);
        ProcessRef server = ports.FindListener(Remote)?.Process.Address ?? target.Processes[0];
        using var _ = HookTable.Suspend();
        Connection connection = Connection.Open(Process.Address, server, ConnectionOptions.Default);
        Stream = new TcpStream(connection, Process, Options, OnChanged);
        if (ports.LastListenerOn(remote.Port) is { } listener)
        {
            Stream.Observe(listener);
        }

        connection.Peer.Port = new ConnectionRequest(ports, Local, Remote);
        return SocketError.Success;
    }

    /// <summary>Returns the result of the handshake. After a failure, the socket can connect again.</summary>
    public SocketError FinishConnect()
    {
        if (Stream is null or { IsConnecting: true })
        {
            return Stream is null ? SocketError.NotConnected : SocketError.WouldBlock;
        }

        if (Stream.WasEstablished)
        {
            return SocketError.Success;
        }

        SocketError error = Stream.TakeError();
        CancelConnect();
        return error;
    }

    /// <summary>Abandons a connection attempt.</summary>
    public void CancelConnect()
    {
        Stream?.OnAbandoned();
        Stream?.Close(isAbortive: true);
        Stream = null;
        Remote = null;
    }

    /// <summary>Closes the socket, and ends its pending operations.</summary>
    /// <param name="isAbortive">Whether the peer gets a reset instead of the remaining data and a FIN.</param>
    public void Close(bool isAbortive)
    {
        IsClosed = true;
        if (_isBound)
        {
            Ports.Remove(this);
        }

        Stream?.OnAbandoned();
        Stream?.Close(isAbortive || Options.Linger is { Enabled: true, LingerTime: 0 });
        foreach (TcpSocket waiting in Backlog ?? [])
        {
            waiting.Listener = null;
            waiting.Close(isAbortive: true);
        }

        Backlog = null;
        Reads.Abort();
        Writes.Abort();
        OnChanged();
    }

    private static bool IsWildcard(IPAddress address) =>
        address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);

    private static bool IsReady(TcpSocket waiting) => waiting.Stream!.WasEstablished;

    /// <summary>Lets every pending operation and blocked thread try again.</summary>
    private void OnChanged()
    {
        if (Listener is { } listener)
        {
            if (Stream is { IsConnecting: false, WasEstablished: false })
            {
                listener.Backlog!.Remove(this);
            }

            listener.OnChanged();
            return;
        }

        Observer?.Invoke();
        Reads.Retry();
        Writes.Retry();
        Process.Scheduler.Waiters.WakeAll(this);

        // Socket.Select waits on the network, because it watches several sockets.
        Process.Scheduler.Waiters.WakeAll(_network);
    }

    /// <summary>A SYN on its way to a port.</summary>
    private sealed class ConnectionRequest(PortTable ports, IPEndPoint client, IPEndPoint server) : IPort
    {
        public bool IsBacklogFull { get; private set; }

        public ProcessRef? TryAccept(Connection endpoint)
        {
            TcpSocket? listener = ports.FindListener(server);
            IsBacklogFull = listener?.Backlog!.Count > listener?._backlogLimit;
            if (listener is null || IsBacklogFull)
            {
                return null;
            }

            var accepted = new TcpSocket(listener._network, listener.Process, listener.Family)
            {
                Options = listener.Options.Copy(),
                Local = server,
                Remote = client,
                Listener = listener,
            };
            accepted.Stream = new TcpStream(endpoint, listener.Process, accepted.Options, accepted.OnChanged);
            accepted.Stream.OnAccepted(listener.Process.Address);
            listener.Backlog!.Add(accepted);
            return listener.Process.Address;
        }
    }
}
