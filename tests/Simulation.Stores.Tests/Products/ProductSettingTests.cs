using Simulation.Catalogue;
using Simulation.Components.Products;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Stores.Tests.Consensus;
using Simulation.Stores.Tests.Regions;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Checks that each setting of each product has the effect that its vendor documents.</summary>
public sealed class ProductSettingTests
{
    private const string Crash = "at: 10s, inject: crash, nodes: [n1]";
    private const string Isolate = "at: 10s, inject: partition, groups: [[n1, users], [n2, n3, n4, n5, n6]]";
    private const string LoseStandbys = "at: 10s, inject: crash, nodes: [n2, n3]";
    private const string LoseN2 = "at: 10s, inject: crash, nodes: [n2]";
    private const string LoseArbiter = "at: 10s, inject: crash, nodes: [n4, n5]";
    private const string LoseShard = "at: 10s, inject: crash, shards: [db.0]";
    private const string LagAndCrash =
        "at: 2s, for: 28s, inject: partition, groups: [[n1], [n2, n3]]; at: 30s, inject: crash, nodes: [n1]";
    private const string Stop = "at: 10s, inject: restart, nodes: [n1], takes: 1h";
    private const string MissWrites = "at: 5s, for: 40s, inject: crash, nodes: [n3]";
    private const string PowerLoss = "at: 10s, for: 1s, inject: crash, nodes: [n1, n2, n3]";
    private const string CrashTwice = $"{Crash}; at: 30s, inject: crash, roles: [primary]";

    /// <summary>After the failover, n3 crashes. Writes stop again only if it was promoted.</summary>
    private const string CrashThenN3 = $"{Crash}; at: 50s, inject: crash, nodes: [n3]";

    private const string OwnArbiter = "primary-backup: {arbiter: {runs-on: [n4, n5, n6]}}";
    private const string Synchronous = $"synchronous_mode: true, {OwnArbiter}";
    private const string Asynchronous = $"rpl_semi_sync_source_enabled: 0, {OwnArbiter}";
    private const string SemiSync = "durability-policy: semi_sync, disk: {fsync: 200ms}";
    private const string Switchover = "at: 10s, inject: move-leaders, component: db";
    private const string SlowDisk = "patient, disk: {fsync: 80ms}";
    private const string LateCrash = "at: 20s, inject: crash, nodes: [n1]";
    private const string Lagging = "replication: {lag: 3s}";
    private const string Stops = "availability == 0%, during: ";
    private const string Serves = "availability > 99%, during: ";

    /// <summary>The settings that a scenario in tests/data/rules checks.</summary>
    private static readonly string[] CheckedByRules =
    [
        "mongodb j",
        "mysql-orchestrator DelayMasterPromotionIfSQLThreadNotUpToDate",
        "mysql-orchestrator max_connections",
        "patroni max_connections",
    ];

