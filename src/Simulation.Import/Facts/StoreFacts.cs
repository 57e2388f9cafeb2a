using System.Globalization;
using Simulation.Import.Input;
using Simulation.Import.Manifests;
using Simulation.Import.Model;

namespace Simulation.Import.Facts;

/// <summary>What the user states about a database, cache or broker.</summary>
/// <param name="map">The service's entry.</param>
/// <param name="reader">Reads the values and collects their errors.</param>
internal sealed class StoreFacts(YamlValue map, FactValues reader)
{
    private static readonly string[] OfStandbys = ["replication", "lag", "failover"];
    private static readonly string[] OfBrokers = ["partitions", "replication-factor"];

    private readonly Sourced<StoreKind>? _kind = reader.Choice(
        map,
        "kind",
        [
            ("service", StoreKind.Service),
            ("database", StoreKind.Database),
            ("cache", StoreKind.Cache),
            ("message-broker", StoreKind.MessageBroker),
        ]
    );
    private readonly Sourced<StoreProduct>? _product = reader.Choice(
        map,
        "product",
        StoreProduct.All.Select(one => (one.Name, one)).ToArray()
    );
    private readonly Sourced<int>? _syncStandbys = reader.Choice(
        map,
        "replication",
        [("async", 0), ("sync", 1)]
    );
    private readonly Sourced<int>? _shards = reader.Count(map, "shards", 1, OperatorReader.InstancesMax);
    private readonly Sourced<int>? _arbiters = reader.Count(map, "arbiters", 1, OperatorReader.InstancesMax);
    private readonly Sourced<long>? _lag = reader.Duration(map, "lag");
    private readonly Sourced<long?>? _failover = reader.Timeout(map, "failover");
    private readonly TopicModel _topics = new(
        reader.Count(map, "partitions", 1, OperatorReader.PartitionsMax),
        reader.Count(map, "replication-factor", 1, OperatorReader.InstancesMax),
        null
    );

    public static string[] Keys => ["kind", "product", "shards", "arbiters", .. OfStandbys, .. OfBrokers];

    /// <summary>Applies the facts to a service whose replicas are final, and reports those without effect.</summary>
    public void Apply(ServiceModel service, FactValues values, ImportLog log)
    {
        bool isConfigured =
            service.Store is { IsFromFiles: true } configured && configured.Product.Value == _product?.Value;
        StoreKind? kind = _kind?.Value
            ?? (service.Store?.Kind == StoreKind.Cache ? null : _product?.Value.Kind)
            ?? service.Store?.Kind;
        service.HasUnmodelledState &= kind != StoreKind.Service;
        service.Store = kind is null or StoreKind.Service ? null : Merge(service, kind.Value, log);
        service.Doubts.RemoveAll(doubt => service.Store is null || doubt.Facts.Any(map.Has));
        if (_product is { Value: { HasModel: true } product } && service.Replicas.IsAssumed && !isConfigured)
        {
            service.Replicas = new(product.Replicas);
        }

        foreach (string key in Keys.Where(map.Has))
        {
            if (ProblemOf(key, service) is not { } problem)
            {
                continue;
            }

            // A fact that only a workload's manifests contradict does not stop the import.
            string message = $"'{key}' does not fit {service.Name}, because {problem}";
            if (
                OfStandbys.Contains(key)
                && service.Store is { } store
                && store.Product.Value != StoreProduct.CloudNativePg
                && (store.Product.Source == Source.Declared || service.Proxy is not null)
            )
            {
                log.Warnings.Add($"{map[key].Location}: {message}");
                service.Store = key == "replication" ? store with { SyncStandbys = null } : store;
            }
            else
            {
                values.Report(map[key], message);
            }
        }
    }

    private StoreModel Merge(ServiceModel service, StoreKind kind, ImportLog log)
    {
        StoreModel store = service.Store
            ?? new(_product ?? FactValues.Stated(new StoreProduct(map["kind"].Text!, kind, ""), map["kind"]));
        bool isOther = _product is not null && _product.Value != store.Product.Value;
        bool hasReplicas = service.Replicas.Source == Source.Stated;
        ArbiterCount arbiters = ArbitersOf(store, isOther, hasReplicas);
        DropOverriddenSettings(
            store with
            {
                Arbiters = arbiters,
            },
            isOther,
            hasReplicas ? service.Replicas.Value : int.MaxValue
        );
        return store with
        {
            Arbiters = arbiters,

            // A fact about standbys shows that there is one.
            FewestReplicas =
                isOther ? null
                : store.FewestReplicas == 1 && OfStandbys.Any(map.Has) ? 2
                : store.FewestReplicas,
            DeclaredSync = isOther ? null : store.DeclaredSync,
            MayPersistLess = store.MayPersistLess && !isOther,
            HasBootstrapSettings = store.HasBootstrapSettings && !isOther,
            Members =
                isOther || _shards?.Value > 1 || store.Members.Count != service.Replicas.Value
                    ? []
                    : store.Members,
            Shards = _shards ?? (isOther ? null : store.Shards),
            Monitors = isOther ? null : store.Monitors,
            Detection = isOther ? null : store.Detection,
            Kind = kind,
            MayHoldOwnData = store.MayHoldOwnData && _kind is null,
            Product =
                isOther || store.Product.Source != Source.Declared
                    ? _product ?? store.Product
                    : store.Product,
            SyncStandbys = store.SyncStandbys is { } declared
                ? log.Choose($"{service.Name} synchronous standbys", declared, _syncStandbys, count =>
                    $"{count}"
                )
                : _syncStandbys,
            Lag = _lag,
            Failover = _failover ?? (isOther ? null : store.Failover),
            TopicDefaults = _topics.Over(store.TopicDefaults),
            Topics = store.Topics.ToDictionary(
                topic => topic.Key,
                topic => _topics.Over(topic.Value),
                StringComparer.Ordinal
            ),
        };
    }

