using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Reads the databases and brokers that CloudNativePG and Strimzi run.</summary>
/// <remarks>
/// Sources: CloudNativePG 1.27, "Replication", "Automated failover", "Postgres instance manager" and "Service
/// management"; Strimzi's schema reference.
/// </remarks>
internal static class OperatorReader
{
    public const int InstancesMax = 1000;
    public const int PartitionsMax = 10_000;

    private const int SecondsMax = 86_400;
    private const int DefaultLivenessSeconds = 30;

    private static readonly string[] ReadOfPostgres =
    [
        "failoverDelay",
        "maxSyncReplicas",
        "synchronous",
        "number",
        "dataDurability",
        "failoverQuorum",
    ];

    /// <summary>Returns a workload for each PostgreSQL and Kafka cluster.</summary>
    public static List<Workload> FindAll(ManifestSet manifests, ImportLog log)
    {
        ILookup<string?, Manifest> parts = manifests
            .OfKind("Pooler.postgresql.cnpg.io", "KafkaNodePool", "KafkaTopic")
            .ToLookup(
                part =>
                    part.Spec["cluster"]["name"].Text
                    ?? part.Root["metadata"]["labels"]["strimzi.io/cluster"].Text,
                StringComparer.Ordinal
            );
        Manifest[] PartsOf(Manifest cluster, string kind) =>
            [.. parts[cluster.Name].Where(part => part.Kind == kind && part.IsBeside(cluster))];

        List<Workload> clusters =
        [
            .. manifests
                .OfKind("Cluster.postgresql.cnpg.io")
                .Select(one => ReadPostgres(one, PartsOf(one, "Pooler.postgresql.cnpg.io"), log)),
            .. manifests
                .OfKind("Kafka.kafka.strimzi.io")
                .Select(one =>
                    ReadKafka(one, PartsOf(one, "KafkaNodePool"), PartsOf(one, "KafkaTopic"), log)
                ),
        ];
        log.NotModelled.UnionWith(
            parts
                .ExceptBy(clusters.Select(one => (string?)one.Name), same => same.Key, StringComparer.Ordinal)
                .SelectMany(same => same)
                .Select(part => $"{part} ({part.Root.Location}), whose cluster is in no manifest")
        );
        return clusters;
    }

    private static Sourced<int>? Declared(YamlValue map, string key, int min = 1, int max = InstancesMax) =>
        map[key].AsInteger(key, min, max) is { } value
            ? new(value, Source.Declared, map[key].Location)
            : null;

    private static Workload ReadPostgres(Manifest cluster, Manifest[] poolers, ImportLog log)
    {
        YamlValue spec = cluster.Spec;
        YamlValue synchronous = spec["postgresql"]["synchronous"];
        Sourced<int> Default(int value) => new(value, Source.Declared, spec.Location);
        StoreModel store = new(
            Product: new(StoreProduct.CloudNativePg, Source.Declared, cluster.Root.Location)
        )
        {
            SyncStandbys = Declared(synchronous, "number")
                ?? Declared(spec, "maxSyncReplicas", min: 0)
                ?? Default(0),
            PrefersAvailability = synchronous.IsEmpty || synchronous["dataDurability"].Text == "preferred",
            PromotesByQuorum = !synchronous.IsEmpty && HasFailoverQuorum(cluster),
            FailoverDelaySeconds = Declared(spec, "failoverDelay", 0, SecondsMax)?.Value ?? 0,
            IsolationSeconds = spec["probes"]["liveness"]["isolationCheck"]["enabled"].IsFalse
                ? null
                : Declared(spec, "livenessProbeTimeout", 1, SecondsMax)?.Value ?? DefaultLivenessSeconds,
        };
        log.NotModelled.UnionWith(poolers.Select(pooler => $"the PgBouncer pods of {pooler}"));
        (string Name, string? Type)[] added =
        [
            .. poolers.Select(one => (one.Name, one.Spec["type"].Text)),
            .. from service in spec["managed"]["services"]["additional"].Items
            let name = service["serviceTemplate"]["metadata"]["name"].Text
            where name is not null
            select (name, service["selectorType"].Text),
        ];
        if (spec.Has("replica"))
        {
            log.NotModelled.Add($"{cluster}: replication from another cluster");
        }

        return new(cluster)
        {
            Pod = spec,
            StorageScopes = [],
            UnreadSettings = [.. UnreadOfPostgres(spec)],
            Operated = (store, Declared(spec, "instances") ?? Default(1)),
            Services =
            [
                $"{cluster.Name}-rw",
                $"{cluster.Name}-ro",
                $"{cluster.Name}-r",
                .. added.Select(one => one.Name),
            ],
            StandbyServices =
            [
                $"{cluster.Name}-ro",
                $"{cluster.Name}-r",
                .. added.Where(one => one.Type is "ro" or "r").Select(one => one.Name),
            ],
        };
    }

