using Simulation.Catalogue;

namespace Simulation.Tests.Composition;

/// <summary>The operations that a part accepts.</summary>
internal enum PartOperations
{
    All,
    NoCompareAndSet,
    OnlyWrites,
}

/// <summary>A building block of generated architectures: one component, or a broker with its consumers.</summary>
/// <param name="Name">The name in test output.</param>
/// <param name="AddTo">Adds the part and the parts that it writes to. Returns the component that takes calls.</param>
internal sealed record ArchitecturePart(string Name, Func<ArchitectureBuilder, string> AddTo)
{
    private const string Topic =
        "kind: message-broker, partitions: 2, replicas: 3, min-in-sync: 2, flush: always";
    private const string Queue = "kind: message-broker, mode: quorum-queue";
    private const string Sql = "kind: database, isolation: serializable";
    private const string Patroni = "kind: database, isolation: read-committed, failover: patroni";
    private const string EventStore = "kind: event-store";

    /// <summary>The parts whose clients use the key-value protocol.</summary>
    private static readonly string[] Routable =
    [
        "raft",
        "chain",
        "primary-backup",
        "quorum",
        "sharded-kv",
        "lsm-kv",
        "class",
        "stateless-service",
        "service",
        "polly",
        "gateway",
        "cache",
    ];

    private static readonly string[] Policies =
    [
        "timeout: 800ms",
        "retry: {max: 2, backoff: 50ms, jitter: full}",
        "circuit-breaker: {window: 2s, min-calls: 4, open-for: 1s}",
        "hedge: {after: 500ms}",
        "bulkhead: {limit: 10, queue: 10}",
        "rate-limit: {rate: 100/s, burst: 100}",
        "fallback: {answer: last-known}",
    ];

    /// <summary>Whether the part can lose an acknowledged write after a crash or partition, by design.</summary>
    public bool IsLossy { get; init; }

    /// <summary>The operations that the part accepts.</summary>
    public PartOperations Accepts { get; init; } = PartOperations.All;

    /// <summary>Returns whether the part can write to another.</summary>
    public Func<ArchitecturePart, bool> CanUse { get; init; } = _ => true;

    /// <summary>The parts that write to no other part.</summary>
    public static IReadOnlyList<ArchitecturePart> Sinks { get; } =
    [
        Sink("raft", "kind: kv-store, protocol: raft"),
        Sink("chain", "kind: kv-store, protocol: chain"),
        Sink("primary-backup", "kind: kv-store, protocol: primary-backup") with
        {
            IsLossy = true,
        },
        Sink("quorum", "kind: kv-store, protocol: quorum") with
        {
            IsLossy = true,
        },
        Sink("sharded-kv", "kind: database, shards: 2, replication: {factor: 3}"),
        Sink("sql", Sql),
        Sink("sharded-sql", "kind: database, isolation: snapshot-isolation, shards: 2"),
        Sink("sql-patroni", Patroni) with
        {
            IsLossy = true,
        },
        Sink("btree-sql", Sql + ", storage: {data: 10GB, memory: 1GiB, indexes: 2}"),
        Sink(
            "lsm-kv",
            "kind: database, shards: 2, replication: {factor: 3}, storage: {engine: lsm, data: 10GB, memory: 1GiB}"
        ),
        Sink("event-store", EventStore),
        Sink("topic", Topic) with
        {
            Accepts = PartOperations.OnlyWrites,
        },
        Sink("quorum-queue", Queue) with
        {
            Accepts = PartOperations.OnlyWrites,
        },
        Sink("classic-queue", "kind: message-broker, mode: classic-queue") with
        {
            Accepts = PartOperations.OnlyWrites,
        },
        new("stateless-service", builder => builder.AddStatelessService()),
    ];

