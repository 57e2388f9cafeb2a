using System.Text.RegularExpressions;
using Simulation.Import.Model;
using static Simulation.Import.Tests.TestSpan;
using static Simulation.Testing.TestManifests;

namespace Simulation.Import.Tests;

/// <summary>Tests the stores and workloads that span several Kubernetes objects.</summary>
public sealed class DeployedStoreTests : ImportTestBase
{
    private const string Redis = "image: redis";
    private const string Sentinel = "image: redis, command: [redis-sentinel]";
    private const string Monitor = "sentinel monitor main db-0.db 6379 2\n";
    private const string DownAfter = "sentinel down-after-milliseconds main ";
    private const string Mongo = "image: mongo, args: [--replSet, rs]";

    /// <summary>The system, the manifests, and the lines that the scenario must have, separated by '|'.</summary>
    public static TheoryData<string, string, string> Decided =>
        new()
        {
            {
                "redis",
                Pods("db", 2, Redis) + Pods("watch", 5, Sentinel, Monitor + DownAfter + "7000"),
                "factor: 2|quorum: 2|down-after-milliseconds: 7000|runs-on: [dc-3, dc-4, dc-5, dc-1, dc-2]"
            },
            {
                "redis",
                Watched(DownAfter + "7000").Replace("configMap: {name: db}", "configMap: {name: db-tls}"),
                "down-after-milliseconds: 7000"
            },
            { "redis", Pods("db", 3, Redis) + Pods("watch", 1, Sentinel, Monitor), "by-hand: true" },
            {
                "redis",
                Pods("db", 1, Redis) + Pods("copy", 2, Redis, "replicaof db 6379") + Pods("other", 1, Redis),
                "factor: 3|by-hand: true"
            },
            {
                "redis",
                Pods("db", 1, Redis, "CART_HOST=cart") + Pods("cart", 1, Redis, "dir /master/db"),
                "factor: 1"
            },
            {
                "redis",
                Pods("db", 9, Redis, "cluster-enabled yes\ncluster-node-timeout 4000")
                    + Pods(
                        "create",
                        1,
                        Redis,
                        "redis-cli --cluster create db-0.db:6379 --cluster-replicas 2",
                        "Job"
                    ),
                "product: redis-cluster|shards: 3|factor: 3|cluster-node-timeout: 4000"
            },
            {
                "postgresql",
                Pods("db", 2, "image: pgpool", "backend_hostname0 = 'pg-0.pg'", "Deployment")
                    + Pods("pg", 3, "image: postgresql-repmgr", "reconnect_attempts=4\nreconnect_interval=2"),
                "factor: 3|replicas: 2|election-timeout: 8s"
            },
            {
                "postgresql",
                Pods("db", 1, "image: postgres", "synchronous_standby_names = 'ANY 2 (*)'")
                    + Pods("copy", 3, "image: postgres", "pg_basebackup -h db\nSET synchronous_commit = off"),
                "factor: 4|sync-backups: 2"
            },
            {
                "postgresql",
                Pods("db", 3, "image: ours", "ttl: 24\nloop_wait: 9\nsynchronous_mode: on"),
                "product: patroni|ttl: 24|loop_wait: 4|synchronous_mode: true"
            },
            {
                "postgresql",
                Resource(
                    "postgresql",
                    "db",
                    "spec: {numberOfInstances: 4, patroni: {ttl: 45}}",
                    "acid.zalan.do/v1"
                ),
                "product: patroni|factor: 4|ttl: 45"
            },
            {
                "mysql",
                Pods(
                    "db",
                    3,
                    "image: mariadb",
                    "wsrep_on=ON\nwsrep_provider_options='evs.suspect_timeout=PT9S'"
                ),
                "mode: sync|election-timeout: 9s"
            },
            {
                "mysql",
                Pods("db", 3, "image: mysql", "loose-group_replication_group_name=a"),
                "mode: majority|election-timeout: 10s"
            },
            {
                "mysql",
                Resource(
                    "Cluster",
                    "db",
                    "spec: {componentSpecs: [{componentDef: mysql-mgr-8, replicas: 5}]}",
                    "example.test/v1"
                ),
                "factor: 5|mode: majority"
            },
            {
                "postgresql",
                Pods("db", 1, "image: pgvector/pgvector")
                    + Pods("copy", 2, "image: pgvector/pgvector", "pg_basebackup -h db"),
                "factor: 3"
            },
            {
                "mongodb",
                Pods("db", 1, Mongo) + Pods("db-w1", 1, Mongo) + Pods("db-b", 1, Mongo),
                "factor: 3"
            },
            {
                "mongodb",
                Pods("db", 4, Mongo) + Pods("db-arbiter", 1, Mongo),
                "factor: 5|arbiterOnly: [dc-5]|w: majority"
            },
            {
                "mongodb",
                Pods("db", 3, Mongo, "rs.add({host: 'db-1.db', priority: 5}); rs.addArb('db-2.db')"),
                "priority: {dc-2: 5}|primary: dc-2|arbiterOnly: [dc-3]"
            },
            {
                "mongodb",
                Pods("db", 2, "image: mongo, command: [mongos, --configdb, 'c/meta-0.meta:27019']")
                    + Pods("meta", 3, "image: mongo, args: [--configsvr]")
                    + Pods("a", 3, "image: mongo, args: [--shardsvr, --replSet, a]")
                    + Pods("b", 3, "image: mongo, args: [--shardsvr, --replSet, b]"),
                "shards: 2|factor: 3|replicas: 2"
            },
            {
                "etcd",
                Pods(
                    "db",
                    3,
                    "image: etcd, args: [--initial-cluster=a, --election-timeout=2500]",
                    "election-timeout: 9"
                ),
                "election-timeout: 2500"
            },
        };

