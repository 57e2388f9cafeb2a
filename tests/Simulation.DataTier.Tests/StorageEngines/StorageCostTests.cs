using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.StorageEngines;

/// <summary>Compares runs with the page counts and disk times that arithmetic gives.</summary>
public sealed class StorageCostTests
{
    private const string Raft = "kind: database";
    private const string Patroni = "product: patroni";
    private const string Cassandra = "product: cassandra, kind: database";
    private const string Uncached = "data: 1000GB, memory: 1MiB";
    private const string Cached = "data: 1GB, memory: 2GB";
    private const string Writes = "rate: 50/s, mix: {write: 100%}, keys: {count: 100000}";
    private const string Reads = "rate: 50/s, mix: {read: 100%}, keys: {count: 1000, preload: true}";
    private const string Utilization = "db.disk-busy / db.disk-time";

    [Theory]
    [InlineData(Raft)]
    [InlineData(Raft + ", raft: {forward: true}")]
    [InlineData(Raft + ", shards: 3")]
    [InlineData(Raft + ", shards: 3, replication: {protocol: primary-backup}")]
    [InlineData(Raft + ", shards: 2, partition: {by: range, split-at: [k3]}")]
    [InlineData(Raft + ", shards: 3, isolation: serializable")]
    [InlineData(Patroni)]
    [InlineData(Patroni + ", shards: 2")]
    [InlineData("product: vitess, shards: 2")]
    public void A_write_with_two_indexes_costs_eight_operations_on_every_replica(string database) =>
        Expect(
            $"{database}, storage: {{{Uncached}, indexes: 2}}, disk: {{iops: 1000}}",
            Writes,
            "",
            [.. Near("db.write-ios / db.writes", 8), .. Near(Utilization, 40, "%")]
        );

    public static TheoryData<string> Protocols => [.. StoreProtocol.All.Select(protocol => protocol.Name)];

    /// <summary>Each disk pays 8 operations for a write, which also waits for its 4 reads of 1 ms.</summary>
    [Theory]
    [MemberData(nameof(Protocols))]
    public void Every_protocol_charges_a_write_once_to_each_disk(string protocol) =>
        Expect(
            $"{Raft}, replication: {{protocol: {protocol}}}, storage: {{{Uncached}, indexes: 2}}, "
                + "disk: {iops: 1000}",
            $"clients: {{lab: 3}}, {Writes}",
            "",
            [.. Near(Utilization, 40, "%"), "p50(latency) > 4ms"]
        );

    [Theory]
    [MemberData(nameof(Protocols))]
    public void Every_protocol_charges_a_read_to_the_replicas_that_serve_it(string protocol) =>
        Expect(
            $"{Raft}, replication: {{protocol: {protocol}}}, storage: {{{Uncached}}}",
            $"clients: {{lab: 3}}, {Reads}",
            "",
            Near("db.read-ios / db.reads", protocol == "quorum" ? 6 : 2)
        );

    /// <summary>A lookup reads one page. False positives of other levels add up to 10%, and speculation 1%.</summary>
    [Theory]
    [InlineData("ONE", 1)]
    [InlineData("QUORUM", 2)]
    [InlineData("ALL", 3)]
    public void Disk_reads_grow_with_the_read_level(string level, int replicas) =>
        Expect(
            $"{Cassandra}, consistency_level: {level}, storage: {{{Uncached}}}",
            Reads,
            "",
            [$"db.read-ios / db.reads >= {replicas}", $"db.read-ios / db.reads < {replicas * 111}%"]
        );

    /// <summary>Each of 500 writes of 1 KiB has an amplification of 33 on each replica.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Disk_writes_grow_with_the_replication_factor(int factor) =>
        Expect(
            $"{Cassandra}, replication_factor: {factor}, "
                + $"storage: {{data: {256_000 * 3 / factor}KiB, memtable: 64KiB}}",
            Writes,
            "",
            Near("db.compaction-bytes", 500 * 1_024 * 33 * factor, "B")
        );

