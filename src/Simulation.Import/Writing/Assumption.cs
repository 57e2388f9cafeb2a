using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>A kind of assumption. Its id is the same in every import, so that a facts file can refer to it.</summary>
/// <param name="Reason">The text that reports show.</param>
/// <param name="Effect">The value of <c>alternative-is</c>, or null for the default.</param>
/// <param name="Marks">The value of <c>marks</c>, or null for none.</param>
internal sealed record Assumption(string Id, string Reason, string? Effect = null, string? Marks = null)
{
    public static readonly Assumption Workers = new(
        "A1",
        "Worker pools of unknown size are unlimited.",
        "worse",
        "lower-bound"
    );
    public static readonly Assumption Required = new(
        "A2",
        "Calls that were never seen to fail are required.",
        "better"
    );
    public static readonly Assumption NoTimeout = new(
        "A3",
        "Calls have no timeout or retry unless an input shows one."
    );
    public static readonly Assumption Queues = new("A4", "Queues are unbounded.");
    public static readonly Assumption ClientTimeout = new("A5", "The timeout of clients is not known.");
    public static readonly Assumption Defaults = new(
        "A6",
        "Start-up time, placement and load balancing are simlab's defaults unless a manifest sets them."
    );
    public static readonly Assumption StoreDefaults = Defaults with
    {
        Reason = "Start-up time, placement and whatever else no input sets have their defaults.",
    };
    public static readonly Assumption NotModelled = new(
        "A7",
        "CPU demand, locks, untraced calls, tail sampling and wrong answers are not modelled."
    );
    public static readonly Assumption Replicas = new(
        "A8",
        "A service whose instances are unknown has one replica."
    );
    public static readonly Assumption Unsampled = new(
        "A9",
        "The traces contain every request. If they are sampled, pass --sampled."
    );
    public static readonly Assumption AsyncPublish = new(
        "A10",
        "A request does not wait for a message to be published.",
        "worse"
    );
    public static readonly Assumption Candidates = new(
        "A11",
        "Calls that only manifests suggest are not made.",
        "worse"
    );
    public static readonly Assumption Times = new("A12", "A service without traces takes 1 ms per request.");
    public static readonly Assumption Skeleton = new(
        "A13",
        "Built from manifests without traces, so times and rates are placeholders.",
        Marks: "skeleton"
    );
    public static readonly Assumption PlaceholderLoad = new(
        "A13",
        "Built without traces, so the load, network and hardware are placeholders. Latency and capacity "
            + "are not those of your system."
    );
    public static readonly Assumption OneZone = new(
        "A19",
        "All members run in one zone, so a survey tries no partition. State their 'zones' in the facts file."
    );
    public static readonly Assumption NoFallback = new(
        "A14",
        "A failed optional call adds no load elsewhere. If it reads a cache, the real database gets more requests."
    );
    public static readonly Assumption Connections = new(
        "A15",
        "Connection pools of unknown size are unlimited.",
        "worse",
        "lower-bound"
    );
    public static readonly Assumption NoPoolTimeout = new(
        "A16",
        "The wait for a pooled connection has no timeout.",
        "better"
    );
    public static readonly Assumption Released = new(
        "A17",
        "A connection is not held during later calls, unless the traces show a transaction.",
        "worse"
    );
    public static readonly Assumption Committed = new(
        "A18",
        "A transaction is required, and so are the calls that lead to one that writes."
    );

    /// <summary>The number in the id of the first assumption that the self-check adds.</summary>
    public const int FirstCheckNumber = 20;