    /// <summary>The manifests of a Redis, a part of the warning, and the fact that decides it.</summary>
    public static TheoryData<string, string, string> Undecided =>
        new()
        {
            { Pods("db", 3, Redis), "replicate each other", "replication: async" },
            { Pods("db", 6, Redis, "cluster-enabled yes"), "equal shards", "shards: 3" },
            { Pods("db", 2, "image: haproxy"), "servers that no manifest names", "replicas: 1" },
            {
                Pods("db", 1, Redis, "replicaof db-master 6379") + Pods("db-master", 2, Redis),
                "several primaries",
                "replicas: 2"
            },
            {
                Pods("db", 1, Redis) + Pods("copy", 1, Redis, "replicaof $HOST 6379"),
                "belongs to it",
                "replicas: 2"
            },
            { Pods("cart", 3, Redis), "StatefulSet cart runs it", "replicas: 1" },
            {
                Resource("HelmRelease", "db", "spec: {}", "example.test/v1"),
                "HelmRelease db runs it",
                "replicas: 1"
            },
            { Pods("db", 3, Redis) + Pods("db-sentinel", 3, Sentinel), "is in no manifest", "failover: 9s" },
            { Watched(DownAfter + "$UNSET"), "cannot work out", "failover: 9s" },
            { Watched(DownAfter + "1"), "outside the range", "failover: 9s" },
            { Watched($"echo {DownAfter}1000\necho {DownAfter}2000"), "different values", "failover: 9s" },
            {
                Watched("").Replace("configMap: {name: db}", "configMap: {name: x}"),
                "missing ConfigMap x",
                "failover: 9s"
            },
            {
                Watched("").Replace("configMap: {name: db}", "secret: {secretName: db-conf}"),
                "in a Secret",
                "failover: 9s"
            },
            {
                Resource("Valkey", "db", "spec: {size: 3}", "example.test/v1"),
                "its operator",
                "failover: 9s"
            },
        };

    [Theory]
    [MemberData(nameof(Decided))]
    public void A_store_has_the_members_and_settings_of_its_manifests(
        string system,
        string manifests,
        string lines
    )
    {
        string output = OutputOf(Import(Writes(system, "db"), manifests: manifests));

        Assert.All(lines.Split('|'), line => Assert.Matches(Regex.Escape(line) + @"\W", output));
        Assert.DoesNotContain("marks: suspect", output);
    }

