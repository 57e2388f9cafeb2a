using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Simulation.Applications.Processes;
using Simulation.Applications.Sockets;
using Simulation.Kernel.Nodes;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Resolves node names at once and never fails for them. Each node has one network interface.</summary>
internal static class DnsHooks
{
    private const string Type = "System.Net.Dns";
    private const string Assembly = "System.Net.NameResolution";
    private const string Interfaces = "System.Net.NetworkInformation";

    private static ApplicationProcess Current => ApplicationProcess.Current;

    [Hook(Type, "GetHostName", Assembly = Assembly)]
    private static string HostName() => Current.Node.Name;

    [Hook(Type, "GetHostEntryOrAddressesCore(String", Assembly = Assembly)]
    private static object Resolve(string name, bool justAddresses, AddressFamily family)
    {
        IPAddress? address = Current.Host.Network.Resolve(name, Current.Node);
        return address is null || family == AddressFamily.InterNetworkV6
            ? throw new SocketException((int)SocketError.HostNotFound)
            : ResolveAddress(address, justAddresses);
    }

    [Hook(Type, "GetHostEntryOrAddressesCore(IPAddress", Assembly = Assembly)]
    private static object ResolveAddress(IPAddress address, bool justAddresses)
    {
        Node node = Current.Host.Network.NodeAt(address, Current.Node)
            ?? throw new SocketException((int)SocketError.HostNotFound);
        IPAddress[] addresses =
        [
            TcpNetwork.IsLocalhost(address) ? IPAddress.Loopback : TcpNetwork.AddressOf(node),
        ];
        return justAddresses
            ? addresses
            : new IPHostEntry
            {
                HostName = TcpNetwork.IsLocalhost(address) ? "localhost" : node.Name,
                AddressList = addresses,
                Aliases = [],
            };
    }

    [Hook(Type, "GetHostEntryOrAddressesCoreAsync", Assembly = Assembly)]
    private static Task ResolveAsync(
        string name,
        bool justParses,
        bool refusesWildcard,
        bool justAddresses,
        AddressFamily family,
        CancellationToken token
    )
    {
        ArgumentNullException.ThrowIfNull(name);
        return justAddresses
            ? OnThreadPool(() => Dns.GetHostAddresses(name, family), token)
            : OnThreadPool(() => Dns.GetHostEntry(name, family), token);
    }

    /// <summary>Treats the addresses of nodes as external, although they are in the loopback range.</summary>
    [Hook(
        "System.Net.IPAddress",
        "IsLoopback",
        Assembly = "System.Net.Primitives",
        When = nameof(IsNodeAddress)
    )]
    private static bool IsLoopback() => false;

    [Hook(Interfaces + ".NetworkInterface", "GetAllNetworkInterfaces", Assembly = Interfaces)]
    private static NetworkInterface[] AllInterfaces() => [new NodeInterface(Current.Node)];

    [Hook(Interfaces + ".NetworkInterface", "GetIsNetworkAvailable", Assembly = Interfaces)]
    private static bool IsNetworkAvailable() => true;

    [Hook(Interfaces + ".NetworkChange", "add_NetworkAddressChanged", Assembly = Interfaces)]
    [Hook(Interfaces + ".NetworkChange", "remove_NetworkAddressChanged", Assembly = Interfaces)]
    [Hook(Interfaces + ".NetworkChange", "add_NetworkAvailabilityChanged", Assembly = Interfaces)]
    [Hook(Interfaces + ".NetworkChange", "remove_NetworkAvailabilityChanged", Assembly = Interfaces)]
    private static void Ignore() { }

    private static bool IsNodeAddress(IPAddress? address) =>
        address is not null && TcpNetwork.NodeIndexOf(address) >= 0;

    private static Task<T> OnThreadPool<T>(Func<T> lookUp, CancellationToken token) =>
        Task.Factory.StartNew(lookUp, token, TaskCreationOptions.DenyChildAttach, TaskScheduler.Default);
}
