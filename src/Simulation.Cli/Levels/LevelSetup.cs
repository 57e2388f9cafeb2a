using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Levels;

/// <summary>One level on one topology. Builds the scenario that all its measurements start from.</summary>
internal sealed record LevelSetup(LevelTopology Topology, Level Level)
{
    /// <summary>The second at which the clients start. Leaders have been elected by then.</summary>
    public const int StartSecond = 9;

    /// <summary>The second at which measurement starts.</summary>
    public const int WarmupSeconds = StartSecond + 1;

    private const int ClientsPerNode = 4;

    /// <summary>The number of replicas of each key.</summary>
    public int Replicas { get; init; } =
        Level.HasGroupPerRegion && Topology.RegionCount > 1
            ? LevelTopology.ReplicasMin * Topology.RegionCount
            : Topology.Replicas;

    public int ReadPercent { get; init; } = 95;

    /// <summary>The number of shards. Each adds as many nodes as it has replicas.</summary>
    public int Shards { get; init; } = 1;

    /// <summary>Whether the last replica is down throughout. Its node then has no clients.</summary>
    public bool HasReplicaDown { get; init; }

    /// <summary>The workload of a scaling measurement, or null for the level's own workload.</summary>
    public KeyPattern? Pattern { get; init; }

    /// <summary>Whether the level's own workload runs on all replicas.</summary>
    public bool IsHealthyLevel => !HasReplicaDown && Pattern is null;

    /// <summary>The name of the node that is down, or null.</summary>
    public string? LostNode => HasReplicaDown ? NodeName(Replicas - 1) : null;

    /// <summary>Whether the replicas, the reads and the shards have their default values.</summary>
    public bool IsUsual => this == new LevelSetup(Topology, Level);

    /// <summary>Returns the name of a node. Consecutive nodes are in different sites.</summary>
    public static string NodeName(int index) => $"replica-{index + 1}";

    /// <summary>Returns a scenario without faults, in which each node has the same number of clients.</summary>
    /// <param name="rate">Operations per second.</param>
    /// <param name="seconds">The measured time.</param>
    public ScenarioDocument CreateScenario(int rate, int seconds)
    {
        string kind = Level.IsIsolation ? "kind: list-append, max-txn-length: 3" : "kind: register";
        ScenarioDocument scenario = ScenarioDocument
            .Parse(
                $$"""
                scenario: v1
                name: levels
                duration: {{WarmupSeconds + seconds}}s
                warmup: {{WarmupSeconds}}s
                components:
                  store: { {{StoreKeys()}} }
                workload:
                  - { name: load, target: store, starts: {{StartSecond}}s, rate: {{rate}}/s, timeout: 3s,
                      clients: {{ClientsIn(Topology.Hosts.Where(site => ClientsAt(site) > 0), ClientsAt)}},
                      keys: {count: {{1000 * Shards}} }, mix: {read: {{ReadPercent}}%, write: {{100
                    - ReadPercent}}%},
                      {{kind}}, {{Requests}} }
                """
            )
            .With("topology", Topology.Yaml);
        return Topology.Hosts.Aggregate(scenario, (placed, site) =>
            placed.With($"topology.regions.{site.Name}.nodes", $"[{string.Join(", ", NodesAt(site))}]")
        );
    }

    /// <summary>Returns the value of a workload's <c>clients</c>.</summary>
    public static string ClientsIn(IEnumerable<Site> sites, Func<Site, int> count) =>
        $"{{{string.Join(", ", sites.Select(site => $"{ScenarioDocument.Quote(site.Name)}: {count(site)}"))}}}";

    /// <summary>A single region's zones are simulated as regions, but its local majority spans them.</summary>
    private string? Requests =>
        Topology.RegionCount == 1
            ? Level.Requests?.Replace("local-", "", StringComparison.Ordinal)
            : Level.Requests;

    private int ClientsAt(Site site) => ClientsPerNode * NodesAt(site).Count(node => node != LostNode);

    private IEnumerable<string> NodesAt(Site site) =>
        Enumerable
            .Range(0, Replicas * Shards)
            .Where(index => Topology.Hosts[index % Replicas % Topology.Hosts.Count] == site)
            .Select(NodeName);

    private string StoreKeys()
    {
        if (Level.IsQuorum)
        {
            string copies =
                Level.HasGroupPerRegion && Topology.RegionCount > 1
                    ? $"copies-per-region: {LevelTopology.ReplicasMin}"
                    : $"copies: {Replicas}";
            return $"kind: kv-store, {Level.Store}, quorum: {{{copies}, asks: nearest, versions: last-writer-wins}}";
        }

        string database = $"kind: database, shards: {Shards}";
        string store =
            Level.IsIsolation ? $"{database}, {Level.Store}, replication: {{factor: {Replicas}}}"
            : Shards > 1 ? $"{database}, routing: client, replication: {{factor: {Replicas}, {Level.Store}}}"
            : $"kind: kv-store, {Level.Store}";

        // etcd's timers. The default election timeout is shorter than a round trip between continents.
        const string Timers = "heartbeat-interval: 100ms, election-timeout-min: 1s, election-timeout-max: 2s";
        return store + (Level.UsesRaft ? $", raft: {{{Timers}}}" : "");
    }
}
