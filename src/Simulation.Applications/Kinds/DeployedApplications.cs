using Simulation.Applications.Processes;
using Simulation.Applications.Servers;
using Simulation.Applications.Storage;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Runtime;

namespace Simulation.Applications.Kinds;

/// <summary>The applications and databases of one run.</summary>
internal sealed class DeployedApplications
{
    private const string PartName = "deployed applications";

    private readonly World _world;
    private readonly List<DotnetComponent> _applications = [];
    private readonly List<SqliteComponent> _databases = [];

    private DeployedApplications(World world)
    {
        _world = world;
        Servers = ServerComponent.AllIn(world);
        world.Ending += () =>
        {
            SqliteCalls.Interceptor = null;
            _databases.ForEach(component => component.Database.Close());
        };
    }

    /// <summary>The scenario's start date in UTC, or null for the default. Set it before using the host.</summary>
    public DateTime? StartDate { get; set; }

    public ApplicationHost Host => field ??= ApplicationHost.Of(_world, StartDate);

    public NodeFolders Folders => field ??= new NodeFolders(_world);

    public IReadOnlyList<DotnetComponent> Applications => _applications;

    public IReadOnlyList<ServerComponent> Servers { get; }

    /// <summary>The RabbitMQ brokers.</summary>
    public List<DeployedBroker> Brokers { get; } = [];

    /// <summary>The test that drives the run, or null if the run comes from a scenario file.</summary>
    public ITestBody? Test { get; set; }

    /// <summary>Returns the instance of a world, and creates it on first use.</summary>
    public static DeployedApplications Of(World world)
    {
        if (world.Installed<DeployedApplications>(PartName) is not { } deployed)
        {
            deployed = new DeployedApplications(world);
            world.Install(PartName, deployed);
        }

        return deployed;
    }

    /// <inheritdoc cref="ApplicationHost.DescribeThreads"/>
    public IReadOnlyList<string> DescribeThreads() => ApplicationHost.Find(_world)?.DescribeThreads() ?? [];

    /// <summary>Returns the environment variables that every application of the run gets.</summary>
    public Dictionary<string, string> CreateEnvironment()
    {
        // Npgsql would otherwise ask the machine's Kerberos library for a ticket, which is not simulated.
        Dictionary<string, string> variables = new(StringComparer.Ordinal);
        if (Servers.Any(server => server.Options is PostgresOptions))
        {
            variables["PGGSSENCMODE"] = "Disable";
        }

        return variables;
    }

    public void Add(DotnetComponent application) => _applications.Add(application);

    public void Add(SqliteComponent database)
    {
        _databases.Add(database);
        if (database.Server is not null)
        {
            SqliteCalls.Interceptor = RunStatement;
        }
    }

    /// <summary>Returns the value of a reference in an application's settings, or null if it has none.</summary>
    /// <param name="name">The name between the braces.</param>
    /// <param name="node">The node on which the application starts.</param>
    /// <param name="app">The application's file.</param>
    public string? Resolve(string name, Node node, string app) =>
        _databases.Find(database => database.Name == name)?.Database.Open(app)
        ?? Brokers.Select(broker => broker.Resolve(name)).FirstOrDefault(value => value is not null)
        ?? Servers.Select(real => real.Resolve(name)).FirstOrDefault(value => value is not null)
        ?? (
            _applications.Find(other => other.Name == name) is { } server
                ? $"http://{server.HostName}:{server.Options.ListenPort}"
            : name == SettingReferences.Node ? node.Name
            : name == SettingReferences.Folder ? Folders.Of(node)
            : null
        );

    /// <summary>Starts an SQL statement, with a round trip if its database is on a node.</summary>
    private int RunStatement(SqliteStep step)
    {
        string connectionString = step.Command.Connection!.ConnectionString;
        return _databases.Find(one => one.Database.IsNamedIn(connectionString))?.Server is { } server
            ? new RemoteStatement(server, step).Run()
            : step.Run();
    }
}
