namespace Simulation.Import.Model;

/// <summary>What is known about a database, cache or broker. A null setting is in no input.</summary>
internal sealed record StoreModel(Sourced<StoreProduct> Product)
{
    public StoreKind Kind { get; init; } = Product.Value.Kind;

    /// <summary>Whether it is taken to be a cache, although some writes do not follow a miss.</summary>
    public bool MayHoldOwnData { get; init; }

    /// <summary>The number of standbys that a commit waits for.</summary>
    public Sourced<int>? SyncStandbys { get; init; }

    /// <summary>Whether commits continue when too few synchronous standbys are left.</summary>
    public bool PrefersAvailability { get; init; }

    /// <summary>Whether a promotion needs enough standbys to include one with every acknowledged write.</summary>
    public bool PromotesByQuorum { get; init; }

    /// <summary>Whether the servers' own configuration files describe the store.</summary>
    public bool IsFromFiles { get; init; }

    /// <summary>The time after which a commit stops waiting for its standbys, or null.</summary>
    public long? SyncTimeout { get; init; }

    /// <summary>The role of each replica. It is empty if the roles do not matter to the model.</summary>
    public IReadOnlyList<StoreMember> Members { get; init; } = [];

    /// <summary>The number of shards, which have equally many replicas, or null if there is one.</summary>
    public Sourced<int>? Shards { get; init; }

    /// <summary>The settings of the product's model, as YAML by name.</summary>
    public SortedDictionary<string, Sourced<string>> Settings { get; } = new(StringComparer.Ordinal);

    /// <summary>The separate pods or the imported etcd that decide a failover, or null.</summary>
    public ServiceModel? Monitors { get; init; }

    /// <summary>The Sentinels or DCS members, unless <see cref="Monitors"/> has them.</summary>
    public ArbiterCount Arbiters { get; init; } = new();

    /// <summary>The fewest members that the files prove, or null if no smaller store is plausible.</summary>
    public int? FewestReplicas { get; init; }

    /// <summary>Whether a Redis server may persist less than the settings say, once it is the master.</summary>
    public bool MayPersistLess { get; init; }

    /// <summary>When a single server syncs its log, or null if no manifest changes its product's default.</summary>
    public LogSync? DeclaredSync { get; init; }

    /// <summary>When the store syncs its log if it is a single server.</summary>
    public LogSync Sync => DeclaredSync ?? LogSync.DefaultOf(Product.Value);

    /// <summary>Whether a single server may lose acknowledged writes in a crash, although it keeps its disk.</summary>
    public bool MayLoseWritesInCrash =>
        Product.Value.System == StoreProduct.Sentinel.System || Sync.Interval is not null;

    /// <summary>Whether Patroni's settings are those with which the cluster was created.</summary>
    public bool HasBootstrapSettings { get; init; }

    /// <summary>Whether the primary keeps its lease in the Kubernetes API.</summary>
    public bool UsesControlPlane { get; init; }

    /// <summary>The time until a failover manager that has no model finds the primary down.</summary>
    public Sourced<long>? Detection { get; init; }

    /// <summary>The time by which asynchronous standbys are behind.</summary>
    public Sourced<long>? Lag { get; init; }

    /// <summary>The time until a failed primary is replaced. A null value means that it never is.</summary>
    public Sourced<long?>? Failover { get; init; }

    /// <summary>The time that an operator waits after it has noticed the failure.</summary>
    public int FailoverDelaySeconds { get; init; }

    /// <summary>The time after which an isolated primary stops, or null if it keeps committing.</summary>
    public int? IsolationSeconds { get; init; }

    /// <summary>The settings of the topics that specify none.</summary>
    public TopicModel TopicDefaults { get; init; } = new(null, null, null);

    public IReadOnlyDictionary<string, TopicModel> Topics { get; init; } =
        new Dictionary<string, TopicModel>(StringComparer.Ordinal);

    /// <summary>The peers that are other addresses of this store, and whether they lead to its standbys.</summary>
    public List<(ServiceModel Peer, bool IsReadOnly)> OtherAddresses { get; } = [];

    /// <summary>The operations that standbys serve.</summary>
    public HashSet<EndpointModel> StandbyReads { get; } = [];
}

/// <summary>The number of Sentinels, or of the members of Patroni's DCS.</summary>
/// <param name="Count">The number, or null for the default of the product's model.</param>
internal sealed record ArbiterCount(Sourced<int>? Count = null)
{
    /// <summary>The fewest that the files prove, or null if nothing suggests fewer than are assumed.</summary>
    public int? Fewest { get; init; }

    /// <summary>Whether they run on their own nodes, and not beside the store's members.</summary>
    public bool AreSeparate { get; init; }
}

/// <summary>The settings of a topic or queue. A null setting is in no input.</summary>
internal sealed record TopicModel(Sourced<int>? Partitions, Sourced<int>? Copies, Sourced<int>? MinInSync)
{
    /// <summary>The copies of the partition that stores the consumers' offsets.</summary>
    public Sourced<int>? OffsetCopies { get; init; }

    /// <summary>Returns these settings, completed from others.</summary>
    public TopicModel Over(TopicModel defaults) =>
        new(Partitions ?? defaults.Partitions, Copies ?? defaults.Copies, MinInSync ?? defaults.MinInSync)
        {
            OffsetCopies = OffsetCopies ?? defaults.OffsetCopies,
        };
}
