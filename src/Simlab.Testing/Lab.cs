using System.Diagnostics;

namespace Simlab.Testing;

/// <summary>The simulated system of one run of a test body.</summary>
/// <remarks>
/// Declare nodes, faults and the time limit before the first <c>await</c>, and in the same way for every seed. The
/// nodes start at time 0. The body starts at 1 s on the node <c>test</c>, which is never crashed or paused.
/// </remarks>
public sealed class Lab
{
    private readonly DelegateReference _body;
    private readonly Action<string, string> _send;
    private readonly ScenarioBuilder _scenario;
    private readonly HashSet<string> _histories = new(StringComparer.Ordinal);
    private readonly long _startTimestamp = Stopwatch.GetTimestamp();
    private bool _hasAwaited;

    internal Lab(DelegateReference body, Action<string, string> send)
    {
        (_body, _send, _scenario) = (body, send, new ScenarioBuilder(body));
        Faults = new Faults(this);
        send(BodyProtocol.Scenario, _scenario.ToYaml());
    }

    /// <summary>The fault schedule.</summary>
    public Faults Faults { get; }

    /// <summary>The simulated time since the start of the run.</summary>
    public TimeSpan Now => TimeSpan.FromSeconds(BodyProtocol.StartSeconds) + Elapsed;

    /// <summary>The simulated time at which the test fails if the body is still running. Default: 10 minutes.</summary>
    public TimeSpan TimeLimit
    {
        get => _scenario.TimeLimit;
        set =>
            Declare(scenario =>
                scenario.TimeLimit =
                    value > Now
                        ? value
                        : throw new SimulationException("TimeLimit must be above 1 s, when the body starts.")
            );
    }

    /// <summary>The date at which all clocks start, in whole seconds. Default: 2030-01-01 in UTC.</summary>
    public DateTimeOffset StartDate
    {
        get => _scenario.StartDate ?? new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);
        set => Declare(scenario => scenario.StartDate = value);
    }

    private TimeSpan Elapsed => Stopwatch.GetElapsedTime(_startTimestamp);

    /// <summary>Runs a built application, unmodified, on a dedicated node.</summary>
    /// <param name="name">The name of the application and its host. ASP.NET Core listens on port 8080.</param>
    /// <param name="assembly">
    /// The file name of a referenced project, such as <c>Shop.dll</c>, or a path relative to the test's output folder.
    /// </param>
    /// <returns>The application's settings.</returns>
    public App App(string name, string assembly) => Add(name, _scenario.Project.FindApplication(assembly));

    /// <summary>Runs a delegate as the <c>Main</c> method of a process on a dedicated node.</summary>
    /// <param name="name">The name of the process and its host. ASP.NET Core listens on port 8080.</param>
    /// <param name="main">
    /// The code, which must not capture variables. It starts with fresh static fields, also after each crash.
    /// </param>
    /// <returns>The process's settings.</returns>
    public App Node(string name, Func<Task> main)
    {
        var reference = DelegateReference.To(main, $"The node '{name}'", _body.Folder, _body.TestName);
        return Add(name, _scenario.Project.AssemblyPath).Env(DelegateReference.Variable, reference.Encode());
    }

    /// <summary>Adds an SQLite database that starts empty in each run and keeps its data through crashes.</summary>
    /// <param name="name">The name of the database.</param>
    /// <param name="node">
    /// The node to which each command makes a round trip, so that faults apply. With null, the database is embedded in
    /// the applications and answers instantly.
    /// </param>
    /// <returns>A placeholder that becomes the connection string in <see cref="Testing.App.Env"/>.</returns>
    public string Sqlite(string name, string? node = null)
    {
        Declare(scenario => scenario.AddDatabase(name, node));
        return $"{{{name}}}";
    }

    /// <summary>Runs the installed PostgreSQL server, with the empty database <c>app</c>. This needs Linux.</summary>
    /// <param name="name">The primary's host name. Several replicas run on NAME-1, NAME-2 and so on.</param>
    /// <param name="replicas">The number of servers, including the primary.</param>
    /// <param name="options">Further keys of <c>kind: postgres</c>, such as <c>synchronous_mode: true</c>.</param>
    /// <returns>The connection string for Npgsql, which the body can use too.</returns>
    public string Postgres(string name, int replicas = 1, string options = "")
    {
        Declare(scenario => scenario.AddServer(name, "postgres", replicas, options));
        return $"Host={name};Database=app;Username=app";
    }

    /// <summary>Runs the installed Redis or Valkey server. This needs Linux.</summary>
    /// <param name="name">The primary's host name. Several replicas run on NAME-1, NAME-2 and so on.</param>
    /// <param name="replicas">The number of servers, including the primary.</param>
    /// <param name="options">Further keys of <c>kind: redis</c>, such as <c>down-after: 5s</c>.</param>
    /// <returns>The connection string for StackExchange.Redis, which the body can use too.</returns>
    public string Redis(string name, int replicas = 1, string options = "")
    {
        Declare(scenario => scenario.AddServer(name, "redis", replicas, options));
        return $"{name}:6379";
    }

    /// <summary>Runs a simulated RabbitMQ broker on one node. It accepts any user and password.</summary>
    /// <param name="name">The name of the broker's node, which is also its host name.</param>
    /// <param name="options">Further keys of <c>kind: rabbitmq</c>, such as <c>consumer-timeout: 1m</c>.</param>
    /// <returns>The URI for RabbitMQ.Client or MassTransit, which the body can use too.</returns>
    public string RabbitMq(string name, string options = "")
    {
        Declare(scenario => scenario.AddServer(name, "rabbitmq", replicas: 1, options));
        return $"amqp://guest:guest@{name}:5672";
    }

    /// <summary>Starts a history of operations, which is checked when the body has returned.</summary>
    /// <param name="name">The name of the history in messages and file names.</param>
    /// <param name="model">The consistency model, such as <c>linearizable</c> or <c>counter</c>.</param>
    /// <returns>The history, in which the body records its operations.</returns>
    public History History(string name, string model = "linearizable")
    {
        if (!_histories.Add(ScenarioBuilder.CheckName(name)))
        {
            throw new SimulationException($"There are two histories named '{name}'. Rename one of them.");
        }

        _send(BodyProtocol.Model + name, model);
        return new History(this, line => _send(BodyProtocol.Event + name, line));
    }

    internal void EndDeclarations() => _hasAwaited = true;

    /// <summary>Changes the scenario, and sends it to the simulator.</summary>
    internal void Declare(Action<ScenarioBuilder> change)
    {
        if (_hasAwaited || Elapsed > TimeSpan.Zero)
        {
            throw new SimulationException(
                "The test body declares a node, a fault or a setting after it has waited. "
                    + "Move all declarations before the first await or blocking call."
            );
        }

        change(_scenario);
        _send(BodyProtocol.Scenario, _scenario.ToYaml());
    }

    private App Add(string name, string path)
    {
        var settings = new AppSettings(name, path);
        Declare(scenario => scenario.AddApplication(settings));
        return new App(this, settings);
    }
}