    /// <summary>The expectation holds with the setting, and fails with only the other keys.</summary>
    private static readonly (
        string Product,
        string Setting,
        string Keys,
        string Faults,
        string That
    )[] Cases =
    [
        ("patroni", "ttl: 55", "", Crash, Stops + "11s..53s"),
        ("patroni", "loop_wait: 1", "", Isolate, Stops + "21.5s..60s"),
        ("patroni", "retry_timeout: 3", "loop_wait: 1", Isolate, Stops + "15s..60s"),
        ("patroni", "maximum_lag_on_failover: 100", OwnArbiter, LagAndCrash, Stops + "31s..68s"),
        ("patroni", "synchronous_mode: true", OwnArbiter, LagAndCrash, Stops + "31s..68s"),
        ("patroni", "synchronous_mode: quorum", OwnArbiter, Isolate, Stops + "11s..60s"),
        ("patroni", "synchronous_mode_strict: true", Synchronous, LoseStandbys, Stops + "11s..60s"),
        (
            "patroni",
            "synchronous_node_count: 2",
            Synchronous,
            "at: 10s, inject: crash, nodes: [n3]",
            Stops + "11s..14s"
        ),
        ("patroni", "failsafe_mode: true", OwnArbiter, LoseArbiter, Serves + "10s..60s"),
        ("patroni", "nofailover: [n2, n3]", "", Crash, Stops + "11s..60s"),
        ("patroni", "nosync: [n2]", Synchronous, LoseN2, Serves + "10s..20s"),
        ("patroni", "failover_priority: {n3: 2}", OwnArbiter, CrashThenN3, Stops + "51s..60s"),
        ("aurora", "PromotionTier: {n3: 0}", "", CrashThenN3, Stops + "51s..58s"),
        ("aurora", "PromotionTier: {n2: 15}", "", CrashThenN3, Stops + "51s..58s"),
        ("mysql-orchestrator", "rpl_semi_sync_source_enabled: 0", "", LoseStandbys, Serves + "10s..20s"),
        ("mysql-orchestrator", "rpl_semi_sync_source_timeout: 2000", "", LoseStandbys, Serves + "14s..19s"),
        (
            "mysql-orchestrator",
            "rpl_semi_sync_source_wait_for_replica_count: 2",
            "",
            LoseN2,
            Stops + "11s..18s"
        ),
        ("mysql-orchestrator", "replica_net_timeout: 40", "", Crash, Stops + "11s..48s"),
        ("mysql-orchestrator", "InstancePollSeconds: 1000", "", Crash, Stops + "11s..40s"),
        ("mysql-orchestrator", "RecoveryPeriodBlockSeconds: 5", OwnArbiter, CrashTwice, Serves + "60s..68s"),
        ("mysql-orchestrator", "prefer: [n3]", Asynchronous, CrashThenN3, Stops + "51s..56s"),
        ("mysql-orchestrator", "prefer_not: [n2]", Asynchronous, CrashThenN3, Stops + "51s..56s"),
        ("mysql-orchestrator", "must_not: [n2, n3]", "", Crash, Stops + "11s..60s"),
        (
            "mysql-orchestrator",
            "replica_parallel_workers: 1",
            $"{SlowDisk}, DelayMasterPromotionIfSQLThreadNotUpToDate: true",
            LateCrash,
            "rto > 25s"
        ),
        ("vitess", "replica_parallel_workers: 1", $"shards: 1, {SlowDisk}", LateCrash, "rto > 25s"),
        ("vitess", "durability-policy: semi_sync", "", Isolate, Stops + "11s..60s"),
        (
            "vitess",
            "transaction_mode: twopc",
            $"bank, {SemiSync}",
            "at: 5s, every: 5s, for: 1s, inject: crash, nodes: [n2]",
            "no event commit-interrupted"
        ),
        (
            "vitess",
            "twopc_abandon_age: 3",
            $"bank, {SemiSync}, transaction_mode: twopc",
            Crash,
            "event transaction-in-doubt"
        ),
        (
            "vitess",
            "queryserver-config-transaction-timeout: 600",
            $"bank, {SemiSync}",
            Crash,
            "no event lease-expired"
        ),
        ("vitess", "enable_buffer: true", "patient", Switchover, "availability == 100%"),
        ("vitess", "buffer_window: 1", "patient, enable_buffer: true", Switchover, "availability < 100%"),
        ("vitess", "instance-poll-time: 1000", "shards: 1", Crash, Stops + "11s..40s"),
        ("vitess", "replica_net_timeout: 40", "shards: 1", Crash, Stops + "11s..48s"),
        ("vitess", "allow-emergency-reparent: false", "shards: 1", Crash, Stops + "11s..60s"),
        ("vitess", "rdonly: [n2, n3]", "shards: 1", Crash, Stops + "11s..60s"),
        (
            "citus",
            "synchronous_mode: false",
            "replication: {factor: 3}, primary-backup: {primary: n1, arbiter: {runs-on: [n4, n5, n6]}}",
            LoseStandbys,
            Serves + "11s..30s"
        ),
        (
            "citus",
            "citus.recover_2pc_interval: 5000",
            "bank, disk: {fsync: 200ms}",
            "at: 20s, inject: crash, nodes: [n3]",
            "event transaction-in-doubt"
        ),
        (
            "citus",
            "citus.node_connection_timeout: 100",
            "patient",
            Switchover + ", shards: [db.0]",
            "availability < 100%"
        ),
        ("redis-sentinel", "down-after-milliseconds: 5000", "", Crash, "rto < 9s"),
        (
            "redis-sentinel",
            "failover-timeout: 10000",
            $"down-after-milliseconds: 5000, {OwnArbiter}",
            $"{Crash}; at: 10s, for: 15s, inject: pause, nodes: [n2, n3]",
            Serves + "45s..60s"
        ),
        ("redis-sentinel", "quorum: 3", "", Crash, Stops + "11s..60s"),
        ("redis-sentinel", "replica-priority: {n3: 10}", OwnArbiter, CrashThenN3, Stops + "51s..60s"),
        ("redis-sentinel", "replica-priority: {n2: 0}", OwnArbiter, CrashThenN3, Stops + "51s..60s"),
        ("redis-sentinel", "min-replicas-to-write: 1", "", Isolate, Stops + "21s..60s"),
        (
            "redis-sentinel",
            "min-replicas-max-lag: 2",
            "min-replicas-to-write: 1",
            Isolate,
            Stops + "13s..60s"
        ),
        ("redis-sentinel", "shutdown-timeout: 0", Lagging, Stop, "lost_writes > 0"),
        ("redis-sentinel", "appendonly: yes", "", PowerLoss, "rpo < 4s"),
        ("redis-sentinel", "appendfsync: always", "appendonly: yes", PowerLoss, "lost_writes == 0"),
        ("redis-sentinel", "save: 1 1", "", PowerLoss, "rpo < 4s"),
        ("redis-cluster", "cluster-node-timeout: 5000", "", Crash, "rto < 11s"),
        (
            "redis-cluster",
            "cluster-require-full-coverage: no",
            "",
            LoseShard,
            "availability > 40%, during: 35s..60s"
        ),
        (
            "redis-cluster",
            "cluster-replica-validity-factor: 0",
            "cluster-node-timeout: 1000",
            "at: 2s, for: 28s, inject: partition, roles: [backup]; at: 30s, inject: crash, nodes: [n1]",
            Serves + "45s..60s"
        ),
        ("redis-cluster", "cluster-replica-no-failover: [n4, n5, n6]", "", Crash, Stops + "35s..60s"),
        (
            "redis-cluster",
            "min-replicas-to-write: 1",
            "",
            "at: 10s, inject: crash, roles: [backup]",
            Stops + "21s..60s"
        ),
        (
            "redis-cluster",
            "min-replicas-max-lag: 2",
            "min-replicas-to-write: 1",
            "at: 10s, inject: crash, roles: [backup]",
            Stops + "13s..60s"
        ),
        ("redis-cluster", "shutdown-timeout: 0", Lagging, Stop, "lost_writes > 0"),
        ("redis-cluster", "appendonly: yes", "", PowerLoss, "rpo < 4s"),
        ("redis-cluster", "appendfsync: always", "appendonly: yes", PowerLoss, "lost_writes == 0"),
        ("redis-cluster", "save: 1 1", "", PowerLoss, "rpo < 4s"),
        ("mongodb", "w: 1", "", Isolate, Serves + "11s..17s"),
        ("mongodb", "w: 3", "", LoseN2, Stops + "11s..60s"),
        ("mongodb", "readPreference: nearest", "reads", LoseStandbys, Serves + "30s..60s"),
        ("mongodb", "electionTimeoutMillis: 40000", "", Crash, Stops + "11s..48s"),
        ("mongodb", "heartbeatIntervalMillis: 50", "reads", LoseN2, "messages_sent > 4000"),
        ("mongodb", "heartbeatTimeoutSecs: 40", "", Crash, Stops + "11s..48s"),
        ("mongodb", "catchUpTimeoutMillis: 0", "w: 1, heartbeatTimeoutSecs: 40", Crash, Serves + "25s..45s"),
        ("mongodb", "arbiterOnly: [n3]", "w: majority", LoseN2, Stops + "11s..60s"),
        ("mongodb", "priority: {n2: 0, n3: 0}", "", Crash, Stops + "11s..60s"),
        ("mongodb", "votes: {n3: 0}", "priority: {n3: 0}", LoseN2, Stops + "11s..60s"),
        (
            "mongodb",
            "hidden: [n3]",
            "reads, readPreference: nearest, priority: {n3: 0}",
            "at: 10s, inject: crash, nodes: [n1, n2]",
            Stops + "11s..60s"
        ),
        ("etcd", "election-timeout: 8000", "", Crash, Stops + "11s..17s"),
        ("etcd", "heartbeat-interval: 10", "", LoseN2, "messages_sent > 9000"),
        (
            "etcd",
            "pre-vote: false",
            "",
            "at: 10s, for: 10s, inject: partition, groups: [[n1, n2], [n3]]",
            "elections > 1"
        ),
        ("etcd", "snapshot-count: 100", "", LoseN2, "event snapshot-taken"),
        ("etcd", "serializable: true", "reads", LoseStandbys, Serves + "30s..60s"),
        (
            "cassandra",
            "replication_factor: 2",
            "consistency_level: QUORUM",
            LoseN2,
            "availability < 70%, during: 11s..60s"
        ),
        ("cassandra", "datacenters: {dc: 1}", "", LoseN2, "lost_writes > 10"),
        ("cassandra", "consistency_level: ALL", "", LoseN2, Stops + "11s..60s"),
        ("cassandra", "read_consistency_level: ALL", "reads", LoseN2, Stops + "11s..60s"),
        ("cassandra", "write_consistency_level: ALL", "", LoseN2, Stops + "11s..60s"),
        (
            "cassandra",
            "read_repair: NONE",
            "mixed, consistency_level: QUORUM, hinted_handoff_enabled: false",
            "at: 5s, for: 30s, inject: crash, nodes: [n2]; at: 36s, inject: crash, nodes: [n3]",
            "no event read-repair"
        ),
        ("cassandra", "hinted_handoff_enabled: false", "", MissWrites, "no event hint-delivered"),
        (
            "cassandra",
            "max_hint_window: 1s",
            "",
            MissWrites + "; at: 62s, inject: crash, nodes: [n1, n2]",
            "lost_writes > 200"
        ),
        ("cassandra", "gc_grace_seconds: 1", "", MissWrites, "no event hint-delivered"),
        ("cassandra", "commitlog_sync: batch", "", PowerLoss, "lost_writes == 0"),
        ("cassandra", "commitlog_sync_period: 1", "", PowerLoss, "lost_writes < 2"),
        (
            "cassandra",
            "write_request_timeout: 100s",
            "",
            "at: 5s, for: 10s, inject: crash, nodes: [n3]",
            "no event hint-delivered"
        ),
    ];

