using Simulation.Components.Products;
using static Simulation.Catalogue.Products.Settings;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The settings of databases and caches.</summary>
internal static class StoreProducts
{
    public static Product PostgreSql { get; } =
        new(
            "PostgreSQL",
            ["postgresql", "postgres", "pg"],
            """
            components:
              # A primary and a standby. Other products: rds-multi-az, rds-multi-az-cluster and aurora.
              ledger: {product: patroni, default_transaction_isolation: read committed, deadlock_timeout: 1s}
              # Operations on single keys, which standbys can also serve.
              db: {product: patroni, kind: kv-store, synchronous_mode: true, primary-backup: {reads: any}}
            workload:
              - {name: transfers, kind: bank, target: ledger, rate: 20/s}
              - {name: users, target: db, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "database",
                    [
                        Choice(
                            "default_transaction_isolation",
                            "isolation",
                            ("read committed", "read-committed"),
                            ("read uncommitted", "read-committed"),
                            ("repeatable read", "snapshot-isolation"),
                            ("serializable", "serializable")
                        ),
                        Equivalent("deadlock_timeout", "deadlock-timeout", "ms"),
                        Equivalent("lock_timeout", "lock-timeout", "ms").WithSpecialValue("0", MaxDuration),
                        Equivalent("idle_in_transaction_session_timeout", "lease", "ms")
                            .WithSpecialValue("0", MaxDuration),
                        .. NotModelled("max_connections"),
                        Approximate(
                            "shared_buffers",
                            "storage.memory",
                            "set 'storage.memory' to it plus the operating system's cache"
                        ),
                        Approximate(
                            "checkpoint_timeout",
                            "storage.checkpoint",
                            "set 'storage.checkpoint', the mean time for which a page stays dirty"
                        ),
                        .. PostgresReplication,
                    ]
                ),
                .. WithOptionPrefix(
                    "kv-store",
                    [
                        .. PostgresReplication,
                        Approximate(
                            "hot_standby",
                            "primary-backup.reads",
                            "write 'primary-backup: {reads: any}' to read from standbys"
                        ),
                        Approximate(
                            "recovery_min_apply_delay",
                            "primary-backup.shipping-delay",
                            "set 'primary-backup.shipping-delay', which delays all standbys and also their "
                                + "receipt of the log"
                        ),
                        .. NotModelled("wal_level", "max_wal_senders", "hot_standby_feedback"),
                    ]
                ),
                .. WithOptionPrefix(
                    ProductSetting.Workload,
                    [
                        Approximate(
                            "statement_timeout",
                            "timeout",
                            "write 'timeout: VALUEms' on the workload, which limits a whole operation"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "15",
            Gaps =
            [
                Unreachable(
                    "SQL, vacuum, connection pools and the limit on connections. 'workers' limits only the "
                        + "statements that run at once, not open transactions."
                ),
                Approximation("Without 'product', serializable isolation uses locks instead of SSI."),
            ],
        };

    /// <summary>The replication settings of PostgreSQL, which apply to a database and to a kv-store.</summary>
    private static ProductSetting[] PostgresReplication =>
        [
            Choice(
                    "synchronous_mode",
                    "replication.mode",
                    ("true", "semi-sync"),
                    ("on", "semi-sync"),
                    ("false", "async"),
                    ("off", "async")
                )
                .WithUnsupportedValue("quorum", "add 'product: patroni'"),
            Equivalent("synchronous_node_count", "primary-backup.sync-backups"),
            Approximate(
                "synchronous_commit",
                "replication.mode",
                "write 'primary-backup: {mode: semi-sync}' if commits wait for a standby, "
                    + "or 'replication: {mode: async}' if they do not"
            ),
            Approximate(
                "synchronous_standby_names",
                "primary-backup.sync-backups",
                "write 'primary-backup: {mode: semi-sync, sync-backups: 1}' with the number of "
                    + "standbys that a commit waits for; the fastest ones count, as with ANY, and the order "
                    + "of FIRST or of a plain list is not modelled"
            ),
            Approximate(
                "wal_keep_size",
                "primary-backup.log-kept",
                "the log is limited by records, not by bytes; "
                    + "write a number of log records, such as 'primary-backup: {log-kept: 10000}'"
            ),
        ];

    public static Product Redis { get; } =
        new(
            "Redis",
            ["redis", "valkey", "sentinel"],
            """
            components:
              # A master and replicas with Sentinel. For Redis Cluster, write 'product: redis-cluster'.
              db: {product: redis-sentinel, down-after-milliseconds: 5000}
              # A cache in front of a store.
              front: {kind: cache, of: db, memory: 64MiB, maxmemory-policy: allkeys-lru}
            workload:
              - {name: users, target: front, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "kv-store primary-backup",
                    [
                        Equivalent("down-after-milliseconds", "election-timeout", "ms"),
                        Equivalent("min-replicas-max-lag", "step-down-after", "s")
                            .WithSpecialValue("0", "off"),
                        Approximate(
                            "appendonly",
                            "persistence",
                            "write 'primary-backup: {persistence: none}' for no AOF and no RDB; the default is a log"
                        ),
                        Approximate(
                            "appendfsync",
                            "sync-interval",
                            "write 'primary-backup: {sync-interval: 1s}' for everysec; the default is always"
                        ),
                        Approximate(
                            "repl-backlog-size",
                            "log-kept",
                            "the backlog is limited by records, not by bytes; "
                                + "write a number of log records, such as 'primary-backup: {log-kept: 10000}'"
                        ),
                        .. NotModelled("parallel-syncs"),
                    ]
                ),
                .. WithOptionPrefix(
                    "cache",
                    [
                        Choice(
                            "maxmemory-policy",
                            "evict",
                            ("allkeys-lru", "lru"),
                            ("allkeys-lfu", "lfu"),
                            ("allkeys-random", "random")
                        ),
                        Approximate(
                            "maxmemory",
                            "memory",
                            "write the size with a unit such as 'memory: 100MiB'; Redis's mb is MiB"
                        ),
                        Equivalent("EXPIRE", "ttl", "s"),
                    ]
                ),
            ]
        )
        {
            Version = "7.0",
            Gaps = [Unreachable("Scripts and data types other than single values.")],
        };

    public static Product MySql { get; } =
        new(
            "MySQL",
            ["mysql", "innodb", "galera"],
            """
            components:
              db: {product: mysql-orchestrator, kind: kv-store, rpl_semi_sync_source_timeout: 10000}
              # Transactions.
              ledger: {product: mysql-orchestrator, innodb_lock_wait_timeout: 50}
            workload:
              - {name: users, target: db, rate: 100/s}
              - {name: transfers, kind: bank, target: ledger, rate: 20/s}
            """,
            [
                .. OnStoreAndDatabase([
                    Equivalent("rpl_semi_sync_source_timeout", "primary-backup.go-alone-after", "ms"),
                    Equivalent("rpl_semi_sync_source_wait_for_replica_count", "primary-backup.sync-backups"),
                ]),
                .. WithOptionPrefix(
                    "database",
                    [
                        Equivalent("innodb_lock_wait_timeout", "lock-timeout", "s"),
                        Approximate(
                            "innodb_deadlock_detect",
                            "deadlock",
                            "deadlocks across shards end only at 'lock-timeout'; "
                                + "write 'deadlock: detect' and 'deadlock-timeout: 0s'"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "8.0",
            Gaps = [Unreachable("Group Replication and gap locks.")],
            StandsInFor = ["galera"],
            Differences = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase)
            {
                ["galera"] =
                    "Galera's quorum, certification and state transfers are not modelled. Nor is its flow control, "
                    + "by which one slow node stops all writes, or that a joining node refuses reads.",
            },
        };

    public static Product Etcd { get; } =
        new(
            "etcd",
            ["etcd", "zookeeper", "consul"],
            """
            components:
              db: {product: etcd}
            workload:
              - {name: users, target: db, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "kv-store raft",
                    [
                        Approximate(
                            "heartbeat-interval",
                            "heartbeat-interval",
                            "write 'product: etcd, heartbeat-interval: VALUE'"
                        ),
                        Approximate(
                            "election-timeout",
                            "election-timeout-min",
                            "write 'product: etcd, election-timeout: VALUE'"
                        ),
                        Equivalent("snapshot-count", "snapshot-after"),
                        .. NotModelled("quota-backend-bytes", "auto-compaction-retention"),
                    ]
                ),
            ]
        )
        {
            StandsInFor = ["zookeeper", "consul"],
            Differences = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase)
            {
                // Source: ZooKeeper Administrator's Guide, "Read Only Mode Server", which is disabled by default.
                ["zookeeper"] =
                    "By default, a ZooKeeper server without a quorum stops serving reads, whereas etcd "
                    + "keeps serving serializable ones.",
            },
        };

    public static Product MongoDb { get; } =
        new(
            "MongoDB",
            ["mongodb", "mongo"],
            """
            components:
              db: {product: mongodb, w: majority}
            workload:
              - {name: users, target: db, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "kv-store",
                    [
                        Approximate(
                            "electionTimeoutMillis",
                            "raft.election-timeout-min",
                            "write 'product: mongodb, electionTimeoutMillis: VALUE'"
                        ),
                        Equivalent("heartbeatIntervalMillis", "raft.heartbeat-interval", "ms"),
                        Approximate(
                            "writeConcern",
                            "replication.mode",
                            "write 'product: mongodb, w: majority' or 'w: 1'"
                        ),
                    ]
                ),
            ]
        );

    /// <summary>Cassandra repairs only when an operator asks it to.</summary>
    private static (string?, string, string) NoAutomaticRepair => (null, "anti-entropy-interval", "off");

    public static Product Cassandra { get; } =
        new(
            "Cassandra",
            ["cassandra", "dynamo", "scylladb", "riak"],
            """
            components:
              db: {product: cassandra, consistency_level: QUORUM}
            workload:
              - {name: users, target: db, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "kv-store quorum",
                    [
                        Equivalent("replication_factor", "copies"),
                        Equivalent("hinted_handoff_enabled", "hinted-handoff") with
                        {
                            Implies = [NoAutomaticRepair],
                        },
                        Choice("read_repair", "read-repair", ("BLOCKING", "true"), ("NONE", "false")) with
                        {
                            Implies = [NoAutomaticRepair, ("true", "read-repair-waits", "true")],
                        },
                        Approximate(
                            "consistency_level",
                            "read-quorum",
                            "write 'product: cassandra, consistency_level: VALUE'"
                        ),
                    ]
                ),
            ]
        )
        {
            StandsInFor = ["dynamo", "scylladb", "riak"],
        };
}