    public static readonly Assumption Outside = new(
        "L1",
        "Clients, control planes and what is in no known place survive the loss of a place.",
        Marks: "location"
    );
    public static readonly Assumption Location = new(
        "L2",
        "Replicas in unknown zones are not all in the one that fails. State their 'zones'.",
        Marks: "location"
    );
    public static readonly Assumption Primary = new(
        "L3",
        "A primary is in the first zone of its store.",
        Marks: "location"
    );
    public static readonly Assumption Balancing = new(
        "L4",
        "Calls go to replicas in all places, and only Kubernetes removes a lost one.",
        "better"
    );
    public static readonly Assumption NoBalancer = new(
        "L5",
        "No load balancer is in front of an entry service, so clients notice a lost replica by a timeout.",
        Marks: "location"
    );
    public static readonly Assumption Stores = new(
        "S1",
        "A store has one shard and its product's defaults, unless manifests set them. "
            + "A cache's hit ratio survives a restart."
    );
    public static readonly Assumption Lag = new("S2", "Standbys are asynchronous, and 100 ms behind.");
    public static readonly Assumption NoFailover = new(
        "S3",
        "Nothing promotes a standby. State the 'product' or the 'failover' time."
    );
    public static readonly Assumption Detection = new(
        "S4",
        "CloudNativePG notices a failed primary after three readiness probes."
    );
    public static readonly Assumption Durability = new("S5", "A topic or queue has up to three copies.");
    public static readonly Assumption Brokers = new(
        "S6",
        "Each topic or queue is a separate component. Its consumers keep up, and retry until they succeed."
    );
    public static readonly Assumption Stateless = new(
        "S7",
        "Any replica of a stateful service serves any request. If that is so, state 'kind: service'.",
        Marks: "suspect"
    );
    public static readonly Assumption CacheFallback = new(
        "S8",
        "No trace shows what a failed cache call leads to. State its 'on-miss'.",
        Marks: "fallback"
    );
    public static readonly Assumption SharedBroker = new(
        "S9",
        "The topics of a broker fail together, but do not compete for its capacity.",
        Marks: "part-of"
    );
    public static readonly Assumption PowerLoss = new(
        "S10",
        "A crash is a power loss, so Kafka loses what no copy has flushed. A killed process would not.",
        "better"
    );
    public static readonly Assumption Procedures = new("S11", "Stored procedures and scripts write.");
    public static readonly Assumption StoreAlias = new(
        "S12",
        "A store represents the pods or instances that run it.",
        Marks: "alias"
    );
    public static readonly Assumption Undecided = new(
        "S13",
        "The inputs do not decide how a store is deployed.",
        Marks: "suspect"
    );
    public static readonly Assumption Promotion = new(
        "S14",
        "A failover takes from the configured detection time to twice that plus 10 s."
    );
    public static readonly Assumption NoData = new(
        "S15",
        "A store that is modelled as a service has unknown losses.",
        Marks: "unknown-losses"
    );
    public static readonly Assumption Arbiters = new(
        "S16",
        "A store has at least three Sentinels or DCS members, although its files show fewer. State its 'arbiters'."
    );
    public static readonly Assumption MasterPersistence = new(
        "S17",
        "All Redis servers persist alike, although a file differs or that of the master is missing.",
        "worse"
    );
    public static readonly Assumption Bootstrap = new(
        "S18",
        "Patroni still has the settings of bootstrap.dcs. Import the output of 'patronictl show-config' too."
    );
    public static readonly Assumption SharedDcs = new(
        "S19",
        "The imported etcd is Patroni's DCS. A survey fails them together, and so does a fault on their nodes.",
        Marks: "arbiter"
    );
    public static readonly Assumption Keyspace = new(
        "S20",
        "Cassandra's keyspaces have three copies, and its clients use LOCAL_ONE. To try others, pass --set; "
            + "see 'simlab explain cassandra'."
    );
    public static readonly Assumption KeptStorage = new(
        "S21",
        "Pods without a persistent volume are assumed never to be replaced. A survey also tries restarts that lose "
            + "their data.",
        "worse"
    );
    public static readonly Assumption UncountedStorage = new(
        "S22",
        "Pods without a persistent volume lose their data if they are replaced. The model keeps it, "
            + "so no rule on lost writes passes if one of them goes down.",
        Marks: "ephemeral"
    );
    public static readonly Assumption SyncedWrites = new(
        "S23",
        "A single server syncs each write before it replies, although its defaults or settings may not require that.",
        "worse"
    );

    /// <summary>Returns the comment for a value to which this assumption applies if no input gives it.</summary>
    public string OriginOf<T>(Sourced<T> value) => value.IsAssumed ? $"assumed: {Id}" : value.Origin;
}

/// <summary>One place in a scenario where an assumption applies.</summary>
/// <param name="Subject">The service, call or workload, or null if it applies to the whole scenario.</param>
internal sealed record AssumedValue(Assumption Assumption, string? Subject = null)
{
    /// <summary>The scenario key, or null.</summary>
    public string? Path { get; init; }

    public string? Value { get; init; }

    /// <summary>The value that a survey also tries, or null.</summary>
    public string? Alternative { get; init; }

    /// <summary>The value of <c>alternative-is</c>, or null for the default.</summary>
    public string? Effect { get; init; } = Assumption.Effect;

    /// <summary>The value of <c>marks</c>, or null for none.</summary>
    public string? Marks { get; init; } = Assumption.Marks;

    /// <summary>The workload to which a mark is limited, or null.</summary>
    public string? Workload { get; init; }

    public string ToYaml()
    {
        (string Key, string? Value)[] entries =
        [
            ("id", Assumption.Id),
            ("path", Path),
            ("value", Value),
            ("alternative", Alternative),
            ("alternative-is", Alternative is null ? null : Effect),
            ("marks", Marks),
            ("workloads", Workload is null ? null : $"[{Workload}]"),
            ("reason", YamlText.Quote(Assumption.Reason)),
        ];
        return "{"
            + string.Join(
                ", ",
                entries.Where(entry => entry.Value is not null).Select(entry => $"{entry.Key}: {entry.Value}")
            )
            + "}";
    }
}