    /// <summary>The parts that write to at least one other part.</summary>
    public static IReadOnlyList<ArchitecturePart> Callers { get; } =
    [
        new("service", builder => builder.Add("service", $"kind: service, calls: [{builder.AddTarget()}]")),
        new("polly", AddServiceWithPolicy),
        new("gateway", AddGateway),
        new("router", AddRouter) { CanUse = target => Routable.Contains(target.Name) },
        new("cache", builder =>
            AddCache(builder, builder.Pick("cache-aside", "read-through", "write-through"))
        )
        {
            CanUse = target => target.Accepts != PartOperations.OnlyWrites,
        },
        new("write-behind", builder => AddCache(builder, "write-behind"))
        {
            IsLossy = true,
            Accepts = PartOperations.NoCompareAndSet,
            CanUse = target => target.Accepts != PartOperations.OnlyWrites,
        },
        Derived("outbox", "outbox", Sql),
        Derived("patroni-outbox", "outbox", Patroni) with
        {
            IsLossy = true,
        },
        Derived("cdc", "change-data-capture", Sql + ", change-log: 10000"),
        Derived("projection", "events", EventStore),
        Derived("dual-writes", "dual-writes", Sql) with
        {
            IsLossy = true,
        },
        new("saga", AddSaga)
        {
            Accepts = PartOperations.OnlyWrites,
            CanUse = target => target.Accepts != PartOperations.NoCompareAndSet,
        },
        new("choreography", AddChoreography)
        {
            Accepts = PartOperations.OnlyWrites,
            CanUse = target => target.Name is "sql" or "sharded-sql" or "sql-patroni",
        },
        new("pipeline", AddTopicWithPipeline)
        {
            Accepts = PartOperations.OnlyWrites,
            CanUse = target => Routable.Contains(target.Name),
        },
        new("topic-consumers", AddTopicWithConsumers) { Accepts = PartOperations.OnlyWrites },
        new("queue-consumers", AddQueueWithConsumers) { Accepts = PartOperations.OnlyWrites },
    ];

    /// <summary>All parts.</summary>
    public static IReadOnlyList<ArchitecturePart> All { get; } = [.. Sinks, .. Callers];

    /// <summary>Every database product of the catalogue, with its default settings.</summary>
    public static IReadOnlyList<ArchitecturePart> Products { get; } =
    [
        .. LabCatalog
            .Kinds.Models.Select(product => product.Name)
            .Distinct(StringComparer.Ordinal)
            .Select(name => Sink(name, $"product: {name}") with { IsLossy = true }),
    ];

    /// <summary>A script's class. It is not among the sinks, because it needs a script.</summary>
    public static ArchitecturePart Class { get; } = Sink("class", "kind: actors, run: Single, replicas: 1");

    /// <summary>A key router, which only another component can call.</summary>
    public static ArchitecturePart KeyRouter { get; } = new("key-router", builder => builder.AddKeyRouter());

    /// <summary>The callers that only architectures with preloaded keys use.</summary>
    public static IReadOnlyList<ArchitecturePart> TenantCallers { get; } =
    [
        new("routing-service", builder =>
            builder.Add("service", $"kind: service, calls: [{builder.AddKeyRouter()}]")
        )
        {
            CanUse = IsReadableStore,
        },
        new("pooled-service", AddServiceWithPool),
        new("cache-aside-service", AddServiceWithLookup)
        {
            CanUse = target => target.Name == "key-router" || IsReadableStore(target),
        },
    ];

    private static bool IsReadableStore(ArchitecturePart part) =>
        part.Name is "cache" or "write-behind" or "outbox" or "class"
        || (Sinks.Contains(part) && part is { Accepts: PartOperations.All, Name: not "stateless-service" });

    private static string AddServiceWithPool(ArchitectureBuilder builder)
    {
        string target = builder.AddTarget();
        string calls = builder.Pick(
            $"calls: [{target}]",
            $"endpoints: {{main: {{steps: [{{hold: {target}, call: {target}}}]}}}}"
        );
        string options = $"kind: service, pools: {{{target}: {{size: 4, timeout: 2s}}}}, {calls}";
        return builder.Chance(25)
            ? builder.Add("polly", $"{options}, policy: {{{builder.Pick(Policies)}}}")
            : builder.Add("service", options);
    }

    private static string AddServiceWithLookup(ArchitectureBuilder builder)
    {
        string store = builder.AddTarget();
        string cache = builder.Add(
            "cache",
            $"kind: cache, of: {store}, warm: {builder.Pick("true", "false")}"
        );
        return builder.Add(
            "service",
            $"kind: service, endpoints: {{main: {{steps: [{{call: {cache}, on-miss: [{{call: {store}}}]}}]}}}}"
        );
    }

    private static ArchitecturePart Sink(string name, string options) =>
        new(name, builder => builder.Add(name, options));

    private static ArchitecturePart Derived(string name, string by, string source) =>
        new(name, builder => AddDerived(builder, by, source)) { Accepts = PartOperations.NoCompareAndSet };

    private static string AddServiceWithPolicy(ArchitectureBuilder builder)
    {
        string first = builder.Pick(Policies);
        string policy = string.Join(", ", Policies.Where(one => one == first || builder.Chance(30)));
        return builder.Add("polly", $"kind: service, calls: [{builder.AddTarget()}], policy: {{{policy}}}");
    }

