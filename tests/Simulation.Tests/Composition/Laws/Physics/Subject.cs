using Simulation.Catalogue;
using Simulation.Stores;
using Simulation.Stores.Products;

namespace Simulation.Tests.Composition.Laws.Physics;

/// <summary>A store or broker named <c>db</c>, which its clients reach directly or through a front.</summary>
/// <param name="Name">The name in test output and in the table of exceptions.</param>
/// <param name="Options">The store's entries, each as <c>key: value</c>.</param>
internal sealed record Subject(string Name, params string[] Options)
{
    private const string Serializable = "isolation: serializable";
    private const string Storage = "storage: {data: 1MiB, memory: 8MiB}";
    private const string Five = "replication: {factor: 5}";
    private const string Service = "workers: 100, call-timeout: 10s";
    private const string AddShard = "at: 3s, inject: add-shard, component: db";

    private static readonly string[] Messages = ["kind: messages"];
    private static readonly string[] Transfers = ["kind: list-append", "min-txn-length: 3", "mix: null"];

    /// <summary>The generic replication protocols.</summary>
    public static Subject[] Protocols { get; } =
    [
        .. StoreProtocol.All.Select(one => new Subject(one.Name, "kind: kv-store", $"protocol: {one.Name}")
        {
            Protocol = one.Name,
        }),
    ];

    public static Subject[] All { get; } =
    [
        .. Protocols,
        .. StoreModels.All().Select(model => Product(model.Name)),
        .. Levels(),
        .. Brokers(),
        .. Shapes(),
        .. Fronts(),
    ];

    /// <summary>The workload's entries that replace those of a workload of writes.</summary>
    public string[] Load { get; private init; } = [];

    /// <summary>The faults that are part of the subject, such as a resharding.</summary>
    public string[] Faults { get; private init; } = [];

    /// <summary>The components between the clients and the store, or null. PLACE is where they run.</summary>
    public string? Front { get; private init; }

    /// <summary>The component that the clients call.</summary>
    public string Target { get; private init; } = "db";

    /// <summary>The number of members that the options ask for, if that is more than three.</summary>
    public int Members { get; private init; } = 3;

    /// <summary>The number of replicas that a read contacts, or null if that is not the subject's point.</summary>
    public int? ReplicasPerRead { get; private init; }

    /// <summary>Whether the store refuses to run in one region.</summary>
    public bool NeedsRegions { get; private init; }

    /// <summary>Whether the product has a quota instead of a CPU, and so refuses <c>cpu</c>.</summary>
    public bool RefusesCpu { get; private init; }

    /// <summary>Whether the subject accepts <c>kind: database</c>, and so has limits on its requests.</summary>
    public bool IsDatabase { get; private init; } = true;

    /// <summary>Whether the clients are producers, which resend their messages.</summary>
    public bool HasProducers => Load.Contains(Messages[0]);

    /// <summary>Whether a request is a transaction over several keys, whose values have no size.</summary>
    public bool HasTransactions => Load == Transfers;

    /// <summary>Whether the clients can read keys.</summary>
    public bool HasReads => IsDatabase && !HasTransactions && Name != "saga";

    /// <summary>The entries that make the subject a database, which alone has 'capacity' and 'workers'.</summary>
    public string[] AsDatabase =>
        Protocol is null
            ? ["kind: database"]
            : ["kind: database", "protocol: null", "shards: 1", $"replication: {{protocol: {Protocol}}}"];

    private string? Protocol { get; init; }

    public static Subject Named(string name) => All.Single(one => one.Name == name);

    private static Subject Product(string name, params string[] settings)
    {
        string product = name.Split('/')[0];
        return new(name, [$"product: {product}", .. settings])
        {
            RefusesCpu = LabCatalog.Kinds.FindModel(product)!.Cpu.Refusal is not null,
        };
    }

    private static Subject Database(string name, params string[] options) =>
        new(name, ["kind: database", "shards: 1", .. options]);

