using System.Net;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.Applications.Sockets;

/// <summary>The host names, addresses and ports of a world.</summary>
internal sealed class TcpNetwork(Topology topology)
{
    private readonly Dictionary<int, PortTable> _ports = [];
    private readonly List<string> _unknownHosts = [];
    private readonly List<string> _portConflicts = [];
    private readonly List<ProcessRef> _sharingLocalhost = [];
    private PortTable? _sharedPorts;

    /// <summary>The names and addresses that applications used and that belong to no node, each once.</summary>
    public IReadOnlyList<string> UnknownHosts => _unknownHosts;

    /// <summary>A sentence for each port that two nodes with a shared localhost have tried to use at once.</summary>
    public IReadOnlyList<string> PortConflicts => _portConflicts;

    /// <summary>The further host names, each with a function that returns the node that it currently names.</summary>
    public Dictionary<string, Func<Node>> Aliases { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The open sockets by their descriptors.</summary>
    public Dictionary<nint, TcpSocket> Sockets { get; } = [];

    /// <summary>
    /// Returns a node's address. It is in 127.1.0.0/16, so that a call by native code cannot leave the machine.
    /// </summary>
    public static IPAddress AddressOf(Node node) =>
        new([127, 1, (byte)((node.Index + 1) >> 8), (byte)((node.Index + 1) & 0xFF)]);

    /// <summary>Returns the index of the node with an address, or -1 if it is not in the range of nodes.</summary>
    public static int NodeIndexOf(IPAddress address) =>
        Unmap(address).GetAddressBytes() is [127, 1, var high, var low] ? (high << 8) + low - 1 : -1;

    /// <summary>Returns the IPv4 address for an IPv4-mapped IPv6 address, and any other address unchanged.</summary>
    public static IPAddress Unmap(IPAddress address) =>
        address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    /// <summary>Returns whether an address means the local machine on every node.</summary>
    public static bool IsLocalhost(IPAddress address) =>
        address.Equals(IPAddress.IPv6Loopback) || address.GetAddressBytes() is [127, 0, _, _];

    public PortTable PortsOf(Node node)
    {
        if (!_ports.TryGetValue(node.Index, out PortTable? ports))
        {
            ports = new PortTable();
            _ports.Add(node.Index, ports);
        }

        return ports;
    }

    /// <summary>Lets a process reach other nodes through localhost.</summary>
    public void ShareLocalhost(ProcessRef process) => _sharingLocalhost.Add(process);

    /// <summary>Adds a node to those that have one space of ports, apart from each node's own ports.</summary>
    public void SharePorts(Node node, IEnumerable<int> ownPorts)
    {
        PortTable ports = PortsOf(node);
        _sharedPorts ??= ports;
        ports.Join(_sharedPorts);
        ports.OwnPorts.UnionWith(ownPorts);
    }

    /// <summary>Returns whether a socket's local endpoint overlaps with that of a listener.</summary>
    public bool IsInUse(TcpSocket socket)
    {
        Node node = socket.Process.Address.Node;
        Node? owner = PortsOf(node).FindRival(socket)?.Process.Address.Node;
        if (owner is not null && owner != node)
        {
            string conflict =
                $"{node.Name} could not use port {socket.Local!.Port}, because {owner.Name} listens on it and both "
                + "have 'localhost: shared'. Give each its own port, or set 'localhost: own-first'.";
            _portConflicts.AddRange(_portConflicts.Contains(conflict) ? [] : [conflict]);
        }

        return owner is not null;
    }

    /// <summary>Returns the address for a host name, or null if no node has that name.</summary>
    public IPAddress? Resolve(string name, Node client)
    {
        if (name.Equals("localhost", StringComparison.OrdinalIgnoreCase))
        {
            return IPAddress.Loopback;
        }

        Node? node =
            name.Length == 0
                ? client
                : topology.Nodes.FirstOrDefault(other =>
                    other.Name.Equals(name.TrimEnd('.'), StringComparison.OrdinalIgnoreCase)
                );
        node ??= Aliases.GetValueOrDefault(name.TrimEnd('.'))?.Invoke();
        if (node is null)
        {
            AddUnknownHost(name);
        }

        return node is null ? null : AddressOf(node);
    }

    /// <summary>Returns the node that a client reaches at an address, or null if there is none.</summary>
    public Node? NodeAt(IPAddress address, Node client)
    {
        if (IsLocalhost(address))
        {
            return client;
        }

        int index = NodeIndexOf(address);
        if (index >= 0 && index < topology.Nodes.Count)
        {
            return topology.Nodes[index];
        }

        AddUnknownHost(address.ToString());
        return null;
    }

    /// <summary>
    /// Returns the node that a process with a shared localhost reaches on a port, or null if none has it. A port
    /// still belongs to a node that has crashed, unless another one has taken it over.
    /// </summary>
    public Node? SharedHostOf(IPAddress address, int port, ProcessRef client)
    {
        if (!_sharingLocalhost.Contains(client) || !IsLocalhost(address))
        {
            return null;
        }

        if (PortsOf(client.Node).HasListened(port) && !PortsOf(client.Node).Shares(port))
        {
            return client.Node;
        }

        IEnumerable<Node> nodes = topology.Nodes.Prepend(client.Node);
        return nodes.FirstOrDefault(node => PortsOf(node).IsListening(port))
            ?? nodes.FirstOrDefault(node => PortsOf(node).HasListened(port));
    }

    private void AddUnknownHost(string name)
    {
        if (!_unknownHosts.Contains(name))
        {
            _unknownHosts.Add(name);
        }
    }
}
