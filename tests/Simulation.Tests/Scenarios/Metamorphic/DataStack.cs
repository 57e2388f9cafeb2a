using Simulation.Kernel.Randomness;

namespace Simulation.Tests.Scenarios.Metamorphic;

/// <summary>
/// A generated design: an optional router, service and cache in front of a database with three copies. The servers run
/// in identical sites, which are three zones of one cloud, or one region in each of two or three clouds.
/// </summary>
internal sealed record DataStack
{
    private static readonly string[] Routings = ["proxy", "any-node", "client"];
    private static readonly string[] CachePatterns = ["cache-aside", "read-through", "write-through"];

    public required int Seed { get; init; }

    public required StorageEngine Engine { get; init; }

    public required int Clouds { get; init; }

    public required int NodesPerSite { get; init; }

    /// <summary>The number of shards of a <c>database</c>, or 0 for a <c>kv-store</c>.</summary>
    public required int Shards { get; init; }

    public required string Routing { get; init; }

    /// <summary>The pattern of the cache; null for no cache.</summary>
    public required string? CachePattern { get; init; }

    public required int CacheCopies { get; init; }

    public required bool HasService { get; init; }

    public required bool HasRouter { get; init; }

    /// <summary>Whether the scenario lists the sites in reverse order and under other names.</summary>
    public bool IsRenamed { get; init; }

    /// <summary>Whether clients run in every site, rather than in a region that is equally far from all.</summary>
    public bool HasLocalClients { get; init; }

    public int StartSecond { get; init; }

    /// <summary>The number of keys; by default so many that they rarely repeat.</summary>
    public int Keys { get; init; } = 100_000;

    public int SiteCount => Clouds == 2 ? 2 : 3;

    /// <summary>Whether all sites play the same part. Of two clouds, one holds two of the three copies.</summary>
    public bool IsSymmetric => Clouds != 2 || Engine.IsLeaderless;

    /// <summary>
    /// The second by which a stack has recovered from a fault at 10 s, including one split vote, health checks and
    /// DNS.
    /// </summary>
    public int RecoveredSecond => 20 + Engine.FailoverSeconds + Math.Min(Engine.FailoverSeconds, 60);

    public int DurationSeconds => RecoveredSecond + Math.Max(20, Engine.FailoverSeconds / 2);

    /// <summary>Generates a stack. Consecutive seeds go through every engine and routing mode.</summary>
    public static DataStack Generate(int seed)
    {
        RandomStream random = new RandomStream((ulong)seed).Split("stack");
        StorageEngine engine = StorageEngine.All[seed % StorageEngine.All.Count];
        int clouds = 1 + random.NextBelow(3);
        bool isSharded = random.NextBelow(4) > 0 || engine.IsTransactional;
        string pattern = CachePatterns[random.NextBelow(CachePatterns.Length)];
        return new DataStack
        {
            Seed = seed,
            Engine = engine,
            Clouds = engine.IsRegional ? 1 : clouds,
            NodesPerSite = 2 + random.NextBelow(2),
            Shards = isSharded ? 1 + random.NextBelow(4) : 0,
            Routing = Routings[seed % Routings.Length],
            CachePattern = random.NextBelow(2) == 0 && !engine.IsTransactional ? pattern : null,
            CacheCopies = pattern == "cache-aside" ? 1 + random.NextBelow(2) : 1,
            HasService = random.NextBelow(2) == 0 && !engine.IsTransactional,
            HasRouter = random.NextBelow(3) == 0 && !engine.IsTransactional,
        };
    }

    /// <summary>Returns the name of a site's zone or region.</summary>
    public string Site(int site) => IsRenamed ? $"{(char)('z' - site)}-side" : $"site{site}";

    /// <summary>Returns the names of a site's nodes.</summary>
    public IEnumerable<string> NodesOf(int site) =>
        Enumerable
            .Range(0, NodesPerSite)
            .Select(node => IsRenamed ? $"host{9 - node}{9 - site}" : $"n{site}{node}");

    /// <summary>Returns a fault that takes a site down permanently.</summary>
    public string Outage(int site, int second = 10) =>
        Clouds == 1
            ? $"{{id: out{site}, at: {second}s, inject: zone-outage, zone: {Site(site)}}}"
            : $"{{id: out{site}, at: {second}s, inject: cloud-outage, cloud: {Site(site)}-cloud}}";