    private static string AddRouter(ArchitectureBuilder builder)
    {
        string target = builder.AddTarget();
        return builder.Add(
            "router",
            $"kind: traffic-router, target: {target}, order: [{builder.NodesOf(target)}], "
                + $"strategy: {builder.Pick("failover", "latency")}, "
                + $"{builder.Pick("dns-ttl: 2s", "mode: anycast, convergence: 1s")}, "
                + "health: {every: 2s, timeout: 1s}"
        );
    }

    private static string AddGateway(ArchitectureBuilder builder)
    {
        string routes = $"{{to: {builder.AddTarget()}}}";
        if (builder.Chance(25))
        {
            routes = $"{{keys: k1, to: {builder.AddTarget()}}}, {routes}";
        }

        return builder.Add("gateway", $"kind: gateway, routes: [{routes}]");
    }

    private static string AddCache(ArchitectureBuilder builder, string pattern) =>
        builder.Add("cache", $"kind: cache, pattern: {pattern}, of: {builder.AddTarget()}");

    private static string AddDerived(ArchitectureBuilder builder, string by, string source) =>
        builder.Add(
            "derived",
            $"kind: derived-store, by: {by}, reads: source, source: {builder.Add("source", source)}, "
                + $"sink: {builder.AddExclusiveTarget()}"
        );

    private static string AddSaga(ArchitectureBuilder builder) =>
        builder.Add(
            "saga",
            "kind: saga, attempt-timeout: 2s, retry: {backoff: 500ms}, "
                + $"steps: [{{call: {builder.AddTarget()}, undo: true}}, {{call: {builder.AddTarget()}}}]"
        );

    private static string AddChoreography(ArchitectureBuilder builder)
    {
        string first = builder.AddTarget();
        string second = builder.Chance(50) ? first : builder.Add("sql", Sql);
        return builder.Add(
            "choreography",
            $"kind: saga, by: choreography, through: {builder.Add("topic", Topic)}, attempt-timeout: 2s, "
                + $"retry: {{backoff: 500ms}}, steps: [{{call: {first}, undo: true}}, {{call: {second}}}]"
        );
    }

    private static string AddTopicWithPipeline(ArchitectureBuilder builder)
    {
        string topic = builder.Add("topic", Topic);
        string checkpoints = builder.Add("checkpoints", "kind: kv-store, protocol: raft");
        builder.Add(
            "pipeline",
            $"kind: pipeline, of: {topic}, into: {builder.AddTarget()}, parallel: 2, window: off, "
                + $"watermark: {{every: 1s}}, sink: {builder.Pick("transactional", "idempotent")}, "
                + $"checkpoint: {{into: {checkpoints}, every: 3s, timeout: 5s}}, "
                + "restart: \"exponential(500ms, max=5s)\""
        );
        return topic;
    }

    private static string AddTopicWithConsumers(ArchitectureBuilder builder)
    {
        string topic = builder.Add("topic", Topic);
        do
        {
            string commit = builder.Pick("auto", "after", "after", "transaction");
            string assign = builder.Pick("range", "cooperative-sticky", "server");
            AddConsumers(
                builder,
                topic,
                $"commit: {commit}, assign: {assign}, start: earliest, isolation: read-committed, "
                    + "session: 6s, heartbeat: 1s, poll-interval-max: 20s"
            );
        } while (builder.Chance(20));

        return topic;
    }

    private static string AddQueueWithConsumers(ArchitectureBuilder builder)
    {
        bool hasDeadLetters = builder.Chance(25);
        string deadLetters = hasDeadLetters
            ? $", dead-letter: {builder.Add("dlq", Queue)}, dead-letter-strategy: at-least-once, "
                + "overflow: reject-publish"
            : ", delivery-limit: -1";
        string queue = builder.Add("queue", Queue + deadLetters);
        do
        {
            AddConsumers(
                builder,
                queue,
                hasDeadLetters ? "prefetch: 5, poison: 20%, on-poison: dead-letter" : "prefetch: 5"
            );
        } while (builder.Chance(20));

        return queue;
    }

    private static void AddConsumers(ArchitectureBuilder builder, string broker, string options) =>
        builder.Add(
            "consumers",
            $"kind: consumers, of: {broker}, members: {builder.Pick("1", "2")}, {options}, "
                + $"once: {builder.Pick("true", "false")}, into: {builder.AddTarget()}"
        );
}