    [Fact]
    public void A_transaction_that_reads_and_writes_a_row_fetches_it_once() =>
        Expect(
            $"{Patroni}, storage: {{{Uncached}}}",
            $"kind: counter, {Writes}",
            "",
            Near("db.pages-read / db.writes", 2)
        );

    [Fact]
    public void A_small_table_is_written_once_per_checkpoint() =>
        Expect(
            $"{Patroni}, storage: {{data: 1MiB, memory: 1GiB}}",
            Writes,
            "",
            ["db.pages-read == 0", "db.pages-written < 12"]
        );

    [Theory]
    [InlineData(Patroni, "queries: [{prefix: k, rows: 20}], indexes: 1", "mix: {read: 100%}", 21)]
    [InlineData(Patroni, "queries: [{prefix: k, index: 2}], indexes: 1", "mix: {read: 100%}", 4_096)]
    [InlineData(Raft + ", index: {kind: local}", "indexes: 0", "kind: records, mix: {query: 100%}", 11)]
    [InlineData(Raft, "indexes: 0", "kind: records, mix: {query: 100%}", 4_096)]
    public void A_query_reads_its_rows_with_an_index_and_the_table_without(
        string database,
        string storage,
        string load,
        int operations
    ) =>
        Expect(
            $"{database}, storage: {{data: 1GiB, memory: 1MiB, {storage}}}, disk: {{iops: 20000, read-latency: 1us}}",
            $"rate: 1/s, keys: {{count: 160}}, {load}",
            "",
            [.. Near("db.read-ios / db.reads", operations), "availability == 100%"]
        );

    [Theory]
    [InlineData(Raft, "", "== 100%")]
    [InlineData(Raft, "inject: crash, roles: [leader]", "< 10%")]
    [InlineData(Raft, "inject: crash, nodes: [n1, n2, n3], for: 100ms", "< 10%")]
    [InlineData(Raft, "inject: pause, nodes: [n1, n2, n3], for: 10ms", "== 100%")]
    [InlineData(Patroni, "inject: move-leaders, component: db", "< 10%")]
    [InlineData(Patroni, "inject: crash, service: db, roles: [backup]", "== 100%")]
    public void The_pool_is_cold_only_after_a_restart_or_a_promotion(
        string database,
        string fault,
        string ratio
    ) =>
        Expect(
            $"{database}, storage: {{{Cached}}}",
            Reads,
            fault,
            [$"db.pool-hits / db.pool-lookups {ratio}"]
        );

    [Fact]
    public void A_standby_that_serves_reads_is_warm_when_it_is_promoted() =>
        Expect(
            $"{Raft}, raft: {{reads: local}}, storage: {{{Cached}}}",
            $"clients: {{lab: 6}}, {Reads}",
            "inject: crash, roles: [leader]",
            ["db.pool-hits / db.pool-lookups == 100%"]
        );

    [Theory]
    [InlineData("inject: limping-disk, factor: 10", 20)]
    [InlineData("inject: disk-latency, add: 49ms", 100)]
    public void Disk_faults_slow_down_both_page_reads_of_a_lookup(string fault, int milliseconds) =>
        Expect(
            $"{Patroni}, storage: {{{Uncached}}}",
            Reads,
            $"{fault}, nodes: [n1, n2, n3]",
            Near("p50(db.latency)", milliseconds, "ms")
        );

    [Theory]
    [InlineData(Cached, "== 100%")]
    [InlineData(Uncached, "== 0%")]
    public void A_stalled_disk_blocks_only_reads_that_miss(string storage, string availability) =>
        Expect(
            $"{Raft}, storage: {{{storage}}}",
            Reads,
            "inject: disk-stall, nodes: [n1, n2, n3]",
            [$"availability {availability}"]
        );

