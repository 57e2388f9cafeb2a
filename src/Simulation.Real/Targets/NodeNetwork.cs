using System.Net;
using System.Net.Sockets;
using Simulation.Real.Adapters;
using Simulation.Real.Faults;
using Simulation.Real.Guarding;

namespace Simulation.Real.Targets;

/// <summary>A node's network namespace, which a veth pair connects to simlab's namespace.</summary>
/// <param name="Address">The node's address.</param>
/// <param name="Enter">The command prefix that runs a program in the namespace.</param>
/// <param name="Port">simlab's end of the veth pair.</param>
internal sealed record NodeNetwork(IPAddress Address, IReadOnlyList<string> Enter, RouterPort Port)
{
    private const string OptionKey = "network";
    private const string Gateway = "10.0.0.1";

    /// <summary>The MAC address of all interfaces, so that frames can be forwarded unchanged.</summary>
    private const string MacAddress = "02:00:00:00:00:01";

    /// <summary>The last interface index. Indexes start above those that the kernel assigns.</summary>
    private static int _lastDevice = 100;

    /// <summary>
    /// Creates the namespace. An idle process keeps it alive until the run ends, even while the server is
    /// down.
    /// </summary>
    public static async Task<NodeNetwork> Create(string node, Guard guard)
    {
        if (!NetworkChoice.IsEntered)
        {
            throw new RealSystemException(OptionKey, "simlab could not enter its own network namespace");
        }

        int holder = await StartNamespaceHolder(guard);
        int device = Interlocked.Increment(ref _lastDevice);
        IPAddress address = new([10, 1, (byte)(device >> 8), (byte)(device & 0xFF)]);
        string[] enter = ["nsenter", $"--net=/proc/{holder}/ns/net"];
        string outside = $"""
            link add name lab{device} index {device} type veth peer name eth0 netns {holder}
            link set lab{device} address {MacAddress} up
            address add {Gateway} peer {address} dev lab{device}
            rule add iif lab{device} blackhole
            """;

        // With one segment per packet, a lost packet is as large as on Ethernet. Without a default route, DNS
        // queries fail immediately instead of timing out.
        string inside = $"""
            link set lo up
            link set eth0 address {MacAddress} gso_max_segs 1 up
            address add {address} peer {Gateway} dev eth0
            route add 10.1.0.0/16 via {Gateway}
            """;
        await ExternalCommand.Run(OptionKey, [OwnNetwork.IpToolPath, "-batch", "-"], outside);
        await ExternalCommand.Run(OptionKey, [.. enter, OwnNetwork.IpToolPath, "-batch", "-"], inside);
        try
        {
            return new NodeNetwork(address, enter, new RouterPort(node, address, device));
        }
        catch (SocketException failure)
        {
            throw new RealSystemException(OptionKey, "cannot open a packet socket: " + failure.Message);
        }
    }

    private static async Task<int> StartNamespaceHolder(Guard guard)
    {
        int holder = await guard.Start(
            new ProgramSpec(["unshare", "--net", "sleep", "infinity"], "/", "/dev/null")
        );
        while (NamespaceOf(holder) == NamespaceOf(Environment.ProcessId))
        {
            await Task.Delay(5);
        }

        return holder;
    }

    private static string? NamespaceOf(int process) => new FileInfo($"/proc/{process}/ns/net").LinkTarget;
}
