namespace Simulation.Tests.Composition.Laws;

/// <summary>A component named <c>to</c> whose own timeouts outlast a slow request.</summary>
/// <param name="Name">The name in test output.</param>
/// <param name="Options">The options. They may use the stores <c>origin</c> and <c>copy</c>.</param>
internal sealed record AttemptCallee(string Name, string Options)
{
    private const string Raft = "kind: kv-store, protocol: raft";
    private const string Service =
        "kind: service, replicas: 1, workers: 100, calls: [origin], call-timeout: 8s";
    private const string Cache = "kind: cache, of: origin, nodes: 1, timeout: 8s, store-timeout: 8s";
    private const string Slow = ", workers: 100, service-time: 1500ms";

    /// <summary>The options of the store <c>origin</c>, or null if the callee uses none.</summary>
    public string? Origin { get; init; }

    /// <summary>The options of the store <c>copy</c>, or null if the callee uses none.</summary>
    public string? Copy { get; init; }

    /// <summary>The options with which each request takes 1.5 s of work, or null if there are none.</summary>
    public string? SlowWork { get; init; }

    /// <summary>Whether the callee acknowledges a write only after a sync.</summary>
    public bool WaitsForDisk { get; init; }

    public bool IsTransactional { get; init; }

    public bool IsBroker { get; init; }

    /// <summary>
    /// Whether <c>slow-service</c> delays every request. It spares the application of a cache or derived store.
    /// </summary>
    public bool CanBeSlowed { get; init; } = true;

    /// <summary>All callees.</summary>
    public static IReadOnlyList<AttemptCallee> All { get; } =
    [
        new("service", Service) { Origin = Raft, SlowWork = Service + ", service-time: 1500ms" },
        new("grpc-service", Service + ", rpc: {}")
        {
            Origin = Raft,
            SlowWork = Service + ", rpc: {}, service-time: 1500ms",
        },
        new("gateway", "kind: gateway, routes: [{to: origin}], timeout: 8s") { Origin = Raft },
        new("cache-aside", Cache) { Origin = Raft, CanBeSlowed = false },
        new("write-through", Cache + ", pattern: write-through") { Origin = Raft },
        new("cache-of-sql", Cache)
        {
            Origin = "kind: database, isolation: serializable",
            CanBeSlowed = false,
        },
        new(
            "derived",
            "kind: derived-store, by: outbox, source: origin, sink: copy, reads: source, store-timeout: 8s"
        )
        {
            Origin = "kind: database, isolation: serializable",
            Copy = Raft,
            CanBeSlowed = false,
        },
        Store("raft") with
        {
            WaitsForDisk = true,
        },
        Store("chain") with
        {
            WaitsForDisk = true,
        },
        Store("primary-backup"),
        Store("quorum", ", quorum: {request-timeout: 8s}") with
        {
            WaitsForDisk = true,
        },
        Store("multi-leader"),
        Store("lazy-replication"),
        Store("bayou"),
        Store("craq") with
        {
            WaitsForDisk = true,
        },
        new("etcd", "product: etcd") { WaitsForDisk = true },
        new("mongodb", "product: mongodb") { WaitsForDisk = true },
        new("redis-cluster", "product: redis-cluster, shards: 3, replication: {factor: 1}"),
        new("cassandra", "product: cassandra"),
        Database("proxied-kv", "shards: 2, routing: proxy"),
        Database("direct-kv", "shards: 2, routing: client"),
        Database("patroni-kv", "product: patroni, isolation: off"),
        Database("sql", "isolation: serializable") with
        {
            IsTransactional = true,
        },
        Database("sql-patroni", "isolation: read-committed, failover: patroni") with
        {
            IsTransactional = true,
        },
        new("event-store", "kind: event-store, replicas: 1, store-timeout: 8s"),
        new("topic", "kind: message-broker") { IsBroker = true },
        new("quorum-queue", "kind: message-broker, mode: quorum-queue") { IsBroker = true },
    ];

    private static AttemptCallee Store(string protocol, string options = "") =>
        new(protocol, $"kind: kv-store, protocol: {protocol}{options}");

    private static AttemptCallee Database(string name, string options) =>
        new(name, $"kind: database, {options}")
        {
            SlowWork = $"kind: database, {options}{Slow}",
            WaitsForDisk = true,
        };
}
