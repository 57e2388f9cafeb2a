using System.Collections.Concurrent;
using System.Globalization;
using MongoDB.Bson;
using MongoDB.Driver;
using Simulation.Real.Targets;

namespace Simulation.Real.Failovers;

/// <summary>A MongoDB replica set with three data members, or with two and an arbiter.</summary>
/// <param name="settings">The write concern <c>w</c>, and <c>electionTimeoutMillis</c>.</param>
/// <param name="hasArbiter">Whether the third member is an arbiter.</param>
/// <remarks>Source: MongoDB manual, "Self-Managed Replica Set Configuration".</remarks>
internal sealed class MongoDeployment(IReadOnlyDictionary<string, string> settings, bool hasArbiter)
    : Deployment(hasArbiter ? ["p", "s"] : ["p", "s", "s2"], hasArbiter ? ["a1"] : [])
{
    private const string Executable = "mongod";
    private const string SetName = "simlab";

    private readonly ConcurrentDictionary<string, MongoClient> _clients = [];

    /// <inheritdoc/>
    public override string? FindMissingSoftware() =>
        ServerProgram.FindOnPath(Executable) is null
            ? $"'{Executable}' is not on PATH. Install MongoDB, for example with "
                + "'micromamba create -p DIR -c conda-forge mongodb', and add DIR/bin to PATH"
            : null;

    /// <inheritdoc/>
    public override async Task<string> GetSoftware() => $"MongoDB {await VersionOf(Executable)}";

    /// <inheritdoc/>
    public override async Task<bool> TryWrite(string node, CancellationToken cancellation)
    {
        var insert = new BsonDocument
        {
            ["insert"] = "writes",
            ["documents"] = new BsonArray([new BsonDocument("value", 1)]),
            ["writeConcern"] = new BsonDocument("w", WriteConcern.WValue.Parse(settings["w"]).ToBsonValue()),
        };
        return await TryRun(node, SetName, insert, cancellation) is { } reply
            && reply["n"] == 1
            && !reply.Contains("writeConcernError");
    }

    /// <inheritdoc/>
    protected override async Task StartServers()
    {
        string[] nodes = [.. DataNodes, .. ArbiterNodes];
        await StartOn(nodes, new MongoProgram(), Executable, nodes);
        var configuration = new BsonDocument
        {
            ["_id"] = SetName,
            ["members"] = new BsonArray(
                nodes.Select(
                    (node, index) =>
                        new BsonDocument
                        {
                            ["_id"] = index,
                            ["host"] = EndpointOf(node),
                            ["arbiterOnly"] = ArbiterNodes.Contains(node),
                        }
                )
            ),
            ["settings"] = new BsonDocument(
                "electionTimeoutMillis",
                int.Parse(settings["electionTimeoutMillis"], CultureInfo.InvariantCulture)
            ),
        };
        await AwaitCondition("form a replica set", async () =>
            await Administer(nodes[0], "replSetInitiate", configuration) is not null
        );
        await AwaitCondition("elect the first member", async () =>
            await Administer(nodes[0], "replSetStepUp", 1) is not null
        );
        foreach (string node in nodes)
        {
            await AwaitCondition("start replicating", () => SeesAllMembersReady(node));
        }
    }

    /// <inheritdoc/>
    protected override void CloseClients() => _clients.Values.ToList().ForEach(client => client.Dispose());

    private async Task<bool> SeesAllMembersReady(string node) =>
        await Administer(node, "replSetGetStatus", 1) is { } status
        && status["members"]
            .AsBsonArray.Select(member => member["stateStr"].AsString)
            .SequenceEqual([
                "PRIMARY",
                .. DataNodes.Skip(1).Select(_ => "SECONDARY"),
                .. ArbiterNodes.Select(_ => "ARBITER"),
            ]);

    private Task<BsonDocument?> Administer(string node, string command, BsonValue argument) =>
        TryRun(node, "admin", new BsonDocument(command, argument), Cancellation);

    /// <summary>Runs a command on one member, without retries. Returns null if it fails.</summary>
    private async Task<BsonDocument?> TryRun(
        string node,
        string database,
        BsonDocument command,
        CancellationToken cancellation
    )
    {
        MongoClient client = _clients.GetOrAdd(node, name => new MongoClient(
            $"mongodb://{EndpointOf(name)}/?directConnection=true&retryWrites=false&retryReads=false"
        ));
        try
        {
            return await client
                .GetDatabase(database)
                .RunCommandAsync<BsonDocument>(command, cancellationToken: cancellation);
        }
        catch (Exception failure) when (failure is MongoException or TimeoutException)
        {
            return null;
        }
    }

    internal sealed class MongoProgram : ServerProgram
    {
        public override string PackageName => "mongodb";

        public override TimeSpan StartTimeout => TimeSpan.FromMinutes(3);

        /// <summary>The defaults would reserve gigabytes for the cache, the oplog and the journal.</summary>
        public override IReadOnlyList<string> Command(string program, ServerLayout layout) =>
            [
                program,
                $"--replSet={SetName}",
                $"--bind_ip={layout.Addresses.Host}",
                $"--port={layout.Port}",
                $"--dbpath={layout.Folder}",
                "--nounixsocket",
                "--quiet",
                "--oplogSize=16",
                "--wiredTigerCacheSizeGB=0.25",
                "--wiredTigerEngineConfigString=log=(prealloc=false,file_max=4MB)",
            ];
    }
}
