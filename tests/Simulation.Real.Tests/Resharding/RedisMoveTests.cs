using System.Net;
using System.Net.Sockets;
using Simulation.Histories;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;
using Simulation.Testing;

namespace Simulation.Real.Tests.Resharding;

/// <summary>Moves half of a slot's keys in a real Redis Cluster, and then kills one of the two masters.</summary>
[Outside]
public sealed class RedisMoveTests : IAsyncDisposable
{
    private const int Bystander = 0;
    private const int Target = 1;
    private const int Source = 2;
    private const int Masters = 3;
    private const int RedirectsMax = 5;

    /// <summary>The slot of the hash tag <c>{a}</c>.</summary>
    private const string Slot = "15495";

    /// <summary>A key in slot 11298, which is among the source's first 1,000.</summary>
    private const string EarlyKey = "d";

    private static readonly string[] Keys =
    [
        .. Enumerable.Range(0, RecordedMoves.KeyCount).Select(index => $"{{a}}{index}"),
    ];

    private readonly LocalCluster _cluster = new();
    private readonly Dictionary<int, RedisConnection> _connections = [];
    private readonly List<string> _ids = [];

    [SlowTheory]
    [InlineData("none")]
    [InlineData("source killed")]
    [InlineData("target killed")]
    [InlineData("source returns after the failover")]
    [InlineData("target returns after the failover")]
    [InlineData("source restarts at once")]
    [InlineData("target restarts at once")]
    public async Task A_half_moved_slot_behaves_as_recorded(string fault)
    {
        await Start(nodeTimeout: fault.EndsWith("at once", StringComparison.Ordinal) ? 15_000 : 3_000);
        await MoveHalf();
        if (fault != "none")
        {
            await Inject(fault);
        }

        List<RedisReply> reads = [];
        foreach (string key in Keys)
        {
            reads.Add(await Call("GET", key));
        }

        RedisReply increment = await Call("INCR", Keys[0]);
        RedisReply otherSlot = await Call("GET", "c");
        string[] observed =
        [
            $"{reads.Count(read => read.Value == Value.Of(10))}",
            $"{reads.Count(read => read is { Error: null, Value.IsNil: true })}",
            $"{reads.Count(read => read.Error is not null)}",
            increment.Error is null ? $"{increment.Value.AsNumber}" : "fails",
            otherSlot.Error is null ? "served" : "fail",
        ];
        Assert.Equal(RecordedMoves.Of("redis-cluster", fault), observed);
    }

    [SlowFact]
    public async Task Redis_cli_stops_between_two_slots_if_another_master_dies()
    {
        await Start(nodeTimeout: 15_000);
        await Require(Source, "SET", EarlyKey, "10");

        // The target's pause holds redis-cli at the first MIGRATE.
        await Require(Target, "CLIENT", "PAUSE", "120000", "WRITE");
        Task reshard = ExternalCommand.Run(
            "reshard",
            [
                "redis-cli",
                "--cluster",
                "reshard",
                $"127.0.0.1:{PortOf(Source)}",
                "--cluster-from",
                _ids[Source],
                "--cluster-to",
                _ids[Target],
                "--cluster-slots",
                "1000",
                "--cluster-yes",
            ]
        );
        await AwaitReply(Target, "blocked_clients:1", "INFO", "clients");
        await _cluster.Servers[Bystander].Kill();
        await Require(Target, "CLIENT", "UNPAUSE");

        await Assert.ThrowsAsync<RealSystemException>(() => reshard);
        Assert.Equal(Value.Of(10), (await Send(Target, "GET", EarlyKey)).Value);
        Assert.DoesNotContain("->-", (await Send(Source, "CLUSTER", "NODES")).Text, StringComparison.Ordinal);
    }

    public ValueTask DisposeAsync()
    {
        _connections.Values.ToList().ForEach(connection => connection.Dispose());
        return _cluster.DisposeAsync();
    }

