namespace Simulation.Tests.Composition;

/// <summary>The resource that limits a callee's throughput.</summary>
internal enum Bottleneck
{
    Worker,
    Disk,
    Pages,
}

/// <summary>A component named <c>to</c> whose throughput is limited by one worker or by a disk.</summary>
/// <param name="Name">The name in test output.</param>
/// <param name="Bottleneck">The resource that limits the throughput.</param>
/// <param name="Options">The options, with <c>TIMEOUT</c> for each timeout. They may use a store <c>origin</c>.</param>
internal sealed record LoadCallee(string Name, Bottleneck Bottleneck, string Options)
{
    private const string Database = "kind: database, workers: 1";
    private const string Service = "kind: service, replicas: 1, calls: [origin]";

    /// <summary>The operations that the callee accepts.</summary>
    public PartOperations Accepts { get; init; } = PartOperations.All;

    /// <summary>The metric with the time that each job spent queued and in service, or null if there is none.</summary>
    public string? ResponseTime { get; init; }

    /// <summary>Whether the callee is a database with transactions.</summary>
    public bool IsTransactional =>
        Options.Contains("isolation", StringComparison.Ordinal)
        && !Options.Contains("isolation: off", StringComparison.Ordinal);

    /// <summary>Whether the callee's clients use the key-value protocol.</summary>
    public bool IsKeyValue => !IsTransactional && Accepts == PartOperations.All && Name != "event-store";

    /// <summary>The options of the store <c>origin</c>, or null if the callee uses none.</summary>
    public string? Origin =>
        Options.Contains("origin", StringComparison.Ordinal) ? "kind: kv-store, protocol: raft" : null;

    /// <summary>All callees.</summary>
    public static IReadOnlyList<LoadCallee> All { get; } =
    [
        new("service", Bottleneck.Worker, Service) { ResponseTime = "stay" },
        new("grpc-service", Bottleneck.Worker, Service + ", rpc: {streams: 1000}") { ResponseTime = "stay" },
        new(
            "cache",
            Bottleneck.Worker,
            "kind: cache, of: origin, nodes: 1, pattern: write-through, timeout: TIMEOUT, store-timeout: TIMEOUT"
        ),
        Shard("proxied-kv", "routing: proxy"),
        Shard("direct-kv", "routing: client"),
        Shard("patroni-kv", "product: patroni, isolation: off"),
        Shard("sql", "isolation: serializable"),
        Shard("sql-patroni", "isolation: read-committed, failover: patroni"),
        Table("btree-kv", "routing: proxy"),
        Table("btree-sql", "isolation: read-committed, failover: patroni"),
        Store("raft"),
        Store("chain", ", replication: {factor: 1}"),
        Store("primary-backup"),
        Store("quorum", ", quorum: {request-timeout: TIMEOUT}"),
        new("event-store", Bottleneck.Disk, "kind: event-store, replicas: 1, store-timeout: TIMEOUT"),
        Broker("topic", "flush: always"),
        Broker("quorum-queue", "mode: quorum-queue"),
        Broker("classic-queue", "mode: classic-queue"),
    ];

    private static LoadCallee Shard(string name, string options) =>
        new(name, Bottleneck.Worker, $"{Database}, {options}") { ResponseTime = "latency" };

    private static LoadCallee Table(string name, string options) =>
        new(
            name,
            Bottleneck.Pages,
            $"{Database}, {options}, storage: {{data: 1000GB, memory: 1MiB, indexes: 2}}"
        );

    private static LoadCallee Store(string protocol, string options = "") =>
        new(protocol, Bottleneck.Disk, $"kind: kv-store, protocol: {protocol}{options}");

    private static LoadCallee Broker(string name, string options) =>
        new(name, Bottleneck.Disk, $"kind: message-broker, {options}")
        {
            Accepts = PartOperations.OnlyWrites,
        };
}
