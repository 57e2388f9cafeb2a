using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Routing;

/// <summary>
/// The state shared by one router's name servers and clients, including server addresses, active faults and
/// metrics.
/// </summary>
internal sealed class NameService
{
    private readonly World _world;
    private readonly CountSeries _moveCount;
    private readonly LevelSeries _disagreement;
    private readonly SortedDictionary<string, CountSeries> _answersByEndpoint = new(StringComparer.Ordinal);
    private readonly SampleSeries _clientMoveDelays;
    private readonly SortedDictionary<int, string> _endpointByServer = [];
    private readonly SortedDictionary<int, (ProcessRef Client, int Number, int Server)> _subscribers = [];

    public NameService(World world, string name, TrafficRouterOptions options)
    {
        Options = options;
        _world = world;
        _moveCount = world.Metrics.Counts(name, "moves");
        _disagreement = world.Metrics.Levels(name, "disagreement");
        _clientMoveDelays = world.Metrics.Samples(name, "client-moved");
        _disagreement.Set(0);
        foreach (string endpoint in options.Order)
        {
            _answersByEndpoint[endpoint] = world.Metrics.Counts(name, "answers", ("endpoint", endpoint));
        }

        world.Install(PartName(name), this);
    }

    /// <summary>Whether the target accepts the read that a deep health check sends.</summary>
    public required bool TargetServesReads { get; init; }

    /// <summary>The router's options.</summary>
    public TrafficRouterOptions Options { get; }

    /// <summary>The true simulated time, for metrics.</summary>
    public SimTime Now => _world.Loop.Now;

    /// <summary>The name servers.</summary>
    public IReadOnlyList<ProcessRef> Servers { get; set; } = [];

    /// <summary>The number of active faults that stop the servers from answering.</summary>
    public int OutageCount { get; set; }

    /// <summary>The TTL of each active stale-answer fault. A null entry keeps the original TTL.</summary>
    public List<SimDuration?> StaleAnswerTtls { get; } = [];

    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.Count("answers", MetricUnit.Count, "Answers sent by name servers.", "endpoint"),
        ComponentMetric.Count("checks", MetricUnit.Count, "Health checks sent."),
        ComponentMetric.Count("failed-checks", MetricUnit.Count, "Health checks that failed or timed out."),
        ComponentMetric.Count("health-changes", MetricUnit.Count, "Times that an endpoint's health changed."),
        ComponentMetric.Count("moves", MetricUnit.Count, "Times that a name server moved traffic."),
        ComponentMetric.Level(
            "disagreement",
            MetricUnit.Count,
            "The number of name servers whose active endpoint differs from the first server's."
        ),
        ComponentMetric.Samples(
            "client-moved",
            MetricUnit.Duration,
            "The time from a name server's routing change until an affected client learns of it."
        ),
    ];

    /// <summary>Returns a router's name service, or null if there is none.</summary>
    public static NameService? FindByName(World world, string name) =>
        world.Installed<NameService>(PartName(name));

    /// <summary>Returns a name server's anycast clients. The list survives restarts of the server.</summary>
    public IEnumerable<(ProcessRef Client, int Number)> SubscribersOf(int server) =>
        _subscribers
            .Values.Where(follower => follower.Server == server)
            .Select(follower => (follower.Client, follower.Number));

    /// <summary>Registers an anycast client with a name server.</summary>
    public void Subscribe(ProcessRef client, int number, int server) =>
        _subscribers[client.Index] = (client, number, server);

    /// <summary>Records that a name server moved traffic.</summary>
    public void RecordMove(int server, string endpoint)
    {
        _moveCount.Add();
        RecordActiveEndpoint(server, endpoint);
    }

    /// <summary>Records a name server's active endpoint and updates the disagreement metric.</summary>
    public void RecordActiveEndpoint(int server, string endpoint)
    {
        _endpointByServer[server] = endpoint;
        string first = ActiveEndpointOf(0);
        int others = 0;
        for (int index = 0; index < Servers.Count; index++)
        {
            others += ActiveEndpointOf(index) == first ? 0 : 1;
        }

        _disagreement.Set(others);
    }

    /// <summary>Records that a client learned of its new endpoint.</summary>
    /// <param name="delay">The time since the name server's change.</param>
    public void RecordClientMoved(SimDuration delay) => _clientMoveDelays.Record(delay);

    /// <summary>Counts an answer.</summary>
    public void CountAnswer(string endpoint) => _answersByEndpoint[endpoint].Add();

    private static string PartName(string name) => "names " + name;

    private string ActiveEndpointOf(int server) =>
        _endpointByServer.GetValueOrDefault(server, Options.Order[0]);
}