    [Theory]
    [MemberData(nameof(Undecided))]
    public void A_guess_is_reported_and_marked_until_a_fact_decides_it(
        string manifests,
        string warning,
        string fact
    )
    {
        ImportedSystem guessed = Import(Writes("redis", "db"), manifests: manifests);
        ImportedSystem stated = Import(Writes("redis", "db"), $"services: {{redis: {{{fact}}}}}", manifests);

        Assert.Contains(warning, string.Concat(guessed.Log.Warnings));
        Assert.Contains("marks: suspect", OutputOf(guessed));
        Assert.DoesNotContain("marks: suspect", OutputOf(stated));
    }

    [Theory]
    [InlineData("KafkaCluster", "brokers: [{id: 0}, {id: 1}, {id: 7}, {id: 9}]", 4)]
    [InlineData(
        "KafkaCluster",
        "brokers: {roleGroups: {a: {replicas: 2}, b: {replicas: 3}}}, controllers: {replicas: 3}",
        5
    )]
    [InlineData("Kafka", "topology: {broker: {replicas: 4}, controller: {replicas: 3}}", 4)]
    [InlineData("Redpanda", "clusterSpec: {statefulset: {replicas: 5}}", 5)]
    [InlineData(
        "Cluster",
        "clusterDef: kafka, componentSpecs: [{name: broker, replicas: 2}, {name: k-controller, replicas: 3}, "
            + "{name: k-exporter, replicas: 1}]",
        2
    )]
    public void Only_the_brokers_of_an_operator_are_members(string kind, string spec, int brokers)
    {
        ImportedSystem imported = Import(
            Sends(),
            manifests: Resource(kind, "db", $"spec: {{{spec}}}", "example.test/v1")
        );

        Assert.Equal(brokers, Service(imported, "kafka").Replicas.Value);
    }

    [Fact]
    public void Each_rack_of_each_data_centre_has_pods()
    {
        const string spec =
            "spec: {nodesPerRacks: 2, topology: {dc: [{rack: [{name: a}, {name: b}]}, "
            + "{nodesPerRacks: 1, rack: [{name: a}, {name: b}, {name: c}]}]}}";

        ImportedSystem imported = Import(
            Writes("cassandra", "db"),
            manifests: Resource("CassandraCluster", "db", spec, "example.test/v1")
        );

        Assert.Equal(7, Service(imported, "cassandra").Replicas.Value);
    }

    [Fact]
    public void A_server_of_a_replica_set_that_nothing_calls_may_belong_to_the_store()
    {
        ImportedSystem imported = Import(
            Writes("mongodb", "db"),
            manifests: Pods("db", 1, Mongo) + Pods("spare", 1, Mongo)
        );

        Assert.Contains("whether StatefulSet spare belongs to it", string.Concat(imported.Log.Warnings));
    }

    [Fact]
    public void The_settings_of_a_tool_or_another_store_are_not_those_of_the_brokers()
    {
        const string spec =
            "spec: {replicas: 3, zookeeperConfigMapName: zk, config: {num.partitions: 5}, "
            + "cruiseControlConfig: {config: min.insync.replicas=3}}";

        ImportedSystem imported = Import(
            Sends(),
            manifests: Resource("KafkaCluster", "db", spec, "example.test/v1")
        );

        StoreModel store = Service(imported, "kafka").Store!;
        Assert.Equal(5, store.TopicDefaults?.Partitions?.Value);
        Assert.Null(store.TopicDefaults?.MinInSync);
        Assert.DoesNotContain("ConfigMap", string.Concat(imported.Log.Warnings));
    }

    [Fact]
    public void An_operator_with_Sentinels_does_not_run_a_Redis_Cluster()
    {
        const string spec = "spec: {redis: {replicas: 2}, sentinel: {replicas: 3}}";

        ImportedSystem imported = Import(
            Writes("redis", "db"),
            manifests: Resource("RedisCluster", "db", spec, "example.test/v1")
        );

        Assert.Contains("product: redis-sentinel", OutputOf(imported));
        Assert.Equal(2, Service(imported, "redis").Replicas.Value);
    }

