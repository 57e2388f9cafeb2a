using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>The parts of one store, and the model that the rules of its product derive from them.</summary>
internal sealed class DeployedStore
{
    public const long Second = 1_000_000_000;
    public const int SecondsMax = 86_400;

    /// <summary>The age at which Linux writes unsynced data to disk (vm.dirty_expire_centisecs).</summary>
    public const int WritebackSeconds = 30;

    private readonly List<Doubt> _doubts = [];

    /// <summary>Reads a store that has at least one member.</summary>
    public DeployedStore(IEnumerable<StorePart> parts)
    {
        Parts =
        [
            .. parts
                .Distinct()
                .OrderBy(one => one.Role)
                .ThenBy(one => one.Workload.Name, StringComparer.Ordinal),
        ];
        Members = [.. Parts.Where(one => one.IsMember)];
        Replicas = IsFromFiles ? Members[0].Count : CountOf(Members);
        Settings = new(Parts.Where(one => one.Role != StoreRole.Proxy).SelectMany(one => one.Settings.Texts));
        Model = Members[0].Workload.Operated?.Store ?? new(Members[0].Product!);
        if (Members[0].Configured is { } configured)
        {
            Model = Model with { FewestReplicas = configured.Fewest, Arbiters = configured.Arbiters };
        }

        if (Members[0].Workload.Operated is null)
        {
            ApplyRules();
        }

        FindUnusedSettings();
    }

    public IReadOnlyList<StorePart> Parts { get; }

    /// <summary>The parts that hold data or vote.</summary>
    public IReadOnlyList<StorePart> Members { get; }

    public Sourced<int> Replicas { get; set; }

    public StoreSettings Settings { get; }

    public StoreModel Model { get; set; }

    public StoreProduct Product
    {
        get => Model.Product.Value;
        set => Model = Model with { Product = Model.Product with { Value = value } };
    }

    public bool IsOperated => Members[0].IsOperated;

    /// <summary>Whether the input is the servers' own files, in which an absent setting has its default.</summary>
    public bool IsFromFiles => Members[0].Files.Count > 0;

    /// <summary>The names of the replication and failover settings that the model does not reflect.</summary>
    public SortedSet<string> UnusedSettings { get; } = new(StringComparer.Ordinal);

    public List<string> Warnings { get; } = [];

    public IEnumerable<Doubt> Doubts => _doubts;

    /// <summary>Returns the number of pods of some parts.</summary>
    public static Sourced<int> CountOf(IReadOnlyList<StorePart> parts) =>
        new(
            Math.Min(parts.Sum(one => one.Count.Value), DeploymentReader.ReplicasMax),
            Source.Declared,
            string.Join(", ", parts.Select(one => one.Count.Evidence).Distinct(StringComparer.Ordinal))
        );

    /// <summary>Returns a value that follows from the product's declaration.</summary>
    public Sourced<T> Implied<T>(T value) => new(value, Source.Declared, Model.Product.Evidence);

    /// <summary>Records something that the files do not decide, with the facts that would.</summary>
    public void Doubt(string reason, params string[] facts) => _doubts.Add(new(reason, facts));

    /// <summary>Returns a setting that is a count of replicas or partitions, or null.</summary>
    public Sourced<int>? Count(string names, int min = 1, int max = OperatorReader.InstancesMax) =>
        Settings.Number(names, min, max) is { } found
            ? new((int)found.Value, found.Source, found.Evidence)
            : null;

    /// <summary>Passes a number on to the product's model under the first of its names, and returns it.</summary>
    public long? CopyNumber(string names, long min, long max = int.MaxValue)
    {
        Sourced<long>? found = Settings.Number(names, min, max);
        Set(names.Split('|')[0], found);
        return found?.Value;
    }

    /// <summary>Sets a setting of the product's model, unless the value is null.</summary>
    public void Set<T>(string name, Sourced<T>? value)
    {
        if (value is not null)
        {
            Model.Settings[name] = new(
                FormattableString.Invariant($"{value.Value}"),
                value.Source,
                value.Evidence
            );
        }
    }

    /// <summary>Divides the store into shards with equally many servers.</summary>
    public void SetShards(int count, int size)
    {
        Replicas = Replicas with { Value = Math.Min(count * size, DeploymentReader.ReplicasMax) };
        Model = Model with { Shards = Replicas with { Value = count } };
    }

    /// <summary>Records a doubt unless an operator or one of some settings shows replication.</summary>
    public void RequireReplication(string names)
    {
        if (
            !IsOperated
            && !IsFromFiles
            && !Settings.Has(
                $"{names}|replication-mode|master-host|primary-host|master-service-host|master-service-name"
            )
        )
        {
            Doubt(
                $"no manifest shows that its {Replicas.Value} pods replicate each other",
                Product.Replication == Replication.Standbys
                    ? ["product", "replication", "lag", "failover"]
                    : ["product"]
            );
        }
    }

