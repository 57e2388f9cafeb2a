using MongoDB.Bson;
using MongoDB.Driver;
using Simulation.Real.Failovers;
using Simulation.Real.Targets;
using Simulation.Testing;

namespace Simulation.Real.Tests.Resharding;

/// <summary>Kills a primary of a real sharded MongoDB while the balancer moves a chunk.</summary>
[Outside]
public sealed class MongoMoveTests : IAsyncDisposable
{
    /// <summary>Stops the target after it has cloned the documents (migration_destination_manager.cpp).</summary>
    private const string FailPoint = "configureFailPoint: 'migrateThreadHangAtStep4'";

    private const string IncrementAll =
        "update: 'keys', updates: [{q: {}, u: {$inc: {value: 1}}, multi: true}]";

    private readonly LocalCluster _cluster = new();
    private readonly Dictionary<Server, MongoClient> _clients = [];

    [SlowTheory]
    [InlineData("none")]
    [InlineData("source killed")]
    [InlineData("target killed")]
    public async Task An_interrupted_chunk_migration_behaves_as_recorded(string fault)
    {
        Server config = await StartReplicaSet("settings", "--configsvr", members: 1);
        Server source = await StartReplicaSet("source", "--shardsvr", members: 3);
        Server target = await StartReplicaSet("target", "--shardsvr", members: 3);
        Server router = await Start("mongos", $"--configdb=settings/{HostOf(config)}");
        await Load(router, source, target);

        await Run(target, "admin", $"{FailPoint}, mode: 'alwaysOn'");
        await Run(router, "admin", "addShardToZone: 'target', zone: 'new'");
        await Run(
            router,
            "admin",
            "updateZoneKeyRange: 'shop.keys', min: {_id: MinKey}, max: {_id: MaxKey}, zone: 'new'"
        );
        await LocalCluster.Await("clone the chunk", async () =>
            (await Run(target, "admin", "serverStatus: 1"))["shardingStatistics"]
                ["countDocsClonedOnRecipient"]
                .ToInt64() >= RecordedMoves.KeyCount
        );
        Assert.Equal(
            RecordedMoves.KeyCount,
            (await Run(router, "shop", IncrementAll))["nModified"].ToInt32()
        );
        Assert.Equal(0, await Count(router, "config", "chunks", "shard: 'target'"));
        if (fault != "none")
        {
            await (fault == "source killed" ? source : target).Kill();
        }

        if (fault != "target killed")
        {
            await Run(target, "admin", $"{FailPoint}, mode: 'off'");
        }

        await LocalCluster.Await("finish the move", async () =>
            await Count(router, "config", "chunks", "shard: 'target'") == 1
        );
        int starts = await Count(router, "config", "changelog", "what: 'moveChunk.start', ns: 'shop.keys'");
        string[] observed =
        [
            $"{await Count(router, "shop", "keys", "value: 11")}",
            $"{await Count(router, "shop", "keys", "value: {$ne: 11}")}",
            starts > 1 ? "starts again" : "runs once",
        ];
        Assert.Equal(RecordedMoves.Of("mongodb", fault), observed);
    }

    public ValueTask DisposeAsync()
    {
        _clients.Values.ToList().ForEach(client => client.Dispose());
        return _cluster.DisposeAsync();
    }

    private static string HostOf(Server server) => $"127.0.0.1:{server.Port}";

    /// <summary>Creates a collection whose only chunk is on the source.</summary>
    private async Task Load(Server router, Server source, Server target)
    {
        await Run(router, "admin", $"addShard: 'source/{HostOf(source)}'");
        await Run(router, "admin", $"addShard: 'target/{HostOf(target)}'");
        await Run(router, "admin", "enableSharding: 'shop', primaryShard: 'source'");
        IEnumerable<string> documents = Enumerable
            .Range(0, RecordedMoves.KeyCount)
            .Select(key => $"{{_id: {key}, value: 10}}");
        await Run(router, "shop", $"insert: 'keys', documents: [{string.Join(',', documents)}]");
        await Run(router, "admin", "shardCollection: 'shop.keys', key: {_id: 1}");
    }

    /// <summary>Starts a replica set and returns its primary.</summary>
    private async Task<Server> StartReplicaSet(string name, string role, int members)
    {
        List<Server> servers = [];
        while (servers.Count < members)
        {
            servers.Add(
                await Start("mongod", $"--replSet={name}", role, "--setParameter=enableTestCommands=1")
            );
        }

        IEnumerable<string> hosts = servers.Select(
            (one, index) => $"{{_id: {index}, host: '{HostOf(one)}'}}"
        );
        await Run(
            servers[0],
            "admin",
            $"replSetInitiate: {{_id: '{name}', members: [{string.Join(',', hosts)}]}}"
        );
        BsonValue? primary = null;
        await LocalCluster.Await("elect a primary", async () =>
            (await Run(servers[0], "admin", "hello: 1")).TryGetValue("primary", out primary)
        );
        return servers.Single(server => HostOf(server) == primary!.AsString);
    }

    private async Task<Server> Start(string executable, params string[] arguments)
    {
        Server server = await _cluster.Add(folder =>
            Server.Start("mongodb", executable, new ClusterProgram(arguments), folder)
        );
        _clients.Add(server, new MongoClient($"mongodb://{HostOf(server)}/?directConnection=true"));
        return server;
    }

    private async Task<int> Count(Server server, string database, string collection, string filter) =>
        (await Run(server, database, $"count: '{collection}', query: {{{filter}}}"))["n"].ToInt32();

    private Task<BsonDocument> Run(Server server, string database, string command) =>
        _clients[server]
            .GetDatabase(database)
            .RunCommandAsync<BsonDocument>(
                BsonDocument.Parse($"{{{command}}}"),
                cancellationToken: TestContext.Current.CancellationToken
            );

    /// <summary>Starts a router or a member. Without a session cache, no other collection has chunks.</summary>
    private sealed class ClusterProgram(string[] arguments) : ServerProgram
    {
        private readonly MongoDeployment.MongoProgram _member = new();

        public override string PackageName => _member.PackageName;

        public override TimeSpan StartTimeout => _member.StartTimeout;

        public override IReadOnlyList<string> Command(string program, ServerLayout layout) =>
            [
                .. Path.GetFileName(program) == "mongos"
                    ? [program, "--bind_ip=127.0.0.1", $"--port={layout.Port}", "--nounixsocket"]
                    : _member
                        .Command(program, layout)
                        .Where(word => !word.StartsWith("--replSet", StringComparison.Ordinal)),
                "--setParameter=disableLogicalSessionCacheRefresh=true",
                .. arguments,
            ];
    }
}