    public static TheoryData<string, string> Settings => [.. Cases.Select(one => (one.Product, one.Setting))];

    [Fact]
    public void Every_setting_has_a_case() =>
        Assert.Equal(
            LabCatalog
                .Kinds.Models.SelectMany(model =>
                    OwnSettings(model).Select(one => $"{model.Name} {one.Name}")
                )
                .Order(StringComparer.Ordinal),
            Cases
                .Select(one => $"{one.Product} {one.Setting.Split(':')[0]}")
                .Concat(CheckedByRules)
                .Concat(TwoTierTests.CheckedSettings)
                .Concat(RegionSettingTests.Covered)
                .Concat(CassandraUpdateTests.CheckedSettings)
                .Concat(CassandraPeerTests.CheckedSettings)
                .Concat(RegionalEndpointTests.CheckedSettings)
                .Distinct()
                .Order(StringComparer.Ordinal)
        );

    [SlowTheory]
    [MemberData(nameof(Settings))]
    public void A_setting_has_its_documented_effect(string product, string setting)
    {
        (_, _, string keys, string faults, string that) = Cases.Single(one =>
            (one.Product, one.Setting) == (product, setting)
        );

        (Judgement Judgement, string Was) with = Judge(product, $"{setting}, {keys}", faults, that);
        (Judgement Judgement, string Was) without = Judge(product, keys, faults, that);

        Assert.True(with.Judgement == Judgement.Held, $"with the setting, {that} was {with.Was}");
        Assert.True(without.Judgement == Judgement.Failed, $"without the setting, {that} was {without.Was}");
    }