    /// <summary>Returns whether quorum-based failover is on. The annotation overrides the field.</summary>
    private static bool HasFailoverQuorum(Manifest cluster)
    {
        YamlValue annotation = cluster.Root["metadata"]["annotations"]["alpha.cnpg.io/failoverQuorum"];
        YamlValue flag = annotation.IsEmpty
            ? cluster.Spec["postgresql"]["synchronous"]["failoverQuorum"]
            : annotation;
        return flag.Text?.ToUpperInvariant() is "TRUE" or "YES" or "Y" or "ON";
    }

    private static IEnumerable<SettingsText> UnreadOfPostgres(YamlValue spec)
    {
        YamlValue server = spec["postgresql"];
        bool isAny = server["synchronous"]["method"].Text == "any";
        return SettingsIn(spec, server, server["parameters"])
            .Where(one => FailoverSettings.Includes(StoreProduct.CloudNativePg, one.Name!))
            .Concat(SettingsIn(server["synchronous"]).Where(one => !isAny || one.Name != "method"))
            .Where(one => !ReadOfPostgres.Contains(one.Name, StringComparer.Ordinal));
    }

    private static IEnumerable<SettingsText> UnreadOfKafka(YamlValue config, Manifest[] topics) =>
        SettingsIn([config, .. topics.Select(topic => topic.Spec["config"])])
            .Where(one => FailoverSettings.Includes(StoreProduct.Kafka, one.Name!));

    private static IEnumerable<SettingsText> SettingsIn(params YamlValue[] maps) =>
        maps.SelectMany(map => map.Entries)
            .Select(one => SettingsText.OfSetting(one.Key.Text ?? "", one.Value.Text, one.Key.Location));

    private static Workload ReadKafka(Manifest cluster, Manifest[] pools, Manifest[] topics, ImportLog log)
    {
        YamlValue kafka = cluster.Spec["kafka"];
        YamlValue config = kafka["config"];
        Manifest[] brokers = Array.FindAll(pools, pool =>
            pool.Spec["roles"].Items.Any(role => role.Text == "broker")
        );
        int pooled = brokers.Sum(pool => Declared(pool.Spec, "replicas", min: 0)?.Value ?? 0);
        Dictionary<string, TopicModel> byName = new(StringComparer.Ordinal);
        foreach (Manifest topic in topics)
        {
            byName[topic.Spec["topicName"].Text ?? topic.Name] = new(
                Declared(topic.Spec, "partitions", max: PartitionsMax),
                Declared(topic.Spec, "replicas"),
                Declared(topic.Spec["config"], "min.insync.replicas")
            );
        }

        if (brokers.Length < pools.Length || cluster.Spec.Has("zookeeper"))
        {
            log.NotModelled.Add($"{cluster}: separate controllers or ZooKeeper; the brokers take their role");
        }

        if (brokers.Length > 1)
        {
            log.NotModelled.Add($"{cluster}: differences between its node pools");
        }

        StoreModel store = new(Product: new(StoreProduct.Kafka, Source.Declared, cluster.Root.Location))
        {
            TopicDefaults = new(
                Declared(config, "num.partitions", max: PartitionsMax),
                Declared(config, "default.replication.factor"),
                Declared(config, "min.insync.replicas")
            )
            {
                OffsetCopies = Declared(config, "offsets.topic.replication.factor"),
            },
            Topics = byName,
        };
        return new(cluster)
        {
            Pod =
                brokers is [var only] && only.Spec["template"].Has("pod")
                    ? only.Spec["template"]["pod"]
                    : kafka["template"]["pod"],
            StorageScopes = pooled > 0 ? [.. brokers.Select(pool => pool.Spec)] : [kafka],
            Operated = (
                store,
                pooled > 0
                    ? new(pooled, Source.Declared, brokers[0].Root.Location)
                    : Declared(kafka, "replicas") ?? new(1)
            ),
            UnreadSettings = [.. UnreadOfKafka(config, topics)],
            Services = [$"{cluster.Name}-kafka-bootstrap", $"{cluster.Name}-kafka-brokers"],
        };
    }
}
