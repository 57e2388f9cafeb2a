using Simulation.Applications.Storage;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Kinds;

/// <summary>The options of an SQLite database.</summary>
internal sealed record SqliteOptions : IValidatedOptions
{
    [Option(
        "The node of the database. Each SQL statement is then a round trip to that node, and faults apply to it.",
        Names = NameKind.Place,
        Default = "no node, so the database answers instantly and survives all faults"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "Whether the database runs on a node. Use it instead of 'runs-on' if the scenario has no topology.",
        Default = "true if 'runs-on' is set"
    )]
    public bool? Remote { get; init; }

    [Option(
        "The time without a statement after which the database rolls back a transaction and releases its locks, "
            + "like idle_in_transaction_session_timeout in PostgreSQL.",
        Min = "10ms",
        Default = "10s"
    )]
    public SimDuration? IdleTimeout { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Remote == true && RunsOn.Count == 0)
        {
            yield return ("remote", "the database needs a node of the topology: add runs-on: [NODE]");
        }
        else if (Remote == false && RunsOn.Count > 0)
        {
            yield return ("remote", "a database with 'runs-on' is always remote: remove one of the two keys");
        }
        else if (IdleTimeout is not null && RunsOn.Count == 0)
        {
            yield return (
                "idle-timeout",
                "applies only to a database on a node: set 'runs-on' or remote: true"
            );
        }
    }
}

/// <summary>A deployed SQLite database.</summary>
/// <param name="Name">The component's name.</param>
/// <param name="Database">The data.</param>
/// <param name="Server">The server, or null if the database is on no node.</param>
internal sealed record SqliteComponent(string Name, SqliteDatabase Database, SqliteServer? Server)
{
    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new SqliteDefinition();
}

/// <summary>Defines <c>kind: sqlite</c>.</summary>
internal sealed class SqliteDefinition : ComponentDefinition<SqliteOptions>
{
    private static readonly SimDuration DefaultIdleTimeout = 10.Seconds;

    public override string Name => "sqlite";

    public override string Summary =>
        "An SQLite database that .NET applications share. On a node, it fails as a database server does.";

    public override IReadOnlyList<string> Events => [SqliteServer.TransactionTimedOut];

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("availability", "availability").Charted(),
            Headline.EventCount("transactions that timed out", SqliteServer.TransactionTimedOut),
        ];

    public override CallKinds AcceptedCalls(SqliteOptions options) => CallKinds.None;

    public override (IReadOnlyList<string> Places, int? Count) Replicas(SqliteOptions options) =>
        (options.RunsOn, Math.Min(1, options.RunsOn.Count));

    public override int DefaultNodeCount(WrittenOptions written) =>
        bool.TryParse(written.Text("remote"), out bool isRemote) && isRemote ? 1 : 0;

    public override TopologyProblem? CheckTopology(SqliteOptions options, IReadOnlyList<NodeSite> nodes) =>
        nodes.Where(node => options.RunsOn.Any(node.IsIn)).ToArray() is { Length: > 1 } matches
            ? new TopologyProblem(
                ["runs-on"],
                $"an SQLite database runs on one node, but 'runs-on' selects {matches.Length}",
                $"write runs-on: [{matches[0].Name}]"
            )
            : null;

    public override Component Deploy(ComponentDeployment deployment, SqliteOptions options)
    {
        var database = new SqliteDatabase();
        SqliteServer? server = null;
        if (options.RunsOn.Count > 0)
        {
            Node node = deployment.World.Topology.ServersIn(options.RunsOn)[0];
            SimDuration idleTimeout = options.IdleTimeout ?? DefaultIdleTimeout;
            server = new SqliteServer(deployment.World, deployment.Name, node, database, idleTimeout);
        }

        DeployedApplications.Of(deployment.World).Add(new SqliteComponent(deployment.Name, database, server));
        return server is null
            ? new Component(deployment.Name, "an embedded SQLite database", [], deployment.Truth)
            : new Component(
                deployment.Name,
                $"an SQLite database on {server.Address.Node.Name}",
                [server.Address],
                deployment.Truth
            );
    }
}
