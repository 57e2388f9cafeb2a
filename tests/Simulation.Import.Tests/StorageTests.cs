using Simulation.Import.Writing;
using static Simulation.Import.Tests.TestSpan;
using static Simulation.Testing.TestManifests;

namespace Simulation.Import.Tests;

/// <summary>Tests where an imported store keeps its data, and when it syncs it.</summary>
public sealed class StorageTests : ImportTestBase
{
    private const string Postgres = "image: postgres";
    private const string Mounted =
        "image: postgres, volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]";
    private const string Mongo = "image: mongo, args: [--replSet, rs]";
    private const string Strimzi = "kafka.strimzi.io/Kafka";
    private const string Percona = "pxc.percona.com/PerconaXtraDBCluster";
    private const string Redpanda = "cluster.redpanda.com/Redpanda";
    private const string Spotahome = "databases.spotahome.com/RedisFailover";
    private const string OpsTree = "redis.redis.opstreelabs.in/RedisCluster";
    private const string Etcd = "etcd.database.coreos.com/EtcdCluster";

    [Theory]
    [InlineData("postgres", 1, "S21")]
    [InlineData("mysql", 3, "S21")]
    [InlineData("patroni", 3, "S21")]
    [InlineData("mariadb-galera", 3, "S21")]
    [InlineData("mongo", 3, "S21")]
    [InlineData("redis", 1, "S21")]
    [InlineData("etcd", 1, "S21")]
    [InlineData("cassandra", 1, "S21")]
    [InlineData("etcd", 3, "S22")]
    [InlineData("cassandra", 3, "S22")]
    [InlineData("cockroach", 3, "S22")]
    [InlineData("kafka", 3, "S22")]
    [InlineData("rabbitmq", 1, "S22")]
    [InlineData("memcached", 1, "")]
    public void Only_a_store_without_a_persistent_volume_is_marked(string image, int count, string id)
    {
        string pods = Pods("db", count, $"image: {image}");

        Assert.Equal(id, StorageAssumptionOf(Import("k8s.yaml", pods)));
        Assert.Empty(StorageAssumptionOf(Import("k8s.yaml", WithVolume(pods))));
    }

    // Kubernetes, "Volumes" and "Ephemeral Volumes".
    [Theory]
    [InlineData("emptyDir: {}", true)]
    [InlineData("emptyDir: {medium: Memory}", true)]
    [InlineData("emptyDir: {}, persistentVolumeClaim: null", true)]
    [InlineData("ephemeral: {volumeClaimTemplate: {spec: {storageClassName: fast}}}", true)]
    [InlineData("csi: {driver: secrets-store.csi.k8s.io}", true)]
    [InlineData("persistentVolumeClaim: {claimName: data}", false)]
    [InlineData("hostPath: {path: /data}", false)]
    [InlineData("nfs: {server: files, path: /data}", false)]
    [InlineData("awsElasticBlockStore: {volumeID: vol-1}", false)]
    public void A_volume_is_ephemeral_if_it_is_deleted_with_its_pod(string source, bool isEphemeral)
    {
        string spec = $"spec: {{containers: [{{{Mounted}}}], volumes: [{{name: data, {source}}}]}}";

        Assert.Equal(isEphemeral, IsMarked(Resource("Pod", "db", spec)));
        Assert.Equal(isEphemeral, IsMarked(Resource("Deployment", "db", $"spec: {{template: {{{spec}}}}}")));
        Assert.Equal(isEphemeral, IsMarked(Resource("StatefulSet", "db", $"spec: {{template: {{{spec}}}}}")));
    }

    [Theory]
    [InlineData("hostPath: {path: /etc/localtime}", "{name: data, readOnly: true}", true)]
    [InlineData("persistentVolumeClaim: {claimName: a, readOnly: true}", "{name: data}", true)]
    [InlineData("hostPath: {path: /data}", "{name: data, readOnly: false}", false)]
    public void A_read_only_volume_keeps_no_data(string source, string mounts, bool isEphemeral)
    {
        string container = $"{Postgres}, volumeMounts: [{mounts[..^1]}, mountPath: /var/lib}}]";
        string spec = $"spec: {{containers: [{{{container}}}], volumes: [{{name: data, {source}}}]}}";

        Assert.Equal(isEphemeral, IsMarked(Resource("Pod", "db", spec)));
    }