    /// <summary>Returns the strongest and weakest levels that are not a product's default.</summary>
    private static Subject[] Levels() =>
        [
            Product("patroni/sync", "synchronous_mode: true"),
            Product("mongodb/w1", "w: 1"),
            Product("vitess/semi-sync", "durability-policy: semi_sync"),
            Product("cassandra/quorum", "consistency_level: QUORUM") with
            {
                ReplicasPerRead = 2,
            },
            Product("cassandra/all", "consistency_level: ALL") with
            {
                ReplicasPerRead = 3,
            },
            Product("cosmos-db/strong", "defaultConsistencyLevel: Strong"),
            Product("cosmos-db/eventual", "defaultConsistencyLevel: Eventual"),
            Product("dynamodb-global-tables/strong", "MultiRegionConsistency: STRONG") with
            {
                NeedsRegions = true,
            },
            Product("cockroachdb/region", "survive: region") with
            {
                NeedsRegions = true,
            },
            Product("spanner/multi-region", "config: multi-region") with
            {
                NeedsRegions = true,
            },
            Database("database/sync", "replication: {mode: sync}"),
            Database("database/async", "replication: {mode: async}"),
            Database("database/serializable", Serializable),
        ];

    private static Subject[] Brokers()
    {
        static Subject Other(string name, string[] load, params string[] options) =>
            new(name, options) { Load = load, IsDatabase = false };
        const string Broker = "kind: message-broker";
        return
        [
            Other("kafka/all", Messages, Broker, "replicas: 3"),
            Other("kafka/one", [.. Messages, "producer.acks: one"], Broker, "replicas: 3"),
            Other("kafka/five", Messages, Broker, "replicas: 5") with
            {
                Members = 5,
            },
            Other("quorum-queue", Messages, Broker, "mode: quorum-queue"),
            Other("classic-queue", Messages, Broker, "mode: classic-queue"),
            Other("event-store", ["kind: commands"], "kind: event-store"),
            Other("broadcast", ["kind: set"], "kind: broadcast"),
        ];
    }

    /// <summary>Returns stores with five members, a storage engine, transactions or a resharding.</summary>
    private static Subject[] Shapes() =>
        [
            Product("etcd/five", Five) with
            {
                Members = 5,
            },
            Product("patroni/five", Five) with
            {
                Members = 5,
            },
            Database("chain/five", "replication: {protocol: chain, factor: 5}") with
            {
                Members = 5,
            },
            Database(
                "quorum/five",
                "replication: {protocol: quorum, factor: 5}",
                "quorum: {copies: 5, read-quorum: 3, write-quorum: 3}"
            ) with
            {
                Members = 5,
                ReplicasPerRead = 3,
            },
            Product("patroni/storage", Storage),
            Product("cassandra/storage", Storage, "consistency_level: QUORUM"),
            Database("raft/storage", Storage, "replication: {protocol: raft}"),
            Product("patroni/transactions", Serializable) with
            {
                Load = Transfers,
            },
            Database("database/transactions", Serializable, "shards: 2") with
            {
                Load = Transfers,
            },
            Database("database/resharding", "shards: 2") with
            {
                Faults = [AddShard],
            },
            Database("async/resharding", "shards: 2", "replication: {mode: async}") with
            {
                Faults = [AddShard],
            },
        ];

    private static Subject[] Fronts()
    {
        static Subject Behind(string name, string front, string more = "") =>
            new(name, "product: patroni")
            {
                Front = $"front: {{{front}, runs-on: PLACE}}{more}",
                Target = "front",
            };
        return
        [
            Behind("service", $"kind: service, calls: [db], {Service}"),
            Behind("gateway", "kind: gateway, routes: [{to: db}], timeout: 10s"),
            Behind("traffic-router", "kind: traffic-router, target: db, order: [a]") with
            {
                Options = ["product: etcd"],
            },
            Behind(
                "key-router",
                $"kind: service, calls: [keys], {Service}",
                ", keys: {kind: key-router, routes: [{to: db}]}"
            ),
            Behind("saga", "kind: saga, replicas: 1, steps: [{call: db}], attempt-timeout: 10s"),
            Behind(
                "deployment",
                $"kind: cluster, deployments: {{web: {{replicas: 2, service: {{calls: [db], {Service}}} }} }}"
            ) with
            {
                Target = "front.web",
            },
            .. from pattern in (string[])["cache-aside", "read-through", "write-through", "write-around"]
            select Behind(
                pattern,
                $"kind: cache, of: db, pattern: {pattern}, store-timeout: 10s, timeout: 10s"
            ),
        ];
    }
}