    [Fact]
    public void An_overloaded_disk_serves_its_capacity_and_is_named_as_the_cause()
    {
        RunResult run = Expect(
            $"{Patroni}, workers: 5, storage: {{{Uncached}}}, disk: {{iops: 60}}",
            Reads,
            "",
            Near("db.reads", 300)
        );

        Assert.Contains("workers waiting for the disk", CausesOf(run), StringComparison.Ordinal);
    }

    /// <summary>The levels end at 256,000 KiB, so the write amplification is 33, and a write takes 1,056 KiB.</summary>
    [Theory]
    [InlineData(60, "db.delayed-writes == 0", 500)]
    [InlineData(25, "db.stalled-writes == 0", 250)]
    [InlineData(10, "db.stalled-writes > 0", 100)]
    public void Compaction_limits_writes_to_the_disk_rate_over_the_amplification(
        int writesPerSecond,
        string state,
        int writes
    )
    {
        RunResult run = Expect(
            $"{Raft}, workers: 2, disk: {{rate: {writesPerSecond * 1_056}KiB/s}}, "
                + "storage: {engine: lsm, data: 256000KiB, memory: 1MiB, memtable: 64KiB, row-size: 32KiB}",
            Writes,
            "",
            [state, .. Near("db.writes", writes)]
        );

        Assert.Equal(writes < 500, CausesOf(run).Contains("disk compaction", StringComparison.Ordinal));
    }

    [SlowFact]
    public void A_pool_protects_other_tenants_from_the_failover_of_a_cluster_with_storage() =>
        TestScenario.AssertHeld(
            TestScenario.RunWithNamedModels(
                TestScenario
                    .Load(
                        File.ReadAllText(
                            Repository.PathOf("tests", "data", "cases", "tenants-with-storage.yaml")
                        )
                    )
                    .Single()
            )
        );

    [Theory]
    [InlineData("replication: {protocol: quorum}, coalesce: true", "indexes: 1", "only queued reads")]
    [InlineData("primary: n1, replicas: [n2]", "indexes: 1", "'primary' cannot be combined")]
    [InlineData("shards: 1", "queries: [{prefix: report}]", "has the key prefix 'report'")]
    [InlineData("shards: 1", "queries: [{prefix: k}, {prefix: k}]", "the same 'prefix'")]
    public void Unsupported_storage_is_rejected(string database, string storage, string message) =>
        Assert.Contains(
            message,
            Assert.Single(
                TestScenario.Problems(
                    Text($"{Raft}, {database}, storage: {{{Cached}, {storage}}}", Reads, "")
                )
            ),
            StringComparison.Ordinal
        );

    private static string CausesOf(RunResult run) => string.Join('\n', run.Causes.Select(one => one.Cause));

    private static string[] Near(string metric, double value, string unit = "") =>
        [
            FormattableString.Invariant($"{metric} > {value * 0.97:0.###}{unit}"),
            FormattableString.Invariant($"{metric} < {value * 1.03:0.###}{unit}"),
        ];

    private static RunResult Expect(string database, string load, string fault, string[] expectations)
    {
        string entries = string.Join(", ", expectations.Select(one => $"{{that: '{one}', during: 6s..16s}}"));
        RunResult run = TestScenario.RunWithNamedModels(
            TestScenario.Load($"{Text(database, load, fault)}\nexpect: [{entries}]").Single()
        );
        TestScenario.AssertHeld(run);
        return run;
    }

    private static string Text(string database, string load, string fault) =>
        $$"""
            scenario: v1
            name: storage
            duration: 17s
            topology: {regions: {lab: {nodes: [n1, n2, n3]} } }
            components: {db: { {{database}} } }
            workload: [{name: users, target: db, starts: 1s, arrival: constant, {{load}} }]
            faults: [{{(fault.Length == 0 ? "" : $"{{id: fault, at: 3s, {fault}}}")}}]
            """;
}