    // redis.conf, "SNAPSHOTTING" and "APPEND ONLY MODE".
    [Theory]
    [InlineData("image: redis", "", "snapshots", "{after: 3600s, writes: 1}, {after: 300s, writes: 100}")]
    [InlineData("image: redis, args: [--save, '60', '1']", "", "snapshots", "[{after: 60s, writes: 1}]")]
    [InlineData("image: redis, args: [--save, '', --port, '1']", "save 60 1", "none", "")]
    [InlineData(
        "image: redis",
        "save 9 1\nsave 3 10",
        "snapshots",
        "9s, writes: 1}, {after: 3s, writes: 10}]"
    )]
    [InlineData("image: redis", "appendonly yes", "log", "sync-interval: 1s")]
    [InlineData("image: redis", "appendonly yes\nappendfsync no", "log", "sync-interval: 30s")]
    [InlineData("image: bitnami/redis", "", "log", "sync-interval: 1s")]
    [InlineData(
        "image: bitnami/redis, env: [{name: REDIS_AOF_ENABLED, value: 'no'}]",
        "",
        "snapshots",
        "3600s"
    )]
    public void A_Redis_pod_has_the_persistence_of_its_settings(
        string container,
        string file,
        string kind,
        string key
    )
    {
        string scenario = OutputOf(Import("k8s.yaml", WithVolume(Pods("db", 1, container, file))));

        Assert.Contains($"persistence: {kind} ", scenario, StringComparison.Ordinal);
        Assert.Contains(key, scenario, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("image: postgres", "/var/lib/postgresql/data/", false)]
    [InlineData("image: postgres", "/var/lib/postgresql/data2", true)]
    [InlineData("image: postgres", "/backups", true)]
    [InlineData("image: postgres:18.1", "/var/lib/postgresql", false)]
    [InlineData("image: postgres:18.1", "/var/lib/postgresql/data", true)]
    [InlineData("image: postgres, env: [{name: PGDATA, value: /pg/data}]", "/pg", false)]
    [InlineData("image: postgres, env: [{name: PGDATA, value: /pg/data}]", "/var/lib/postgresql/data", true)]
    [InlineData("image: bitnami/postgresql", "/bitnami/postgresql", false)]
    [InlineData("image: bitnami/postgresql", "/var/lib/postgresql/data", true)]
    [InlineData("image: mongo", "/data/db", false)]
    [InlineData("image: mongo", "/data/configdb", true)]
    [InlineData("image: etcd, args: [--data-dir=/var/run/etcd/default]", "/var/run/etcd", false)]
    [InlineData("image: redis, args: [--dir, /tmp]", "/data", true)]
    public void A_volume_counts_only_if_it_holds_the_data_directory(
        string container,
        string path,
        bool isEphemeral
    ) => Assert.Equal(isEphemeral, IsMarked(WithVolume(Pods("db", 1, container), path: path)));

    [Fact]
    public void The_volume_of_a_sidecar_does_not_hold_the_data() =>
        Assert.True(
            IsMarked(
                """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db}
                spec:
                  volumeClaimTemplates: [{metadata: {name: copies}}]
                  template:
                    spec:
                      containers:
                        - {name: server, image: postgres}
                        - {name: backup, image: example/backup, volumeMounts: [{name: copies, mountPath: /var/lib/postgresql}]}
                """
            )
        );

    [Theory]
    [InlineData("[{metadata: {name: data}}]", false)]
    [InlineData("[]", true)]
    public void A_claim_template_is_a_persistent_volume(string templates, bool isEphemeral)
    {
        string spec =
            $"spec: {{volumeClaimTemplates: {templates}, template: {{spec: {{containers: [{{{Mounted}}}]}}}}}}";

        Assert.Equal(isEphemeral, IsMarked(Resource("StatefulSet", "db", spec)));
    }

    [Theory]
    [InlineData(Strimzi, "kafka: {replicas: 3}", false)]
    [InlineData(Strimzi, "kafka: {replicas: 3, storage: {type: ephemeral}}", true)]
    [InlineData(
        Strimzi,
        "kafka: {storage: {type: persistent-claim}}, zookeeper: {storage: {type: ephemeral}}",
        false
    )]
    [InlineData(Strimzi, "kafka: {storage: {type: jbod, volumes: [{type: persistent-claim}]}}", false)]
    [InlineData(Strimzi, "kafka: {storage: {volumes: [{type: persistent-claim}, {type: ephemeral}]}}", true)]
    [InlineData("postgresql.cnpg.io/Cluster", "instances: 3, ephemeralVolumeSource: {a: b}", false)]
    [InlineData("acid.zalan.do/postgresql", "additionalVolumes: [{volumeSource: {emptyDir: {}}}]", false)]
    [InlineData("rabbitmq.com/RabbitmqCluster", "replicas: 3, persistence: {storage: 10Gi}", false)]
    [InlineData("rabbitmq.com/RabbitmqCluster", "replicas: 3, persistence: {storage: 0Gi}", true)]
    [InlineData("k8s.mariadb.com/MariaDB", "storage: {ephemeral: true}", true)]
    [InlineData("k8s.mariadb.com/MariaDB", "storage: {ephemeral: false}", false)]
    [InlineData("kubedb.com/Postgres", "replicas: 1, storageType: Ephemeral", true)]
    [InlineData("kubedb.com/Postgres", "replicas: 1, storageType: Durable", false)]
    [InlineData(Percona, "pxc: {size: 3, volumeSpec: {emptyDir: {}}}", true)]
    [InlineData(Percona, "pxc: {size: 3, volumeSpec: {emptyDir: {}, hostPath: {path: /data}}}", false)]
    [InlineData(Percona, "pxc: {size: 3}, proxysql: {size: 2, volumeSpec: {emptyDir: {}}}", false)]
    [InlineData(Redpanda, "clusterSpec: {statefulset: {replicas: 3}}", false)]
    [InlineData(
        Redpanda,
        "clusterSpec: {statefulset: {replicas: 3}, storage: {hostPath: '', persistentVolume: {enabled: false}}}",
        true
    )]
    [InlineData(Spotahome, "redis: {replicas: 3}", true)]
    [InlineData(Spotahome, "redis: {replicas: 3, storage: {persistentVolumeClaim: {spec: {a: b}}}}", false)]
    [InlineData(OpsTree, "clusterSize: 3", true)]
    [InlineData(OpsTree, "clusterSize: 3, storage: {volumeClaimTemplate: {spec: {a: b}}}", false)]
    [InlineData(Etcd, "size: 3", true)]
    [InlineData(Etcd, "size: 3, pod: {persistentVolumeClaimSpec: {storageClassName: fast}}", false)]
    public void An_operator_is_durable_unless_its_resource_or_default_is_not(
        string type,
        string spec,
        bool isEphemeral
    )
    {
        string[] names = type.Split('/');

        Assert.Equal(isEphemeral, IsMarked(Resource(names[1], "db", $"spec: {{{spec}}}", $"{names[0]}/v1")));
    }

    [Theory]
    [InlineData("ephemeral", "persistent-claim", true)]
    [InlineData("persistent-claim", "ephemeral", false)]
    public void The_node_pools_of_brokers_decide_the_storage_of_Strimzi(
        string brokers,
        string others,
        bool isEphemeral
    )
    {
        const string api = "kafka.strimzi.io/v1beta2";
        static string Pool(string role, string type) =>
            Resource(
                "KafkaNodePool",
                $"{role}, labels: {{strimzi.io/cluster: db}}",
                $"spec: {{replicas: 3, roles: [{role}], storage: {{type: {type}}}}}",
                api
            );
        string cluster = Resource("Kafka", "db", $"spec: {{kafka: {{storage: {{type: {others}}}}}}}", api);

        Assert.Equal(isEphemeral, IsMarked(cluster + Pool("broker", brokers) + Pool("controller", others)));
    }

    [Fact]
    public void An_arbiter_needs_no_volume() =>
        Assert.False(IsMarked(WithVolume(Pods("db", 2, Mongo)) + Pods("db-arbiter", 1, Mongo)));

    [Theory]
    [InlineData("failover: none", "")]
    [InlineData("failover: 20s", "S21")]
    public void A_standby_needs_a_volume_only_if_it_can_be_promoted(string facts, string id)
    {
        string pods =
            WithVolume(Pods("db", 1, Postgres)) + Pods("db-read", 2, Postgres, "pg_basebackup -h db");

        Assert.Equal(id, StorageAssumptionOf(ImportWithFacts(pods, $"services: {{db: {{{facts}}}}}")));
    }

    [Theory]
    [InlineData("image: ours", "product: postgresql", "S21")]
    [InlineData("image: redis", "kind: cache", "")]
    [InlineData(Postgres, "product: aurora, replicas: 2", "")]
    public void The_facts_decide_whether_a_pod_holds_data(string container, string facts, string id) =>
        Assert.Equal(
            id,
            StorageAssumptionOf(ImportWithFacts(Pods("db", 1, container), $"services: {{db: {{{facts}}}}}"))
        );

    [Fact]
    public void A_store_with_stated_workers_keeps_its_ephemeral_storage()
    {
        IEnumerable<TestSpan> traces = Repeat(30, _ =>
            Server(
                "web",
                "GET /",
                0,
                9,
                Client("INSERT", 1, 5).With("db.system", "postgresql").With("server.address", "db")
            )
        );

        ImportedSystem system = Import(
            traces,
            "services: {postgresql: {workers: 4}}",
            Pods("db", 1, Postgres)
        );

        Assert.Contains("S21, path: components.postgresql-data.", OutputOf(system));
    }

    [Fact]
    public void The_log_of_Redis_is_read_with_any_persistent_volume()
    {
        string pods = Pods(
            "db",
            3,
            "image: redis",
            "cluster-enabled yes\nappendonly yes\nappendfsync always"
        );

        string output = OutputOf(Import("k8s.yaml", WithVolume(pods, "hostPath: {path: /data}")));

        Assert.Contains("appendfsync: always", output);
        Assert.DoesNotContain("alternative: none", output);
    }

    // Cassandra's cassandra.yaml, MongoDB's "Journaling", and PostgreSQL's "Asynchronous Commit".
    [Theory]
    [InlineData("image: cassandra", "", "sync-interval: 10s")]
    [InlineData("image: cassandra", "commitlog_sync_period: 2000ms", "sync-interval: 2s")]
    [InlineData("image: cassandra", "commitlog_sync: batch", null)]
    [InlineData("image: mongo", "", "each write, alternative: 100ms")]
    [InlineData(Mongo, "", null)]
    [InlineData(Postgres, "", null)]
    [InlineData(Postgres + ", args: [-c, fsync=off]", "", "each write, alternative: 30s")]
    [InlineData(Postgres + ", args: [-c, synchronous_commit=local]", "", null)]
    [InlineData("image: mysql, args: [--innodb-flush-log-at-trx-commit=2]", "", "alternative: 30s")]
    [InlineData("image: etcd", "", null)]
    public void A_single_server_syncs_like_its_product(string container, string file, string? line)
    {
        string output = OutputOf(Import("k8s.yaml", WithVolume(Pods("db", 1, container, file))));

        Assert.Equal(line is not null, output.Contains(line ?? "sync-interval", StringComparison.Ordinal));
    }

    private static string StorageAssumptionOf(ImportedSystem system) =>
        string.Concat(
            DraftOf(system)
                .Assumed.Select(one => one.Assumption)
                .Where(one => one == Assumption.KeptStorage || one == Assumption.UncountedStorage)
                .Select(one => one.Id)
        );

    private bool IsMarked(string manifests)
    {
        ImportedSystem system = Import("k8s.yaml", manifests);
        Assert.Contains(system.Model.Services, service => service.Store is not null);
        return StorageAssumptionOf(system).Length > 0;
    }
}
