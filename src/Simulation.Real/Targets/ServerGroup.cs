using System.Security.Cryptography;
using Simulation.Language.Format;
using Simulation.Real.Faults;
using Simulation.Real.Guarding;

namespace Simulation.Real.Targets;

/// <summary>
/// Starts the servers of a system together, because the members of a cluster wait for each other.
/// </summary>
internal static class ServerGroup
{
    /// <summary>
    /// Starts the servers and returns one per node, in scenario order. Existing nodes get null.
    /// </summary>
    public static async Task<IReadOnlyList<StartedServer?>> Start(
        KeyValuePair<string, RealOptions> entry,
        RunContext run,
        Guard guard
    )
    {
        var program = ServerProgram.Of(entry.Value.Speaks);
        NodeAddresses[] members = await Connect(entry.Value, run, guard);
        string secret = RandomNumberGenerator.GetHexString(32);
        async Task<StartedServer?> StartOne(NodeAddresses own, IReadOnlyList<string> arguments)
        {
            ServerLayout layout = new()
            {
                Folder = Path.Combine(run.Folder, $"{run.Name}_{entry.Key}_{own.Node}"),
                Addresses = own,
                Members = members,
                Upstream = own == members[0] ? null : members[0],
                Secret = secret,
                SyncStandbys = run.SyncStandbysOf(entry.Key, members.Length - 1),
                Options = entry.Value,
                Arguments = arguments,
                ScenarioFolder = run.ScenarioFolder,
            };
            var executable = program.Find(arguments[0])!;
            StartedServer server = await StartedServer.Create(guard, program, executable, layout);
            await server.Start();
            if (program.NeedsFirstNodeReady && layout.Upstream is null)
            {
                await server.AwaitListening();
            }

            return server;
        }

        List<StartedServer?> servers = [];
        foreach (((_, RealNodeOptions node), NodeAddresses ports) in entry.Value.Nodes.Zip(members))
        {
            servers.Add(node.Start.Count == 0 ? null : await StartOne(ports, node.Start));
        }

        foreach (StartedServer server in servers.OfType<StartedServer>())
        {
            await server.AwaitListening();
        }

        foreach (StartedServer server in servers.OfType<StartedServer>())
        {
            await server.AwaitMonitoring();
        }

        if (entry.Value.Route == RealRoute.Sentinel)
        {
            await StartSentinels([.. servers.OfType<StartedServer>()], guard);
        }

        return servers;
    }

    /// <summary>
    /// Assigns each node its ports, and the namespace or proxy through which its peers reach it.
    /// </summary>
    private static async Task<NodeAddresses[]> Connect(RealOptions options, RunContext run, Guard guard)
    {
        string[] nodes = [.. options.Nodes.Select(node => node.Key)];
        List<NodeAddresses> members = [];
        foreach (string node in nodes)
        {
            var ports = new NodeAddresses(node, FreePort.Find(), FreePort.Find());
            if (NetworkChoice.IsUsedBy(run.Cell, options))
            {
                ports = ports with { Network = await NodeNetwork.Create(node, guard) };
            }
            else if (options.Route == RealRoute.Sentinel)
            {
                ports = ports with { Proxy = new PeerProxy(nodes, ports.Port, ports.PeerPort) };
            }

            members.Add(ports);
        }

        RouterPort[] router = [.. members.Select(member => member.Network?.Port).OfType<RouterPort>()];
        Array.ForEach(router, port => port.Connect(router.Except([port])));
        return [.. members];
    }

    /// <summary>
    /// Starts a Sentinel next to each running server. Sentinels discover the replicas through the primary.
    /// </summary>
    private static async Task StartSentinels(IReadOnlyList<StartedServer> servers, Guard guard)
    {
        SentinelProgram program = new();
        foreach (StartedServer server in servers)
        {
            ServerLayout layout = server.Layout;
            StartedServer sentinel = await StartedServer.Create(
                guard,
                program,
                program.Find(layout.Arguments[0])!,
                layout with
                {
                    Folder = layout.Folder + "_sentinel",
                    Addresses = layout.Addresses with { Port = layout.Addresses.PeerPort },
                }
            );
            await sentinel.Start();
            await sentinel.AwaitListening();
            server.Companion = sentinel;
        }
    }
}