    /// <summary>Leaves out the settings that Citus passes on to Patroni unchanged.</summary>
    private static IEnumerable<ModelSetting> OwnSettings(ProductModel model) =>
        model.Settings.Except(model.Name == "citus" ? LabCatalog.Kinds.FindModel("patroni")!.Settings : []);

    /// <summary>Checks an expectation, or a claim of the form <c>event NAME</c> or <c>no event NAME</c>.</summary>
    private static (Judgement, string) Judge(string product, string keys, string faults, string that)
    {
        if (that.Split("event ") is not [var negation, var name])
        {
            ExpectationOutcome outcome = Run(product, keys, faults, that).Expectations[0];
            return (outcome.Judgement, outcome.Was);
        }

        int count = Run(product, keys, faults, "availability >= 0%")
            .Happenings.Where(one => one.Name == name)
            .Sum(one => one.Count);
        return (count > 0 == (negation.Length == 0) ? Judgement.Held : Judgement.Failed, $"{count}");
    }

    private static RunResult Run(string product, string keys, string faults, string that)
    {
        string nodes = product == "redis-cluster" ? "dc" : "n1, n2, n3";

        // A word such as "reads" among the keys changes the workload, which otherwise writes distinct keys.
        string[] entries = keys.Split(", ");
        string load =
            entries.Contains("reads") ? "keys: {count: 20}\n    mix: {read: 100%}"
            : entries.Contains("bank")
                ? "kind: bank\n    keys: {count: 1000}\n    total: 100000\n    mix: {write: 100%}"
            : entries.Contains("mixed") ? "keys: {count: 20}\n    mix: {read: 50%, write: 50%}"
            : "keys: {count: 100000}\n    mix: {write: 100%}";
        keys = string.Join(
            ", ",
            entries.Where(entry => entry is not ("reads" or "mixed" or "bank" or "patient"))
        );
        string timeouts =
            entries.Contains("patient") || entries.Contains("bank")
                ? "timeout: 5s"
                : "timeout: 500ms\n    retry: {max: 2, attempt-timeout: 150ms, backoff: 20ms}";
        ScenarioCell cell = TestScenario.Load(
            $$"""
            scenario: v1
            name: setting
            duration: 70s
            topology:
              regions: {dc: {nodes: [n1, n2, n3, n4, n5, n6]}, users: {} }
              links: [{between: [dc, users], latency: 1ms}]
            components:
              db: {product: {{product}}, runs-on: [{{nodes}}], {{keys}} }
            workload:
              - name: users
                target: db
                clients: {users: 1}
                rate: 10/s
                {{load}}
                {{timeouts}}
            faults: [{{string.Join(
                ", ",
                faults.Split(';').Select((fault, index) => $"{{id: f{index}, {fault}}}")
            )}}]
            expect: [{that: {{that}} }]
            """
        )[0];
        return TestScenario.RunWithNamedModels(cell);
    }
}