    private ArbiterCount ArbitersOf(StoreModel store, bool isOtherProduct, bool hasReplicas)
    {
        if (_arbiters is not null || isOtherProduct)
        {
            return new(_arbiters);
        }

        // Unless the files list the Sentinels, one runs beside each stated member.
        bool isGuessed =
            store.Product.Value == StoreProduct.Sentinel && store.Arbiters.Count?.IsAssumed != false;
        return hasReplicas && isGuessed ? new() : store.Arbiters;
    }

    /// <summary>Removes the declared settings that a fact replaces, or that need more replicas.</summary>
    private void DropOverriddenSettings(StoreModel store, bool isOtherProduct, int replicas)
    {
        foreach ((string name, Sourced<string> setting) in store.Settings.ToList())
        {
            bool isOverridden = name switch
            {
                "down-after-milliseconds"
                or "failover-timeout"
                or "cluster-node-timeout"
                or "ttl"
                or "loop_wait"
                or "retry_timeout" => _failover?.Value is not null,
                "synchronous_mode"
                or VitessRules.Durability
                or "synchronous_mode_strict"
                or "synchronous_node_count" when _syncStandbys?.Value == 0 => true,
                "synchronous_mode" or "synchronous_mode_strict" => replicas == 1,
                RedisRules.Quorum when store is { Monitors: null, Arbiters.Count: null } => int.Parse(
                    setting.Value,
                    CultureInfo.InvariantCulture
                ) > replicas,
                "min-replicas-to-write" or "synchronous_node_count" => int.Parse(
                    setting.Value,
                    CultureInfo.InvariantCulture
                ) >= replicas,
                _ => false,
            };
            bool isPersistence = name is "appendonly" or "appendfsync" or "save";
            if ((isOtherProduct && !(isPersistence && _product?.Value.System == "redis")) || isOverridden)
            {
                store.Settings.Remove(name);
            }
        }
    }

    private string? ProblemOfArbiters(StoreModel store)
    {
        if (store.Product.Value != StoreProduct.Sentinel && store.Product.Value.Name != "patroni")
        {
            return "only patroni and redis-sentinel have arbiters; state its 'product'";
        }

        if (store.Monitors is { } monitors)
        {
            return $"{monitors.Label} is its arbiter; remove it";
        }

        return
            store.Settings.GetValueOrDefault(RedisRules.Quorum)?.Value is { } quorum
            && int.Parse(quorum, CultureInfo.InvariantCulture) > _arbiters?.Value
            ? $"its quorum needs {quorum} Sentinels; raise it"
            : null;
    }

    private string? ProblemOf(string key, ServiceModel service)
    {
        if (service.Store is not { Product.Value: var product } store)
        {
            return key == "kind" ? null : "it is a stateless service; state its 'kind' or 'product'";
        }

        bool isBroker = store.Kind == StoreKind.MessageBroker;
        int replicas = service.Replicas.Value;
        return key switch
        {
            "kind" or "product" when isBroker != (product.Kind == StoreKind.MessageBroker) =>
                $"{product.Name} is {(isBroker ? "not " : "")}a message broker; remove it",
            "product" when product.HasFixedReplicas && replicas != product.Replicas =>
                $"{product.Name} has {product.Replicas} replicas, not {replicas}; correct 'replicas' or 'zones'",
            "kind" or "product" => null,
            "shards"
                when product != StoreProduct.RedisCluster
                    && product.Name != "mongodb"
                    && !product.IsShardedSql =>
                "only redis-cluster, mongodb, citus and vitess have shards; state its 'product'",
            "shards" when product == StoreProduct.RedisCluster && _shards?.Value < 3 =>
                "Redis Cluster has at least 3 masters; raise it",
            "shards" => replicas % _shards?.Value > 0
                ? $"its {replicas} servers do not form equal shards; state their total as 'replicas'"
                : null,
            "arbiters" when ProblemOfArbiters(store) is { } problem => problem,
            "partitions" => product == StoreProduct.Kafka ? null : "only Kafka has partitions; remove it",
            "replication-factor" when !isBroker => "it is not a message broker; use 'replicas'",
            "replication-factor" => _topics.Copies?.Value > replicas
                ? $"it has only {Numbers.Count(replicas, "broker")}; state its 'replicas'"
                : null,
            "failover"
                when product.Replication == Replication.Group
                    && replicas > 1
                    && _failover?.Value is not null => null,
            _ when isBroker || product.Replication != Replication.Standbys =>
                $"{product.Name} has its own rules; remove it",
            _ when service.ReplicasPerShard == 1 => "it has no standby; state its 'replicas' or 'zones'",
            "replication" when product is { System: "redis", HasModel: true } && _syncStandbys?.Value > 0 =>
                "Redis replicates asynchronously; remove it",
            "replication" or "lag" when product == StoreProduct.Citus =>
                "Patroni replicates Citus synchronously; remove it",
            "lag" when store.SyncStandbys?.Value > 0 => "its replication is synchronous; remove it",
            _ => null,
        };
    }
}