    /// <summary>Starts three masters. Node <c>i + 3</c> is the replica of node <c>i</c>.</summary>
    private async Task Start(int nodeTimeout)
    {
        int[] busPorts = [.. Enumerable.Range(0, 2 * Masters).Select(_ => FreePort.Find())];
        foreach ((int node, int busPort) in busPorts.Index())
        {
            string[] settings =
            [
                "cluster-enabled=yes",
                $"cluster-port={busPort}",
                $"cluster-node-timeout={nodeTimeout}",
                "repl-diskless-sync-delay=0",
                "appendonly=yes",
            ];
            await _cluster.Add(folder => Server.Start(RealLanguage.Redis, folder, settings));
            await AwaitReply(node, "PONG", "PING");
            _ids.Add((await Send(node, "CLUSTER", "MYID")).Text!);
            await Require(node, "CLUSTER", "SET-CONFIG-EPOCH", $"{node + 1}");
            for (int other = 0; other < node; other++)
            {
                await Require(node, "CLUSTER", "MEET", "127.0.0.1", PortOf(other), $"{busPorts[other]}");
            }
        }

        for (int master = 0; master < Masters; master++)
        {
            (int first, int end) = (16_384 * master / Masters, 16_384 * (master + 1) / Masters);
            await Require(master, "CLUSTER", "ADDSLOTSRANGE", $"{first}", $"{end - 1}");
            await AwaitReply(master + Masters, "OK", "CLUSTER", "REPLICATE", _ids[master]);
        }

        for (int node = 0; node < _ids.Count; node++)
        {
            await AwaitReply(node, "cluster_state:ok", "CLUSTER", "INFO");
            await AwaitReply(node, node < Masters ? "state=online" : "link_status:up", "INFO", "replication");
            foreach (string master in _ids.Take(Masters))
            {
                await AwaitReply(node, $"slave {master}", "CLUSTER", "NODES");
            }
        }
    }

    private async Task MoveHalf()
    {
        string[] half = Keys[..(Keys.Length / 2)];
        await Require(Source, ["MSET", .. Keys.SelectMany(key => new[] { key, "10" })]);
        await Require(Target, "CLUSTER", "SETSLOT", Slot, "IMPORTING", _ids[Source]);
        await Require(Source, "CLUSTER", "SETSLOT", Slot, "MIGRATING", _ids[Target]);
        await Require(Source, ["MIGRATE", "127.0.0.1", PortOf(Target), "", "0", "60000", "KEYS", .. half]);
        await AwaitReply(Source + Masters, $"keys={half.Length},", "INFO", "keyspace");
        await AwaitReply(Target + Masters, $"keys={half.Length},", "INFO", "keyspace");
        Assert.StartsWith("ASK", (await Send(Source, "GET", Keys[0])).Error, StringComparison.Ordinal);
    }

    private async Task Inject(string fault)
    {
        int victim = fault.StartsWith("source", StringComparison.Ordinal) ? Source : Target;
        await _cluster.Servers[victim].Kill();
        if (!fault.EndsWith("at once", StringComparison.Ordinal))
        {
            await AwaitReply(victim + Masters, "role:master", "INFO", "replication");
        }

        if (!fault.EndsWith("killed", StringComparison.Ordinal))
        {
            await _cluster.Servers[victim].Restart();
        }

        // No condition marks a state as permanent, so the cluster gets a fixed time to repair itself.
        await Task.Delay(TimeSpan.FromSeconds(10), TestContext.Current.CancellationToken);
        await AwaitReply(Bystander, "cluster_state:ok", "CLUSTER", "INFO");
    }

    /// <summary>Follows redirects as a cluster client does, from the master that is not part of the move.</summary>
    private async Task<RedisReply> Call(params string[] command)
    {
        RedisReply reply = await Send(Bystander, command);
        for (int redirects = 0; redirects < RedirectsMax; redirects++)
        {
            if (reply.Error?.Split(' ', ':') is not [("MOVED" or "ASK") and var kind, _, _, var port])
            {
                break;
            }

            int node = Enumerable.Range(0, _ids.Count).Single(one => PortOf(one) == port);
            if (kind == "ASK")
            {
                await Send(node, "ASKING");
            }

            reply = await Send(node, command);
        }

        return reply;
    }

    private string PortOf(int node) => $"{_cluster.Servers[node].Port}";

    private async Task Require(int node, params string[] command) =>
        Assert.Null((await Send(node, command)).Error);

    private Task AwaitReply(int node, string text, params string[] command) =>
        LocalCluster.Await($"report '{text}'", async () =>
            (await Send(node, command)).Text?.Contains(text, StringComparison.Ordinal) == true
        );

    private async Task<RedisReply> Send(int node, params string[] command)
    {
        try
        {
            if (!_connections.TryGetValue(node, out RedisConnection? connection) || !connection.IsUsable)
            {
                _connections.Remove(node);
                connection?.Dispose();
                _connections[node] = connection = await RedisConnection.Open(
                    new IPEndPoint(IPAddress.Loopback, _cluster.Servers[node].Port),
                    TestContext.Current.CancellationToken
                );
            }

            return await connection.SendCommand(command);
        }
        catch (Exception failure) when (failure is SocketException or IOException)
        {
            return new RedisReply(default, null, failure.Message);
        }
    }
}