    /// <summary>Models a failover by something whose timing import does not know.</summary>
    public void FailOverByUnknown(string manager)
    {
        Model = Model with { Detection = new(30 * Second) };
        Doubt($"{manager} may replace its primary, after a time that import does not know", "failover");
    }

    private void ApplyRules()
    {
        if (Product == StoreProduct.Kafka)
        {
            Model = Model with
            {
                TopicDefaults = new(
                    Count("num.partitions", max: OperatorReader.PartitionsMax),
                    Count("default.replication.factor"),
                    Count("min.insync.replicas")
                )
                {
                    OffsetCopies = Count("offsets.topic.replication.factor"),
                },
            };
        }

        if (Product.System == "redis")
        {
            RedisPersistence.Apply(this);
        }

        if (Replicas.Value == 1 && !IsFromFiles && !(IsOperated && Count("shards|shardCount")?.Value > 1))
        {
            ReadSingleServer();
            return;
        }

        Action<DeployedStore>? rules = Product.System switch
        {
            "redis" => RedisRules.Apply,
            "postgresql" => SqlRules.ApplyPostgres,
            "mysql"
                when Members[0].Workload.Manifest.Kind == VitessRules.ResourceKind
                    && Product == StoreProduct.Vitess => VitessRules.Apply,
            "mysql" => SqlRules.ApplyMySql,
            "mongodb" => MongoRules.Apply,
            "etcd" => store => store.ReadEtcd(),
            "cassandra" => CassandraRules.Apply,
            _ => null,
        };
        rules?.Invoke(this);
        AddGeneralDoubts();
    }

    private void ReadSingleServer()
    {
        if (
            Members[0].Role == StoreRole.Replica
            && Settings.Has("replicaof|slaveof|master-host|primary-host")
        )
        {
            Doubt("its primary is in no manifest", "replicas");
        }

        if (Product.System == "cassandra")
        {
            CassandraRules.ReadCommitLog(this);
        }
        else if (Product.System == "mongodb")
        {
            MongoRules.ApplyToSingleServer(this);
        }

        if (Product.System is "cassandra" or "redis")
        {
            Settings.Undecided.ForEach(DoubtSettings);
        }
    }

    private void AddGeneralDoubts()
    {
        if (!StoreProduct.All.Contains(Product) && Product.Kind == StoreKind.Database)
        {
            Doubt($"import does not know how {Product.Name} replicates", "product", "failover");
        }

        if (Members.All(one => one.Role > StoreRole.Member) && !Product.HasModel)
        {
            Doubt("its primary is in no manifest", "replicas");
        }

        if (
            (Product == StoreProduct.Sentinel || Product.Name is "redis" or "mysql" or "postgresql")
            && Members.Where(one => one.Role == StoreRole.Primary).Sum(one => one.Count.Value) > 1
        )
        {
            Doubt("it has several primaries", "replicas");
        }

        IEnumerable<string> unread = Parts
            .Where(one => one.Role <= StoreRole.Monitor)
            .SelectMany(one => one.Settings.Unread)
            .Select(what => $"some of its settings are in {what}");
        foreach (string reason in Settings.Undecided.Concat(unread).Distinct(StringComparer.Ordinal))
        {
            DoubtSettings(reason);
        }
    }

    private void DoubtSettings(string reason) =>
        Doubt(
            reason,
            Product is { Kind: StoreKind.Database, Replication: Replication.Standbys }
                ? "failover"
                : "product"
        );

    private void FindUnusedSettings()
    {
        IEnumerable<(string Name, string Value)> unused = Settings
            .Texts.Where(text => text.Origin != SettingsOrigin.Default && !text.IsScript)
            .SelectMany(text => text.Entries)
            .Where(one => FailoverSettings.Includes(Product, one.Name) && !Settings.WasRead(one.Name))
            .Concat(Members[0].Workload.UnreadSettings.SelectMany(text => text.Entries));
        foreach ((string name, string value) in unused.Distinct())
        {
            UnusedSettings.Add(name);
            if ((Replicas.Value > 1 || IsFromFiles) && !FailoverSettings.IsHarmless(name, value))
            {
                DoubtSettings($"import does not model its {name}");
            }

            if (FailoverSettings.SkipsSync(name, value))
            {
                Model = Model with { DeclaredSync = new(WritebackSeconds * Second) { IsWorstCase = true } };
            }
        }
    }

    private void ReadEtcd()
    {
        RequireReplication("initial-cluster|discovery|discovery-srv");
        if (
            (CopyNumber("heartbeat-interval", 1) ?? 100) * 5
            > (CopyNumber("election-timeout", 5, 50_000) ?? 1000)
        )
        {
            Model.Settings.Clear();
            Settings.Undecided.Add("its election-timeout is under five heartbeats, which etcd refuses");
        }

        Set("pre-vote", Settings.Choice("pre-vote"));
        if (IsFromFiles)
        {
            CopyNumber("snapshot-count", 1, 10_000_000);
        }
    }
}
