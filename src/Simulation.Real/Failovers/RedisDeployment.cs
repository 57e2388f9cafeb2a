using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;

namespace Simulation.Real.Failovers;

/// <summary>The parts that the Redis deployments have in common.</summary>
internal abstract class RedisDeployment(IReadOnlyList<string> dataNodes, IReadOnlyList<string> arbiterNodes)
    : Deployment(dataNodes, arbiterNodes)
{
    /// <summary>The server program.</summary>
    protected const string Executable = "redis-server";

    /// <summary>Starts the first synchronization of a replica at once, instead of after 5 s.</summary>
    protected const string ImmediateSync = "repl-diskless-sync-delay=0";

    /// <summary>A key in slot 3300, which belongs to the first of three masters.</summary>
    private const string Key = "b";

    private readonly ConcurrentDictionary<string, RedisConnection> _connections = [];

    /// <inheritdoc/>
    public override string? FindMissingSoftware() =>
        Array.Find([Executable, "redis-cli"], name => ServerProgram.FindOnPath(name) is null) is { } missing
            ? $"'{missing}' is not on PATH. On Debian: apt-get install redis-server"
            : null;

    /// <inheritdoc/>
    public override async Task<string> GetSoftware() => $"Redis {await VersionOf(Executable)}";

    /// <inheritdoc/>
    public override async Task<bool> TryWrite(string node, CancellationToken cancellation) =>
        await TrySend(node, ["SET", Key, "1"], cancellation) is { Text: "OK" };

    /// <inheritdoc/>
    protected override void CloseClients() =>
        _connections.Values.ToList().ForEach(connection => connection.Dispose());

    /// <summary>Waits until the reply of each node to a command contains a text.</summary>
    protected async Task AwaitReply(IEnumerable<string> nodes, string[] command, string text)
    {
        foreach (string node in nodes)
        {
            await AwaitCondition($"report '{text}'", async () =>
                (await TrySend(node, command, Cancellation))?.Text?.Contains(text, StringComparison.Ordinal)
                == true
            );
        }
    }

    /// <summary>Sends a command and returns its reply, or null if it fails.</summary>
    protected async Task<RedisReply?> TrySend(string node, string[] command, CancellationToken cancellation)
    {
        try
        {
            if (!_connections.TryGetValue(node, out RedisConnection? connection) || !connection.IsUsable)
            {
                connection?.Dispose();
                connection = await RedisConnection.Open(
                    new IPEndPoint(AddressOf(node).Host, AddressOf(node).Port),
                    cancellation
                );
                _connections[node] = connection;
            }

            return await connection.SendCommand(command);
        }
        catch (Exception failure) when (failure is SocketException or IOException)
        {
            return null;
        }
    }
}

/// <summary>A Redis primary with one replica and no Sentinels, on loopback.</summary>
internal sealed class PlainRedisDeployment() : RedisDeployment(["p", "s"], []), IOperatedDeployment
{
    /// <inheritdoc/>
    public override bool HasOwnNetwork => false;

    /// <summary>Increments the node's own counter.</summary>
    public override async Task<bool> TryWrite(string node, CancellationToken cancellation) =>
        await TrySend(node, ["INCR", node], cancellation) is { Error: null };

    /// <inheritdoc/>
    public Task Promote() => Operate("s", "REPLICAOF", "NO", "ONE");

    /// <inheritdoc/>
    public Task Rejoin() => Follow("p", primary: "s");

    /// <inheritdoc/>
    public async Task<int> CountOwnWrites() =>
        int.Parse(await Operate("p", "GET", "p"), CultureInfo.InvariantCulture);

    /// <inheritdoc/>
    protected override async Task StartServers()
    {
        RealOptions options = new()
        {
            Speaks = RealLanguage.Redis,
            Nodes = [],
            Settings = [ImmediateSync],
        };
        await StartOn(DataNodes, new RedisProgram(), Executable, DataNodes, options);
        await Follow("s", primary: "p");
    }

    private async Task Follow(string node, string primary)
    {
        await Operate(node, "REPLICAOF", $"{AddressOf(primary).Host}", $"{AddressOf(primary).Port}");
        await AwaitCondition("start replicating", async () =>
            (await Operate(node, "INFO", "replication")).Contains(
                "master_link_status:up",
                StringComparison.Ordinal
            )
        );
    }

    private Task<string> Operate(string node, params string[] command) =>
        ExternalCommand.Run("start", ["redis-cli", "-u", $"redis://{EndpointOf(node)}", .. command]);
}

/// <summary>A Redis primary with one replica, and three Sentinels on nodes of their own.</summary>
/// <param name="settings">The Sentinels' settings for the primary.</param>
internal sealed class SentinelDeployment(IReadOnlyDictionary<string, string> settings)
    : RedisDeployment(["p", "s"], ["a1", "a2", "a3"])
{
    /// <inheritdoc/>
    protected override async Task StartServers()
    {
        RealOptions options = new()
        {
            Speaks = RealLanguage.Redis,
            Route = RealRoute.Sentinel,
            Nodes = [],
            Settings =
            [
                ImmediateSync,
                .. settings.Select(setting => $"sentinel {setting.Key}={setting.Value}"),
            ],
        };
        await StartOn(DataNodes, new RedisProgram(), Executable, DataNodes, options);
        await AwaitReply(DataNodes.Skip(1), ["INFO", "replication"], "master_link_status:up");
        await StartOn(ArbiterNodes, new SentinelProgram(), Executable, DataNodes, options);
        await AwaitReply(ArbiterNodes, ["INFO", "sentinel"], "slaves=1,sentinels=3");
    }
}

/// <summary>A Redis Cluster with three masters and three replicas. The clients write to the first shard.</summary>
/// <param name="settings">The servers' settings.</param>
internal sealed class RedisClusterDeployment(IReadOnlyDictionary<string, string> settings)
    : RedisDeployment(["p", "p2", "p3", "s", "s2", "s3"], [])
{
    /// <inheritdoc/>
    protected override async Task StartServers()
    {
        RealOptions options = new()
        {
            Speaks = RealLanguage.Redis,
            Nodes = [],
            Settings =
            [
                "cluster-enabled=yes",
                ImmediateSync,
                .. settings.Select(setting => $"{setting.Key}={setting.Value}"),
            ],
        };
        await StartOn(DataNodes, new RedisProgram(), Executable, DataNodes, options);
        await ExternalCommand.Run(
            "start",
            [
                "redis-cli",
                "--cluster",
                "create",
                .. DataNodes.Select(EndpointOf),
                "--cluster-replicas",
                "1",
                "--cluster-yes",
            ]
        );
        await AwaitReply(DataNodes.Skip(3), ["INFO", "replication"], "master_link_status:up");
        await AwaitReply(DataNodes, ["CLUSTER", "INFO"], "cluster_state:ok");

        // A master votes only for a node that it knows to be a replica.
        foreach (string replica in DataNodes.Skip(3))
        {
            await AwaitReply(
                DataNodes.Take(3),
                ["CLUSTER", "NODES"],
                $"{EndpointOf(replica)}@{Port + 10_000} slave"
            );
        }
    }
}
