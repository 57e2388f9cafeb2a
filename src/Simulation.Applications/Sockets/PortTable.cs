using System.Net;
using Simulation.Kernel.Nodes;

namespace Simulation.Applications.Sockets;

/// <summary>The TCP ports of one node, which all its processes share.</summary>
internal sealed class PortTable
{
    private const int FirstEphemeralPort = 32_768;
    private const int EphemeralPortCount = 28_232;

    private readonly List<TcpSocket> _bound = [];
    private readonly Dictionary<int, ProcessRef> _lastListeners = [];
    private int _ephemeralCount;

    /// <summary>The tables of the nodes that share one space of ports, including this one.</summary>
    private List<PortTable> _machine;

    public PortTable() => _machine = [this];

    /// <summary>The ports on which any process has ever listened, in no particular order.</summary>
    public IReadOnlyCollection<int> ListenedPorts => _lastListeners.Keys;

    /// <summary>The ports that this node has to itself, even if it shares all others.</summary>
    public HashSet<int> OwnPorts { get; } = [];

    /// <summary>Makes this node use the same ports as another one.</summary>
    public void Join(PortTable other)
    {
        if (_machine != other._machine)
        {
            _machine = other._machine;
            _machine.Add(this);
        }
    }

    /// <summary>Returns the next ephemeral port to which no socket is bound.</summary>
    public int NextEphemeralPort()
    {
        int port;
        do
        {
            port = FirstEphemeralPort + (_machine[0]._ephemeralCount++ % EphemeralPortCount);
        } while (_machine.Exists(table => table.IsBound(port)));

        return port;
    }

    public void Add(TcpSocket socket) => _bound.Add(socket);

    public void Remove(TcpSocket socket) => _bound.Remove(socket);

    public void RecordListening(int port, ProcessRef process) => _lastListeners[port] = process;

    /// <summary>Returns the process that has last listened on a port, even if it has ended, or null.</summary>
    public ProcessRef? LastListenerOn(int port) => _lastListeners.GetValueOrDefault(port);

    /// <summary>Returns whether any process has ever listened on a port.</summary>
    public bool HasListened(int port) => _lastListeners.ContainsKey(port);

    public bool IsListening(int port) => ListenersOn(port).Any();

    /// <summary>Returns the socket that accepts connections to an endpoint, or null if there is none.</summary>
    public TcpSocket? FindListener(IPEndPoint target) =>
        ListenersOn(target.Port).FirstOrDefault(listener => listener.Covers(target.Address));

    /// <summary>Returns the listener whose endpoint overlaps with a socket's local one, or null.</summary>
    public TcpSocket? FindRival(TcpSocket socket) =>
        TablesWith(socket.Local!.Port)
            .SelectMany(table => table.ListenersOn(socket.Local!.Port))
            .FirstOrDefault(listener =>
                listener.Covers(socket.Local!.Address) || socket.Covers(listener.Local!.Address)
            );

    /// <summary>Returns whether a listener on another node would keep this node from using a port.</summary>
    public bool Shares(int port) => TablesWith(port).Count > 1;

    private List<PortTable> TablesWith(int port) => OwnPorts.Contains(port) ? [this] : _machine;

    private bool IsBound(int port) => _bound.Exists(socket => socket.Local!.Port == port);

    private IEnumerable<TcpSocket> ListenersOn(int port) =>
        _bound.Where(socket => socket.Backlog is not null && socket.Local!.Port == port);
}