    [Theory]
    [InlineData("masterSize: 4, clusterReplicas: 2")]
    [InlineData("numberOfPrimaries: 4, replicationFactor: 2")]
    public void An_operator_may_count_masters_and_the_replicas_of_each(string spec)
    {
        string manifests = Resource("RedisCluster", "db", $"spec: {{{spec}}}", "example.test/v1");

        string output = OutputOf(Import(Writes("redis", "db"), manifests: manifests));

        Assert.Matches(@"shards: 4\W", output);
        Assert.Matches(@"factor: 3\W", output);
    }

    [Theory]
    [InlineData(DownAfter + "100\n" + DownAfter + "7000\n# " + DownAfter + "200")]
    [InlineData("WAIT=\"7000\"\necho \"sentinel down-after-milliseconds $NAME ${WAIT}\" >> file")]
    [InlineData(DownAfter + "${WAIT:-7000}")]
    [InlineData("REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=7000")]
    public void A_setting_is_read_in_any_spelling_and_nothing_else_is_copied(string file)
    {
        string output = OutputOf(
            Import(Writes("redis", "db"), manifests: Watched(file + "\nrequirepass made-up"))
        );

        Assert.Contains("down-after-milliseconds: 7000 ", output);
        Assert.DoesNotMatch("marks: suspect|made-up", output);
    }

    [Theory]
    [InlineData("db-N.db.data.svc.cluster.local", new[] { 3 })]
    [InlineData("db-N.db-headless", new[] { 3 })]
    [InlineData("db-N.example.test", new[] { 1, 1, 1 })]
    public void The_pods_of_a_StatefulSet_are_one_store_that_keeps_their_names(string host, int[] replicas)
    {
        string[] hosts = [.. "012".Select(ordinal => host.Replace('N', ordinal))];
        string name = "mongodb-" + hosts[1].Replace('.', '-');

        List<ServiceModel> stores = Import(
            Writes("mongodb", hosts),
            $"services: {{{name}: {{kind: database}}}}"
        )
            .Model.Services.FindAll(one => one.Store is not null);

        Assert.Equal(replicas, stores.Select(one => one.Replicas.Value));
        Assert.Contains(name, stores.SelectMany(one => one.Aliases.Append(one.Name)));
    }

    [Theory]
    [InlineData(0, "Rollout", "replicas: 6, workloadRef: {kind: Deployment, name: web}", 6)]
    [InlineData(2, "Rollout", "replicas: 6, workloadRef: {kind: Deployment, name: web}", 8)]
    [InlineData(2, "Rollout", "replicas: 6, workloadRef: {name: web, scaleDown: onsuccess}", 6)]
    [InlineData(1, "ScaledObject", "scaleTargetRef: {name: web}, minReplicaCount: 3", 3)]
    [InlineData(9, "ScaledObject", "scaleTargetRef: {name: web}, maxReplicaCount: 4", 4)]
    public void References_are_resolved_before_replicas_are_counted(
        int own,
        string kind,
        string spec,
        int total
    )
    {
        string manifests =
            Pods("web", own, "image: web", kind: "Deployment") + Resource(kind, "other", $"spec: {{{spec}}}");

        Assert.Equal(
            total,
            Service(Import(Writes("redis", "db"), manifests: manifests), "web").Replicas.Value
        );
    }

    [Fact]
    public void A_block_may_start_with_an_indented_empty_line()
    {
        string manifests =
            Pods("web", 1, "image: web")
            + "---\napiVersion: v1\nkind: ConfigMap\ndata:\n  a:\n    - |\n      \n      text\n";

        Assert.Equal(4, Import("k8s.yaml", manifests).Input.Objects);
    }

    private static IEnumerable<TestSpan> Sends() =>
        Repeat(30, _ =>
            Server(
                "web",
                "GET /",
                0,
                9,
                Client("send", 1, 5).With("messaging.system", "kafka").With("server.address", "db")
            )
        );

    private static string Watched(string file) =>
        Pods("db", 3, Redis) + Pods("watch", 3, Sentinel, Monitor + file);

    private static IEnumerable<TestSpan> Writes(string system, params string[] hosts) =>
        Repeat(30, index =>
            Server(
                "web",
                "GET /",
                0,
                9,
                Client("SET", 1, 5)
                    .With("db.system", system)
                    .With("server.address", hosts[index % hosts.Length])
            )
        );
}