    /// <summary>
    /// Returns the scenario, with about 1,500 operations. An expectation makes the run measure the RPO.
    /// </summary>
    public string ToYaml(params string[] faults)
    {
        string clients = HasLocalClients
            ? string.Join(", ", Regions().Select(region => $"{region}: 6"))
            : "net: 12";
        return $$$"""
            scenario: v1
            name: stack
            seed: {{{Seed}}}
            duration: {{{DurationSeconds}}}s
            topology:
              regions: { {{{Topology()}}}, net: {} }
              links: [{{{Links()}}}]
            components:
              {{{string.Join("\n  ", Components())}}}
            workload:
              - name: users
                kind: {{{(Engine.IsTransactional ? "rw-register" : "register")}}}
                clients: { {{{clients}}} }
                target: {{{(HasRouter ? "edge" : BehindRouter)}}}
                starts: {{{StartSecond}}}s
                rate: {{{Math.Max(1, 1500 / DurationSeconds)}}}/s
                keys: {count: {{{Keys}}}}
                timeout: 3s
            faults: [{{{string.Join(", ", faults)}}}]
            expect: [{{{(faults.Length > 0 ? "{that: rpo == 0s}" : "")}}}]
            """;
    }

    private string BehindService => CachePattern is null ? "db" : "cache";

    private string BehindRouter => HasService ? "api" : BehindService;

    private int[] Sites() =>
        IsRenamed ? [.. Enumerable.Range(0, SiteCount).Reverse()] : [.. Enumerable.Range(0, SiteCount)];

    private string[] Regions() => Clouds == 1 ? ["home"] : [.. Sites().Select(Site)];

    private string Topology()
    {
        if (Clouds > 1)
        {
            return string.Join(
                ", ",
                Sites()
                    .Select(site =>
                        $"{Site(site)}: {{cloud: {Site(site)}-cloud, nodes: [{string.Join(", ", NodesOf(site))}]}}"
                    )
            );
        }

        // A region deals its nodes out to its zones in turn.
        IEnumerable<string> nodes = Enumerable
            .Range(0, NodesPerSite)
            .SelectMany(node => Sites().Select(site => NodesOf(site).ElementAt(node)));
        return $"home: {{zones: [{string.Join(", ", Sites().Select(Site))}], nodes: [{string.Join(", ", nodes)}]}}";
    }

    private string Links()
    {
        string[] regions = [.. Regions(), "net"];
        return string.Join(
            ", ",
            regions.SelectMany(
                (one, index) =>
                    regions.Skip(index + 1).Select(other => $"{{between: [{one}, {other}], latency: 10ms}}")
            )
        );
    }

    private IEnumerable<string> Components()
    {
        string selected = $"{Engine.Key}: {Engine.Value}";
        yield return Engine.Key switch
        {
            "isolation" =>
                $"db: {{kind: database, shards: {Shards}, {selected}, replication: {{factor: 3}}}}",
            _ when Shards == 0 =>
                $"db: {{kind: kv-store, {selected}, replication: {{factor: {Engine.Copies}}}}}",
            "failover" =>
                $"db: {{kind: database, shards: {Shards}, isolation: off, routing: {Routing}, {selected}, replication: {{factor: {Engine.Copies}}}}}",
            _ =>
                $"db: {{kind: database, shards: {Shards}, routing: {Routing}, replication: {{factor: 3, {selected}}}}}",
        };

        if (CachePattern is not null)
        {
            yield return $"cache: {{kind: cache, of: db, pattern: {CachePattern}, replicas: {CacheCopies}, timeout: 100ms}}";
        }

        if (HasService)
        {
            yield return $"api: {{kind: service, calls: [{BehindService}], workers: 50, call-timeout: 2s}}";
        }

        if (HasRouter)
        {
            yield return $"edge: {{kind: traffic-router, target: {BehindRouter}, strategy: latency, dns-ttl: 2s, "
                + $"order: [{string.Join(", ", Sites().Select(Site))}], health: {{every: 1s, timeout: 800ms}}}}";
        }
    }
}
